import { describe, expect, it } from 'vitest';
import { propertySeeds } from '../../../base/seed-testing.ts';
import { seedRangesByTier } from '../../../base/tier-testing.ts';
import { formatTableBallot } from '../../../core/table/table-value.ts';
import type { LogTable } from '../../../core/table/log-table.ts';
import type { TableClaim } from '../../../core/table/table-solver.ts';
import { replayDemonstration } from '../../../addons/tables/model/testing.ts';
import { PAXOS_TABLE_SOLVER as solver } from './paxos-table-solver.ts';
import { paxosTable, randomPossibleTable, tablesOfRandomRun } from './testing.ts';

const POSSIBLE = { kind: 'possible' } as const;

function answer(table: LogTable, claim: TableClaim = POSSIBLE): string {
  const { verdict, reason, dependsOnHistory } = solver.decide(table, claim);
  return `${dependsOnHistory === true ? 'depends' : verdict}: ${reason}`;
}

const withQuorums = (table: LogTable, quorum1: number, quorum2: number, witnesses = 0): LogTable => ({
  ...table,
  quorums: { quorum1, quorum2, witnesses },
});

const promisesOf = (table: LogTable): string =>
  solver
    .complete(table)!
    .rows.map((row) => formatTableBallot(row.promised!))
    .join(' ');

const WITHOUT_PROMISES = paxosTable('? | 20.1:x', '? | -', '? | 22.3:y', '? | 20.1:x', '? | 18.5:x');

