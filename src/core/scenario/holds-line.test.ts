import { describe, expect, it } from 'vitest';
import { loadAndSetUpScenario } from './open-scenario.ts';
import { parseScenario, type Scenario } from './parse-scenario.ts';
import { printRunHeader } from './print-directive.ts';
import { readScenario, writeScenarioJson } from './scenario-json.ts';

function openResult(...lines: readonly string[]): string {
  const found = loadAndSetUpScenario(lines.join('\n'));
  return !found.ok ? found.error : (found.value.violation?.says ?? 'opens');
}

function parse(...lines: readonly string[]): Scenario {
  const read = parseScenario(lines.join('\n'));
  if (!read.ok) throw new Error(read.error);
  return read.value;
}

const PAXOS = 'cluster 3 exact election=lazy';
const RAFT = 'cluster 3 exact protocol=raft timeout=10s';

describe('Paxos votes', () => {
  it.each([
    ['holds n1 promised 1.n1, voted 1 2.n1 x=1', 'also promises that ballot'],
    ['holds n1 voted 1 1.n1 x=1\nholds n2 voted 1 1.n1 x=2', 'only one value in each slot'],
    ['holds n1 voted 1 1.n1 x=1\nholds n2 promised none\nholds n3 promised none', 'needs promises from a majority'],
    ['holds n1 voted 1 1.n1 x=1\nholds n2 voted 1 1.n1 x=1\nholds n3 voted 1 2.n3 x=2', 'the value with the highest ballot'],
  ])('are rejected with the violated rule: %s', (lines, rule) => {
    expect(openResult(PAXOS, lines)).toMatch(new RegExp(`^Line 2: no run of the protocol leads to this table\\. .*${rule}`));
  });

  it('are rejected if a ballot’s owner could use the ballot again, or does not exist', () => {
    expect(openResult(PAXOS, 'holds n1 voted 1 1.n2 x=1', 'holds n2 promised none')).toMatch(
      /a run cannot start from this table.*promises its own ballot/,
    );
    expect(openResult(PAXOS, 'holds n1 promised 1.n4')).toContain('belongs to n4');
  });

  it('are checked against the cluster’s quorums and witnesses', () => {
    const lines = ['holds n3 voted 1 1.n3 x=1', 'holds n1 promised none'];
    expect(openResult(PAXOS, ...lines)).toBe('opens');
    expect(openResult(`${PAXOS} quorum1=3`, ...lines)).toContain('a Phase 1 quorum of 3');
    expect(openResult(`${PAXOS} witnesses=1`, ...lines)).toContain('a witness never starts an election');
  });

  it('may depend on a vote that was later overwritten', () => {
    // n3 voted for x=2 in ballot 1.n2, and reported that vote when it promised ballot 2.n3.
    expect(openResult(PAXOS, 'holds n1 promised 2.n3, voted 1 1.n1 x=1', 'holds n2 promised 1.n2', 'holds n3 voted 1 2.n3 x=2')).toBe(
      'opens',
    );
  });

  it('treat omitted promises as unknown', () => {
    const votes = ['n1 voted 1 20.n1 v=x', 'n3 voted 1 22.n3 v=y', 'n4 voted 1 20.n1 v=x', 'n5 voted 1 18.n5 v=x'].map((l) => `holds ${l}`);
    expect(openResult('cluster 5 exact election=lazy', ...votes, 'expect promised 22.n3 on n2', 'timeout n2', 'run until chosen 1')).toBe(
      'opens',
    );
  });

  it('add no promise to a table that needs none, and number the sessions in the order of the lines', () => {
    const { disks } = parse(PAXOS, 'holds n2 voted 2 1.n1 y=1, voted 1 1.n1 x=1', 'holds n1 promised 2.n1, voted 3 1.n1 no-op');
    const vote = (slot: number, key: string, session: number): object => ({
      type: 'vote',
      slot,
      entry: { commands: [{ session, sequence: 1, operation: { op: 'put', key, value: '1' } }] },
    });
    expect(disks!.map((rows) => rows.slice(1).map(({ record }) => record))).toMatchObject([
      [
        { slot: 3, entry: { type: 'noop' } },
        { type: 'promise', ballot: { round: 2, node: 1 } },
      ],
      [vote(1, 'x', 100_001), vote(2, 'y', 100_000)],
      [],
    ]);
  });

  it('accept ranges, short ballots and bare values', () => {
    const listed = parse(PAXOS, 'holds n2 voted 1 3.n1 v=x, voted 2 3.n1 v=x').disks;
    expect(parse(PAXOS, 'holds n2 voted 1..2 3.1 x').disks).toEqual(listed);
    expect(openResult(PAXOS, 'holds n1 voted 1 3 x', 'holds n2 promised 4, voted 1 3 x', 'expect chosen 1 v=x in fact')).toBe('opens');
    const logs = ['holds n2 voted 1..21 1.n5 x=1', 'holds n3 voted 1..32 1.n5 x=1'];
    expect(openResult('cluster 5 exact election=lazy', ...logs, 'expect voted 21 on n2 and voted 32 on n3')).toBe('opens');
  });

  it('may be in very high slots', () => {
    const lines = ['holds n1 voted 900000000 1.n1 x=1', 'holds n2 voted 900000000 1.n1 x=2'];
    expect(parse(PAXOS, lines[0]!).disks![0]![1]!.record).toMatchObject({ slot: 900_000_000 });
    expect(openResult(PAXOS, ...lines)).toContain('slot 900000000');
  });
});

