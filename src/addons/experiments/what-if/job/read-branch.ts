// Reads the run whose actions a job repeats.
import { formatInteger } from '../../../../base/index.ts';
import { toFlattenedRun, type FlattenedRun } from '../../../../core/trace/exports/replay-events.ts';
import { readTrace } from '../../../../core/trace/trace-file.ts';
import { UserFacingError, unwrapOrReject } from '../../../../runtime/host/rejected-error.ts';
import { MAX_WHAT_IF_EVENTS } from '../model/derive-actions.ts';

export interface BranchOfTrace {
  readonly trace: string;
  readonly branch: number;
}

export function readBranch({ trace, branch }: BranchOfTrace): { readonly title: string; readonly run: FlattenedRun } {
  const { run: tree } = unwrapOrReject(readTrace(trace));
  const run = toFlattenedRun(tree, branch);
  if (run.events > MAX_WHAT_IF_EVENTS)
    throw new UserFacingError(
      `The run has ${formatInteger(run.events)} events; a comparison replays at most ${formatInteger(MAX_WHAT_IF_EVENTS)}. Start a shorter run, or fork a branch at an earlier event.`,
    );
  // Inputs that are planned beyond the tip would act on only one side.
  return { title: tree.title, run: { ...run, journal: run.journal.filter(({ event }) => event < run.events) } };
}
