// Checks the ballots that the reader assumes against the solver.
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { samplesByTier } from '../../../base/tier-testing.ts';
import { NAMES, WRITERS } from '../../../addons/tables/model/text/formats-testing.ts';
import type { LogTable } from '../../../core/table/log-table.ts';
import { tableToGrid } from '../../../addons/tables/model/table-grid.ts';
import { describeReading, readTableText } from '../../../addons/tables/model/text/table-text.ts';
import { tableFromText } from '../../../addons/tables/model/testing.ts';
import { PAXOS_TABLE_SOLVER as solver } from './paxos-table-solver.ts';
import { randomPossibleTable } from './testing.ts';

const valuesOf = ({ rows }: LogTable): string =>
  rows.map(({ entries }) => entries.map((entry) => entry?.value ?? '-').join(' ')).join(' / ');
const isChosen = (table: LogTable, node: number, slot: number): boolean =>
  solver.decide(table, { kind: 'chosen', node, slot }).verdict === 'yes';

it.each([
  [
    '    1    2    3    4    5\nS1  put  inc  dec       get\nS2  put  inc       neg\nS3  put                 get',
    [1, 2, 5],
    'accepted in ballot 1',
  ],
  ['S1 x y\nS2 x z\nS3 w -', [1], '“w” before “x” in slot 1 and “y” before “z” in slot 2'],
  ['index 1 2 3 4 5 6 7\nS1 ∞ ∞ 4.2 ∞ ∞ ∞ 6.1', [1, 2, 4, 5, 6], 'assume 2 more nodes'],
  ['S1 ∞:x 3.1:y\nS2 2.1:x\nS3 - -', [1], '2.n1 in slot 1'],
])('finds the chosen slots of %j, and states the assumption', (text, chosen, assumption) => {
  const table = tableFromText(text);
  expect([1, 2, 3, 4, 5, 6, 7].filter((slot) => isChosen(table, 1, slot))).toEqual(chosen);
  const read = readTableText(text, 'raft');
  expect(read.ok && describeReading(read.value.reading, {}).join(' ')).toContain(assumption);
});

it.each([
  ['S1 up "down"\nS2 up', 'up down / up'],
  ['A x y z\nB x y\nC x', 'x y z / x y / x'],
  ['S1: [add x, add y]\nS2: [add x]\nS3: []', 'add_x add_y / add_x / '],
  ['     1      2\nS1   add x  add y\nS2          add y', 'add_x add_y / - add_y'],
  ['S1: [a] [] [c]\nS2: [ , b]', 'a - c / - b'],
  ["S1: ['a', None, 'c']\nS2: ['a']", 'a - c / a'],
  ['S1: [x=1, _, z=3]\nS2: [x=1]', 'x=1 - z=3 / x=1'],
  ['S1 put(x,1) cmd\nS2 put(x,1)', 'put(x,1) cmd / put(x,1)'],
  ['slot,S1,S2\n1,mov,mov\n2,,add', 'mov / mov add'],
  ['Node,Value\nA1,x\nA2,', 'x / '],
  ['S1 mov (∞) add\nS2 mov', 'mov add / mov'],
  ['Node,minProposal,acceptedProposal,acceptedValue\nS1,4,inf,x\nS2,4,3,x', 'x / x'],
])('reads the values of %j', (text, values) => expect(valuesOf(tableFromText(text))).toBe(values));

it.each([
  ['S1 x\nS2 y\nS3 z', 'cannot assume an order'],
  ['S1 ∞:x\nS2 -\nS3 -', 'only 1 of 3 logs'],
  ['S1 ∞:x\nS2 1:x\nS3 2:y', 'in place of ∞'],
  ['S1 ∞ x\nS2 ∞ x', '∞ beside a value'],
  ['Node,1,2\n,put,inc\n,get,inc', 'without a node'],
  ['put inc get\nput inc', 'without a node'],
  ['S1 x y\nS2 x*', '“x*”'],
  ['S1 x y\nS2 crashed', '“crashed”'],
  ['S1 mov add     ret\nS2 mov', 'uneven spaces'],
  ['Node,Promised,1\nS1,3,x\nS2,3,x', 'expected a ballot and a value'],
])('refuses %j', (text, error) => expect(() => tableFromText(text)).toThrow(error));

for (const { size, tags } of samplesByTier({ slow: 20, soak: 100 }))
  it(
    `reads values in any format as a possible table, in which exactly the values of a majority are chosen (${size} tables)`,
    { tags },
    async () => {
      const slot = fc.array(fc.constantFrom('-', 'put', 'y'), { minLength: 3, maxLength: 3 });
      await fc.assert(
        fc.property(
          fc.array(slot, { minLength: 1, maxLength: 4 }),
          fc.constantFrom(...Object.values(WRITERS)),
          fc.constantFrom(...NAMES),
          (later, write, names) => {
            const slots = [['mov', 'mov', 'mov'], ...later];
            const text = write([
              ['Node', ...slots.map((_, i) => String(i + 1))],
              ...names.map((name, i) => [name, ...slots.map((values) => values[i]!)]),
            ]).join('\n');
            const table = tableFromText(text);
            expect(solver.decide(table, { kind: 'possible' }).verdict, text).toBe('yes');
            expect(solver.complete(table), text).not.toBeNull();
            for (const [s, values] of slots.entries())
              for (const [i, value] of values.entries()) {
                expect(table.rows[i]!.entries[s]?.value ?? '-', text).toBe(value);
                const hasMajority = value !== '-' && values.filter((other) => other === value).length > 1;
                expect(solver.decide(table, { kind: 'chosen', node: i + 1, slot: s + 1 }).verdict, text).toBe(hasMajority ? 'yes' : 'no');
              }
          },
        ),
        { numRuns: size },
      );
    },
  );

for (const { size, tags, expectsVariety } of samplesByTier({ slow: 25, soak: 150 }))
  it(`keeps a table possible and its values chosen if ∞ replaces ballots of chosen values (${size} tables)`, { tags }, async () => {
    let tablesRead = 0;
    await fc.assert(
      fc.property(
        fc.nat(),
        fc.constantFrom(3, 5),
        fc.boolean(),
        fc.iterator(fc.boolean(), { minLength: Infinity }),
        (seed, nodes, hasPromises, marks) => {
          const original = randomPossibleTable(seed, { nodes, slots: 3, ballots: 4, hasOwners: seed % 2 === 0 });
          const cells = tableToGrid(original).cells.map(([promised, ...log], i) => [
            `S${i + 1}`,
            hasPromises ? promised! : '',
            ...log.map((cell, s) => (isChosen(original, i + 1, s + 1) && marks.next().value ? cell.replace(/^\S+/, '∞') : cell)),
          ]);
          const text = WRITERS.csv([['Node', 'Promised', '1', '2', '3'], ...cells]).join('\n');
          const read = readTableText(text, 'multi-paxos');
          if (!read.ok) return void expect(read.error, text).toContain('in place of ∞');
          if (read.value.assumesBallots) tablesRead++;
          const table = tableFromText(text);
          expect(solver.decide(table, { kind: 'possible' }).verdict, text).toBe('yes');
          for (const [i, row] of cells.entries())
            for (const [s, cell] of row.slice(2).entries())
              if (cell.startsWith('∞')) expect(isChosen(table, i + 1, s + 1), text).toBe(true);
        },
      ),
      { numRuns: size },
    );
    if (expectsVariety) expect(tablesRead).toBeGreaterThan(size / 5);
  });
