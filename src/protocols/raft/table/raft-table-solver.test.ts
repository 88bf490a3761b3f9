import { describe, expect, it } from 'vitest';
import type { LogTable } from '../../../core/table/log-table.ts';
import type { TableClaim, TableDecision } from '../../../core/table/table-solver.ts';
import { RAFT_TABLE_SOLVER } from './raft-table-solver.ts';
import { allClaims, FIGURE_7, makeTable, parseTable, printTable } from './testing.ts';

const decide = (text: string, claim: TableClaim): TableDecision => RAFT_TABLE_SOLVER.decide(parseTable(text), claim);
const possible = (text: string): TableDecision => decide(text, { kind: 'possible' });

/** Returns the first letter of the verdict for each entry of the server's log. */
function verdictsAlongLog(text: string, kind: 'chosen' | 'proposed' | 'lost', node: number): string {
  return parseTable(text)
    .rows[node - 1]!.entries.map((_, i) => decide(text, { kind, node, slot: i + 1 }).verdict[0])
    .join('');
}

const electable = (text: string): number[] =>
  parseTable(text).rows.flatMap((_, i) => (decide(text, { kind: 'elected', node: i + 1 }).verdict === 'yes' ? [i + 1] : []));

describe('Figure 7 of the Raft paper', () => {
  it('is possible, with and without the current term 8', () => {
    expect(possible(FIGURE_7).verdict).toBe('yes');
    expect(possible(FIGURE_7.replace(' |', ' t8 v1 |')).verdict).toBe('yes');
  });

  it('lets the leader and the followers (a), (c) and (d) win an election [RE4]', () => {
    expect(electable(FIGURE_7)).toEqual([1, 2, 4, 5]);
    expect(decide(FIGURE_7, { kind: 'elected', node: 2 })).toEqual({
      verdict: 'yes',
      quorum: [2, 3, 6, 7],
      reason:
        'n2’s log ends at index 9 (term 6). n5 has a later last term, and n1 and n4 have a longer log with the same last term. Their logs are more up to date, so they refuse to vote for n2. n2, n3, n6 and n7 can vote for n2: 4 of 7, a majority.',
    });
    expect(decide(FIGURE_7, { kind: 'elected', node: 7 }).reason).toContain('Only n7 can vote for n7: 1 of 7, and 4 votes are needed.');
  });

  it('cannot lose indexes 1 to 9, but does not show when most of them were copied', () => {
    expect(verdictsAlongLog(FIGURE_7, 'lost', 5)).toBe('nnnnnnnnnyyy');
    expect(verdictsAlongLog(FIGURE_7, 'chosen', 5)).toBe('yyyuuuuuunnn');
    expect(decide(FIGURE_7, { kind: 'chosen', node: 1, slot: 9 })).toMatchObject({
      dependsOnHistory: true,
      reason: expect.stringMatching(/^n1, n2, n4 and n5 have the entry of term 6 at index 9, and it can no longer be lost/) as string,
    });
  });

  it('lets no leader keep the entries of terms 2 and 3, or find an index below 10 free', () => {
    expect(verdictsAlongLog(FIGURE_7, 'proposed', 7)).toBe('yyynnnnnnnn');
    expect([9, 10].map((slot) => decide(FIGURE_7, { kind: 'proposed', node: null, slot }).verdict)).toEqual(['no', 'yes']);
  });
});

describe('Figure 8 of the Raft paper', () => {
  const C = '1 2 4 t4 | 1 2 t4 | 1 2 t4 | 1 t4 | 1 3 t3';
  const D = '1 3 | 1 3 | 1 3 | 1 3 | 1 3';
  const E = '1 2 4 | 1 2 4 | 1 2 4 | 1 | 1 3';

  it.each(['1 2 | 1 2 | 1 | 1 | 1', '1 2 | 1 2 | 1 | 1 | 1 3', C, D, E])('%s is possible', (text) => {
    expect(possible(text).verdict).toBe('yes');
  });

  it('(c): the entry of term 2 is on a majority and can still be lost [RC2]', () => {
    expect([verdictsAlongLog(C, 'chosen', 1), verdictsAlongLog(C, 'lost', 1)]).toEqual(['ynn', 'nyy']);
    expect(decide(C, { kind: 'chosen', node: 1, slot: 2 }).reason).toBe(
      'n1, n2 and n3 have the entry of term 2 at index 2, but a majority of copies is not enough. A leader commits only entries of its own term by counting copies, and earlier entries are committed along with them. n5 can be elected by n2, n3, n4 and n5, because none of them has a more up-to-date log. n5 then overwrites the entry of term 2 at index 2 with its own entry of term 3.',
    );
  });

  it('(e): the entry of term 4 commits the entry of term 2 [RC1]', () => {
    expect([verdictsAlongLog(E, 'chosen', 1), verdictsAlongLog(E, 'lost', 1), electable(E)]).toEqual(['yyy', 'nnn', [1, 2, 3]]);
    expect(decide(E, { kind: 'chosen', node: 1, slot: 2 }).reason).toContain('n1, n2 and n3 have the entry of term 4 at index 3.');
  });

  it('needs a leader after term 3 for the third copy, even if that leader leaves no entry', () => {
    expect(possible('1 2 | 1 2 | 1 2 | 1 | 1 3').reason).toContain(
      'Term 4 leaves no entry of its own: n1 only copies older entries to n3.',
    );
    expect(possible('1 2 t3 | 1 2 t3 | 1 2 t3 | 1 t3 | 1 3 t3')).toEqual({
      verdict: 'no',
      quorum: [1, 2, 3],
      reason:
        'The entries of term 3 need a leader that was elected with a log that ended at index 1 (term 1). But n1, n2 and n3 already had more up-to-date logs. A server refuses to vote for a candidate whose log is less up to date than its own: the later last term wins, and then the longer log. That leaves at most 2 of the 3 votes needed.',
    });
  });
});

