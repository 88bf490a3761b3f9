// Handlers for the action buttons and the story's next chapter. Neither pauses nor starts playback.
import { errorResult, ok, sameJson, type EventNumber, type Micros, type Result } from '../../../base/index.ts';
import { countAppliedInputs, findRunningScript } from '../../../core/history/running-script.ts';
import { findPreparation, planScript, type ScriptPlan } from '../../../core/scripts/plan-script.ts';
import { appliedInputsOf, type ScriptOrigin } from '../../../core/scripts/rehearsal.ts';
import { findSingleAction } from '../../../core/scripts/single-action.ts';
import { listRepairs, type Repair } from '../../../core/scripts/user-faults.ts';
import { scriptGoalOf } from '../../../core/sim/script-mark.ts';
import { protocolStepsOf } from '../../../core/steps/step-context.ts';
import { chapterOf, scriptOfChapter, type ChapterId } from '../../../core/steps/story/chapters.ts';
import { findStoryProgress, listChapterEnds, listUnfinishedChapters } from '../../../core/steps/story/progress.ts';
import { LAST_STEP_INDEX } from '../../../core/view/board/step.ts';
import { applyInputs, goPastViolation, scriptOriginOf, withEarlierFork } from './apply-action.ts';
import { queueMutation, type HandlerContext, type RequestHandlerMap } from '../handler-context.ts';
import { assertRunWritable, type LiveRun } from '../live-run.ts';
import { UserFacingError, unwrapOrReject } from '../rejected-error.ts';
import { MIN_STORY_NODES } from '../../../core/view/board/story-frame.ts';
import type { EngineReplies, EngineRequest } from '../protocol.ts';
import { isSettingInput } from '../../../core/sim/input-kinds.ts';

type ScriptRequest = Extract<EngineRequest, { type: 'run-script' }>;
type ScriptReply = EngineReplies['run-script'];

const NO_LEADER_YET_MESSAGE = 'There is no leader to crash yet. Press Next or Play to see the election.';
const UNDER_WAY_MESSAGE = 'This is already under way. Press Next or Play to continue it.';

export const scriptHandlers = {
  'run-script': (context, request) => queueMutation(context, (run) => runScript(context, run, request)),
  'continue-story': (context, { approved }) => queueMutation(context, (run) => continueStory(context, run, approved)),
} satisfies Partial<RequestHandlerMap>;

/** A press of an action button, and the state in which it takes effect. */
interface ButtonPress {
  readonly context: HandlerContext;
  readonly run: LiveRun;
  readonly request: ScriptRequest;
  readonly origin: ScriptOrigin;
  /** The script that has not reached its goal yet, if any. */
  readonly interrupted: ChapterId | undefined;
}

async function runScript(context: HandlerContext, run: LiveRun, request: ScriptRequest): Promise<ScriptReply> {
  const { timeline } = run;
  assertRunWritable(run);
  run.assertNotBeforeAssignment(timeline.shown.event);
  // An action before the story's first input would replace its first chapter.
  if (run.isStory && timeline.shown.event === 0) run.advanceTo(1);
  const passed = goPastViolation(run);
  const origin = scriptOriginOf(run, context.playhead.at(), timeline.momentAt(findScriptStart(run)));
  const press: ButtonPress = { context, run, request, origin, interrupted: findUnfinishedScript(origin) };

  // Only the bar of chapters asks for a chapter. An action button never starts one.
  const isChapter = request.asChapter === true && run.isStory;
  return withEarlierFork(isChapter || needsScript(press) ? await demonstrate(press, isChapter) : applySingleAction(press), passed);
}

function needsScript({ run, request: { script, command }, origin }: ButtonPress): boolean {
  // A student takes every action personally.
  if (run.isAssignment) return false;
  if (script === 'gap') return true;
  // A script waits for the cluster, which does nothing while the user delivers the messages or starts each round.
  const { config } = origin.world;
  if (config.byHand || protocolStepsOf(config).modes(config).isBasic) return false;
  return script === 'checkpoint' || (script === 'crash-leader' && !findSingleAction(script, origin, command).ok);
}

function findUnfinishedScript({ journal, world }: ScriptOrigin): ChapterId | undefined {
  const running = findRunningScript(journal, world.events);
  return running !== undefined && world.events < scriptGoalOf(running) ? chapterOf(running.name) : undefined;
}

function demonstrate({ context, run, request, origin, interrupted }: ButtonPress, isChapter: boolean): Promise<ScriptReply> {
  const { script, approved = [] } = request;
  const plan = unwrapOrReject(planScript(isChapter ? scriptOfChapter(script) : script, origin, isChapter));
  const waitsForLeader = script === 'crash-leader' && !isChapter;
  if (waitsForLeader && isAfterCrash(origin)) throw new UserFacingError(NO_LEADER_YET_MESSAGE);
  if (interrupted === script) throw new UserFacingError(UNDER_WAY_MESSAGE);
  return startWithConsent(context, run, { origin, plan }, approved);
}

