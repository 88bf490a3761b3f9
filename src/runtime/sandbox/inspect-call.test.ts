import { beforeAll, describe, expect, it } from 'vitest';
import type { CallInspection, RuleInput } from '../../consensus/rule-code.ts';
import { compileRules, inspectRuleCall } from '../../consensus/rule-sandbox.ts';
import { loadRuleSandbox } from './load-sandbox.ts';

beforeAll(loadRuleSandbox);

const PREPARE: RuleInput<'onPrepare'> = {
  name: 'onPrepare',
  args: [{ promised: 202, votes: [{ slot: 1, ballot: 101, value: 'v1' }] }, { ballot: 101 }],
};

const inspect = (body: string): CallInspection => inspectRuleCall(`function onPrepare(node, m) {\n${body}\n}`, PREPARE);

describe('slips', () => {
  it.each([
    ['if (m.ballot < node.promise) reject();', 'Line 2 reads node.promise, which does not exist. Did you mean promised?'],
    ['if (m.ballot > node.promise) node.promise = m.ballot;', 'Did you mean promised?'],
    ['m.balot + m.balot', 'reads m.balot, which does not exist. Did you mean ballot?'],
    ['m["balot"]', 'Did you mean ballot?'],
    ['node.votes[0]?.Ballot', 'Did you mean ballot?'],
    ['node.promised = m.promised', 'The object has only ballot.'],
    ['node.vote.ballot', 'reads node.vote, which does not exist. In this function, node has only promised and votes.'],
    ['new Set().length', 'reads new Set().length, which does not exist. Did you mean size?'],
    ['node.votes.size', 'Did you mean length?'],
    ['node.votes.contains(1)', 'Did you mean includes?'],
    ['node.votes.value', 'The value is an array.'],
    ['m.ballot.round', 'The value is the number 101'],
    ['const best = { ballot: 0 }; best.balot', 'Did you mean ballot?'],
    ['const { balot } = m;', 'reads m.balot'],
    ['const { length } = new Set();', 'Did you mean size?'],
    ['node.votes.map(({ balot: b }) => b)', 'reads the field balot, which does not exist. Did you mean ballot?'],
    ['for (const { valeu } of node.votes);', 'Did you mean value?'],
    ['for (const v in node.votes) v.ballot;', 'Did you mean for…of?'],
    ['while (!node.promise);', 'Did you mean promised?'],
    ['const list = [102]; m.ballot + 1 in list', 'Did you mean list.includes(m.ballot + 1)?'],
    ['const seen = new Set([101]); m.ballot in seen', 'Did you mean seen.has(m.ballot)?'],
    ['const size = 3; return 2 >= size / 2 + 1', 'computes size / 2 as 1.5'],
    ['node.votes[-1].value', 'Did you mean node.votes.at(-1)?'],
    ['const votes = []; if (votes) votes[0].value', 'Did you mean votes.length?'],
    ['const votes = []; return !votes ? 0 : votes[0].value', 'even an empty array counts as true'],
    ['const size = 3; return 2 > size // 2', 'Did you mean Math.floor(size / 2)?'],
    ['const size = 3, needed = (size + 1) //2 + 1;', 'Did you mean Math.floor((size + 1) / 2)?'],
  ])('explains %s', (body, text) => expect(inspect(body).slips).toEqual([{ line: 2, message: expect.stringContaining(text) }]));

  it.each([
    'const seen = {}; seen[m.ballot]; node.votes[5]; m.ballot in seen',
    'const counts = []; counts[2] = 1; const id = 1; id in counts',
    'const index = 0; index in node.votes',
    '(node.votes[5] ?? {}).ballot; node.votes[5]?.value.length',
    'const tally = {}; tally.total = (tally.total ?? 0) + 1',
    'if (!m.isSeen) m.isSeen = true',
    'node.votes.size ?? node.votes.length; typeof m.slot',
    'const { slot = 1, ...rest } = m',
    'if (false) node.promise',
    'const votes = [], best = null; if (!votes || votes.length === 0); if (best);',
    'const size = 3, needed = size // 2 of 3 would do',
    'class A extends Set { #x = 1; get x() { return #x in this && super.size + this.#x } }; new globalThis.Set([new A().x])',
  ])('accepts and completes %s', (body) => expect(inspect(`${body}\nconsole.log('end')`)).toMatchObject({ slips: [], printed: ['end'] }));

  it.each(['2 > 3 / 2 + 1', '1 >= Math.floor(3 / 2 + 1)'])('does not blame the division in %s, where rounding changes nothing', (test) => {
    expect(inspect(`return ${test}`).slips).toEqual([]);
  });

  it('translates a name from Python', () => {
    expect(() => compileRules('const applyThrough = (applied, chosen) => len(chosen)').call('applyThrough', [0, []])).toThrow(
      'list.length',
    );
  });

  it('accepts a read of the value of any record', () => {
    const input: RuleInput = {
      name: 'restore',
      args: [
        { promised: 0, vote: null },
        { type: 'promise', ballot: 101 },
      ],
    };
    expect(inspectRuleCall('function restore(node, { type, ballot, value }) {}', input).slips).toEqual([]);
  });
});

describe('console output', () => {
  it('shows values as they were when they were printed, up to an error', () => {
    const body = 'console.log("m:", m, new Set([1]), new Map([[1, "a"]]), [undefined]); m.ballot = m; console.warn(m); throw 1';
    expect(inspect(body).printed).toEqual([
      "m: { ballot: 101 } Set { 1 } Map { 1 => 'a' } [undefined]",
      '{ ballot: { ballot: { ballot: … } } }',
    ]);
  });

  it('keeps the first lines of an endless loop', () => {
    expect(inspect('for (;;) console.log("x".repeat(300))')).toMatchObject({
      printed: Array(20).fill(`${'x'.repeat(199)}…`),
      omittedLines: 9_979,
    });
  });

  it('is lost if the call runs out of memory, and later calls still work', { tags: ['slow'] }, () => {
    expect(inspect('console.log(1); "x".repeat(1e8)').printed).toEqual([]);
    expect(compileRules('const isDuplicate = () => true').call('isDuplicate', [1, 1]).result).toBe(true);
  });
});
