// The settings of the exam form, its preview, and the job that saves the exam. The seed is never stored or put into the URL.
import * as v from 'valibot';
import { create } from 'zustand';
import { sameJson } from '../../../../base/index.ts';
import { MAX_POINTS } from '../../../../core/scenario/points.ts';
import { LatestJobController } from '../../../../runtime/jobs/job-slot.ts';
import { runJob } from '../../../../runtime/jobs/run-job.ts';
import { downloadFile } from '../../../../ui/state/sharing/download.ts';
import { persistDraft } from '../../../../ui/state/persistence/form-drafts.ts';
import { standalonePageData } from '../../../../ui/state/sharing/standalone.ts';
import type { ExamProgress } from '../job/exam-jobs.ts';
import {
  DEFAULT_EXAM,
  EXAM_FORMATS,
  MAX_EXAM_QUESTIONS,
  MAX_EXAM_VARIANTS,
  MAX_QUESTION_DRAW,
  type ExamContent,
  type ExamRequest,
  type QuestionSettings,
} from '../model/exam-request.ts';
import type { PreviewVariant } from '../model/exam.ts';
import { LATEST_QUESTION_EDITION, listTopics, QUESTION_DIFFICULTIES, QUESTION_EDITIONS, QUESTION_TOPICS } from '../model/question.ts';
import { listRecipes, sortByUse } from '../model/recipes.ts';
import { randomSeed } from './random-seed.ts';
import { onNotationChange } from '../../../../ui/state/page/notation.ts';
import { PROTOCOL_NAMES } from '../../../../core/sim/protocol/protocol-registry.ts';

interface ExamState {
  readonly request: ExamRequest;
  /** The first variants. While `isPreviewStale` is true, they are those of earlier settings, so that the form does not jump. */
  readonly preview: readonly PreviewVariant[];
  readonly isPreviewStale: boolean;
  /** Null unless the exam is being saved. */
  readonly progress: ExamProgress | null;
  /** The name of the file that was saved with the current settings, or an empty string. */
  readonly savedName: string;
  readonly error: string;
  /** The index of the question to show when the form opens again after the table editor, or null. */
  readonly returnIndex: number | null;
}

const PREVIEW_VARIANTS = 3;

/**
 * Gives each question a topic that its protocol and edition have. From edition 2 on, a generated question also gets a misconception that it
 * can test, so that a new seed changes only the tables.
 */
function completeQuestions(request: ExamRequest): ExamRequest {
  const questions: QuestionSettings[] = [];
  for (const { target, draw = 1, ...given } of request.questions) {
    const topics = listTopics(given.protocol, given.table === undefined ? request.edition : LATEST_QUESTION_EDITION);
    const question = { ...given, topic: topics.includes(given.topic) ? given.topic : 'proposed' };
    const recipes = sortByUse(listRecipes(question, request.edition), [...questions, ...request.questions.slice(questions.length + 1)]);
    const recipe = recipes.find((each) => each.target === target) ?? recipes[0]!;
    questions.push(request.edition === 1 || question.table !== undefined ? question : { ...question, target: recipe.target, draw });
  }
  return { ...request, questions };
}

export const useExamStore = create<ExamState>()(() => ({
  request: completeQuestions({
    ...DEFAULT_EXAM,
    edition: LATEST_QUESTION_EDITION,
    questions: DEFAULT_EXAM.questions.map((question) => ({ ...question, points: 1 })),
    // A standalone page cannot create PDF files.
    format: standalonePageData === null ? 'pdf' : 'latex',
    seed: randomSeed(),
  }),
  preview: [],
  isPreviewStale: true,
  progress: null,
  savedName: '',
  error: '',
  returnIndex: null,
}));