describe('Raft logs', () => {
  const FIGURE_7 = [
    '1 1 1 4 4 5 5 6 6 6',
    '1 1 1 4 4 5 5 6 6',
    '1 1 1 4',
    '1 1 1 4 4 5 5 6 6 6 6',
    '1 1 1 4 4 5 5 6 6 6 7 7',
    '1 1 1 4 4 4 4',
    '1 1 1 2 2 2 3 3 3 3 3',
  ];

  it('take one line each, and a leader repairs them', () => {
    const logs = FIGURE_7.map((log, i) => `holds n${i + 1} log ${log}`);
    const run = ['expect chosen 3 in fact', 'timeout n1 term 8', 'run until applied 11 on n7', 'expect chosen 10 x=6 in fact'];
    expect(openResult('cluster 7 exact protocol=raft timeout=10s', ...logs, ...run)).toBe('opens');
  });

  it('are rejected if the terms fall', () => {
    const line = (terms: readonly number[]): string =>
      `holds n1 term t5, ${terms.map((t, i) => `stored ${i + 1} t${t} x=${i}`).join(', ')}`;
    expect(openResult(RAFT, line([1, 3, 2]))).toContain('no run of the protocol leads to this table');
    expect(openResult(RAFT, line([1, 1, 3, 3, 5]))).toBe('opens');
  });

  it('do not count an old entry on a majority as committed, so that a leader may replace it', () => {
    const logs = ['term 4, log 1 2 4', 'term 4, log 1 2', 'term 4, log 1 2', 'term 4, log 1', 'log 1 3'].map(
      (log, i) => `holds n${i + 1} ${log}`,
    );
    const run = ['crash n1', 'timeout n5 term 5', 'run until applied 3 on n2', 'expect chosen 2 x=3 in fact'];
    expect(openResult('cluster 5 exact protocol=raft timeout=10s', ...logs, ...run)).toBe('opens');
  });

  it('open in the highest term if the solver cannot decide whether they are possible', () => {
    const manyTerms = Array.from({ length: 151 }, (_, i) => i + 1).join(' ');
    expect(openResult(RAFT, `holds n1 log ${manyTerms}`, 'expect term t151 on n2', 'timeout n1', 'run until chosen 152')).toBe('opens');
  });

  it('keep the vote, and share a value between rows', () => {
    const lines = ['holds n1 term 1, log 1', 'holds n2 term 2, voted for n2, log 1:y=7', 'holds n3 term 2, voted for n2'];
    expect(openResult(RAFT, ...lines, 'timeout n1', 'run 100ms', 'expect no leader', 'timeout n1', 'run until chosen 1 y=7')).toBe('opens');
  });
});

it.each([
  [PAXOS, 'run 5ms\nholds n1 promised 1.n1', 'found “holds n1” after the run has started'],
  [PAXOS, 'holds n1 promised 1.n1\nholds n1 promised 2.n1', 'found n1 a second time'],
  [PAXOS, 'holds n1 voted 1..3 1.n1 x=1, voted 3 2.n1 x=2', 'found “two votes in slot 3”'],
  [PAXOS, 'holds n1 knows 1.n1', 'found “knows”; expected promised 3.n1 or voted 1 3.n1 x=4'],
  [PAXOS, 'holds n1 voted 1..1000000000 1.n1 x', 'expected at most 10000 on one node'],
  [PAXOS, 'holds n1 voted 1 1.n1', 'expected a command'],
  [PAXOS, 'holds n1 log 1 1', 'or protocol=raft in the cluster line'],
  [RAFT, 'holds n1 promised 3', 'which Raft does not support; expected term 3, log 1 1 3'],
  [RAFT, 'holds n1 term 3, promised 3', 'expected term, voted for, log or stored'],
  [RAFT, 'holds n1 log 1, stored 3 1', 'found “no entry at index 2”'],
  [RAFT, 'holds n1 log 1 0', 'found “0”; expected a term'],
  [RAFT, 'holds n1 voted for n4', 'n1 to n3'],
])('rejects an invalid line: %s, %s', (cluster, lines, error) => expect(openResult(cluster, lines)).toContain(error));

it.each([
  ['holds n1 promised 2.n3, voted 1 1.n1 x=1, voted 2..4 1.n1 no-op', 'holds n3 promised 2.n3'],
  ['holds n1 promised 2.n1, voted 1 2.n1 x=1, voted 2 1.n1 x=2', 'holds n2 promised 2.n1'],
  ['holds n1 term 3, voted for n1, log 1 1:y=2 3:no-op', 'holds n2 term 3, voted for n1, log 1 1:y=2'],
  ['holds n1 term 1, voted for n1, stored 1..500 1, stored 501 1 del x', 'holds n2 term 1, voted for n1'],
])('prints the lines back from the disks and from JSON: %s', (...lines) => {
  const scenario = parse(lines[0].includes('term') ? RAFT : PAXOS, ...lines);
  expect(printRunHeader({ config: scenario.config, disks: scenario.disks! }).slice(1)).toEqual(lines);
  expect(readScenario(writeScenarioJson(scenario))).toMatchObject({ value: { disks: scenario.disks } });
});
