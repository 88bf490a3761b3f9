// @module-tag slow
import { runInNewContext } from 'node:vm';
import * as fc from 'fast-check';
import { beforeAll, expect, it } from 'vitest';
import { RuleCodeError } from '../../consensus/rule-code.ts';
import { compileRules } from '../../consensus/rule-sandbox.ts';
import { REFERENCE_SOURCE } from '../../core/rule-code/reference.ts';
import { instrumentSource } from './instrument.ts';
import { loadRuleSandbox } from './load-sandbox.ts';
import { parseSource } from './parse-source.ts';

beforeAll(loadRuleSandbox);

const SIMPLE_STATEMENTS = [
  'n = (n * 3 + 1) % 1009;',
  'n++\n',
  'n += 2 // }\n',
  ';',
  '{}',
  'n = ((x) => (y) => ({ x, y }))(n)(1).x + 1;',
  'n += `${(() => n)()}\n{`.length;',
  'n += /[;}]/.source.length;',
  'var { m = (() => 4)() } = {}\n',
  'if (n % 7 === 0) return n\n',
];
/** `@` stands for a statement, and `L` for a new label. */
const COMPOUND_STATEMENTS = [
  'if (n % 2) @',
  'if (n % 3) @else @',
  '{@@}',
  'for (let i = 0; i < 2; i++) @',
  'for (const key in { a: 1 }) @',
  'for (const item of [1, 2])\n@',
  'do @while (false);',
  'L: for (const item of [1, 2]) { if (n % 2) continue L; @}',
  'L: @',
  'switch (n % 3) { case 0: @case 1: break; default: @}',
  'try { @throw 1 } catch { @} finally { @}',
  '{ function helper() { "use strict"; @} helper() }',
  'new (class { static { n++ } field = () => n; method() { @} })().method();',
];

function statements(depth: number): fc.Arbitrary<string> {
  const simple = fc.constantFrom(...SIMPLE_STATEMENTS);
  if (depth === 0) return simple;
  const compound = fc
    .tuple(fc.constantFrom(...COMPOUND_STATEMENTS), fc.array(statements(depth - 1), { minLength: 3, maxLength: 3 }))
    .map(([template, parts]) => parts.reduce((text, part) => text.replace('@', () => part), template.replaceAll('L', `label${depth}`)));
  return fc.oneof(simple, compound, compound, compound);
}

it('preserves the lines and the behavior of generated programs', async () => {
  await fc.assert(
    fc.property(statements(4), fc.nat(100), (body, n) => {
      const source = `function applyThrough(n) {\n${body}\nreturn n }`;
      expect(instrumentSource(parseSource(source)).split('\n')).toHaveLength(source.split('\n').length);
      expect(compileRules(source).call('applyThrough', [n, []]).result).toBe(runInNewContext(`'use strict';(${source})(${n})`));
    }),
    { numRuns: 150 },
  );
});

it('either runs damaged code or reports a failure of the code', async () => {
  const tokens = [...'{}();,`"\\/\n\r\0\u2028\ud800', '/*', '//', '=>', '<!--', 'export ', 'export default ', 'else ', 'x:', '...'];
  const edits = fc.array(fc.tuple(fc.nat(REFERENCE_SOURCE.length), fc.nat(6), fc.constantFrom(...tokens)), { minLength: 1, maxLength: 2 });
  await fc.assert(
    fc.property(edits, (changes) => {
      const source = changes.reduce((text, [at, length, token]) => text.slice(0, at) + token + text.slice(at + length), REFERENCE_SOURCE);
      try {
        const program = compileRules(source);
        if (program.functions.onPrepare) program.call('onPrepare', [{ promised: 0, votes: [] }, { ballot: 101 }]);
      } catch (error) {
        expect(error).toBeInstanceOf(RuleCodeError);
      }
    }),
    { numRuns: 150 },
  );
});