describe('impossible tables', () => {
  it.each([
    ['1 3 2 | | ', 'In n1’s log, term 3 at index 2 is followed by term 2 at index 3.'],
    ['1 3 t2 | | ', 'n1 is in term 2, but has an entry of term 3 at index 2.'],
    ['1 1 3 | 1 2 3 | ', 'n1 and n2 both have an entry of term 3 at index 3, but at index 2 they have terms 1 and 2.'],
    ['1 2 | 1 1 2 | ', 'The entries of term 2 begin at index 2 on n1, but at index 3 on n2.'],
    ['1 | 2 | 3', 'elected with an empty log. But n1 and n2 (or the servers that their entries came from) already had'],
    ['1 2 t2 | 1 t1 | 1 t1', 'But n2 and n3 never reached term 2.'],
    ['1 t1 v1 | t1 v2 | t1 v3', 'did not vote for that leader'],
    ['t2 v2 | t1 | ', 'n1 voted for n2 in term 2, but n2 is still in term 1.'],
    ['t1 v2 | t1 v3 | ', 'n2 voted for n3 in that term. A candidate votes for itself'],
    ['1 t2 v2 | t2 v2 | t1', 'n1 had a log that ended at index 1 (term 1), and n2 had an empty log. A server refuses'],
    ['t2 v1 | 1 t2 v1 | t2 v1', 'n2 voted for n1 in term 2, but n2 had a log'],
    ['t8 v1 | 6 t7 v3 | t8 v0', 'n2 voted for n3 in term 7, but n2 had a log that ended at index 1 (term 6), and n3 had an empty log.'],
    ['1 2 t2 v0 | t2 v2 | t2 v2', 'only n2 can have had such a majority. But n2 had an empty log when the term began'],
    // n3's copy needs a leader after term 2, and the votes of term 3 elected none.
    ['2 2 t3 v0 | 1 1 t3 v2 | 1 t3 v3', 'The entries of term 2 need a leader'],
    ['t0 v2 | | ', 'n1 has voted in term 0'],
    ['t1 v4 | | ', 'the cluster has only 3 servers'],
    // The copies of term 5 need a leader after term 6, but the servers with term 6 would refuse that leader.
    ['2 6 t7 | 2 6 t7 | 5 t8 | 1 t5 | 5 t9', 'The entries of term 6 need a leader'],
  ])('%s', (text, reason) => {
    expect(possible(text)).toMatchObject({ verdict: 'no', reason: expect.stringContaining(reason) as string });
    expect(RAFT_TABLE_SOLVER.complete(parseTable(text))).toBeNull();
  });

  it('rejects a gap, and two values for one index and term', () => {
    const reasonFor = (...rows: (string | null)[][]): string => {
      const entriesOf = (row: (string | null)[]) => row.map((value) => (value === null ? null : { ballot: { round: 1, node: 0 }, value }));
      const table: LogTable = { protocol: 'raft', rows: rows.map((row) => ({ promised: null, entries: entriesOf(row) })) };
      return RAFT_TABLE_SOLVER.decide(table, { kind: 'possible' }).reason;
    };
    expect(reasonFor(['x', null, 'y'])).toContain('n1 has no entry at index 2, but its log continues.');
    expect(reasonFor(['x'], ['y'])).toContain('the values are x and y');
  });
});

