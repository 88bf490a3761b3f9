// Runs a sweep or protocol comparison in time slices. Results depend only on the request; the clock only throttles progress reports.
import * as v from 'valibot';
import { ok, refuse, type Result } from '../../../base/result.ts';
import { compare } from '../../compare/model/compare.ts';
import { MAX_SEEDS, TOPICS } from '../../compare/model/comparison.ts';
import { configAt, measureValue, warmUpOf, type SettingValue, type Sweep } from '../model/sweep.ts';
import { checkValues, SPAN_BOUNDS, VARIED, WARM_UP_BOUNDS } from '../model/varied.ts';
import { check, configSchema } from '../../../core/trace/schema.ts';
import { SerialQueue } from '../../../runtime/host/serial-queue.ts';
import type { FromMeasure } from './measure-protocol.ts';
import type { Beside, BesideDeps } from '../../../runtime/jobs/serve-beside.ts';

const TELL_EVERY_MILLIS = 120;

const within = ({ min, max }: { readonly min: number; readonly max: number }) =>
  v.pipe(v.number(), v.safeInteger(), v.minValue(min), v.maxValue(max));
const sweepSchema = v.object({
  base: configSchema,
  field: v.picklist(VARIED),
  values: v.array(v.union([v.number(), v.string()])),
  warmUpMicros: within(WARM_UP_BOUNDS),
  spanMicros: within(SPAN_BOUNDS),
}) as v.GenericSchema<unknown, Sweep>;

const comparisonSchema = v.object({ topic: v.picklist(TOPICS), cluster: configSchema, seeds: within({ min: 1, max: MAX_SEEDS }) });

function checkSweep(message: unknown): Result<Sweep> {
  const sweep = check(sweepSchema, 'The sweep', message);
  if (!sweep.ok) return sweep;
  const values = checkValues(sweep.value.field, sweep.value.values);
  return values.ok ? ok({ ...sweep.value, values: values.value }) : refuse(`The sweep: ${values.error}`);
}

export const makeMeasure = (deps: BesideDeps<FromMeasure>): Beside => ({
  receive: (message) => void measure(deps, message).catch(deps.failed),
});

/** Validates and runs a measurement request, and posts the results. Rejects only on an internal error. */
export async function measure(deps: Omit<BesideDeps<FromMeasure>, 'failed'>, message: unknown): Promise<void> {
  if (typeof message === 'object' && message !== null && 'topic' in message) return measureComparison(deps, message);
  const sweep = checkSweep(message);
  if (!sweep.ok) return deps.post({ type: 'refused', error: sweep.error });
  const queue = new SerialQueue(deps);
  const tell = makeTell(deps);
  for (const value of sweep.value.values) {
    const end = endOf(sweep.value, value);
    const point = await queue.drive(measureValue(sweep.value, value), (at) => tell({ type: 'progress', value, at, end }));
    deps.post({ type: 'point', point });
  }
  deps.post({ type: 'done' });
}

async function measureComparison(deps: Omit<BesideDeps<FromMeasure>, 'failed'>, message: unknown): Promise<void> {
  const comparison = check(comparisonSchema, 'The comparison', message);
  if (!comparison.ok) return deps.post({ type: 'report', report: comparison });
  const tell = makeTell(deps);
  let runs = 0;
  const report = await new SerialQueue(deps).drive(compare(comparison.value), () => tell({ type: 'runs', runs: ++runs }));
  deps.post({ type: 'report', report });
}

const endOf = ({ base, field, warmUpMicros, spanMicros }: Sweep, value: SettingValue): number =>
  warmUpOf(warmUpMicros, configAt(base, field, value)) + spanMicros;

function makeTell(deps: Pick<BesideDeps<FromMeasure>, 'now' | 'post'>): (message: FromMeasure) => void {
  let toldAt = Number.NEGATIVE_INFINITY;
  return (message) => {
    const now = deps.now();
    if (now - toldAt < TELL_EVERY_MILLIS) return;
    toldAt = now;
    deps.post(message);
  };
}
