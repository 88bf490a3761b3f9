// @module-tag slow
import { ESLint } from 'eslint';
import { expect, it, onTestFinished, vi } from 'vitest';
import { runNode } from '../../src/cli/testing.ts';

const PRINT_SEEDS = `
import * as fc from 'fast-check';
import './tools/tests/property-test-seed.ts';
import { seedRangesByTier } from './src/base/tier-testing.ts';
console.log(fc.readConfigureGlobal().seed + ': ' + seedRangesByTier({ quick: 2, slow: 3 }).map(({ seeds }) => seeds).join(' '));`;

it.each([
  [undefined, { code: 0, out: '1: 1,2 3\n' }],
  ['7', { code: 0, out: '7: 60001,60002 60003\n' }],
  ['seven', { code: 1, err: expect.stringContaining('SYNOD_SEED is seven; expected a whole number.') }],
])('derives the seeds from SYNOD_SEED=%s', (seed, result) => {
  vi.stubEnv('SYNOD_SEED', seed);
  onTestFinished(() => void vi.unstubAllEnvs());
  expect(runNode(['--input-type=module', '-e', PRINT_SEEDS])).toMatchObject(result);
});

it.each([
  ['fc.assert(property, { seed: 1 });', true],
  ['fc.sample(arbitrary, { seed });', true],
  ['export const SETTINGS = { numRuns: 5, seed: 1 };', true],
  ['makeRandomStream(1, "name");', true],
  ['for (let seed = 1; seed <= 9; seed++) check(seed);', true],
  ['fc.assert(fc.property(arbitrary, () => run({ seed: 1 })), { numRuns: 5 });', false],
  ['for (const seed of [10329, 17489]) check(seed);', false],
])('lint decides whether %s pins a seed', async (code, isPinned) => {
  const [result] = await new ESLint().lintText(code, { filePath: 'src/core/sim/example.test.ts' });
  expect(result!.messages.map(({ ruleId }) => ruleId)).toEqual(isPinned ? ['no-restricted-syntax'] : []);
});
