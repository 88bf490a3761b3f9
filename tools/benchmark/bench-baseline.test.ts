import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { expect, it } from 'vitest';
import { findBaselineCheckout, OWN_CHECKOUT, pairWithBaseline } from './bench-baseline.ts';
import { ENGINE_COST_NAME } from './bench-sections.ts';

it('pairs the times that both checkouts have', () => {
  const engine = (value: number) => ({ name: ENGINE_COST_NAME, value, unit: 'ns an event' });
  const next = (value: number) => ({ name: 'Next', value, unit: 'ms' });
  const rate = { name: 'explorer', value: 1, unit: 'states/s' };
  const paired = pairWithBaseline([engine(95), next(10), rate, { ...next(1), name: 'new' }], [next(40), engine(100), rate]);
  expect(paired.map(({ name, value }) => [name, value])).toEqual([
    [`baseline: ${ENGINE_COST_NAME}`, 100],
    [`${ENGINE_COST_NAME} : baseline`, 0.95],
    ['baseline: Next', 40],
    ['Next : baseline', 0.25],
  ]);
});

it('finds the checkout around a dist folder, if there is one', () => {
  expect(findBaselineCheckout(join(OWN_CHECKOUT, 'dist'))).toBe(resolve(OWN_CHECKOUT));
  expect(findBaselineCheckout(join(tmpdir(), 'page'))).toBeNull();
});
