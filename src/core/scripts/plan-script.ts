// Plans a script as ordinary inputs. A plan is returned only if the script has reached its end or a violation on a copy of the world.
import { errorResult, ok, sameJson, type EventNumber, type Result } from '../../base/index.ts';
import { findRunningScript } from '../history/running-script.ts';
import { isUnsafeConfig, type AnyWorld, type InputJournalEntry, type SimulationInput } from '../sim/index.ts';
import type { ScriptMark, ScriptName } from '../sim/script-mark.ts';
import { appliedInputsOf, Rehearsal, type RehearsalOptions, type ScriptOrigin } from './rehearsal.ts';
import { selectScript } from './scripts.ts';
import { waitForQuiet } from './setup.ts';
import type { Script, Stage } from './stages.ts';
import { makeAnyWorld } from '../sim/world.ts';
import type { RunHeader } from '../sim/inputs.ts';
import { runningLeaders } from '../steps/delays/connectivity.ts';
import { chapterOf } from '../steps/story/chapters.ts';
import { storyNamedBy } from '../steps/story/stories.ts';
import { findLastCrash, listRepairs } from './user-faults.ts';

export type ScriptPlan = readonly InputJournalEntry[];

/** What all attempts to plan one script share. */
interface PlanningTask extends Pick<ScriptMark, 'name' | 'isChapter' | 'start'> {
  readonly script: Script;
  readonly origin: ScriptOrigin;
  /** The user's inputs, which precede the script's. */
  readonly userInputs: readonly SimulationInput[];
}

type Progress = Pick<ScriptMark, 'stageEnds' | 'node' | 'slot'>;
const NO_PROGRESS: Progress = { stageEnds: [], node: 0, slot: 0 };

const settle: Stage = (rehearsal) => {
  if (rehearsal.options.isChapter) waitForQuiet(rehearsal);
  return true;
};

function describeSetupFailure({ world }: Rehearsal): string {
  return world.nodes.some(({ status }) => status === 'damaged')
    ? 'Too few nodes have an intact disk. Replace the damaged nodes, or undo the damage.'
    : 'With these members and settings, the nodes elect no leader in time.';
}

interface RehearsedPlan {
  readonly plan: ScriptPlan;
  /** False if the script has another outcome than it is meant to show, or if a second election distracts from a chapter's point. */
  readonly hasIntendedOutcome: boolean;
}

function rehearse(
  task: PlanningTask,
  repairs: RehearsalOptions['repairs'],
  attempt: number,
  progress = NO_PROGRESS,
): Result<RehearsedPlan> {
  const { script, name, isChapter, start } = task;
  const rehearsal = new Rehearsal(task.origin, { isChapter, repairs, attempt });
  rehearsal.node = progress.node;
  rehearsal.slot = progress.slot;
  rehearsal.role = 'touch';
  for (const input of task.userInputs) rehearsal.apply(input);
  if (isChapter && isUnsafeConfig(rehearsal.world.config)) return errorResult('The story needs a cluster that follows all rules.');
  const stageEnds: EventNumber[] = [...progress.stageEnds];
  for (const stage of [script.setUp, ...script.stages, settle].slice(stageEnds.length)) {
    const isSetup = stageEnds.length === 0;
    rehearsal.role = isSetup ? 'setup' : 'main';
    const isComplete = rehearsal.isViolated || stage(rehearsal);
    if (!isComplete && !rehearsal.isViolated) return errorResult(isSetup ? describeSetupFailure(rehearsal) : script.failureMessage);
    stageEnds.push(rehearsal.world.events);
  }
  const { node, slot, inputs } = rehearsal;
  if (rehearsal.isViolated && inputs.length === 0)
    return errorResult('The run violates an invariant before this can begin. Press Play to see how.');
  const plan = inputs.map(({ role, ...entry }, i) => ({
    ...entry,
    script: { name, isChapter, role, start, stageEnds, nextInput: inputs[i + 1]?.event ?? null, node, slot },
  }));
  return ok({ plan, hasIntendedOutcome: !rehearsal.hasOtherOutcome && !(isChapter && rehearsal.campaigns > 1) });
}

const MAX_ATTEMPTS = 4;

/** Repairs as little as possible, and prefers a start after which the script's point is clear. */
function planFromBeginning(task: PlanningTask): Result<ScriptPlan> {
  let result = rehearse(task, 'needed', 0);
  for (let attempt = 1; attempt < MAX_ATTEMPTS && result.ok && !result.value.hasIntendedOutcome; attempt++) {
    const later = rehearse(task, 'needed', attempt);
    if (later.ok && later.value.hasIntendedOutcome) result = later;
  }
  if (!result.ok && task.origin.world.config.clients > 0) result = rehearse(task, 'load', 0);
  if (!result.ok) result = rehearse(task, 'faults', 1);
  if (!result.ok) result = rehearse(task, 'settings', 2);
  return result.ok ? ok(result.value.plan) : result;
}

function makeTask(name: ScriptName, origin: ScriptOrigin, isChapter: boolean): Result<PlanningTask> {
  const script = selectScript(name, origin.world, isChapter);
  return script.ok ? ok({ script: script.value, name, isChapter, start: origin.world.events, origin, userInputs: [] }) : script;
}

