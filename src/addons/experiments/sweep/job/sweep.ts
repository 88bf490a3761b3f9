import * as v from 'valibot';
import type { Micros } from '../../../../base/index.ts';
import {
  configWithSetting,
  measureSweepPoint,
  effectiveWarmUpMicros,
  type SettingValue,
  type ParameterSweep,
  type SweepPoint,
} from '../model/sweep.ts';
import { explainUnmeasurable } from '../model/measurable-config.ts';
import { checkSweepValues, SWEEP_DURATION_BOUNDS, SWEEP_SEED_BOUNDS, SWEEPABLE_FIELDS, WARM_UP_BOUNDS } from '../model/sweep-options.ts';
import { validateWithSchema, simConfigSchema } from '../../../../core/trace/schema.ts';
import { UserFacingError, unwrapOrReject } from '../../../../runtime/host/rejected-error.ts';
import type { JobContext } from '../../../../runtime/jobs/job.ts';

export type SweepUpdate =
  /** Virtual time reached for the current value, and the time at which its run ends. */
  | { readonly type: 'progress'; readonly value: SettingValue; readonly at: Micros; readonly end: Micros }
  | { readonly type: 'point'; readonly point: SweepPoint };

const integerWithin = ({ min, max }: { readonly min: number; readonly max: number }): v.GenericSchema<number> =>
  v.pipe(v.number(), v.safeInteger(), v.minValue(min), v.maxValue(max));
/** Sweep requests are validated because they can come from a URL. */
const sweepSchema = v.object({
  base: simConfigSchema,
  field: v.picklist(SWEEPABLE_FIELDS),
  values: v.array(v.union([v.number(), v.string()])),
  warmUpMicros: integerWithin(WARM_UP_BOUNDS),
  spanMicros: integerWithin(SWEEP_DURATION_BOUNDS),
  seeds: v.exactOptional(integerWithin(SWEEP_SEED_BOUNDS)),
}) as v.GenericSchema<unknown, ParameterSweep>;

/** Measures each value of the swept setting and emits the result as a data point. */
export async function measureSweep(request: ParameterSweep, context: JobContext<SweepUpdate>): Promise<void> {
  const parsed = unwrapOrReject(validateWithSchema(sweepSchema, 'The sweep', request));
  const refusal = explainUnmeasurable(parsed.base, parsed.field);
  if (refusal !== null) throw new UserFacingError(refusal);
  const values = checkSweepValues(parsed.field, parsed.values);
  if (!values.ok) throw new UserFacingError(`The sweep: ${values.error}`);
  const sweep = { ...parsed, values: values.value };
  for (const value of sweep.values) {
    const end = effectiveWarmUpMicros(sweep.warmUpMicros, configWithSetting(sweep.base, sweep.field, value)) + sweep.spanMicros;
    const point = await context.drive(measureSweepPoint(sweep, value), (at) =>
      context.report(() => ({ type: 'progress', value, at, end })),
    );
    context.emit({ type: 'point', point });
  }
}
