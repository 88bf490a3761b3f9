// Benchmarks a first visit on a slow phone: the times until the first paint, the first step and the first responses, and their ratios to
// those of another build.
import { chromium } from '@playwright/test';
import { metricWithUpperLimit, type BenchMetric } from './bench-sections.ts';
import {
  FIRST_BUTTONS,
  FIRST_STAGE_BUDGET,
  FIRST_STEP_BUDGET_BYTES,
  makeFirstVisit,
  selectFirstStepFiles,
  SLOW_PHONE,
  sumBytes,
  type FirstVisit,
  type FirstVisitTimes,
} from './first-step.ts';

interface Visit extends FirstVisit {
  readonly button: string;
}

/** `folder` and `baseline` are built pages. Their visits alternate, so that a temporary slowdown does not skew the ratios. */
export async function benchmarkFirstStep(
  executablePath: string,
  folder: string,
  { rounds, baseline }: { readonly rounds: number; readonly baseline: string | null },
): Promise<BenchMetric[]> {
  const [visits, baselineVisits]: [Visit[], Visit[]] = [[], []];
  const browser = await chromium.launch({ executablePath, args: ['--no-sandbox'] });
  try {
    for (let round = 0; round < rounds; round++)
      for (const button of FIRST_BUTTONS) {
        const options = { device: SLOW_PHONE, button };
        visits.push({ button, ...(await makeFirstVisit(browser, folder, options)) });
        if (baseline !== null) baselineVisits.push({ button, ...(await makeFirstVisit(browser, baseline, options)) });
      }
  } finally {
    await browser.close();
  }
  const { files } = visits[0]!;
  const times = listBestTimes(visits);
  const metrics = [
    ...times,
    metricWithUpperLimit(FIRST_STEP_BUDGET_BYTES / 1000, 'first step: transferred', sumBytes(selectFirstStepFiles(files)) / 1000, 'kB'),
    metricWithUpperLimit(FIRST_STAGE_BUDGET.requests, 'first stage: requests', files.length, ''),
    metricWithUpperLimit(FIRST_STAGE_BUDGET.bytes / 1000, 'first stage: transferred', sumBytes(files) / 1000, 'kB'),
  ];
  if (baseline === null) return metrics;
  const baselineTimes = listBestTimes(baselineVisits);
  return [
    ...metrics,
    ...baselineTimes.map((metric) => ({ ...metric, name: `baseline: ${metric.name}` })),
    ...times.map(({ name, value }, i) => ({ name: `${name} : baseline`, value: value / baselineTimes[i]!.value, unit: '×' })),
  ];
}

function listBestTimes(visits: readonly Visit[]): BenchMetric[] {
  const bestTime = (name: string, time: keyof FirstVisitTimes, candidates = visits): BenchMetric => ({
    name: `time to the first ${name}`,
    value: Math.min(...candidates.map((visit) => visit[time])),
    unit: 'ms',
  });
  const visitsWith = (button: string): Visit[] => visits.filter((visit) => visit.button === button);
  return [
    bestTime('paint', 'firstPaintMillis'),
    bestTime('step', 'firstStepMillis'),
    ...FIRST_BUTTONS.map((button) => bestTime(button, 'responseMillis', visitsWith(button))),
  ];
}
