import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import type { Result } from '../../base/index.ts';
import { hasRuleCode } from '../syntax/has-rule-code.ts';
import { normalizeImportedText } from './clean-text.ts';
import { parseScenario } from './parse-scenario.ts';
import { printRunHeader } from './print-directive.ts';
import { asExercise, withRuleCode } from './rule-code.ts';
import { readScenario, writeScenarioJson, writeScenarioText } from './scenario-json.ts';

const valueOf = <T>(result: Result<T>): T => (result.ok ? result.value : expect.fail(result.error));

const PIECES = [
  ...' \t\n\r\0\v"\\#|–“\u0085\u00a0\u200b\u2028\ufeff\ufffd\ud800',
  '----',
  '```',
  'engine 3',
  'from below',
  'code',
  '"a"',
  '\u001b[0m',
];
const sources = fc.string({ unit: fc.oneof(fc.constantFrom(...PIECES), fc.string({ unit: 'binary', maxLength: 2 })), maxLength: 20 });

it('keeps any source exactly, in the text form, the JSON form and an imported file', { tags: ['slow'] }, async () => {
  await fc.assert(
    fc.property(
      sources,
      fc.constantFrom(undefined, [], ['a-b', 'exercise']),
      fc.constantFrom(undefined, true),
      (source, focus, isExercise) => {
        const plain = withRuleCode(withRuleCode('title A\ncluster 3\nrun 1ms', 'earlier\ncode'), source, focus);
        const text = isExercise ? asExercise(plain) : plain;
        const scenario = valueOf(parseScenario(text));
        const written = [
          writeScenarioJson(scenario),
          valueOf(writeScenarioText(scenario)),
          printRunHeader({ config: scenario.config }).join('\n'),
        ];
        for (const form of [text, text.replaceAll('\n', ' \r\n'), ...written]) {
          expect(hasRuleCode(form)).toBe(true);
          expect(valueOf(readScenario(normalizeImportedText(form))).config.rules).toEqual({ api: 1, source, focus, isExercise });
        }
      },
    ),
    { numRuns: 300 },
  );
});

it('writes one readable line for each line of the source', () => {
  expect(withRuleCode('cluster 3', '"use strict";\n\n  f() ')).toBe('cluster 3\nrules api=1\ncode "use strict";\ncode\ncode "  f() "');
});

it('does not count lines of code as directives', () => expect(parseScenario(withRuleCode('', '\n'.repeat(3000))).ok).toBe(true));

it.each([
  ['code f()', 'Line 1: found a misplaced code line'],
  ['rules api=2', 'expected api=1'],
  ['rules api=1\nrules api=1', 'Line 2: found a repeated or late rules line'],
  ['rules api=1\nrun 1ms\ncode f()', 'Line 3: found a misplaced code line'],
  ['rules api=1\ncode "a\\nb"', 'expected one line of code'],
  ['cluster 3 protocol=raft\nrules api=1', 'Line 2: Rule code works only with Paxos'],
  ['engine 6\nrules api=1', 'needs engine 7'],
])('rejects %j', (text, error) => expect(parseScenario(text)).toMatchObject({ error: expect.stringContaining(error) }));

it('recognizes an escaped key, but not words in a title', () => {
  expect(hasRuleCode('{"ru\\u006Ces" : {}}')).toBe(true);
  expect(hasRuleCode(JSON.stringify({ title: '"rules": {\nrules api=1' }))).toBe(false);
});