describe('whether a table is possible', () => {
  it('treats omitted promises as unknown', () => {
    expect(answer(WITHOUT_PROMISES)).toMatchInlineSnapshot(
      `"yes: A run can reach this table. In one such run, the promises of Phase 1 come from n1, n2 and n5 for ballot 18.n5; n1, n2 and n3 for ballot 19.n1; n1, n2 and n5 for ballot 20.n1; n2, n3 and n5 for ballot 22.n3. In slot 1 of that run, n3 voted for y in ballot 19.n1 before voting in a higher ballot."`,
    );
  });

  it('names the rule that an impossible table breaks', () => {
    expect([
      answer(paxosTable('1.1 | 2.1:x', '? | -', '? | -')),
      answer(paxosTable('? | 1:x', '? | 1:y', '? | -')),
      answer(paxosTable('? | - 1.1:x', '0 | -', '0 | -')),
      answer(paxosTable('? | 1.1:x', '? | 1.1:x', '? | 2.3:y')),
    ]).toMatchInlineSnapshot(`
      [
        "no: n1 voted in ballot 2.n1 but has promised only ballot 1.n1. A node that votes in a ballot also promises that ballot.",
        "no: In slot 1, n1 voted for x and n2 for y, both in ballot 1. A ballot has one leader, which proposes only one value in each slot.",
        "no: Slot 2 has a vote in ballot 1.n1, but only n1 can have promised that ballot. A leader needs promises from a majority before it proposes.",
        "no: In slot 1, ballot 2.n3 cannot have proposed y. Every majority that can have promised this ballot reports a vote for another value: x in ballot 1.n1 (n1 and n2). A leader must propose the value with the highest ballot among the votes that its promises report.",
      ]
    `);
  });

  it('finds the overwritten vote that a table needs', () => {
    expect(answer(paxosTable('2.3 | 1.1:x', '1.2 | -', '2.3 | 2.3:y'))).toMatchInlineSnapshot(
      `"yes: A run can reach this table. In one such run, the promises of Phase 1 come from n1 and n2 for ballot 1.n1; n2 and n3 for ballot 1.n2; n1 and n3 for ballot 2.n3. In slot 1 of that run, n3 voted for y in ballot 1.n2 before voting in a higher ballot."`,
    );
  });

  it('has no ballot between two consecutive plain numbers', () => {
    expect(answer(paxosTable('? | 1:x', '? | 2:x', '? | 3:y'))).toMatch(/^no/);
    expect(answer(paxosTable('? | 1:x', '? | 3:x', '? | 4:y'))).toMatch(/^yes/);
    expect(answer(paxosTable('? | 1.1:x', '? | 2.2:x', '? | 3.3:y'))).toMatch(/^yes/);
  });

  it('rejects an overwritten vote that would rule out another vote', () => {
    // y needs a vote of n3 in ballot 2, and z needs n3 to report nothing to ballot 3.
    expect(answer(paxosTable('4 | 1:x', '3 | 3:z', '4 | 4:y'))).toMatchInlineSnapshot(
      `"no: In slot 1, ballot 4 cannot have proposed y. Every majority that can have promised this ballot reports a vote for another value: x in ballot 1 (n1). A leader must propose the value with the highest ballot among the votes that its promises report. A higher vote for y that was later overwritten would explain this ballot, but would rule out another vote in the slot."`,
    );
  });

  it('rules out three values on three nodes, however many ballots lie between them', () => {
    expect(answer(paxosTable('? | 1.1:x', '? | 20.2:z', '? | 30.3:y'))).toMatch(/^no/);
  });

  it('depends on the variant if a leader would need different promises for different slots', () => {
    const table = paxosTable('? | 1:e 1:a -', '? | 1:e - 1:b', '? | - 2:c 2:d');
    expect(solver.decide(table, { kind: 'possible' }).dependsOnVariant).toBe(true);
    expect(answer(table)).toContain('in one of the slots 2 and 3.');
    expect(answer(paxosTable('? | 1:a -', '? | - 1:b', '? | 2:c 2:d'))).toMatch(/^undecided: Each slot is possible by itself/);
  });

  it('retries with more unlisted ballots, and shares the steps between the slots', { tags: ['slow'] }, () => {
    const manyBallots = paxosTable(
      ...[
        '3.3:x 1.2:z 2.5:y -',
        '3.3:x 2.5:z 1.2:x 2.5:z',
        '2.5:y - 3.3:no-op 2.5:z',
        '1.2:no-op 3.3:x 3.3:no-op 1.2:x',
        '2.5:y 3.3:x 3.3:no-op 3.3:y',
      ].map((log) => `? | ${log}`),
    );
    expect(answer(manyBallots)).toMatch(/^yes/);
    const hardFirstSlot = paxosTable('34 | 4:y 34:x', '34 | 34:x 8:z', '34 | 34:x 8:z', '13 | 4:y 13:no-op', '34 | 31:no-op 23:y');
    expect(answer(hardFirstSlot)).toMatch(/^no: In slot 2/);
  });

  it('is possible, but starts no run, if only a textbook proposer can own a ballot', () => {
    const unpromised = paxosTable('? | 1.2:x', '0 | -', '1.2 | -');
    expect(answer(unpromised)).toMatch(
      /^yes: Textbook Paxos allows this table.* n1 voted in ballot 1.n2, but n2 has not promised its own ballot.* first\.$/,
    );
    expect(answer(unpromised, { kind: 'lost', node: 1, slot: 1 })).toMatch(/^yes/);
    expect(solver.complete(unpromised)).toBeNull();
    expect(answer(paxosTable('1.4 | -', '? | -', '? | -'))).toMatch(
      /^yes: .* Ballot 1.n4 belongs to n4, but the table has no row for n4\.$/,
    );
  });

  it('reads a plain number as the only other ballot of its round', () => {
    expect(answer(paxosTable('? | 3:x', '? | 3.1:x', '? | -'), { kind: 'chosen', node: 1, slot: 1 })).toMatch(/^yes/);
    expect(answer(paxosTable('? | 3:x', '? | 3.1:x', '3.2 | -'))).toMatch(/^undecided: .*ballot 3 needs an owner/);
  });

  it('uses flexible quorums and witnesses', () => {
    const table = paxosTable('0 | -', '1.3 | -', '? | 1.3:x');
    expect(answer(table)).toMatch(/^yes/);
    expect(answer(withQuorums(table, 3, 1))).toMatch(/^no: .*Phase 1 quorum of 3/);
    expect(answer(withQuorums(table, 0, 0, 1))).toMatch(/^no: Ballot 1.n3 belongs to a witness/);
  });

  it('is undecided for more nodes than a cluster can have', () => {
    const rows = (nodes: number): string[] => Array<string>(nodes).fill('? | 1:x');
    expect(answer(paxosTable(...rows(9)))).toMatch(/^yes/);
    expect(answer(paxosTable(...rows(10)))).toBe('undecided: The table has 10 nodes, and the solver handles at most 9.');
  });

  it('handles 10,000 slots, and refuses to search hundreds of ballots', { tags: ['slow'] }, () => {
    const long = (ballotOf: (i: number) => number): LogTable =>
      paxosTable(...[10_000, 9000, 10].map((length) => `? | ${Array.from({ length }, (_, i) => `${ballotOf(i)}:c${i}`).join(' ')}`));
    expect(answer(long((i) => 1 + (i >> 10)))).toMatch(/^yes/);
    expect(answer(long((i) => 1 + i))).toMatch(/^undecided: .*could neither find a run/);
  });

  for (const { seeds, label, tags } of seedRangesByTier({ quick: 5, soak: 600 }))
    it(`is yes for every state of a random run, with or without its promises, ${label}`, { tags }, () => {
      const tables = seeds.flatMap((seed) => tablesOfRandomRun(seed, 20, 50));
      const hidden = tables.map((table) => ({ ...table, rows: table.rows.map((row) => ({ ...row, promised: null })) }));
      expect([...tables, ...hidden].filter((table) => !answer(table).startsWith('yes')).slice(0, 1)).toEqual([]);
      expect(tables.filter((table) => table.rows.some((row) => row.entries.length > 2)).length).toBeGreaterThan(seeds.length);
    });
});

