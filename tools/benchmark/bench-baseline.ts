// Pairs measurements with those of another checkout. The two take turns, so that a temporary slowdown of the machine affects both.
import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { least } from 'd3-array';
import { ENGINE_COST_NAME, RELATIVE_ENGINE_COST_NAME, type BenchMetric, type BenchParams } from './bench-sections.ts';

export const OWN_CHECKOUT = fileURLToPath(new URL('../..', import.meta.url));

/** Returns the checkout that contains the built page, or null if the page stands alone. */
export function findBaselineCheckout(builtPage: string): string | null {
  const checkout = resolve(builtPage, '..');
  return ['tools/benchmark/bench-sections.ts', 'node_modules'].every((path) => existsSync(join(checkout, path))) ? checkout : null;
}

/** Each turn has all its rounds, so a few turns are enough. */
export const countTurns = ({ rounds }: BenchParams): number => Math.ceil(rounds / 2);

export const engineNanosOf = (figures: readonly BenchMetric[]): number => figures.find(({ name }) => name === ENGINE_COST_NAME)!.value;

const isPaired = ({ name, unit }: BenchMetric): boolean => unit === 'ns an event' || unit === 'ms' || name === RELATIVE_ENGINE_COST_NAME;

/** Returns the baseline's value and the ratio for each time that both checkouts have measured. */
export function pairWithBaseline(figures: readonly BenchMetric[], baseline: readonly BenchMetric[]): BenchMetric[] {
  return figures.filter(isPaired).flatMap(({ name, value, unit }) => {
    const before = baseline.find((figure) => figure.name === name);
    if (before === undefined) return [];
    return [
      { name: `baseline: ${name}`, value: before.value, unit },
      { name: `${name} : baseline`, value: value / before.value, unit: '×' },
    ];
  });
}

/** The argument of bench-checkout.ts. */
export interface CheckoutRequest extends BenchParams {
  readonly section: 'event-cost' | 'long-run';
}

/** Each measurement gets a new process, so that both checkouts start with the same heap and compiler state. */
function measureCheckout(checkout: string, request: CheckoutRequest): BenchMetric[] {
  const script = fileURLToPath(new URL('./bench-checkout.ts', import.meta.url));
  const output = execFileSync(process.execPath, [script, JSON.stringify(request)], { cwd: checkout, encoding: 'utf8' });
  return JSON.parse(output) as BenchMetric[];
}

/** Measures the cost per event, and seeks, Next and Why? in a long run, in this checkout and in `baseline`. */
export function benchmarkNodeBesideBaseline(baseline: string, { events, rounds, samples }: BenchParams): BenchMetric[] {
  const params = { events, rounds, samples };
  const checkouts = [OWN_CHECKOUT, baseline];
  const turns = Array.from({ length: countTurns(params) }, () =>
    checkouts.map((checkout) => measureCheckout(checkout, { ...params, section: 'event-cost' })),
  );
  const [own, before] = checkouts.map((checkout, i) => [
    ...least(
      turns.map((turn) => turn[i]!),
      engineNanosOf,
    )!,
    ...measureCheckout(checkout, { ...params, section: 'long-run' }),
  ]);
  return [...own!.filter(isPaired), ...pairWithBaseline(own!, before!)];
}
