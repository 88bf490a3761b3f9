import { describe, expect, it } from 'vitest';
import type { RunFrame } from '../../runtime/host/protocol.ts';
import { bookmarkAfter, bookmarkAt, bookmarksElsewhere, bookmarksOnWay } from './bookmarks-on-way.ts';
import { clean } from './bookmarks.ts';

const branch = (id: number, parent: number | null, forkEvent: number, current = false) => ({ id, parent, forkEvent, current });
const mark = (of: number, event: number) => ({ branch: of, event, at: event * 10, title: `${of}/${event}`, text: '' });
/** Branch 2 forks from 1 at event 100, and 3 from 2 at 150. Branch 3 is current. */
const run = {
  branches: [branch(1, null, 0), branch(2, 1, 100), branch(3, 2, 150, true)],
  bookmarks: [mark(1, 40), mark(1, 100), mark(1, 120), mark(2, 130), mark(2, 160), mark(3, 155)],
} as unknown as RunFrame;
const titles = (list: readonly { readonly title: string }[]): string[] => list.map((b) => b.title);

describe('bookmarks', () => {
  it("on the current path include ancestors' bookmarks up to the fork, in order", () => {
    expect(titles(bookmarksOnWay(run))).toEqual(['1/40', '1/100', '2/130', '3/155']);
    expect(titles(bookmarksElsewhere(run))).toEqual(['1/120', '2/160']);
  });
  it('can be navigated from any event', () => {
    expect(bookmarkAfter(run, 40, 1)?.title).toBe('1/100');
    expect(bookmarkAfter(run, 120, -1)?.title).toBe('1/100');
    expect(bookmarkAfter(run, 155, 1)).toBeUndefined();
    expect([bookmarkAt(run, 130)?.title, bookmarkAt(run, 120)]).toEqual(['2/130', undefined]);
  });
  it('drop control characters and lone surrogates from pasted text', () => {
    expect(clean('a\u0000b\u001b[1m\nc\td \ud800 \u{1f600}é')).toBe('ab[1m\nc\td  \u{1f600}é');
  });
});
