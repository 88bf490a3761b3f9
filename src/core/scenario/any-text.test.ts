// Whatever stands in a text, its reader gives what it says or one sentence, and soon. The texts are made of the language’s own words, so that they get far.
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Result } from '../../base/result.ts';
import { readChallenge } from './challenge.ts';
import { cleanText } from './clean-text.ts';
import { parseCondition } from './condition.ts';
import { readScenario } from './scenario-json.ts';
import { WORLDS } from './worlds.ts';

const WORDS = [...new Set(WORLDS.flatMap((w) => w.text.split(/\s+/))), 'goal', 'from', 'by', 'holds', 'voted', 'promised', '3.n1,'];
const word = fc.oneof({ weight: 9, arbitrary: fc.constantFrom(...WORDS) }, { weight: 1, arbitrary: fc.string({ maxLength: 6 }) });
const line = fc.array(word, { maxLength: 7 }).map((words) => words.join(' '));
/** A ready world with some lines put in, and others left out. */
const text = fc
  .tuple(fc.constantFrom(...WORLDS), fc.array(fc.tuple(fc.nat(20), fc.nat(2), line), { maxLength: 4 }))
  .map(([world, changes]) => {
    const lines = world.text.split('\n');
    for (const [at, out, more] of changes) lines.splice(at, out, more);
    return lines.join('\n');
  });

const READERS: readonly (readonly [string, fc.Arbitrary<string>, (text: string) => Result<unknown>])[] = [
  ['a scenario', text, readScenario],
  ['a challenge', text.map((t) => `title A\ngoal gap\nfrom below\n${t}`), (t) => readChallenge(t, 'x')],
  ['a condition', line, parseCondition],
];

describe('any text', () => {
  it.each(READERS)('read as %s', (_, texts, read) => {
    fc.assert(
      fc.property(texts, (t) => {
        const found = read(cleanText(t));
        expect(found.ok ? '.' : found.error).toMatch(/^[^\n]{0,2000}\.$/);
      }),
      { numRuns: 400 },
    );
  });
});