describe('the completion of a table', () => {
  it('leaves omitted promises at the highest vote if that is enough', () => {
    expect(promisesOf(paxosTable('? | 1.1:x', '? | 1.1:x', '? | -'))).toBe('1.n1 1.n1 0');
    expect(promisesOf(paxosTable('3.2 | -', '? | -', '? | -'))).toBe('3.n2 0 0');
  });

  it('keeps a table that released scenarios accept, even if the search finds it impossible', () => {
    const table = paxosTable('2.3 | 1.1:x', '2.2 | 2.2:z', '2.3 | 2.3:y');
    expect(answer(table)).toMatch(/^no/);
    expect(solver.complete(table)).toEqual(table);
  });

  it('raises the promises that the votes need', () => {
    expect(promisesOf(WITHOUT_PROMISES)).toMatchInlineSnapshot(`"20.n1 22.n3 22.n3 20.n1 22.n3"`);
  });

  it('is a possible table that keeps everything known', { tags: ['slow'] }, () => {
    for (const seed of propertySeeds(40)) {
      const table = randomPossibleTable(seed, { nodes: 3 + (seed % 5), slots: 3, ballots: 4, hasOwners: false });
      const completed = solver.complete(table)!;
      expect(answer(completed)).toMatch(/^yes/);
      expect(solver.complete(completed)).toEqual(completed);
      completed.rows.forEach(({ promised, entries }, i) => {
        const row = table.rows[i]!;
        expect(promised!.round).toBe((row.promised ?? promised)!.round);
        expect(entries.map((e) => e && { ...e, ballot: { round: e.ballot.round, node: 0 } })).toEqual(row.entries);
        expect(entries.some((e) => e?.ballot.node === 0)).toBe(false);
      });
    }
  });
});

