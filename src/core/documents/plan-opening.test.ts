import { describe, expect, it } from 'vitest';
import type { DocumentVersion } from './copy.ts';
import { planOpening, type CopySummary, type Received } from './plan-opening.ts';

const unstamped = (checksum: string, title = 'Week 3'): DocumentVersion => ({ kind: 'run', checksum, title, subject: title });

const stamped = (checksum: string, revision: number, stamp = {}): DocumentVersion => ({
  ...unstamped(checksum),
  stamp: { id: 'week3', editor: 'teacher', revision, ...stamp },
});

const copyOf = (document: DocumentVersion, fields: Partial<CopySummary> = {}): CopySummary => ({
  id: 'copy',
  document,
  replaced: [],
  hasWork: true,
  ...fields,
});

function summarize(received: Received, ...copies: CopySummary[]): string {
  const plan = planOpening(received, copies);
  if (plan.action === 'new') return 'new';
  if (plan.action === 'continue') return `${plan.later === plan.copy ? 'continue the later' : 'continue'} ${plan.copy.id}`;
  return `${plan.action} ${[plan.copy, ...plan.others].map(({ id }) => id).join(', ')}`;
}

describe('a file or a link', () => {
  it.each<[string, DocumentVersion, CopySummary, string]>([
    ['the same version', stamped('a', 1), copyOf(stamped('a', 1)), 'continue copy'],
    ['the same content, now with a stamp', stamped('a', 1), copyOf(unstamped('a')), 'continue copy'],
    ['a later revision', stamped('b', 2), copyOf(stamped('a', 1), { hasWork: false }), 'ask copy'],
    ['a later revision with another title', { ...stamped('b', 2), title: 'New', subject: 'New' }, copyOf(stamped('a', 1)), 'ask copy'],
    ['an earlier revision that the copy never had', stamped('a', 1), copyOf(stamped('b', 2)), 'continue the later copy'],
    ['a replaced version without a stamp', unstamped('a'), copyOf(stamped('b', 2), { replaced: ['a'] }), 'continue the later copy'],
    ['a later revision that returns to replaced content', stamped('a', 3), copyOf(stamped('b', 2), { replaced: ['a'] }), 'ask copy'],
    ['a lower revision of another editor', stamped('a', 1, { editor: 'colleague' }), copyOf(stamped('b', 2)), 'ask copy'],
    ['the student copy of a stored teacher copy', stamped('b', 1), copyOf(stamped('a', 1)), 'new'],
    ['another document with the same title', stamped('b', 2, { id: 'other' }), copyOf(stamped('a', 1)), 'new'],
    ['the same title without a stamp', unstamped('b'), copyOf(stamped('a', 1)), 'ask copy'],
    ['the same title as a copy without work', unstamped('b'), copyOf(unstamped('a'), { hasWork: false }), 'new'],
    ['a default title', unstamped('b', ''), copyOf(unstamped('a', '')), 'new'],
    ['another kind', { ...unstamped('b'), kind: 'lesson' }, copyOf(unstamped('a')), 'new'],
    ['the version that a course has published', stamped('a', 1), copyOf(stamped('a', 1), { item: 'week' }), 'continue copy'],
    ['a version that the course has not published', stamped('b', 2), copyOf(stamped('a', 1), { item: 'week' }), 'new'],
  ])('with %s', (_, document, copy, expected) => expect(summarize({ document }, copy)).toBe(expected));

  it.each<[string, DocumentVersion, CopySummary, string]>([
    ['the stamp of the copy', stamped('b', 1), copyOf(stamped('a', 1)), 'ask copy'],
    [
      'the stamp of the copy and replaced content',
      stamped('a', 1),
      copyOf(stamped('b', 1), { replaced: ['a'] }),
      'continue the later copy',
    ],
    ['an earlier revision', stamped('a', 1), copyOf(stamped('b', 2)), 'continue the later copy'],
    ['the same title as a copy without work', unstamped('b'), copyOf(unstamped('a'), { hasWork: false }), 'ask copy'],
  ])('that people edit by hand, with %s', (_, document, copy, expected) =>
    expect(summarize({ document, isEditedByHand: true }, copy)).toBe(expected),
  );

  it('continues an assignment that a classmate has passed on', () => {
    const asAssignment = (document: DocumentVersion): DocumentVersion => ({ ...document, kind: 'assignment' });
    expect(summarize({ document: asAssignment(stamped('a', 1)) }, copyOf(asAssignment(stamped('b', 1))))).toBe('continue copy');
  });

  it('continues the copy of its own version, if the user has kept both', () => {
    const copies = [copyOf(stamped('b', 2), { id: 'second' }), copyOf(stamped('a', 1), { id: 'first' })];
    expect(summarize({ document: stamped('a', 1) }, ...copies)).toBe('continue first');
    expect(planOpening({ document: stamped('a', 1) }, copies)).toMatchObject({ later: { id: 'second' } });
  });

  it('updates all attempts that have the version of the latest one', () => {
    const copies = ['a', 'b', 'a'].map((checksum, i) => copyOf(unstamped(checksum), { id: `${checksum}${i}` }));
    expect(summarize({ document: unstamped('c') }, ...copies)).toBe('ask a0, a2');
  });

  it('updates the student copy of the user’s own document without asking, unless that copy has work', () => {
    const received = { document: stamped('b', 2), isOwn: true };
    expect(summarize(received, copyOf(stamped('a', 1), { hasWork: false }))).toBe('update copy');
    expect(summarize(received, copyOf(stamped('a', 1)))).toBe('ask copy');
  });

  it('opens only an untouched copy if it must be exact', () => {
    const received = { document: unstamped('a'), isExact: true };
    expect(summarize(received, copyOf(unstamped('a')))).toBe('new');
    expect(summarize(received, copyOf(unstamped('a'), { hasWork: false }))).toBe('continue copy');
  });
});

describe('a course', () => {
  it.each<[string, DocumentVersion, CopySummary, string]>([
    ['its copy of the published version', stamped('a', 1), copyOf(stamped('a', 1), { item: 'week' }), 'continue copy'],
    ['its copy of a later revision', stamped('a', 1), copyOf(stamped('b', 2), { item: 'week' }), 'update copy'],
    ['the copy of another item with the same content', stamped('a', 1), copyOf(stamped('a', 1), { item: 'other' }), 'new'],
    ['a link’s copy of an earlier revision', stamped('b', 2), copyOf(stamped('a', 1)), 'update copy'],
    ['a link’s copy of a later revision', stamped('a', 1), copyOf(stamped('b', 2)), 'continue the later copy'],
    ['a link’s copy with the same title', unstamped('b'), copyOf(unstamped('a')), 'ask copy'],
  ])('with %s', (_, document, copy, expected) => expect(summarize({ document, item: 'week' }, copy)).toBe(expected));

  it('prefers its own copy to a more recent one from a link', () => {
    const copies = [copyOf(stamped('b', 2), { id: 'linked' }), copyOf(stamped('a', 1), { id: 'own', item: 'week' })];
    expect(summarize({ document: stamped('b', 2), item: 'week' }, ...copies)).toBe('update own');
  });
});
