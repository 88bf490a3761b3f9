import * as v from 'valibot';
import type { Result } from '../../../base/index.ts';
import { EXPLORATION_BOUND_NAMES, MODEL_CHECKER_FAULTS } from '../../../core/search/bounds.ts';
import type { ExplorationResult } from '../model/explore.ts';
import type { ExplorerFinding } from '../model/findings.ts';
import { prepareExploration } from '../model/start-exploration.ts';
import { describeExplorerAction } from '../model/describe-action.ts';
import { toFlattenedRun } from '../../../core/trace/exports/replay-events.ts';
import { validateWithSchema } from '../../../core/trace/schema.ts';
import { readTrace } from '../../../core/trace/trace-file.ts';
import type { ExplorationReport, ExplorationRequest, ExploredPath } from './explore-types.ts';
import type { JobContext } from '../../../runtime/jobs/job.ts';
import { unwrapOrReject } from '../../../runtime/host/rejected-error.ts';

const count = v.pipe(v.number(), v.safeInteger(), v.minValue(0));
/** The request is validated because its bounds and condition can come from a URL. */
const requestSchema = v.object({
  trace: v.pipe(v.string(), v.maxLength(100_000_000)),
  branch: count,
  event: count,
  bounds: v.object({ ...v.entriesFromList(MODEL_CHECKER_FAULTS, count), slots: v.nullable(count), states: count }),
  chosenBounds: v.array(v.picklist(EXPLORATION_BOUND_NAMES)),
  condition: v.nullable(v.pipe(v.string(), v.maxLength(2_000))),
});

/** Explores the states reachable from a point in the run. If stopped, returns the results found so far. */
export async function runModelCheckerJob(request: ExplorationRequest, context: JobContext<ExplorationReport>): Promise<ExplorationReport> {
  const { trace, branch, chosenBounds, ...start } = unwrapOrReject(validateWithSchema(requestSchema, 'The exploration', request));
  const { header, journal } = toFlattenedRun(unwrapOrReject(readTrace(trace)).run, branch);
  const prepared = await context.drive(prepareExploration({ header, journal, ...start }));
  const { work, protocol, firstSlot, condition, warnings, toScenario } = unwrapOrReject(prepared);
  const toFrame = ({ shown, ...result }: ExplorationResult, end: ExplorationReport['end']): ExplorationReport => {
    const histories = shown.map((finding) => historyFrame(finding, toScenario(finding.replayed)));
    const millis = context.elapsedMs();
    return { ...result, protocol, end, millis, firstSlot, chosenBounds, condition, warnings, histories };
  };
  for (let step = work.next(); ; step = work.next(context.isStopRequested())) {
    const { done, value } = step;
    if (done === true) return toFrame(value, value.end);
    context.report(() => toFrame(value, null));
    await context.yieldIfDue();
  }
}

function historyFrame({ what, acts, replayed }: ExplorerFinding, written: Result<string>): ExploredPath {
  const { journal, events, at } = replayed;
  const violation = what.kind === 'violation' ? what.violation : { says: '', invariant: '' };
  const { slot, entry: text } = what.kind === 'chosen' ? what : { slot: 0, entry: violation.says };
  const steps = acts.map(describeExplorerAction);
  const scenario = what.kind === 'violation' && written.ok ? written.value : null;
  return { kind: what.kind, slot, text, invariant: violation.invariant, steps, journal, events, at, scenario };
}
