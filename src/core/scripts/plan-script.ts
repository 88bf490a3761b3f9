// Plans a script as ordinary inputs. A plan is returned only if the script has made its point on a copy of the world.
import { errorResult, ok, type EventNumber, type Result } from '../../base/index.ts';
import { findRunningScript } from '../history/running-script.ts';
import { isUnsafeConfig, type AnyWorld, type InputJournalEntry, type SimulationInput } from '../sim/index.ts';
import type { ScriptMark, ScriptName } from '../sim/script-mark.ts';
import { Rehearsal, type RehearsalOptions, type ScriptOrigin } from './rehearsal.ts';
import { selectScript } from './scripts.ts';
import { waitForQuiet } from './setup.ts';
import type { Script, Stage } from './stages.ts';
import { makeAnyWorld } from '../sim/world.ts';
import type { RunHeader } from '../sim/inputs.ts';
import { storyNamedBy } from '../steps/story/stories.ts';

export type ScriptPlan = readonly InputJournalEntry[];

/** What all attempts to plan one script share. */
interface PlanningTask extends Pick<ScriptMark, 'name' | 'isChapter' | 'start'> {
  readonly script: Script;
  readonly origin: ScriptOrigin;
  /** The user's inputs, which precede the script's. */
  readonly touches: readonly SimulationInput[];
  readonly commandCount: number;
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
  /** True if more than one election started, which distracts from the script's point. */
  readonly isContested: boolean;
}

function rehearse(
  task: PlanningTask,
  repairs: RehearsalOptions['repairs'],
  attempt: number,
  progress = NO_PROGRESS,
): Result<RehearsedPlan> {
  const { script, name, isChapter, start, commandCount } = task;
  const rehearsal = new Rehearsal(task.origin, { isChapter, repairs, attempt, commandCount });
  rehearsal.node = progress.node;
  rehearsal.slot = progress.slot;
  rehearsal.role = 'touch';
  for (const input of task.touches) rehearsal.apply(input);
  if (isChapter && isUnsafeConfig(rehearsal.world.config)) return errorResult('The story needs a cluster that follows all rules.');
  const stageEnds: EventNumber[] = [...progress.stageEnds];
  for (const stage of [script.setUp, ...script.stages, settle].slice(stageEnds.length)) {
    const isSetup = stageEnds.length === 0;
    rehearsal.role = isSetup ? 'setup' : 'main';
    if (!stage(rehearsal)) return errorResult(isSetup ? describeSetupFailure(rehearsal) : script.failureMessage);
    stageEnds.push(rehearsal.world.events);
  }
  const { node, slot, inputs } = rehearsal;
  const plan = inputs.map(({ role, ...entry }, i) => ({
    ...entry,
    script: { name, isChapter, role, start, stageEnds, nextInput: inputs[i + 1]?.event ?? null, node, slot },
  }));
  return ok({ plan, isContested: rehearsal.campaigns > 1 });
}

const MAX_ATTEMPTS_WITHOUT_CONTEST = 4;

/** Repairs as little as possible. A chapter prefers a start after which only one node campaigns. */
function planFromBeginning(task: PlanningTask): Result<ScriptPlan> {
  let result = rehearse(task, 'needed', 0);
  for (let attempt = 1; attempt < MAX_ATTEMPTS_WITHOUT_CONTEST && task.isChapter && result.ok && result.value.isContested; attempt++) {
    const later = rehearse(task, 'needed', attempt);
    if (later.ok && !later.value.isContested) result = later;
  }
  if (!result.ok) result = rehearse(task, 'faults', 1);
  if (!result.ok) result = rehearse(task, 'settings', 2);
  return result.ok ? ok(result.value.plan) : result;
}

/** Counts the commands of earlier presses of Send that still wait for a leader. */
function countUnsentCommands({ world, journal }: ScriptOrigin): number {
  const running = findRunningScript(journal, world.events);
  if (running?.name !== 'send') return 0;
  return journal.filter(({ event, script }) => event >= world.events && script?.start === running.start && script.role === 'main').length;
}

export function planScript(name: ScriptName, origin: ScriptOrigin, isChapter = false): Result<ScriptPlan> {
  const script = selectScript(name, origin.world);
  if (!script.ok) return script;
  const commandCount = countUnsentCommands(origin) + 1;
  return planFromBeginning({ script: script.value, name, isChapter, start: origin.world.events, origin, touches: [], commandCount });
}

/** What a script does before the action that its button names. `end` is the event at which the preparation ends. */
export interface ScriptPreparation {
  readonly kind: 'repair' | 'crash-follower';
  readonly end: EventNumber;
}

export function findPreparation(plan: ScriptPlan): ScriptPreparation | undefined {
  const { name, role, stageEnds } = plan[0]!.script!;
  if (role === 'setup') return { kind: 'repair', end: stageEnds[0]! };
  if (name !== 'checkpoint' || plan[0]!.input.kind !== 'crash') return undefined;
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
  input.kind === 'break-rule' || (input.kind === 'set' && input.field === 'byHand' && input.value === true);

/**
 * Plans the user's valid inputs, followed by the rest of the script that they interrupt. If they defeat a chapter, it begins again.
 * Returns null if no script is running, or if it cannot continue.
 */
export function planContinuation(origin: ScriptOrigin, touches: readonly SimulationInput[]): ScriptPlan | null {
  const { world, journal } = origin;
  const mark = findRunningScript(journal, world.events);
  if (mark === undefined || touches.some(endsScript)) return null;
  const script = selectScript(mark.name, world);
  if (!script.ok) return null;
  const task = { ...mark, script: script.value, origin, touches, commandCount: Math.max(1, countUnsentCommands(origin)) };
  const stageEnds = mark.stageEnds.filter((end) => end <= world.events);
  // A change of members can select another form of the script, whose stages differ.
  const canResume = stageEnds.length > 0 && mark.node <= world.nodes.length && mark.stageEnds.length === script.value.stages.length + 2;
  const resumed = canResume ? rehearse(task, 'needed', 0, { ...mark, stageEnds }) : null;
  if (resumed?.ok === true) return resumed.value.plan;
  // Outside the story, a fault that defeats a script is the user's experiment, and is not repaired.
  if (!mark.isChapter && stageEnds.length > 1) return null;
  const repeated = planFromBeginning(task);
  return repeated.ok ? repeated.value : null;
}
