// Fuzzes the parsers: each must return a value or a one-sentence error. Inputs use the language's own keywords so that they get deep into
// the parser.
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { eachByTier } from '../../base/tier-testing.ts';
import type { Result } from '../../base/result.ts';
import { parseChallenge } from './challenge.ts';
import { normalizeImportedText } from './clean-text.ts';
import { parseCondition } from './condition.ts';
import { readScenario } from './scenario-json.ts';
import { BUILT_IN_SCENARIOS } from './built-in-scenarios.ts';

const WORDS = [
  ...new Set(BUILT_IN_SCENARIOS.flatMap((w) => w.text.split(/\s+/))),
  'goal',
  'from',
  'by',
  'holds',
  'voted',
  'promised',
  '3.n1,',
];
const word = fc.oneof({ weight: 9, arbitrary: fc.constantFrom(...WORDS) }, { weight: 1, arbitrary: fc.string({ maxLength: 6 }) });
const line = fc.array(word, { maxLength: 7 }).map((words) => words.join(' '));
/** A built-in scenario with random lines inserted and removed. */
const text = fc
  .tuple(fc.constantFrom(...BUILT_IN_SCENARIOS), fc.array(fc.tuple(fc.nat(20), fc.nat(2), line), { maxLength: 4 }))
  .map(([world, changes]) => {
    const lines = world.text.split('\n');
    for (const [at, out, more] of changes) lines.splice(at, out, more);
    return lines.join('\n');
  });

const PARSERS: readonly (readonly [string, fc.Arbitrary<string>, (text: string) => Result<unknown>])[] = [
  ['a scenario', text, readScenario],
  ['a challenge', text.map((t) => `title A\ngoal gap\nfrom below\n${t}`), (t) => parseChallenge(t, 'x')],
  ['a condition', line, parseCondition],
];

describe('arbitrary text', () => {
  eachByTier(
    it,
    { quick: 1, slow: 'all' },
    PARSERS,
  )('parses as %s or yields a one-sentence error', async (_, texts, read) => {
    await fc.assert(
      fc.property(texts, (t) => {
        const found = read(normalizeImportedText(t));
        expect(found.ok ? '.' : found.error).toMatch(/^[^\n]{0,2000}\.$/);
      }),
      { numRuns: 400 },
    );
  });
});
