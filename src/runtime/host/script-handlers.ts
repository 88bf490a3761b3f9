// Handlers that start a script or the story's next chapter. Neither pauses nor starts playback.
import { errorResult, type EventNumber, type Micros, type Result } from '../../base/index.ts';
import { countAppliedInputs, findRunningScript } from '../../core/history/running-script.ts';
import { findElectableNodes } from '../../core/scripts/cluster-state.ts';
import { findPreparation, planScript, type ScriptPlan } from '../../core/scripts/plan-script.ts';
import { findSingleAction } from '../../core/scripts/single-action.ts';
import type { ScriptId } from '../../core/sim/script-mark.ts';
import { protocolStepsOf } from '../../core/steps/step-context.ts';
import { findStoryProgress, listChapterEnds, listUnfinishedChapters } from '../../core/steps/story/progress.ts';
import { LAST_STEP_INDEX } from '../../core/view/board/step.ts';
import { applyInputs, scriptOriginOf } from './apply-action.ts';
import { queueMutation, type HandlerContext, type RequestHandlerMap } from './handler-context.ts';
import { assertRunWritable, type LiveRun } from './live-run.ts';
import { UserFacingError, unwrapOrReject } from './rejected-error.ts';
import { MIN_STORY_NODES } from '../../core/view/board/story-frame.ts';
import { runningLeaders, findWorkingLeader } from '../../core/steps/connectivity.ts';
import type { EngineReplies } from './protocol.ts';

type ScriptReply = EngineReplies['run-script'];

export const scriptHandlers = {
  'run-script': (context, { script, asChapter = false }) => queueMutation(context, (run) => runScript(context, run, script, asChapter)),
  'continue-story': (context) => queueMutation(context, (run) => continueStory(context, run)),
} satisfies Partial<RequestHandlerMap>;

async function runScript(context: HandlerContext, run: LiveRun, script: ScriptId, asChapter: boolean): Promise<ScriptReply> {
  const { timeline } = run;
  assertRunWritable(run);
  run.assertNotBeforeAssignment(timeline.shown.event);
  const at = context.playhead.at();
  const { journal } = timeline.current;
  const isChapter = run.isStory && (asChapter || listUnfinishedChapters(journal, timeline.shown.event)[0] === script);
  if (!(isChapter && asChapter) && needsSingleAction(run, script)) {
    const action = applyInputs(run, [unwrapOrReject(findSingleAction(script, scriptOriginOf(run, at)))], { at });
    context.playhead.set(action.at);
    return { forked: action.forked, keptBranch: action.keptBranch };
  }
  const { world } = timeline.momentAt(findScriptStart(run));
  const plan = unwrapOrReject(planScript(script, { world, journal, at }, isChapter));
  // A chapter's captions explain its preparation.
  return { ...(await startPlan(context, run, plan)), preparation: isChapter ? undefined : findPreparation(plan) };
}

function needsSingleAction(run: LiveRun, script: ScriptId): boolean {
  if (run.isAssignment) return true;
  const { world, event } = run.timeline.shown;
  const isManual = world.config.byHand || protocolStepsOf(world.config).modes(world.config).isBasic;
  if (isManual) return findSingleAction(script, scriptOriginOf(run, world.now)).ok;
  if (script !== 'send') return false;
  // A leader in a minority gets the command at once, so that the user sees the write fail there and succeed at the next leader.
  if (findWorkingLeader(world) === undefined) return runningLeaders(world).length > 0 && findElectableNodes(world).length > 0;
  // One more command does not replace a running script. After the story's election, it is the next chapter.
  const running = findRunningScript(run.timeline.current.journal, event);
  return running !== undefined && running.name !== 'election';
}

/** Returns the displayed event, or the tip if the cluster only idles until then. Heartbeats are not worth a branch. */
function findScriptStart({ timeline, steps }: LiveRun): EventNumber {
  const { shown, current, tipEvent } = timeline;
  if (timeline.atTip || countAppliedInputs(current.journal, shown.event) < current.journal.length) return shown.event;
  const isIdle = shown.world.config.clients === 0 && steps.isIdleUntil(tipEvent);
  return isIdle && timeline.stopped() === null ? tipEvent : shown.event;
}

async function startPlan(context: HandlerContext, run: LiveRun, plan: ScriptPlan): Promise<ScriptReply> {
  const { timeline } = run;
  const shownEvent = timeline.shown.event;
  timeline.seek(plan[0]!.script!.start);
  const recorded = run.record(plan);
  if (!recorded.ok) timeline.seek(shownEvent);
  const { forked, branch, keptBranch } = unwrapOrReject(recorded);
  // A fork can replace every stored row. The database works on that while this thread looks for the first step.
  await Promise.all([forked && run.recorder.commit(timeline), showCause(context, run)]);
  return { forked: forked ? branch.id : null, keptBranch };
}

/** Enters the script that starts at the displayed event. A paused run moves on to the script's first step. */
async function showCause(context: HandlerContext, run: LiveRun): Promise<void> {
  const { timeline, steps } = run;
  const start = timeline.shown.event;
  steps.select({ event: start, index: LAST_STEP_INDEX });
  const first = context.playhead.playing ? undefined : steps.next('all');
  run.advanceTo(first?.event ?? start + 1);
  steps.select(first === undefined ? null : { event: first.event, index: first.index }, start);
  context.playhead.set(timeline.shown.at);
  await run.recorder.commitAtTip(timeline);
}

function planChapterAt({ timeline }: LiveRun, event: EventNumber, at: Micros): Result<ScriptPlan> {
  const { world, violation } = timeline.momentAt(event);
  if (violation !== null) return errorResult('The story cannot continue after a violation.');
  const { journal } = timeline.current;
  return planScript(listUnfinishedChapters(journal, event)[0]!, { world, journal, at }, true);
}

/** Starts the next chapter. If the cluster is beyond repair, the story continues on a new branch from the end of an earlier chapter. */
export async function continueStory(context: HandlerContext, run: LiveRun): Promise<ScriptReply> {
  const { timeline } = run;
  const { journal } = timeline.current;
  const { event } = timeline.shown;
  const { status } = findStoryProgress(journal, timeline.shown);
  if (!run.isStory || status === 'finished') throw new UserFacingError('This run has no further chapter.');
  if (status === 'playing') return { forked: null }; // The second press of a double click.
  const upcoming = journal[countAppliedInputs(journal, event)]?.script;
  if (upcoming?.isChapter === true && upcoming.start >= event && upcoming.start <= timeline.tipEvent) {
    timeline.seek(upcoming.start);
    await showCause(context, run);
    return { forked: null };
  }
  assertRunWritable(run);
  const plan = planChapterAt(run, findScriptStart(run), context.playhead.at());
  if (plan.ok) return startPlan(context, run, plan.value);
  const earlierStarts = [0, ...listChapterEnds(journal)].filter((end) => end < event);
  for (const start of timeline.header.config.nodes < MIN_STORY_NODES ? [] : earlierStarts.reverse()) {
    const earlierPlan = planChapterAt(run, start, 0);
    if (earlierPlan.ok) return startPlan(context, run, earlierPlan.value);
  }
  throw new UserFacingError(plan.error);
}