describe('whether a value is chosen', () => {
  const chosen = (table: LogTable, node: number): string => answer(table, { kind: 'chosen', node, slot: 1 });

  it('is yes for a quorum in one ballot, and no without enough voters', () => {
    expect([
      chosen(paxosTable('? | 1:x', '? | 1:x', '? | -'), 1),
      chosen(withQuorums(paxosTable('? | 1:x', '? | 1:x', '? | -'), 1, 3), 1),
      chosen(WITHOUT_PROMISES, 1),
      chosen(WITHOUT_PROMISES, 3),
      chosen(WITHOUT_PROMISES, 2),
    ]).toMatchInlineSnapshot(`
      [
        "yes: A majority (n1 and n2) voted for x in slot 1, all in ballot 1.",
        "no: Only n1 and n2 voted in slot 1, and a value is chosen only when a Phase 2 quorum of 3 votes for it.",
        "no: In slot 1, ballot 22.n3 proposed y, not x. Once a value is chosen, every higher ballot proposes that value, so no lower ballot chose x. No node has voted in a higher ballot.",
        "no: In slot 1, ballot 20.n1 proposed x, not y. Once a value is chosen, every higher ballot proposes that value, so no lower ballot chose y. Only n3 voted in a higher ballot, which is not a majority.",
        "no: n2 has no vote in slot 1.",
      ]
    `);
  });

  it('depends on the history if a voter may have overwritten its vote', () => {
    expect(chosen(paxosTable('? | 1:x', '? | 2:x', '? | -'), 1)).toMatchInlineSnapshot(
      `"depends: A value is chosen when a majority votes for it in one ballot. Slot 1 shows no such ballot for x, but a table shows only each node’s latest vote. If n2 voted for x in ballot 1 before voting in a higher ballot, x is chosen. Other runs reach the same table without choosing x."`,
    );
  });

  it('is yes if every history has the overwritten vote', () => {
    expect(chosen(paxosTable('3 | 1:x', '2 | 2:y', '3 | 3:y'), 2)).toMatchInlineSnapshot(
      `"yes: A value is chosen when a majority votes for it in one ballot. Slot 1 shows no such ballot for y, but every run that reaches the table had one. For example, n3 voted for y in ballot 2 before voting in a higher ballot."`,
    );
  });

  it('uses the promises that another slot needs', () => {
    const table = paxosTable('? | 4:z 4:y', '? | 3:x 3:y', '? | - 2:w', '? | - -', '? | 3:x 3:y');
    expect(answer(table, { kind: 'chosen', node: 1, slot: 2 })).toMatchInlineSnapshot(
      `"yes: A value is chosen when a majority votes for it in one ballot. Slot 2 shows no such ballot for y, but every run that reaches the table had one. For example, n1 voted for y in ballot 3 before voting in a higher ballot. This follows from the other slots, because a leader uses one set of promises for all slots."`,
    );
    replayDemonstration(solver, table, { kind: 'chosen', node: 1, slot: 2 });
    // The exam generator discards this table.
    expect(solver.decide(table, { kind: 'chosen', node: 1, slot: 2 }, true).verdict).toBe('undecided');
  });

  it('is undecided if the quorums do not intersect', () => {
    expect(chosen(withQuorums(paxosTable('? | 1:x', '? | -', '? | -'), 1, 1), 1)).toMatch(/^undecided: .*need not intersect/);
  });
});

