// Benchmarks a first visit on a slow phone: the time until the first step is usable, and its ratio to that of another build.
import { chromium } from '@playwright/test';
import { least } from 'd3-array';
import { metricWithUpperLimit, type BenchMetric } from './bench-sections.ts';
import { FIRST_STEP_BUDGET, loadFirstStep, SLOW_PHONE, sumBytes, type FirstStepLoad } from './first-step.ts';

/** `folder` and `baseline` are built pages. Their rounds alternate, so that a temporary slowdown does not skew the ratio. */
export async function benchmarkFirstStep(
  executablePath: string,
  folder: string,
  { rounds, baseline }: { readonly rounds: number; readonly baseline: string | null },
): Promise<BenchMetric[]> {
  const [loads, baselineLoads]: [FirstStepLoad[], FirstStepLoad[]] = [[], []];
  const browser = await chromium.launch({ executablePath, args: ['--no-sandbox'] });
  try {
    for (let round = 0; round < rounds; round++) {
      loads.push(await loadFirstStep(browser, folder, SLOW_PHONE));
      if (baseline !== null) baselineLoads.push(await loadFirstStep(browser, baseline, SLOW_PHONE));
    }
  } finally {
    await browser.close();
  }
  const best = least(loads, ({ millis }) => millis)!;
  const bestBaseline = least(baselineLoads, ({ millis }) => millis);
  const metrics = [
    { name: 'time to the first step', value: best.millis, unit: 'ms' },
    metricWithUpperLimit(FIRST_STEP_BUDGET.requests, 'requests', best.files.length, ''),
    metricWithUpperLimit(FIRST_STEP_BUDGET.bytes / 1000, 'transferred', sumBytes(best.files) / 1000, 'kB'),
  ];
  if (bestBaseline === undefined) return metrics;
  return [
    ...metrics,
    { name: 'baseline: time to the first step', value: bestBaseline.millis, unit: 'ms' },
    { name: 'baseline: requests', value: bestBaseline.files.length, unit: '' },
    { name: 'baseline: transferred', value: sumBytes(bestBaseline.files) / 1000, unit: 'kB' },
    { name: 'time : time of the baseline', value: best.millis / bestBaseline.millis, unit: '×' },
  ];
}
