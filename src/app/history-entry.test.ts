import { describe, expect, it } from 'vitest';
import { nextHistoryEntry, parseHistoryEntry, shouldSkipHistoryEntry, type HistoryEntry, type PagePlace } from './history-entry.ts';

const START: PagePlace = { run: 'a', lesson: '', dialog: null, sheet: null };
const FIRST: HistoryEntry = { index: 0, pageLoad: 1, openedBy: 'link', place: START, position: '#event=0' };

/** Applies the changes in order and returns the resulting history. */
function recordChanges(changes: readonly Partial<PagePlace>[], first = FIRST): HistoryEntry[] {
  const entries = [first];
  for (const change of changes) {
    const last = entries.at(-1)!;
    const next = nextHistoryEntry(last, { ...last.place, ...change });
    entries[next.index] = next;
  }
  return entries;
}

/** Returns the index at which Back stops, or -1 if it leaves the page. */
function pressBack(entries: readonly HistoryEntry[]): number {
  const { place } = entries.at(-1)!;
  let index = entries.length - 2;
  while (index >= 0 && shouldSkipHistoryEntry(entries[index + 1]!, entries[index]!, place)) index--;
  return index;
}

describe('history entries', () => {
  it.each<[string, Partial<PagePlace>[], number, number]>([
    ['playing', [{}, {}, {}], 1, -1],
    ['another run', [{ run: 'b' }], 2, 0],
    ['a lesson whose steps replace the run', [{ lesson: 'gaps', run: 'b' }, { run: 'c' }, { run: 'd' }], 2, 0],
    ['leaving a lesson', [{ lesson: 'gaps', run: 'b' }, { lesson: '' }], 3, 1],
    ['a dialog that opens another dialog', [{ dialog: 'bookmark' }, { dialog: 'assign' }], 2, 0],
    ['a dialog that is opened twice', [{ dialog: 'keys' }, { dialog: null }, { dialog: 'export' }], 2, 0],
    ['a closed dialog', [{ run: 'b' }, { dialog: 'keys' }, { dialog: null }], 3, 0],
    ['a sheet that opens a lesson', [{ sheet: 'lessons' }, { sheet: null, lesson: 'gaps', run: 'b' }], 2, 0],
    ['a dialog above a sheet', [{ sheet: 'runs' }, { dialog: 'keys' }], 3, 1],
    ['a closed dialog above an open sheet', [{ sheet: 'runs' }, { dialog: 'keys' }, { dialog: null }], 3, 0],
    ['a closed dialog and a closed sheet', [{ run: 'b' }, { sheet: 'runs' }, { dialog: 'keys' }, { dialog: null }, { sheet: null }], 4, 0],
  ])('for %s', (_, changes, length, indexAfterBack) => {
    const entries = recordChanges(changes);
    expect(entries).toHaveLength(length);
    expect(pressBack(entries)).toBe(indexAfterBack);
  });

  it('never reuse the entry of a link', () => {
    const linked = { ...FIRST, place: { ...START, dialog: 'practice' } };
    expect(recordChanges([{ dialog: null }, { dialog: 'keys' }], linked)).toHaveLength(2);
  });

  it('are validated when read', () => {
    expect(parseHistoryEntry(FIRST)).toEqual(FIRST);
    expect([null, {}, { ...FIRST, place: null }].map(parseHistoryEntry)).toEqual([null, null, null]);
  });
});
