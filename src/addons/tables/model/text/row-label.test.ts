import { describe, expect, it } from 'vitest';
import { unwrapOrReject } from '../../../../runtime/host/rejected-error.ts';
import { tableFromText } from '../testing.ts';
import { readTableText } from './table-text.ts';

const LOGS = [
  ['[red] [blue] [green]', '[red] [blue]', '[red]'],
  ['1:x 1:y', '1:x', '-'],
  ['1 1 2', '1 1', '1'],
];
const NAMES = [
  ['Server 1', 'Server 2', 'Server 3'],
  ['Leader', 'Follower A', 'Follower B'],
  ['Alice', 'Bob', 'Carol'],
];

describe.each([' Log:', ' Protokoll:', ' журнал:', ' 日志：', '’s log:', ' (log):', ' accepted entries:', ' Log'])(
  'the label “%s”',
  (label) => {
    it('changes no log', () => {
      for (const names of NAMES)
        for (const logs of LOGS) {
          const print = (afterName: string): string => names.map((name, i) => `${name}${afterName} ${logs[i]!}`).join('\n');
          expect(tableFromText(print(label)), print(label)).toEqual(tableFromText(print(':')));
        }
    });
  },
);

it.each([
  ['S1 Journal [a] [b]\nS2 Journal [a]', 'S1: a b\nS2: a'],
  ['S1 Journal 1 1\nS2 Journal 1', 'S1: 1 1\nS2: 1'],
  ['服务器1日志：[红] [蓝]\n服务器2日志：[红]', 'S1: 红 蓝\nS2: 红'],
  ['| Server 1 Log: | a | b |\n| Server 2 Log: | a | |', 'S1: a b\nS2: a'],
  ['Node        1    2    3\nS1 Journal: 1:x       1:z\nS2 Journal:      1:y', 'S1: 1:x - 1:z\nS2: - 1:y'],
  ['S1 put get\nS2 put', 'S1: 1:put 1:get\nS2: 1:put'],
  ['S1: x [y]\nS2: x [y]', 'S1: 1:x 1:y\nS2: 1:x 1:y'],
  ['S1: log=[1, 1] term=3\nS2: log=[1] term=2', 'Node Term 1 2\nS1 3 1 1\nS2 2 1'],
  ['Raft log\n\nNode Log\nS1 1 1\nS2 1', 'S1: 1 1\nS2: 1'],
])('reads %j like %j', (text, plain) => expect(tableFromText(text)).toEqual(tableFromText(plain)));

it('keeps the names, and lists the label', () => {
  const read = readTableText('Server 1 Log: [red]\nServer 2 Log: [red]', 'multi-paxos');
  expect(read.ok && read.value.reading.names.map(({ name }) => name)).toEqual(['Server 1', 'Server 2']);
  expect(read.ok && read.value.reading.notes).toContain('Ignored the label “Log” after each name.');
});

it.each([
  ['Server 1 Log: [a] [b]\nServer 2: [a]\nServer 3 Log: [a]', 'Line 1: found the label “Log” after “Server 1”; expected one row'],
  ['Server 1 Log: [a] [b]\nServer 2 Cache: [a]\nServer 3 Log: [a]', 'Line 2: found the label “Cache” after “Server 2”; expected one row'],
  ['Server 1 Committed: [a] [b]\nServer 2 Committed: [a]', 'Line 1: found the label “Committed” after “Server 1”; expected only the name'],
])('names the label as the cause of refusing %j', (text, error) => expect(() => tableFromText(text)).toThrow(error));

it.each([
  ['S1 term: 3\nS2 term: 3\nS3 term: 2', 'term'],
  ['A promised: 3\nB promised: 3', 'promised'],
  ['S1 term: 3 [1 1 2]\nS2 term: 3 [1 1]', 'term'],
  ['S1 term: 1 1 2\nS2 term: 1', 'term'],
  ['Server 1 currentTerm: 3, [1, 1]\nServer 2 currentTerm: 2, [1]', 'currentTerm'],
  ['S1.term: 3\nS2.term: 2', 'term'],
  ['term S1: 3\nterm S2: 2', 'term'],
  ['S1 commitIndex,3\nS2 commitIndex,2', 'commitIndex'],
  ['S1 Amtszeit: 3 (leader)\nS2 Amtszeit: 2\nS3 Amtszeit: none', 'Amtszeit'],
  ['Log length of S1: 3\nLog length of S2: 2', 'Log length of'],
])('does not take the state in %j for an entry', (text, label) =>
  expect(() => tableFromText(text)).toThrow(`Line 1: found “${label}”, which may name other state than a log`),
);

it('keeps the parentheses that tell names apart', () => {
  expect(tableFromText('DC (east),1,1\nDC (west),1,')).toEqual(tableFromText('S1 1 1\nS2 1'));
});

it('reads the forms that it suggests for state', () => {
  expect(tableFromText('S1: term=5 log=[1, 4]')).toEqual(tableFromText('Node Term 1 2\nS1 5 1 4'));
  expect(tableFromText('A1: promised=3')).toEqual(tableFromText('Node Promised\nA1 3'));
});

it.each([
  'S1 accepted: 1:x\nS2 accepted: 1:x\nS3 accepted: -',
  'Log of server S1: 1:x\nLog of server S2: 1:x\nLog of server S3: -',
  'The old\u00a0leader\u00a0S1: 1:x\nS2: 1:x\nS3: -',
  '| Node | 1 |\n|--|--|\n| **Surviving quorum member S1** | 1:x |\n| S2 | 1:x |\n| The slow follower (S3) | |',
  'S1 1:x\nS2 (in both quorums) 1:x\nS3 -',
  'S1: 1:x\nS2 (in both quorums): 1:x\nS3 (Paris): -',
  'Node,1\nS1,1:x\nS2 (in both quorums),1:x\nS3 (never asked),',
  '| Node | 1 |\n|--|--|\n| S1 | 1:x |\n| **`S2` *(in both quorums!)*** | 1:x |\n| S3 | |',
])('ignores and lists the words beside the names in %j', (text) => {
  const { names, notes } = unwrapOrReject(readTableText(text, 'multi-paxos')).reading;
  expect(tableFromText(text)).toEqual(tableFromText('S1 1:x\nS2 1:x\nS3 -'));
  expect(names.map(({ name }) => name)).toEqual(['S1', 'S2', 'S3']);
  expect(notes.join()).toContain('Ignored');
});
