// State of the current exercise. It outlives the dialog, so that the user can view the cluster and return.
import { create } from 'zustand';
import { formatFragment, nodeName, type FragmentParams } from '../../../../base/index.ts';
import { showNotice } from '../../../../ui/state/page/notices.ts';
import { editItem, getItems } from '../../../../ui/state/content/item-access.ts';
import { openScenarioPaused } from '../../../../ui/state/runs/open-run.ts';
import { useDialogFragments } from '../../../../ui/state/sharing/url-params.ts';
import {
  applicableQuestions,
  computeCorrectAnswers,
  isFullyAnswered,
  gradePracticeAnswers,
  NONE_OF_THESE_CHOICE,
  recordFirstAttempt,
  type PracticeMistake,
  type PracticeAnswers,
  type PracticeQuestion,
} from '../model/decision.ts';
import {
  EXERCISE_EDITION,
  MAX_EXERCISE_SEED,
  PRACTICE_LEVELS,
  makeExercise,
  type PracticeExercise,
  type PracticeLevel,
  type ExerciseStep,
} from '../model/exercise.ts';
import { explainAnswer } from '../model/explanations.ts';
import { seekToEvent } from '../../../../ui/state/controls/actions.ts';
import { openDialog } from '../../../../ui/state/ui-state.ts';
import { loadProtocols } from '../../../../runtime/engines/load-protocols.ts';
import { onNotationChange } from '../../../../ui/state/page/notation.ts';
import { useSavedExercise, type ExerciseProgress } from './saved-exercise.ts';

export interface PracticeState extends ExerciseProgress {
  /** Null if no exercise has been started. */
  readonly exercise: PracticeExercise | null;
}

const INITIAL_STEP_STATE = { answers: {}, stage: 'choosing', mistake: null } as const;
const INITIAL_RESULTS = { firstTries: [], scores: {}, mistakeExplanations: {} } as const;
const INITIAL_EXERCISE_STATE = { ...INITIAL_STEP_STATE, ...INITIAL_RESULTS, at: 0, showingSolution: false } as const;

export const usePracticeStore = create<PracticeState>()(() => ({ exercise: null, ...INITIAL_EXERCISE_STATE }));

export const formatExerciseFragment = ({ level, seed }: PracticeExercise): string =>
  formatFragment({ practise: level.id, seed, edition: EXERCISE_EDITION });

usePracticeStore.subscribe(({ exercise, ...progress }, before) => {
  useSavedExercise.setState({
    saved: exercise && {
      edition: EXERCISE_EDITION,
      levelId: exercise.level.id,
      seed: exercise.seed,
      stepCount: exercise.steps.length,
      progress,
    },
  });
  if (exercise !== before.exercise) useDialogFragments.setState({ exercise: exercise === null ? null : formatExerciseFragment(exercise) });
});

onNotationChange(() => {
  const { exercise } = usePracticeStore.getState();
  if (exercise !== null) usePracticeStore.setState({ exercise: makeExercise(exercise.level, exercise.seed) });
});

export const randomExerciseSeed = (): number => 1 + Math.floor(Math.random() * MAX_EXERCISE_SEED);

export async function startExercise(
  level: PracticeLevel,
  seed: number,
  progress: ExerciseProgress = INITIAL_EXERCISE_STATE,
): Promise<void> {
  await loadProtocols();
  usePracticeStore.setState({ exercise: makeExercise(level, seed), ...progress });
  openDialog('exercise');
}

/** Continues the latest exercise if it has this level and seed. A finished exercise reopens with its results. */
export function continueExercise(level: PracticeLevel, seed: number): Promise<void> {
  const { saved } = useSavedExercise.getState();
  return startExercise(level, seed, saved?.levelId === level.id && saved.seed === seed ? saved.progress : undefined);
}

export function resumeOrStartExercise(level: PracticeLevel): Promise<void> {
  const { saved } = useSavedExercise.getState();
  return continueExercise(level, saved?.levelId === level.id && !saved.progress.showingSolution ? saved.seed : randomExerciseSeed());
}

/**
 * Opens the exercise named by a URL fragment such as `#practise=leader&seed=7&edition=2`, or without a seed, a random exercise of that
 * level. Returns false, since no run is opened.
 */
export async function openExerciseLink(levelId: string, params: FragmentParams): Promise<boolean> {
  const level = PRACTICE_LEVELS.find(({ id }) => id === levelId);
  const seed = params.has('seed') ? Number(params.get('seed')) : randomExerciseSeed();
  const notice = { id: 'address', title: 'The exercise could not be opened', showsInDialog: true };
  if (level === undefined || !Number.isInteger(seed) || seed < 1 || seed > MAX_EXERCISE_SEED) {
    const text = `The link may be incomplete. A link to an exercise ends like #practise=leader&seed=7&edition=${EXERCISE_EDITION}.`;
    showNotice({ ...notice, tone: 'error', text });
  } else if (params.has('seed') && params.get('edition') !== String(EXERCISE_EDITION)) {
    const text = `The link is for another edition of the exercises, which this version of Synod cannot generate. Exercise ${seed} is now a different exercise.`;
    showNotice({
      ...notice,
      tone: 'warning',
      text,
      action: { label: `Open the new exercise ${seed}`, run: () => void startExercise(level, seed) },
    });
  } else await continueExercise(level, seed);
  return false;
}

