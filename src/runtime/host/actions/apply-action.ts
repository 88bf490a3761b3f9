// Applies a user's inputs, and keeps the script that they interrupt going.
import type { EventNumber, Micros } from '../../../base/index.ts';
import { planContinuation, planStoryOpening } from '../../../core/scripts/plan-script.ts';
import type { ScriptOrigin } from '../../../core/scripts/rehearsal.ts';
import type { InputJournalEntry, SimulationInput } from '../../../core/sim/types.ts';
import { assertRunWritable, type LiveRun } from '../live-run.ts';
import { UserFacingError, unwrapOrReject } from '../rejected-error.ts';
import { pendingInputs } from '../../../core/history/branch.ts';

interface ActionPlacement {
  /** The time of the inputs. It is clamped between the previous and the next event. */
  readonly at: Micros;
  /** The number of events before the inputs. Defaults to the displayed position. */
  readonly event?: EventNumber;
  /** Adds the inputs to the previous action, so that one undo reverts both. */
  readonly joined?: boolean;
  /** The entries to record, starting with the inputs. By default, the inputs are followed by the rest of the running script. */
  readonly plan?: readonly InputJournalEntry[];
}

export interface AppliedAction {
  /** The ID of the new branch, if the action forked. */
  readonly forked: number | null;
  /** The ID of the branch that the fork has left, unless nothing of interest stays there. */
  readonly keptBranch?: number | undefined;
  readonly at: Micros;
}

export const scriptOriginOf = ({ timeline }: LiveRun, at: Micros, { world, checks, violation } = timeline.shown): ScriptOrigin => ({
  world,
  journal: timeline.current.journal,
  at,
  checks: violation === null ? checks : undefined,
});

/** Records and executes the inputs as one action. If they are rejected, throws and leaves the run as it was. */
export function applyInputs(run: LiveRun, inputs: readonly SimulationInput[], placement: ActionPlacement): AppliedAction {
  const { timeline } = run;
  const shownEvent = timeline.shown.event;
  const { event = shownEvent, joined = false } = placement;
  assertRunWritable(run);
  if (event < shownEvent) run.assertNotBeforeAssignment(event);
  timeline.seek(event);
  try {
    const rejection = run.forbiddenReason(inputs) ?? run.rejectionReason(inputs);
    if (rejection !== null) throw new UserFacingError(rejection);
    const at = timeline.clampInputTime(placement.at);
    const continuation = placement.plan ?? (run.isAssignment ? null : planContinuation(scriptOriginOf(run, at), inputs));
    const action = unwrapOrReject(run.record(continuation ?? inputs.map((input, i) => ({ event: event + i, at, input })), joined));
    run.advanceTo(event + inputs.length);
    if (timeline.current.halt !== null) throw new UserFacingError(timeline.stopped()!);
    return { forked: action.forked ? action.branch.id : null, keptBranch: action.keptBranch, at };
  } catch (error) {
    timeline.seek(shownEvent);
    throw error;
  }
}

/** A proposal that the chapter would make next anyway is no detour. Moves past it, or returns false if the input is anything else. */
export function advanceToChapterProposal(run: LiveRun, input: SimulationInput): boolean {
  const { header, current, shown } = run.timeline;
  if (input.kind !== 'propose' || header.storyId === undefined || current.parent !== null) return false;
  const next = current.journal.find(({ event }) => event >= shown.event);
  if (next?.input.kind !== 'propose' || next.input.node !== input.node || next.input.value !== input.value) return false;
  run.advanceTo(next.event + 1);
  return true;
}

/** Plans the inputs that the script at the branch's tip still needs. They are missing after an undo, and in a run from a file. */
export function resumeScript(run: LiveRun): void {
  const { timeline } = run;
  if (run.isAssignment || timeline.hasLectureEnd || pendingInputs(timeline.current).length > 0) return;
  const origin = scriptOriginOf(run, timeline.live.at, timeline.live);
  const plan = timeline.tipEvent === 0 ? planStoryOpening(timeline.header, origin.world) : planContinuation(origin, []);
  if (plan === null || plan.length === 0) return;
  const shownEvent = timeline.shown.event;
  timeline.seek(timeline.tipEvent);
  run.record(plan, true); // A run that is read-only or has stopped stays as it is.
  timeline.seek(shownEvent);
}
