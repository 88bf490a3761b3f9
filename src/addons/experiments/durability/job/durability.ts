import type { JobContext } from '../../../../runtime/jobs/job.ts';
import { DURABILITY_RUNS, type DurabilityRunId } from '../model/durability-runs.ts';
import { loadDurabilityRun, measureDurability, type DurabilityMeasurement } from '../model/measure-durability.ts';

export interface DurabilityUpdate {
  readonly run: DurabilityRunId;
  readonly measurement: DurabilityMeasurement;
}

/** Executes the table's runs, and emits each result as soon as it is known. */
export function measureDurabilityTable(_: null, context: JobContext<DurabilityUpdate>): void {
  for (const run of DURABILITY_RUNS) context.emit({ run, measurement: measureDurability(loadDurabilityRun(run)) });
}