/** The plan can undo faults of the user's. The caller must get consent for what `listRepairs` finds in it. */
export function planScript(name: ScriptName, origin: ScriptOrigin, isChapter = false): Result<ScriptPlan> {
  const task = makeTask(name, origin, isChapter);
  return task.ok ? planFromBeginning(task.value) : task;
}

/** What happens before the action that a button names. `end` is the event at which the preparation ends. */
export interface ScriptPreparation {
  readonly kind: 'election' | 'waiting-crash' | 'crash-follower' | 'repeated-chapter';
  readonly end: EventNumber;
}

export function findPreparation(plan: ScriptPlan, origin: ScriptOrigin): ScriptPreparation | undefined {
  const { name, isChapter, stageEnds } = plan[0]!.script!;
  const main = plan.find(({ script }) => script!.role === 'main') ?? plan[0]!;
  if (isChapter) {
    const isRepeated = appliedInputsOf(origin).some(
      ({ script }) => script?.isChapter === true && chapterOf(script.name) === chapterOf(name),
    );
    return isRepeated ? { kind: 'repeated-chapter', end: stageEnds.at(-1)! } : undefined;
  }
  if (runningLeaders(origin.world).length === 0) return { kind: name === 'crash-leader' ? 'waiting-crash' : 'election', end: main.event };
  if (name !== 'checkpoint' || main.input.kind !== 'crash') return undefined;
  return { kind: 'crash-follower', end: (plan.find(({ input }) => input.kind === 'checkpoint') ?? plan.at(-1)!).event };
}

/** Returns the first chapter for a run that has not begun, or null if the run has no story of scripts. */
export function planStoryOpening(header: RunHeader, world: AnyWorld): ScriptPlan | null {
  const plan = storyNamedBy(header)?.usesScripts === true ? planScript('election', { world, journal: [], at: 0 }, true) : null;
  return plan?.ok === true ? plan.value : null;
}

/** Returns the header and the inputs with which a story starts, or null if the run has no story of scripts. */
export function setUpStory(header: RunHeader): { readonly header: RunHeader; readonly journal: ScriptPlan } | null {
  const journal = planStoryOpening(header, makeAnyWorld(header));
  return journal === null ? null : { header: { ...header, scripted: journal.length }, journal };
}

/** With these inputs, the user takes over from a script. */
const endsScript = (input: SimulationInput): boolean =>
  input.kind === 'break-rule' ||
  (input.kind === 'set' && ((input.field === 'byHand' && input.value === true) || (input.field === 'clients' && input.value !== 0)));

/** Whether the user crashes the leader before a script that is about to do so. The script would then crash the next leader too. */
const preemptsCrash = (input: SimulationInput, { name, node }: ScriptMark, { world, journal }: ScriptOrigin): boolean =>
  chapterOf(name) === 'crash-leader' &&
  input.kind === 'crash' &&
  runningLeaders(world).includes(input.node) &&
  journal.some((entry) => entry.event >= world.events && entry.input.kind === 'crash' && entry.input.node === node);

/** Whether the user agreed to the repair when the script began. No fault since then can be part of that consent. */
function wasApproved(repair: SimulationInput, mark: ScriptMark, origin: ScriptOrigin, plan: ScriptPlan): boolean {
  const inputs = [...appliedInputsOf(origin), ...plan.filter(({ script }) => script!.role === 'touch')];
  if (repair.kind === 'restart' && repair.node === mark.node) return (findLastCrash(inputs, mark.node)?.event ?? -1) < mark.start;
  const isTouched = inputs.some(({ event, script, input }) => event >= mark.start && script?.role === 'touch' && input.kind !== 'command');
  const pending = origin.journal.filter(({ event, script }) => event >= origin.world.events && script?.start === mark.start);
  return !isTouched && pending.some(({ input }) => sameJson(input, repair));
}

/**
 * Plans the user's valid inputs, followed by the rest of the script that they interrupt. Returns null if no script is running, if the
 * inputs defeat it, or if it would have to undo them. The script then ends, and the run shows the user's experiment.
 */
export function planContinuation(origin: ScriptOrigin, userInputs: readonly SimulationInput[]): ScriptPlan | null {
  const { world, journal } = origin;
  const mark = findRunningScript(journal, world.events);
  if (mark === undefined || userInputs.some((input) => endsScript(input) || preemptsCrash(input, mark, origin))) return null;
  const script = selectScript(mark.name, world, mark.isChapter);
  if (!script.ok) return null;
  const stageEnds = mark.stageEnds.filter((end) => end <= world.events);
  // A change of members or a release can select another form of the script, whose stages differ.
  const hasSameStages = mark.node <= world.nodes.length && mark.stageEnds.length === script.value.stages.length + 2;
  if (stageEnds.length > 0 && !hasSameStages) return null;
  const task = { ...mark, script: script.value, origin, userInputs };
  const resumed = rehearse(task, 'needed', 0, stageEnds.length > 0 ? { ...mark, stageEnds } : NO_PROGRESS);
  if (!resumed.ok) return null;
  const { plan } = resumed.value;
  const hasAllTouches = plan.filter((entry) => entry.script!.role === 'touch').length === userInputs.length;
  return hasAllTouches && listRepairs(plan, appliedInputsOf(origin)).every((repair) => wasApproved(repair, mark, origin, plan))
    ? plan
    : null;
}
