// The current practice question. It outlives the dialog, so that the student can watch a run and return.
import { create } from 'zustand';
import { encodeReadableUrlValue, formatFragment, type FragmentParams } from '../../../../base/index.ts';
import { LatestJobController } from '../../../../runtime/jobs/job-slot.ts';
import { runJob } from '../../../../runtime/jobs/run-job.ts';
import { showNotice } from '../../../../ui/state/page/notices.ts';
import { openScenarioAtTime } from '../../../../ui/state/runs/open-run.ts';
import { closeDialog, openDialog } from '../../../../ui/state/ui-state.ts';
import { useDialogFragments } from '../../../../ui/state/sharing/url-params.ts';
import {
  formatQuestionKind,
  listQuestionKinds,
  listTopics,
  MAX_QUESTION_SEED,
  QUESTION_EDITION,
  topicAfter,
  type ExamQuestion,
  type PracticeQuestionId,
  type QuestionDifficulty,
  type QuestionTopic,
  type SolutionStep,
} from '../model/question.ts';
import { randomSeed } from './random-seed.ts';
import { DEFAULT_PROTOCOL, type ProtocolName } from '../../../../core/sim/protocol/protocol-registry.ts';
import { onNotationChange } from '../../../../ui/state/page/notation.ts';

export interface QuestionFilter {
  readonly protocol: ProtocolName;
  readonly topic: QuestionTopic | 'all';
  readonly difficulty: QuestionDifficulty;
}

interface QuestionState {
  readonly filter: QuestionFilter;
  /** Null until the first question is requested. */
  readonly id: PracticeQuestionId | null;
  /** Null while the question is being generated. */
  readonly question: ExamQuestion | null;
  readonly error: string;
  readonly selected: number | null;
  /** Indexes of the wrong options that the student has already submitted. */
  readonly rejected: readonly number[];
  readonly stage: 'answering' | 'correct' | 'revealed';
  /** For each question attempted since the page was loaded, whether the first answer was correct. */
  readonly firstTries: readonly boolean[];
}

const UNANSWERED = { question: null, error: '', selected: null, rejected: [], stage: 'answering' } as const;
/** Keeps the number of a random question short enough to dictate. */
const MAX_RANDOM_SEED = 99_999;

export const useQuestionStore = create<QuestionState>()(() => ({
  filter: { protocol: DEFAULT_PROTOCOL, topic: 'all', difficulty: 'easy' },
  id: null,
  firstTries: [],
  ...UNANSWERED,
}));

const tasks = new LatestJobController();

export const formatQuestionFragment = ({ kind, seed }: PracticeQuestionId): string =>
  formatFragment({ question: formatQuestionKind(kind), seed, edition: QUESTION_EDITION }, encodeReadableUrlValue);

function loadQuestion(id: PracticeQuestionId): void {
  useQuestionStore.setState({ id, ...UNANSWERED });
  useDialogFragments.setState({ question: formatQuestionFragment(id) });
  generateQuestion(id);
}

onNotationChange(() => {
  const { id } = useQuestionStore.getState();
  if (id !== null) generateQuestion(id);
});

function generateQuestion(id: PracticeQuestionId): void {
  void tasks.run(
    async ({ signal }) => useQuestionStore.setState({ question: await runJob('createPracticeQuestion', id, { signal }) }),
    (error) => useQuestionStore.setState({ error }),
  );
}

/** With all topics selected, the topics take turns. */
export function nextQuestion(): void {
  const { filter, id } = useQuestionStore.getState();
  const topic = filter.topic !== 'all' ? filter.topic : id === null ? 'chosen' : topicAfter(id.kind.topic, listTopics(filter.protocol));
  loadQuestion({ kind: { ...filter, topic }, seed: randomSeed(MAX_RANDOM_SEED) });
}

export function changeQuestionFilter(change: Partial<QuestionFilter>): void {
  const filter = { ...useQuestionStore.getState().filter, ...change };
  const topic = listTopics(filter.protocol).find((each) => each === filter.topic) ?? 'all';
  useQuestionStore.setState({ filter: { ...filter, topic } });
  nextQuestion();
}

/**
 * Opens the question named by a fragment such as `#question=raft:elected:hard&seed=7&edition=3`, or without a seed, a random question of
 * that kind. Returns false, since no run is opened.
 */
export function openQuestionLink(name: string, params: FragmentParams): boolean {
  const kind = listQuestionKinds().find((each) => formatQuestionKind(each) === name);
  const seed = params.has('seed') ? Number(params.get('seed')) : randomSeed(MAX_RANDOM_SEED);
  const notice = { id: 'address', title: 'The question could not be opened', showsInDialog: true };
  if (kind === undefined || !Number.isInteger(seed) || seed < 0 || seed > MAX_QUESTION_SEED) {
    const text = `The link may be incomplete, or from a newer Synod. A link to a question ends like #question=raft:elected:hard&seed=7&edition=${QUESTION_EDITION}.`;
    showNotice({ ...notice, tone: 'error', text });
  } else if (params.has('seed') && params.get('edition') !== String(QUESTION_EDITION)) {
    const text = `The link is for another edition of the questions, which this version of Synod cannot generate. Question ${seed} is now a different question on the same topic.`;
    showNotice({
      ...notice,
      tone: 'warning',
      text,
      action: { label: `Open the new question ${seed}`, run: () => openQuestion({ kind, seed }) },
    });
  } else openQuestion({ kind, seed });
  return false;
}

function openQuestion({ kind, seed }: PracticeQuestionId): void {
  const { id, error } = useQuestionStore.getState();
  // Going back to the current question keeps the student's answer.
  if (id === null || error !== '' || formatQuestionFragment(id) !== formatQuestionFragment({ kind, seed })) {
    useQuestionStore.setState({ filter: kind });
    loadQuestion({ kind, seed });
  }
  openDialog('question');
}

export function selectOption(index: number): void {
  if (useQuestionStore.getState().stage === 'answering') useQuestionStore.setState({ selected: index });
}

function recordAttempt(isCorrect: boolean): void {
  const { rejected, firstTries } = useQuestionStore.getState();
  if (rejected.length === 0) useQuestionStore.setState({ firstTries: [...firstTries, isCorrect] });
}

export function checkAnswer(): void {
  const { question, selected, rejected, stage } = useQuestionStore.getState();
  if (question === null || selected === null || stage !== 'answering' || rejected.includes(selected)) return;
  const isCorrect = selected === question.correctIndex;
  recordAttempt(isCorrect);
  useQuestionStore.setState(isCorrect ? { stage: 'correct' } : { rejected: [...rejected, selected] });
}

export function revealAnswer(): void {
  const { question, stage } = useQuestionStore.getState();
  if (question === null || stage !== 'answering') return;
  recordAttempt(false);
  useQuestionStore.setState({ stage: 'revealed', selected: question.correctIndex });
}

/** Opens the run that demonstrates a step of the solution, at its start. */
export function playSolutionStep({ label, evidence }: SolutionStep): Promise<void> {
  return tasks.run(
    async ({ signal }) => {
      const scenario = await runJob('demonstrateTableClaim', evidence!, { signal });
      if (!(await openScenarioAtTime(`Practice question: ${label}`, scenario, 0)).ok) return;
      closeDialog();
      const action = { label: 'Back to the question', run: () => openDialog('question') };
      showNotice({ id: 'question', title: label, text: 'This run shows the step of the solution.', action });
    },
    (error) => useQuestionStore.setState({ error }),
  );
}
