// Measures one section with the code of the checkout in the working directory, and prints the figures as JSON. bench-baseline.ts starts
// this script. The checkout may be an older one, so the script uses only exports that older checkouts have too.
import { pathToFileURL } from 'node:url';
import type { Timeline } from '../../src/core/history/timeline.ts';
import type { CheckoutRequest } from './bench-baseline.ts';
import { measureLongRunQueries } from './bench-long-run.ts';
import type * as BenchSections from './bench-sections.ts';

const importFromCheckout = (path: string): Promise<unknown> => import(pathToFileURL(path).href);

await importFromCheckout('src/protocols/register/all.ts');
const sections = (await importFromCheckout('tools/benchmark/bench-sections.ts')) as typeof BenchSections;
const history = (await importFromCheckout('src/core/history/timeline.ts')) as { readonly Timeline: typeof Timeline };

function measureLongRun(params: BenchSections.BenchParams): BenchSections.BenchMetric[] {
  const timeline = new history.Timeline({ config: sections.BENCH_CONFIG });
  while (timeline.tipEvent < 10 * params.events) timeline.forward();
  return measureLongRunQueries(sections, timeline, params);
}

const request = JSON.parse(process.argv[2]!) as CheckoutRequest;
process.stdout.write(JSON.stringify(request.section === 'event-cost' ? sections.benchmarkEventCost(request) : measureLongRun(request)));