describe('committed entries', () => {
  it.each([
    ['1 | 1 | ', 'y'],
    ['1 t1 | 1 t2 | t2', 'y'],
    ['1 t2 | 1 t2 | t2', 'u'],
    ['1 t2 | 1 t2 | 1 t2', 'y'],
    // Both branches needed a server with index 1 before term 2.
    ['1 1 t2 | 1 2 t2 | t2', 'yn'],
    ['1 3 | 1 | 2', 'nn'],
  ])('%s: %s', (text, verdicts) => {
    expect(verdictsAlongLog(text, 'chosen', 1)).toBe(verdicts);
  });
});

it('finds a loss that takes two elections', () => {
  const text = '1 1 3 | 1 4 | 1 4 | 2 | ';
  expect([possible(text).verdict, electable(text)]).toEqual(['yes', [1, 2, 3]]);
  expect(decide(text, { kind: 'lost', node: 1, slot: 1 })).toMatchObject({
    verdict: 'yes',
    reason: expect.stringMatching(/^First n1 is elected, .* Now n4 can be elected by n2, n3, n4 and n5,/) as string,
  });
});

it.each([
  ['1 t1 v3 | t1 v2 | t1 v3', /n3 lacks the entry of term 1 at index 1.* n3 leads term 1, sends new entries, and then loses them/],
  ['2 t2 v3 | t1 v2 | t2 v3', /n3 leads term 2, sends new entries/],
  ['t2 v0 | t1 | t1', /n1 is in term 2, but no server has voted in that term.* a candidate reveals its new term/],
])('says that %s is possible only with a crash before an fsync [RL1]', (text, reason) => {
  expect(possible(text)).toMatchObject({ dependsOnVariant: true, reason: expect.stringMatching(reason) as string });
});

it('accepts a vote for a candidate whose log a later leader has overwritten', () => {
  expect(possible('1 1 t2 v2 | 1 3 t3 v0 | 1 3 t3 v3 | 1 3 t3 v3 | t3 v3').verdict).toBe('yes');
});

it('answers “no” about a server or an entry that the table lacks', () => {
  expect(decide('1 | 1 | ', { kind: 'elected', node: 4 }).reason).toBe('The table has no server n4.');
  expect(decide('1 | 1 | ', { kind: 'lost', node: 3, slot: 1 }).reason).toBe('n3 has no entry at index 1.');
});

it.each([
  ['1 | 1 | ', '1 t1 v1 | 1 t1 v1 | t0 v0'],
  ['1 t4 | | t2', '1 t4 v1 | t0 v0 | t2 v3'],
  ['1 v2 | 1 v2 | ', '1 t2 v2 | 1 t2 v2 | t0 v0'],
  ['t1000000 v0 | | ', 't1000000 v0 | t1000000 v2 | t0 v0'],
])('completes %s', (text, completed) => {
  expect(printTable(RAFT_TABLE_SOLVER.complete(parseTable(text))!)).toBe(completed);
});

it('calls an entry uncommitted if no run commits it, even if it cannot be lost', () => {
  const table = parseTable(' | 2 | 1 3 | 1 3 | 1 4');
  const claim = { kind: 'chosen', node: 3, slot: 1 } as const;
  expect(RAFT_TABLE_SOLVER.decide(table, claim)).toMatchInlineSnapshot(`
    {
      "quorum": [
        3,
        4,
        5,
      ],
      "reason": "n3, n4 and n5 have the entry of term 1 at index 1, and it can no longer be lost. But it is not committed. A leader commits only entries of its own term by counting copies, and earlier entries are committed along with them. The leader of term 2 lacked this entry, so no majority stored it in term 1. Each entry of a later term that follows it is on a minority, or was missing from the log of a later leader.",
      "verdict": "no",
    }
  `);
  // The exam generator discards this table.
  expect(RAFT_TABLE_SOLVER.decide(table, claim, true).verdict).toBe('undecided');
});

it('decides every claim about seven logs of up to 360 entries', { tags: ['slow'] }, () => {
  const rows = parseTable(FIGURE_7).rows.map(({ entries }) => ({ log: entries.flatMap((e) => Array<number>(30).fill(e!.ballot.round)) }));
  const table = makeTable(rows);
  const open = allClaims(table).filter((claim) => RAFT_TABLE_SOLVER.decide(table, claim).verdict === 'undecided');
  expect(new Set(open.map((claim) => claim.kind))).toEqual(new Set(['chosen']));
});

it('does not search the elections of very many terms', () => {
  const log = Array.from({ length: 5000 }, (_, i) => i + 1);
  expect(RAFT_TABLE_SOLVER.decide(makeTable([{ log }, { log }, { log }]), { kind: 'possible' }).verdict).toBe('undecided');
});
