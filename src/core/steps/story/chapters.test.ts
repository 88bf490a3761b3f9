import { expect, it } from 'vitest';
import type { ScriptName } from '../../sim/script-mark.ts';
import type { InputJournalEntry } from '../../sim/types.ts';
import { listUnfinishedChapters } from './progress.ts';

const CHAPTER_EVENTS = 10;

function markChapter(name: ScriptName, position: number): InputJournalEntry {
  const start = position * CHAPTER_EVENTS;
  const stageEnds = [start, start + 1, start + CHAPTER_EVENTS];
  const script = { name, isChapter: true, role: 'main', start, stageEnds, nextInput: null, node: 0, slot: 0 } as const;
  return { event: start, at: 0, input: { kind: 'heal' }, script };
}

it.each([
  ['send', 'crash-leader'],
  ['send', 'failover'],
  ['three-writes', 'failover'],
] as const)('the scripts %s and %s count as the second and the third chapter', (writes, crash) => {
  const journal = (['election', writes, crash] as const).map(markChapter);
  expect(listUnfinishedChapters(journal, 2 * CHAPTER_EVENTS)).toEqual(['crash-leader', 'gap', 'checkpoint']);
  expect(listUnfinishedChapters(journal, 3 * CHAPTER_EVENTS)).toEqual(['gap', 'checkpoint']);
});