describe('the next leader', () => {
  const table = paxosTable('2.3 | 1.1:x 1.1:a', '2.3 | -', '7.3 | 2.3:y - 2.3:b');

  it('can be any node but a witness', () => {
    expect(answer(table, { kind: 'elected', node: 2 })).toMatchInlineSnapshot(
      `"yes: A Paxos election does not compare logs, so n2 wins with any ballot above the promises of a majority. For example, n1 and n2 can promise ballot 8.n2."`,
    );
    expect(answer(withQuorums(paxosTable('? | -', '? | -', '? | -'), 0, 0, 1), { kind: 'elected', node: 3 })).toMatch(
      /^no: n3 is a witness/,
    );
  });

  it('needs a ballot above the promises of a quorum', () => {
    const elected = (promises: string, round: number): string =>
      answer(paxosTable(...promises.split(' ').map((promise) => `${promise} | -`)), { kind: 'elected', node: 1, round });
    expect([elected('2.1 7.2 3.3', 4), elected('2.1 7.2 3.3', 3), elected('5 1 1', 5), elected('2 7 ?', 4)]).toMatchInlineSnapshot(`
      [
        "yes: n1 and n3 have not promised ballot 4.n1 or a higher ballot, so a majority can promise ballot 4.n1.",
        "no: n2 and n3 have already promised ballot 3.n1 or a higher ballot, and a node promises only ballots above its last promise. That leaves n1, which is not a majority.",
        "no: n1 has already promised ballot 5, so its next ballot must be higher.",
        "depends: The answer depends on whether n3 has promised a ballot above ballot 4.",
      ]
    `);
  });

  it('does not assume that an unknown promise can be low', () => {
    const elected = (last: string): string => answer(paxosTable('? | -', '? | -', last), { kind: 'elected', node: 1, round: 3 });
    expect(elected('5 | -')).toMatch(/^depends/);
    // Ballot 5 needed the promise of n1 or n2.
    expect(elected('5 | 5:x')).toMatch(/^undecided/);
  });

  it('proposes the highest vote of its quorum, or any value in a free slot', () => {
    const split = paxosTable('? | 1:x', '? | 2:y', '? | 3:y');
    expect([
      answer(table, { kind: 'proposed', node: 1, slot: 1 }),
      answer(table, { kind: 'proposed', node: null, slot: 1 }),
      answer(table, { kind: 'proposed', node: null, slot: 2 }),
      answer(split, { kind: 'proposed', node: 1, slot: 1 }),
    ]).toMatchInlineSnapshot(`
      [
        "yes: If n1 and n2 promise the next ballot, the reported vote with the highest ballot in slot 1 is x in ballot 1.n1 (n1), so the leader must propose x.",
        "no: Every majority includes a node with one of these votes in slot 1: x in ballot 1.n1 (n1) and y in ballot 2.n3 (n3). A leader must propose the value with the highest ballot among the votes that its promises report.",
        "yes: If n2 and n3 promise the next ballot, no promise reports a vote in slot 2, so the leader may propose any value. Synod proposes a no-op, because a later slot has a vote.",
        "no: Every majority includes a node with one of these votes in slot 1: y in ballot 2 (n2) and y in ballot 3 (n3). The last vote for x has the lower ballot 1. A leader must propose the value with the highest ballot among the votes that its promises report.",
      ]
    `);
  });

  it('replaces a no-op in a gap only if a leader may fill gaps with commands', () => {
    const lost = (...rows: string[]) => solver.decide(paxosTable(...rows), { kind: 'lost', node: 3, slot: 1 });
    expect(lost('? | - 1:x', '? | - 1:x', '? | 2:no-op 2:x')).toMatchObject({ dependsOnVariant: true, quorum: [1, 2] });
    expect(lost('? | - -', '? | - -', '? | 2:no-op 2:x').verdict).toBe('yes');
  });

  it('can replace a value unless every quorum reports it and no delayed Accept can change that', () => {
    expect([
      answer(table, { kind: 'lost', node: 3, slot: 1 }),
      answer(paxosTable('? | 1:x', '? | 1:x', '? | -'), { kind: 'lost', node: 1, slot: 1 }),
      answer(paxosTable('? | 1:x', '? | 2:x', '? | -'), { kind: 'lost', node: 1, slot: 1 }),
      answer(paxosTable('? | 1:x', '? | 3:x', '? | -'), { kind: 'lost', node: 1, slot: 1 }),
    ]).toMatchInlineSnapshot(`
      [
        "yes: If n1 and n2 promise the next ballot, the reported vote with the highest ballot in slot 1 is x in ballot 1.n1 (n1), so the leader must propose x. That proposal can be chosen instead of y.",
        "no: A majority (n1 and n2) voted for x in slot 1, all in ballot 1. So x is chosen, and every later leader must propose x.",
        "no: In every majority, the vote with the highest ballot in slot 1 is for x: x in ballot 1 (n1) and x in ballot 2 (n2). Every later leader must therefore propose x.",
        "depends: In every majority, the vote with the highest ballot in slot 1 is for x, so x cannot be lost if no message is in flight. However, the table does not show that x is chosen. A delayed Accept for another value in ballot 2 could still reach n1 and change the highest vote of a quorum.",
      ]
    `);
  });
});
