import { expect, it } from 'vitest';
import type { Bookmark } from '../history/run-annotations.ts';
import { loadAndSetUpScenario } from './open-scenario.ts';
import { toStudentTrace } from './student-copy.ts';
import { readTrace, writeTrace } from '../trace/trace-file.ts';

const answers = [
  { text: 'n1', right: true },
  { text: 'n2', right: false },
];
const BOOKMARKS: readonly Bookmark[] = [
  { branch: 0, event: 1, title: 'Election \ufffd', text: 'Say: n1 wins', question: { ask: 'Who wins?', answers, why: 'It is first.' } },
  { branch: 0, event: 2, title: 'Homework', text: 'goal leader n2\n\nMake n2 the leader.' },
];

function traceWith(bookmarks: readonly Bookmark[]): string {
  const opened = loadAndSetUpScenario('cluster 3\ntimeout n1\nrun until leader n1');
  if (!opened.ok) throw new Error(opened.error);
  const { header, journal, startEvent } = opened.value;
  const branches = [{ id: 0, name: 'First run', parent: null, forkEvent: 0, tip: startEvent }];
  const annotations = { title: 'bookmark', author: 'A', notes: 'For the class', bookmarks };
  return writeTrace({ ...annotations, header, branches, journal: new Map([[0, journal]]), current: 0 }, new Map());
}

it('removes presenter notes, and keeps titles, questions, assignments and the run', () => {
  const expected = [{ ...BOOKMARKS[0]!, text: '' }, BOOKMARKS[1]!];
  const copy = toStudentTrace(traceWith(BOOKMARKS));
  expect(copy).toBe(traceWith(expected));
  expect(readTrace(copy).ok).toBe(true);
});
