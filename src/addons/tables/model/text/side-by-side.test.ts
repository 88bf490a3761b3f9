import { expect, it } from 'vitest';
import { readTableText } from './table-text.ts';

it.each([
  ['a word between them', 'S1: 1 4 4      1 1\nS2: 1 2    or  1 2 2\nS3: 1 2 2      1 2 2'],
  ['terms that start again', 'S1: 1 4 4    1 1\nS2: 1 2      1 2 2'],
  ['repeated names', 'Before      After\nS1: 1 2     S1: 1 1\nS2: 1       S2: 1'],
  ['votes', 'A1: 1:red 1:tan   vs.   1:red 2:sky\nA2: 1:red               1:red 2:sky'],
  ['brackets', 'S1: [1, 4, 4]   [1, 1]\nS2: [1, 2, 2]   [1, 2]'],
])('refuses cases side by side, with %s', (_title, text) => {
  expect(readTableText(text, 'raft')).toMatchObject({ ok: false, error: expect.stringContaining('several cases side by side') as string });
});

it.each([
  ['entries grouped by term', 'S1: 1 1   2 2\nS2: 1 1   2 2'],
  ['a term and a vote before the log', 'Node Term VotedFor   1 2\nS1   3    2          1 1\nS2   3    2          1 1'],
  ['votes for the nodes themselves', 'Node Term VotedFor 1 2\nS1 3 S1 1 1\nS2 3 S2 1 1'],
  ['values of different lengths', 'A1: 1.1 x 1.1 y 1.1 longer 1.1 z\nA2: 1.1 x 1.1 y 1.1 longer 1.1 z'],
  ['one log whose terms fall', 'S1: 1 2   1\nS2: 1 2 2'],
])('reads one table with %s', (_title, text) => {
  expect(readTableText(text, 'raft')).toMatchObject({ ok: true, value: { cellError: null } });
});
