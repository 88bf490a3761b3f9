import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { eachByTier, samplesByTier } from '../../../../base/tier-testing.ts';
import { NAMES, WRITERS } from './formats-testing.ts';
import { readTableText } from './table-text.ts';
import { tableFromText } from '../testing.ts';

const tables = fc.record({
  format: fc.constantFrom(...(Object.keys(WRITERS) as (keyof typeof WRITERS)[])),
  names: fc.constantFrom(...NAMES),
  corner: fc.constantFrom(null, '', 'Node', 'index'),
  entry: fc.constantFrom('2', '2:x', '2.1:x'),
  values: fc.array(fc.constantFrom('put', 'inc', 'x', 'y', 'X', 'Add', 'x?', 'no-op', 'x←y', 'чай'), { minLength: 1, maxLength: 4 }),
  rowsWithoutBallots: fc.subarray([0, 1, 2], { minLength: 1, maxLength: 2 }),
  protocol: fc.constantFrom('raft', 'multi-paxos'),
});

for (const { size, tags } of samplesByTier({ slow: 80, soak: 600 }))
  it(`refuses any table in which only some rows have values without ballots (${size} tables)`, { tags }, async () => {
    await fc.assert(
      fc.property(tables, ({ format, names, corner, entry, values, rowsWithoutBallots, protocol }) => {
        const headings = corner === null ? [] : [[corner, '1', '2', '3', '4']];
        const rows = names.map((name, i) => [name, ...(rowsWithoutBallots.includes(i) ? values : [entry, entry, entry])]);
        const text = WRITERS[format]([...headings, ...rows]).join('\n');
        const read = readTableText(text, protocol);
        expect((read.ok ? read.value.cellError : read.error) ?? 'accepted', text).toMatch(/^Line \d+.*: found .*; expected /);
      }),
      { numRuns: size },
    );
  });

it.each([
  ['S1,S2,S3\n1,1,1\ninc,inc,get', 'Line 3: found “inc” without a ballot'],
  ['1 1 2\n1 1\nput inc get', 'Line 3: found “inc” without a ballot'],
  ['S1,1,1\nS2,1,1\nS3 put inc get', 'Line 3: found “put” without a ballot'],
  ['S1: [{1 7}]\nS2: [{1 7}]\nS3: put inc get', 'Line 3: found “put” without a ballot'],
  ['| | 1 | 2 |\n|--|--|--|\n| S1 | 1 | 1 |\n| S2 | 1 | 1 |\nS3 1 2', 'Line 5: found “S3 1 2” outside the table'],
  ['1:x 1:y\n1:x\nx y', 'Line 1: found “1:x 1:y” without a node'],
  ['1:put 1:inc\n1:put\nput dec', 'Line 3: found “dec” without a ballot'],
  ['Alice 1:on 1:off\nBob 1:on\nCarol on off on', 'Line 3: found “on” without a ballot'],
  ['Alice 1:x 1:y\nBob 1:x\nCarol: x, y.', 'Line 3: found “x” without a ballot'],
  ['S1 1:x 1:y\nS2 1:x\nNew leader: x y', 'Line 3: found “x” without a ballot'],
  ['S1 1:put 1:inc\nS2 1:put\nCarol put dec', 'Line 3: found “put” without a ballot'],
  ['Paris 1:x 1:y\nRome 1:x\nNew York (down): x, y.', 'Line 3: found “x” without a ballot'],
])('names the line and the cause for %j', (text, error) => expect(() => tableFromText(text)).toThrow(error));

it('suggests forms that it reads', () => {
  expect(() => tableFromText('Alice 1 1\nBob 1\nCarol put inc get')).toThrow('“S1 2:put - 3:get” (Paxos) or “S1 2 2 3” (Raft)');
  expect(tableFromText('S1 2:put - 3:get').protocol).toBe('multi-paxos');
  expect(tableFromText('S1 2 2 3\n# S2 put inc get').protocol).toBe('raft');
});

eachByTier(it, { quick: 1, slow: 'all' }, [
  'Quiz 2',
  'Logs after the second crash',
  'Advanced Distributed Systems',
  'Who can win?',
  'Note: nobody knows yet',
  '* not yet committed',
])('ignores the remark “%s” around any table', (remark) => {
  for (const write of Object.values(WRITERS))
    for (const names of NAMES) {
      const lines = write([['Node', '1', '2'], ...names.map((name) => [name, '2', '2'])]);
      expect(tableFromText([remark, ...lines, remark].join('\n'))).toEqual(tableFromText(lines.join('\n')));
    }
});

it.each(['Is x chosen?', 'Chosen: x, y', 'Both x and y were proposed.', 'Clients send x, y.'])(
  'ignores the remark “%s” about its values',
  (remark) => {
    const table = 'S1 1:x 1:y\nS2 1:x 1:y';
    expect(tableFromText(`${table}\n${remark}`)).toEqual(tableFromText(table));
  },
);
