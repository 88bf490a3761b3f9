// @module-tag slow
import { expect, it } from 'vitest';
import { applyMutant, listMutants, sampleMutants } from './mutants.ts';

const SOURCE = 'function f(a, b) { assert(a > 0); if (a < b) g(); return a - b + 1; }';
const idsOf = (text: string): string[] => listMutants('a.ts', text).map((mutant) => mutant.id);

it('mutates conditions, operators and statements, but not assertions', () => {
  const bodies = listMutants('a.ts', SOURCE).map((mutant) => /assert\(a > 0\); (.*) \}/.exec(applyMutant(SOURCE, mutant))?.[1]);
  expect(bodies).toEqual([
    'if ((a <= b)) g(); return a - b + 1;',
    'if ((a >= b)) g(); return a - b + 1;',
    'if ((true)) g(); return a - b + 1;',
    'if ((false)) g(); return a - b + 1;',
    'if (a < b) ; return a - b + 1;',
    'if (a < b) g(); return (a - b - 1);',
    'if (a < b) g(); return (a + b) + 1;',
  ]);
});

it('gives repeated code distinct IDs, which survive formatting and edits to other functions', () => {
  expect(new Set(idsOf('function f() { g(); g(); }')).size).toBe(2);
  expect(idsOf(`function e() { g(); }\n${SOURCE.replaceAll(' ', '\n ').replace('return\n', 'return')}`).slice(1)).toEqual(idsOf(SOURCE));
});

it('draws a sample that depends on the seed, and keeps it when other mutants disappear', () => {
  const mutants = listMutants('a.ts', 'g();'.repeat(100));
  const sample = sampleMutants(mutants, 1, 10);
  expect(sampleMutants(mutants, 2, 10)).not.toEqual(sample);
  const remaining = mutants.filter((mutant, i) => i % 2 === 0 || sample.includes(mutant));
  expect(sampleMutants(remaining, 1, 10)).toEqual(sample);
});
