import { describe, expect, it } from 'vitest';
import type { Frame } from '../core/view/frame.ts';
import type { RunViewModel } from '../runtime/host/protocol.ts';
import { formatPageHash, formatPageTitle } from './url-sync.ts';
import { useRunState } from '../ui/state/run-state.ts';
import { setEmbedMode } from '../ui/state/ui-state.ts';
import { setUrlParam } from '../ui/state/url-params.ts';

describe('page URL', () => {
  it.each([
    ['The leader dies', false, false, null, '#world=the-leader-dies&event=1204'],
    ['A', true, true, null, '#world=a&event=1204&now&embed'],
    ['合意', false, false, null, '#event=1204'],
    ['A', true, false, 'protocol=raft; from 3', '#world=a&event=1204&now&what-if=protocol%3Draft%3B%20from%203'],
  ])('has the released format for the title %s', (title, live, embed, whatIf, hash) => {
    useRunState.setState({ run: { title } as RunViewModel, frame: { event: 1204 } as Frame, live });
    setEmbedMode(embed);
    setUrlParam('what-if', whatIf);
    expect(formatPageHash()).toBe(hash);
  });
});

describe('page title', () => {
  it('contains the run title, time and event', () => {
    const frame = { at: 412_386, event: 1204 } as Frame;
    const run = { title: 'The leader dies' } as RunViewModel;
    expect(formatPageTitle({ frame, run })).toBe('The leader dies · 412.386 ms, event 1,204 · Synod');
    expect(formatPageTitle({ frame: null, run: null })).toBe('Synod');
  });
});
