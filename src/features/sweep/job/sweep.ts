// Runs a sweep or protocol comparison in time slices. Results depend only on the request; the clock only throttles progress reports.
import * as v from 'valibot';
import { ok, errorResult, type Result } from '../../../base/result.ts';
import { measureComparison } from '../../compare/model/compare.ts';
import { MAX_COMPARISON_SEEDS, COMPARISON_TOPICS } from '../../compare/model/comparison.ts';
import { configWithSetting, measureSweepPoint, effectiveWarmUp, type SettingValue, type Sweep } from '../model/sweep.ts';
import { checkSweepValues, SWEEP_DURATION_BOUNDS, SWEEPABLE_FIELDS, WARM_UP_BOUNDS } from '../model/sweep-options.ts';
import { validateWithSchema, configSchema } from '../../../core/trace/schema.ts';
import { SerialQueue } from '../../../runtime/host/serial-queue.ts';
import type { MeasureWorkerMessage } from './measure-protocol.ts';
import type { BackgroundJobHandler, BackgroundJobDeps } from '../../../runtime/jobs/serve-job.ts';

const PROGRESS_INTERVAL_MS = 120;

const integerWithin = ({ min, max }: { readonly min: number; readonly max: number }) =>
  v.pipe(v.number(), v.safeInteger(), v.minValue(min), v.maxValue(max));
const sweepSchema = v.object({
  base: configSchema,
  field: v.picklist(SWEEPABLE_FIELDS),
  values: v.array(v.union([v.number(), v.string()])),
  warmUpMicros: integerWithin(WARM_UP_BOUNDS),
  spanMicros: integerWithin(SWEEP_DURATION_BOUNDS),
}) as v.GenericSchema<unknown, Sweep>;

const comparisonSchema = v.object({
  topic: v.picklist(COMPARISON_TOPICS),
  cluster: configSchema,
  seeds: integerWithin({ min: 1, max: MAX_COMPARISON_SEEDS }),
});

function checkSweep(message: unknown): Result<Sweep> {
  const sweep = validateWithSchema(sweepSchema, 'The sweep', message);
  if (!sweep.ok) return sweep;
  const values = checkSweepValues(sweep.value.field, sweep.value.values);
  return values.ok ? ok({ ...sweep.value, values: values.value }) : errorResult(`The sweep: ${values.error}`);
}

export const makeMeasureHandler = (deps: BackgroundJobDeps<MeasureWorkerMessage>): BackgroundJobHandler => ({
  receive: (message) => void runMeasurement(deps, message).catch(deps.failed),
});

/** Validates and runs a measurement request, and posts the results. Rejects only on an internal error. */
export async function runMeasurement(deps: Omit<BackgroundJobDeps<MeasureWorkerMessage>, 'failed'>, message: unknown): Promise<void> {
  if (typeof message === 'object' && message !== null && 'topic' in message) return runComparisonJob(deps, message);
  const sweep = checkSweep(message);
  if (!sweep.ok) return deps.post({ type: 'refused', error: sweep.error });
  const queue = new SerialQueue(deps);
  const reportProgress = makeProgressReporter(deps);
  for (const value of sweep.value.values) {
    const end = endOf(sweep.value, value);
    const point = await queue.drive(measureSweepPoint(sweep.value, value), (at) => reportProgress({ type: 'progress', value, at, end }));
    deps.post({ type: 'point', point });
  }
  deps.post({ type: 'done' });
}

async function runComparisonJob(deps: Omit<BackgroundJobDeps<MeasureWorkerMessage>, 'failed'>, message: unknown): Promise<void> {
  const comparison = validateWithSchema(comparisonSchema, 'The comparison', message);
  if (!comparison.ok) return deps.post({ type: 'report', report: comparison });
  const reportProgress = makeProgressReporter(deps);
  let runs = 0;
  const report = await new SerialQueue(deps).drive(measureComparison(comparison.value), () =>
    reportProgress({ type: 'runs', runs: ++runs }),
  );
  deps.post({ type: 'report', report });
}

const endOf = ({ base, field, warmUpMicros, spanMicros }: Sweep, value: SettingValue): number =>
  effectiveWarmUp(warmUpMicros, configWithSetting(base, field, value)) + spanMicros;

function makeProgressReporter(
  deps: Pick<BackgroundJobDeps<MeasureWorkerMessage>, 'now' | 'post'>,
): (message: MeasureWorkerMessage) => void {
  let lastReportAt = Number.NEGATIVE_INFINITY;
  return (message) => {
    const now = deps.now();
    if (now - lastReportAt < PROGRESS_INTERVAL_MS) return;
    lastReportAt = now;
    deps.post(message);
  };
}
