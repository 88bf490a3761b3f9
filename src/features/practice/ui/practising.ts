// State of the current exercise. It outlives the dialog, so that the user can view the cluster and return.
import { create } from 'zustand';
import { asked, engineMove, isWhole, judge, NONE, type Fault, type Move, type Part } from '../model/decision.ts';
import { HIGHEST_SEED, LEVELS, makeExercise, type Exercise, type Level, type Step } from '../model/exercise.ts';
import { count, type Tallies } from '../model/score.ts';
import { seek } from '../../../ui/state/actions.ts';
import { openDialog, useChoices } from '../../../ui/state/choices.ts';
import { openStanding } from '../../../ui/state/files.ts';
import { showNotice } from '../../../ui/state/run-state.ts';

export interface Practising {
  /** Null if no exercise has been started. */
  readonly exercise: Exercise | null;
  /** Index of the current step. Equals the step count once the exercise is finished. */
  readonly at: number;
  readonly move: Move;
  /** `choosing`: composing a move. `wrong`: the move breaks a rule. `right`: the move is valid. `shown`: the answer was revealed. */
  readonly stage: 'choosing' | 'wrong' | 'right' | 'shown';
  readonly fault: Fault | null;
  /** Whether the current step has been attempted. */
  readonly tried: boolean;
  /** For each attempted step, whether the first attempt was correct. */
  readonly firstTries: readonly boolean[];
  readonly tallies: Tallies;
  /** True while walking through the solution, with no questions asked. */
  readonly solving: boolean;
}

const STEP = { move: {}, stage: 'choosing', fault: null, tried: false } as const;
const BEGUN = { ...STEP, at: 0, firstTries: [], tallies: {}, solving: false } as const;

export const usePractising = create<Practising>()(() => ({ exercise: null, ...BEGUN }));

export const anySeed = (): number => 1 + Math.floor(Math.random() * HIGHEST_SEED);

export function begin(level: Level, seed: number): void {
  usePractising.setState({ exercise: makeExercise(level, seed), ...BEGUN });
}

/** Starts the exercise named in a URL fragment such as `practise=leader&seed=7`. */
export function beginNamed(id: string, seed: number): void {
  begin(LEVELS.find((l) => l.id === id) ?? LEVELS[0]!, Math.min(HIGHEST_SEED, Math.max(1, seed)));
}

export function again(solving: boolean): void {
  usePractising.setState({ ...BEGUN, solving });
  if (solving) showAnswer();
}

export function leave(): void {
  usePractising.setState({ exercise: null, ...BEGUN });
}

export const stepAt = ({ exercise, at }: Pick<Practising, 'exercise' | 'at'>): Step | null => exercise?.steps[at] ?? null;

/** The part that the number keys apply to: the first unanswered part, or else the last. */
export function partInTurn(parts: readonly Part[], move: Move): Part | undefined {
  const shown = asked(parts, move);
  return shown.find((p) => (move[p.id] ?? []).length === 0) ?? shown.at(-1);
}

export function choose(part: Part, choice: string): void {
  const { move, stage } = usePractising.getState();
  if (stage === 'right' || stage === 'shown') return;
  const chosen = move[part.id] ?? [];
  const next = part.many !== true ? [choice] : toggled(chosen, choice);
  usePractising.setState({ move: { ...move, [part.id]: next }, stage: 'choosing', fault: null });
}

function toggled(chosen: readonly string[], choice: string): readonly string[] {
  if (chosen.includes(choice)) return chosen.filter((c) => c !== choice);
  return choice === NONE.id ? [choice] : [...chosen.filter((c) => c !== NONE.id), choice];
}

export function check(): void {
  const state = usePractising.getState();
  const step = stepAt(state);
  if (step === null || state.stage !== 'choosing' || !isWhole(step.parts, state.move)) return;
  const fault = judge(step.situation, step.parts, state.move);
  if (!state.tried) tally(step, fault);
  usePractising.setState({ fault, tried: true, stage: fault === null ? 'right' : 'wrong' });
}

function tally({ parts }: Step, fault: Fault | null): void {
  const { firstTries, tallies, move } = usePractising.getState();
  usePractising.setState({ firstTries: [...firstTries, fault === null], tallies: count(tallies, parts, move, fault) });
  useChoices.setState((c) => {
    c.practised = { ...count(c.practised, parts, move, fault) };
  });
}

/** Reveals the engine's move. A step that was not attempted counts as wrong. */
export function showAnswer(): void {
  const state = usePractising.getState();
  const step = stepAt(state);
  if (step === null || state.stage === 'right') return;
  const firstTries = state.tried || state.solving ? state.firstTries : [...state.firstTries, false];
  usePractising.setState({ move: engineMove(step.situation, step.parts), stage: 'shown', fault: null, tried: true, firstTries });
}

export function next(): void {
  const { at, solving } = usePractising.getState();
  usePractising.setState({ ...STEP, at: at + 1 });
  if (solving) showAnswer();
}

/** Opens the exercise's run on the stage, just after the current step's event. */
export async function showCluster(): Promise<void> {
  const state = usePractising.getState();
  const step = stepAt(state);
  if (state.exercise === null || step === null) return;
  const { level, seed, scenario } = state.exercise;
  const opened = await openStanding(`Be the node: ${level.id} ${seed}`, scenario);
  if (!opened.ok) return;
  await seek(step.situation.event + 1);
  showNotice({
    id: 'practice',
    tone: 'info',
    title: 'The cluster at your move',
    text: `Here you see what n${step.situation.node.id} could not know.`,
    action: { label: 'Back to the exercise', run: () => openDialog('practice') },
  });
}
