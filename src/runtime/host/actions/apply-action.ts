// Applies a user's inputs, and keeps the script that they interrupt going.
import type { EventNumber, Micros } from '../../../base/index.ts';
import { planContinuation, planStoryOpening } from '../../../core/scripts/plan-script.ts';
import type { ScriptOrigin } from '../../../core/scripts/rehearsal.ts';
import type { InputJournalEntry, SimulationInput } from '../../../core/sim/types.ts';
import { assertRunWritable, type LiveRun } from '../live-run.ts';
import { UserFacingError, unwrapOrReject } from '../rejected-error.ts';
import { isActionInput } from '../../../core/sim/input-kinds.ts';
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
  const { event = shownEvent } = placement;
  assertRunWritable(run);
  if (event < shownEvent) run.assertNotBeforeAssignment(event);
  timeline.seek(event);
  try {
    const rejection = run.forbiddenReason(inputs) ?? run.rejectionReason(inputs);
    if (rejection !== null) throw new UserFacingError(rejection);
    const passed = inputs.every(isActionInput) ? goPastViolation(run) : null;
    return withEarlierFork(recordAndExecute(run, inputs, placement), passed);
  } catch (error) {
    timeline.seek(shownEvent);
    throw error;
  }
}

function recordAndExecute(run: LiveRun, inputs: readonly SimulationInput[], placement: ActionPlacement): AppliedAction {
  const { timeline } = run;
  const { event } = timeline.shown;
  const at = timeline.clampInputTime(placement.at);
  const continuation = placement.plan ?? (run.isAssignment ? null : planContinuation(scriptOriginOf(run, at), inputs));
  const action = unwrapOrReject(run.record(continuation ?? inputs.map((input, i) => ({ event: event + i, at, input })), placement.joined));
  run.advanceTo(event + inputs.length);
  if (timeline.current.halt !== null) throw new UserFacingError(timeline.stopped()!);
  return { forked: action.forked ? action.branch.id : null, keptBranch: action.keptBranch, at };
}

/**
 * Executes `go-on` if the displayed state needs it, and records that input first unless the branch has it. Call this before any move or
 * action that the user has asked for. Returns null if nothing was recorded.
 */
export function goPastViolation(run: LiveRun): AppliedAction | null {
  const { shown, current } = run.timeline;
  if (!shown.needsGoOn) return null;
  if (!shown.stops(current.journal)) {
    run.advanceTo(shown.event + 1);
    return null;
  }
  if (run.readOnlyReason !== null) throw new UserFacingError(`The recorded run ends at this violation. ${run.readOnlyReason}`);
  return recordAndExecute(run, [{ kind: 'go-on' }], { at: shown.at });
}

/** Reports the fork that `goPastViolation` has made for an action as that action's fork. */
export const withEarlierFork = <Reply extends Omit<AppliedAction, 'at'>>(reply: Reply, passed: AppliedAction | null): Reply =>
  reply.forked === null && passed !== null ? { ...reply, forked: passed.forked, keptBranch: passed.keptBranch } : reply;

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