const BallotSchema = v.object({ round: v.number(), node: v.number() });
const RowSchema = v.object({
  promised: v.nullable(BallotSchema),
  votedFor: v.exactOptional(v.nullable(v.number())),
  entries: v.array(v.nullable(v.object({ ballot: BallotSchema, value: v.nullable(v.string()) }))),
});
const QuestionSchema = v.object({
  protocol: v.picklist(PROTOCOL_NAMES),
  topic: v.picklist(QUESTION_TOPICS),
  difficulty: v.picklist(QUESTION_DIFFICULTIES),
  target: v.exactOptional(v.string()),
  draw: v.exactOptional(v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(MAX_QUESTION_DRAW))),
  points: v.exactOptional(v.pipe(v.number(), v.minValue(0), v.maxValue(MAX_POINTS))),
  isOpen: v.exactOptional(v.boolean()),
  table: v.exactOptional(
    v.object({ protocol: v.picklist(PROTOCOL_NAMES), rows: v.array(RowSchema), chosenPrefix: v.exactOptional(v.number()) }),
  ),
});
const RequestSchema = v.object({
  title: v.string(),
  edition: v.optional(v.picklist(QUESTION_EDITIONS), 1),
  questions: v.pipe(v.array(QuestionSchema), v.nonEmpty(), v.maxLength(MAX_EXAM_QUESTIONS), v.readonly()),
  variants: v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(MAX_EXAM_VARIANTS)),
  seed: v.pipe(
    v.number(),
    v.transform(() => randomSeed()),
  ),
  format: v.picklist(EXAM_FORMATS),
  paper: v.picklist(['a4', 'letter']),
  duplex: v.boolean(),
});
const DraftSchema = v.object({
  request: v.pipe(
    RequestSchema,
    v.transform((request) => completeQuestions(request)),
  ),
});
persistDraft('exam', useExamStore, DraftSchema, ({ request }) => ({ request: { ...request, seed: 0 } }));

const previewTask = new LatestJobController();
const saveTask = new LatestJobController();

const previewContentOf = ({ edition, questions, seed }: ExamRequest): ExamContent => ({
  edition,
  questions: questions.map(({ points: _points, isOpen: _isOpen, ...question }) => question),
  seed,
  variants: PREVIEW_VARIANTS,
});

export function refreshExamPreview(): void {
  const content = previewContentOf(useExamStore.getState().request);
  useExamStore.setState({ isPreviewStale: true, error: '' });
  void previewTask.run(
    async ({ signal }) => useExamStore.setState({ preview: await runJob('previewExam', content, { signal }), isPreviewStale: false }),
    (error) => useExamStore.setState({ preview: [], isPreviewStale: false, error }),
  );
}

onNotationChange(() => {
  if (useExamStore.getState().preview.length > 0) refreshExamPreview();
});

/** Cancels a running save, whose file would no longer match the form. */
export function changeExamRequest(change: Partial<ExamRequest>): void {
  cancelSaveExam();
  const previous = useExamStore.getState().request;
  const request = completeQuestions({ ...previous, ...change });
  useExamStore.setState({ request, savedName: '' });
  if (!sameJson(previewContentOf(request), previewContentOf(previous))) refreshExamPreview();
}

export function changeExamQuestion(index: number, change: Partial<QuestionSettings>): void {
  const { questions } = useExamStore.getState().request;
  changeExamRequest({ questions: questions.map((question, i) => (i === index ? { ...question, ...change } : question)) });
}

export function saveExam(): Promise<void> {
  useExamStore.setState({ progress: { stage: 'questions', variantsDone: 0 }, savedName: '', error: '' });
  return saveTask.run(
    async ({ signal }) => {
      const onProgress = (progress: ExamProgress): void => useExamStore.setState({ progress });
      const { name, blob } = await runJob('createExamFile', useExamStore.getState().request, { signal, onProgress });
      downloadFile(name, blob);
      useExamStore.setState({ progress: null, savedName: name });
    },
    (error) => useExamStore.setState({ progress: null, error }),
  );
}

export function cancelSaveExam(): void {
  saveTask.cancel();
  useExamStore.setState({ progress: null });
}