function applySingleAction({ context, run, request: { script, command }, origin, interrupted }: ButtonPress): ScriptReply {
  const { timeline } = run;
  const { world, at } = origin;
  const action = applyInputs(run, unwrapOrReject(findSingleAction(script, origin, command)), { at, event: world.events });
  // A command that the script sends at the same instant shares a step with the user's.
  if (interrupted !== undefined && script === 'send')
    run.advanceTo(run.steps.index.after({ event: world.events, index: LAST_STEP_INDEX }, 1, 0, 'whole')[0]!.event);
  run.steps.select({ event: timeline.shown.event, index: 0 });
  context.playhead.set(action.at);
  // The database stores the action while this thread builds the frame, which is sent only afterwards.
  run.recorder.commit(timeline).catch(context.deps.failed);
  return { forked: action.forked, keptBranch: action.keptBranch };
}

/** Whether the latest fault is a crash. A second crash that waited for the election would look like a consequence of the first. */
const isAfterCrash = (origin: ScriptOrigin): boolean =>
  appliedInputsOf(origin).findLast(({ input }) => input.kind !== 'command' && !isSettingInput(input))?.input.kind === 'crash';

interface Demonstration {
  readonly origin: ScriptOrigin;
  readonly plan: ScriptPlan;
}

/** Starts the plan if the user has approved all that it undoes. Otherwise changes nothing, and replies with the repairs. */
async function startWithConsent(
  context: HandlerContext,
  run: LiveRun,
  { origin, plan }: Demonstration,
  approved: readonly Repair[],
): Promise<ScriptReply> {
  const rewind: Repair[] = origin.world.events < run.timeline.shown.event ? [{ kind: 'rewind' }] : [];
  const repairs = [...rewind, ...listRepairs(plan, appliedInputsOf(origin))];
  if (!repairs.every((repair) => approved.some((other) => sameJson(repair, other)))) return { forked: null, unapproved: repairs };
  return { ...(await startPlan(context, run, plan)), preparation: findPreparation(plan, origin) };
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
  steps.select(first ?? null, start);
  context.playhead.set(timeline.shown.at);
  await run.recorder.commitAtTip(timeline);
}

function planChapterAt(run: LiveRun, event: EventNumber, at: Micros): Result<Demonstration> {
  const moment = run.timeline.momentAt(event);
  if (moment.violation !== null) return errorResult('The story cannot continue after a violation.');
  const origin = scriptOriginOf(run, at, moment);
  const plan = planScript(scriptOfChapter(listUnfinishedChapters(origin.journal, event)[0]!), origin, true);
  return plan.ok ? ok({ origin, plan: plan.value }) : plan;
}

/** Starts the next chapter for the playback loop. Resolves to false if the chapter is impossible or needs the user's consent. */
export async function playNextChapter(context: HandlerContext, run: LiveRun): Promise<boolean> {
  if (run.readOnlyReason !== null) return false;
  const chapter = planChapterAt(run, findScriptStart(run), context.playhead.at());
  if (!chapter.ok || listRepairs(chapter.value.plan, appliedInputsOf(chapter.value.origin)).length > 0) return false;
  run.playedInputCount += chapter.value.plan.length;
  await startPlan(context, run, chapter.value.plan);
  return true;
}

/** Starts the next chapter. If the cluster is beyond repair, the story continues on a new branch from the end of an earlier chapter. */
export async function continueStory(context: HandlerContext, run: LiveRun, approved: readonly Repair[] = []): Promise<ScriptReply> {
  const { timeline } = run;
  const { journal } = timeline.current;
  const { event } = timeline.shown;
  const { status } = findStoryProgress(journal, timeline.shown);
  if (!run.isStory || status === 'finished') throw new UserFacingError('This run has no further chapter.');
  if (status === 'playing') return { forked: null }; // The second press of a double click.
  const upcoming = journal[countAppliedInputs(journal, event)]?.script;
  const isAlreadyRecorded = upcoming?.isChapter === true && upcoming.start >= event && upcoming.start <= timeline.tipEvent;
  if (isAlreadyRecorded) {
    timeline.seek(upcoming.start);
    await showCause(context, run);
    return { forked: null };
  }
  assertRunWritable(run);
  const plan = planChapterAt(run, findScriptStart(run), context.playhead.at());
  if (plan.ok) return startWithConsent(context, run, plan.value, approved);
  const earlierStarts = [0, ...listChapterEnds(journal)].filter((end) => end < event);
  for (const start of timeline.header.config.nodes < MIN_STORY_NODES ? [] : earlierStarts.reverse()) {
    const earlierPlan = planChapterAt(run, start, 0);
    if (earlierPlan.ok) return startWithConsent(context, run, earlierPlan.value, approved);
  }
  throw new UserFacingError(plan.error);
}
