import { expect, it } from 'vitest';
import { demonstrateClaim, tableSolverOf, type TableAnswer } from '../../../core/table/table-solver.ts';
import { answerTable } from './table-answers.ts';
import { tableFromText } from './testing.ts';
import { printMarkdownTable } from './text/markdown-table.ts';

function answersTo(text: string): readonly TableAnswer[] {
  const table = tableFromText(text);
  return answerTable(table, tableSolverOf(table));
}

const summariesOf = (text: string): Record<string, string> => Object.fromEntries(answersTo(text).map((a) => [a.question, a.summary]));

it('answers only the first question about an impossible table', () => {
  expect(summariesOf('1 3 2\n1\n1')).toEqual({ possible: 'No.' });
});

it('says that a value on a majority is not chosen if its votes are in different ballots', () => {
  expect(summariesOf('node promised 1\nn1 3 3:x\nn2 4 -\nn3 4 4:y\nn4 3 3:x\nn5 4 1:x')).toEqual({
    possible: 'Yes.',
    chosen: 'None.',
    elected: 'Can be elected: n1, n2, n3, n4 and n5.',
    proposed: 'May propose: slot 1 (y), slot 1 (x).',
    lost: 'Can be lost: slot 1 (y), slot 1 (x).',
  });
});

it('distinguishes a value that a leader must propose from a slot that it may fill', () => {
  expect(summariesOf('n1,1.1 a,1.1 b\nn2,1.1 a,\nn3,,')).toMatchObject({
    chosen: 'Chosen: slot 1 (a).',
    proposed: 'Must propose: slot 1 (a). May propose: slot 2 (b). May write a new entry: slot 2.',
    lost: 'Can be lost: slot 2 (b). Cannot be lost: slot 1 (a).',
  });
});

it('merges consecutive slots with the same pattern', () => {
  const chosen = answersTo('1 1 1 1 2 2\n1 1 1 1\n1 1').find((answer) => answer.question === 'chosen')!;
  expect(chosen.findings.map((f) => f.subject)).toEqual(['index 1–2 (term 1)', 'index 3–4 (term 1)', 'index 5–6 (term 2)']);
  expect(summariesOf('1 1 1 1 2 2\n1 1 1 1\n1 1')['proposed']).toBe(
    'Must keep: index 1–4 (term 1). May keep: index 5–6 (term 2). May write a new entry: index 5–6.',
  );
});

it('says that an entry of an old term on a majority can be lost', () => {
  expect(summariesOf('node term 1 2 3\nn1 4 1 2 4\nn2 4 1 2\nn3 4 1 2\nn4 4 1\nn5 3 1 3')).toMatchObject({
    chosen: 'Committed: index 1 (term 1).',
    elected: 'Can be elected: n1, n2, n3 and n5. Cannot be elected: n4.',
    lost: 'Can be lost: index 2 (term 3), index 2 (term 2), index 3 (term 4). Cannot be lost: index 1 (term 1).',
  });
});

it.each([
  ['Multi-Paxos', 'S1 1:x 1:y\nS2 1:x -\nS3 - -'],
  ['Multi-Paxos with two values in a ballot', 'S1 1:x 1:y\nS2 1:x 1:z\nS3 - -'],
  ['Raft', 'S1 1 2\nS2 1 -\nS3 1 3'],
  ['Raft against Log Matching', 'S1 1 3\nS2 2 3\nS3 1 -'],
])('answers a table of %s from slot 0 in its own numbers', (_title, rows) => {
  const wordsOf = (text: string): string =>
    answersTo(text)
      .flatMap(({ summary, findings }) => [summary, ...findings.map(({ subject, reason }) => `${subject}: ${reason}`)])
      .join('\n');
  const lowered = wordsOf(`node 1 2\n${rows}`).replace(/(?<=(?:slot|index) (?:\d–)?)\d/gi, (slot) => String(Number(slot) - 1));
  expect(wordsOf(`node 0 1\n${rows}`)).toBe(lowered);
});

it('prints a table from slot 0 as it was written, and states the shift of its runs', () => {
  const table = tableFromText('node 0 1\nS1 1:x 1:y\nS2 1:x -\nS3 - -');
  expect(tableFromText(printMarkdownTable(table))).toEqual(table);
  expect(demonstrateClaim(table, { kind: 'chosen', node: 1, slot: 1 })).toMatch(/^about The table’s slot 0 is slot 1 in this run/);
});