export function restartExercise(showingSolution: boolean): void {
  usePracticeStore.setState({ ...INITIAL_EXERCISE_STATE, showingSolution });
  if (showingSolution) revealExerciseAnswer();
}

export const currentExerciseStep = ({ exercise, at }: Pick<PracticeState, 'exercise' | 'at'>): ExerciseStep | null =>
  exercise?.steps[at] ?? null;

export const isStepFinished = (stage: PracticeState['stage']): boolean => stage === 'right' || stage === 'shown';

/** The question that the number keys apply to: the first unanswered question, or else the last. */
export function findActiveQuestion(questions: readonly PracticeQuestion[], answers: PracticeAnswers): PracticeQuestion | undefined {
  const shown = applicableQuestions(questions, answers);
  return shown.find((p) => (answers[p.id] ?? []).length === 0) ?? shown.at(-1);
}

export function selectExerciseChoice(question: PracticeQuestion, choice: string): void {
  const { answers, stage } = usePracticeStore.getState();
  if (isStepFinished(stage)) return;
  const chosen = answers[question.id] ?? [];
  const next = question.multiple !== true ? [choice] : toggleChoice(chosen, choice);
  usePracticeStore.setState({ answers: { ...answers, [question.id]: next }, stage: 'choosing', mistake: null });
}

function toggleChoice(chosen: readonly string[], choice: string): readonly string[] {
  if (chosen.includes(choice)) return chosen.filter((c) => c !== choice);
  return choice === NONE_OF_THESE_CHOICE.id ? [choice] : [...chosen.filter((c) => c !== NONE_OF_THESE_CHOICE.id), choice];
}

export function checkExerciseAnswers(): void {
  const state = usePracticeStore.getState();
  const step = currentExerciseStep(state);
  if (step === null || state.stage !== 'choosing' || !isFullyAnswered(step.questions, state.answers)) return;
  const mistake = gradePracticeAnswers(step.situation, step.questions, state.answers);
  if (!hasTriedStep(state)) recordFirstTry(step, mistake);
  usePracticeStore.setState({ mistake, stage: mistake === null ? 'right' : 'wrong' });
}

const hasTriedStep = ({ firstTries, at }: PracticeState): boolean => firstTries.length > at;

function recordFirstTry(step: ExerciseStep, mistake: PracticeMistake | null): void {
  const { firstTries, scores, answers, at, mistakeExplanations } = usePracticeStore.getState();
  const explanation = mistake && { [mistake.rule]: `Move ${at + 1}: ${explainAnswer(step, mistake.questionId, answers)}` };
  usePracticeStore.setState({
    firstTries: [...firstTries, mistake === null],
    scores: recordFirstAttempt(scores, step.questions, answers, mistake),
    mistakeExplanations: { ...mistakeExplanations, ...explanation },
  });
  for (const [rule, score] of Object.entries(recordFirstAttempt(getItems('practice'), step.questions, answers, mistake)))
    editItem('practice', rule, () => score);
}

/** Reveals the correct answer. An exercise step that the student has not attempted counts as wrong. */
export function revealExerciseAnswer(): void {
  const state = usePracticeStore.getState();
  const step = currentExerciseStep(state);
  if (step === null || state.stage === 'right') return;
  const firstTries = hasTriedStep(state) || state.showingSolution ? state.firstTries : [...state.firstTries, false];
  usePracticeStore.setState({ answers: computeCorrectAnswers(step.situation, step.questions), stage: 'shown', mistake: null, firstTries });
}

export function nextExerciseStep(): void {
  const { at, showingSolution } = usePracticeStore.getState();
  usePracticeStore.setState({ ...INITIAL_STEP_STATE, at: at + 1 });
  if (showingSolution) revealExerciseAnswer();
}

/** Opens the exercise's run in the simulator, just after the current step's event. */
export async function openExerciseRun(): Promise<void> {
  const state = usePracticeStore.getState();
  const step = currentExerciseStep(state);
  if (state.exercise === null || step === null) return;
  const { level, seed, scenario } = state.exercise;
  const opened = await openScenarioPaused(`Be the node: ${level.id} ${seed}`, scenario);
  if (!opened.ok) return;
  await seekToEvent(step.situation.event + 1);
  showNotice({
    id: 'practice',
    title: 'The whole cluster at this move',
    text: `This view includes the state that ${nodeName(step.situation.node.id)} cannot see.`,
    action: { label: 'Back to the exercise', run: () => openDialog('exercise') },
  });
}
