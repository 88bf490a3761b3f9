// The settings of the exam form, its preview, and the job that saves the exam. The seed is never stored or put into the URL.
import * as v from 'valibot';
import { create } from 'zustand';
import { protocolNames } from '../../../protocols/catalog.ts';
import { LatestJobController } from '../../../runtime/jobs/job-slot.ts';
import { runJob } from '../../../runtime/jobs/run-job.ts';
import { downloadFile } from '../../../ui/state/download.ts';
import { persistDraft } from '../../../ui/state/form-drafts.ts';
import { standalonePageData } from '../../../ui/state/standalone.ts';
import type { ExamProgress } from '../job/exam-jobs.ts';
import { DEFAULT_EXAM, EXAM_FORMATS, MAX_EXAM_QUESTIONS, MAX_EXAM_VARIANTS, type ExamRequest } from '../model/exam-request.ts';
import type { ExamVariant } from '../model/exam.ts';
import { QUESTION_DIFFICULTIES, QUESTION_TOPICS } from '../model/question.ts';
import { randomSeed } from './random-seed.ts';

interface ExamState {
  readonly request: ExamRequest;
  /** The first variants. Null while they are being generated. */
  readonly preview: readonly ExamVariant[] | null;
  /** Null unless the exam is being saved. */
  readonly progress: ExamProgress | null;
  /** The name of the file that was saved with the current settings, or an empty string. */
  readonly savedName: string;
  readonly error: string;
}

const PREVIEW_VARIANTS = 3;

export const useExamStore = create<ExamState>()(() => ({
  // A standalone page cannot create PDF files.
  request: { ...DEFAULT_EXAM, format: standalonePageData === null ? 'pdf' : 'latex', seed: randomSeed() },
  preview: null,
  progress: null,
  savedName: '',
  error: '',
}));

const KindSchema = v.object({
  protocol: v.picklist(protocolNames()),
  topic: v.picklist(QUESTION_TOPICS),
  difficulty: v.picklist(QUESTION_DIFFICULTIES),
});
const RequestSchema = v.object({
  title: v.string(),
  questions: v.pipe(v.array(KindSchema), v.nonEmpty(), v.maxLength(MAX_EXAM_QUESTIONS), v.readonly()),
  variants: v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(MAX_EXAM_VARIANTS)),
  seed: v.pipe(
    v.number(),
    v.transform(() => randomSeed()),
  ),
  format: v.picklist(EXAM_FORMATS),
  paper: v.picklist(['a4', 'letter']),
  duplex: v.boolean(),
});
persistDraft('exam', useExamStore, v.object({ request: RequestSchema }), ({ request }) => ({ request: { ...request, seed: 0 } }));

const previewTask = new LatestJobController();
const saveTask = new LatestJobController();

export function refreshExamPreview(): void {
  const { questions, seed } = useExamStore.getState().request;
  useExamStore.setState({ preview: null, error: '' });
  void previewTask.run(
    async ({ signal }) =>
      useExamStore.setState({ preview: await runJob('previewExam', { questions, seed, variants: PREVIEW_VARIANTS }, { signal }) }),
    (error) => useExamStore.setState({ preview: [], error }),
  );
}

/** Cancels a running save, whose file would no longer match the form. */
export function changeExamRequest(change: Partial<ExamRequest>): void {
  cancelSaveExam();
  useExamStore.setState(({ request }) => ({ request: { ...request, ...change }, savedName: '' }));
  if (change.questions !== undefined || change.seed !== undefined) refreshExamPreview();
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
