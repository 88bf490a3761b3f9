// Comparisons of runs with rule code, which need the sandbox.
import { beforeAll, expect, it } from 'vitest';
import type { ComparisonFrame } from '../../../core/compare/comparison.ts';
import { listFrames, openComparisonOf, runScenario } from '../../../core/compare/testing.ts';
import { REFERENCE_SOURCE } from '../../../core/rule-code/reference.ts';
import { withRuleCode } from '../../../core/scenario/rule-code.ts';
import { loadRuleSandbox } from '../../../runtime/sandbox/load-sandbox.ts';

beforeAll(loadRuleSandbox);

const WRITE = 'cluster 3 seed=5 clients=0\ntimeout n1\nrun until leader n1\nrun 40ms\ncommand x=1 to n1\n';

const compare = (left: string, right: string): ComparisonFrame[] => listFrames(openComparisonOf([runScenario(left), runScenario(right)]));

it('compares two branches of a run with rule code', () => {
  const lose = (to: string): string => withRuleCode(`${WRITE}run until sent Accept\ndrop Accept to ${to}`, REFERENCE_SOURCE);
  const headlines = compare(lose('n3'), lose('n2')).map(({ captions }) => captions.beside.headline);
  expect(headlines).toContain('Left: n2 has x=1 in slot 1. Right: n3 has x=1 in slot 1.');
  expect(headlines.at(-1)).toBe('The same values are chosen on both sides.');
});

it('keeps a side that an error stops at its last state, while the other side goes on', () => {
  const failing = `${REFERENCE_SOURCE}\nfunction onAccept() { throw new Error('broken'); }`;
  const { captions, frames } = compare(withRuleCode(WRITE, failing), withRuleCode(WRITE, REFERENCE_SOURCE)).at(-1)!;
  expect(captions.beside.headline).toBe('Left only: An error has stopped the run.');
  expect(frames.map(({ nodes }) => nodes[0]!.appliedIndex)).toEqual([0, 1]);
});
