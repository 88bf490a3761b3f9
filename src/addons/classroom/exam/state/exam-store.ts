// The settings of the exam form, its preview, and the job that saves the exam. The seed is never stored or put into the URL.
import { create } from 'zustand';
import { sameJson } from '../../../../base/index.ts';
import { LatestJobController } from '../../../../runtime/jobs/job-slot.ts';
import { runJob } from '../../../../runtime/jobs/run-job.ts';
import { downloadFile } from '../../../../ui/state/sharing/download.ts';
import { persistDraft } from '../../../../ui/state/persistence/form-drafts.ts';
import type { ExamProgress } from '../job/exam-jobs.ts';
import { DEFAULT_EXAM, type ExamContent, type ExamRequest, type QuestionSettings } from '../model/exam-request.ts';
import type { PreviewVariant } from '../model/exam.ts';
import { QUESTION_EDITION } from '../model/question.ts';
import { completeQuestions, ExamDraftSchema, toStoredDraft, type ExamDraft } from './exam-draft.ts';
import { randomSeed } from './random-seed.ts';
import { showNotice } from '../../../../ui/state/page/notices.ts';
import { onNotationChange } from '../../../../ui/state/page/notation.ts';
import { getPermissions } from '../../../../ui/state/page/permissions.ts';

interface ExamState extends ExamDraft {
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

export const useExamStore = create<ExamState>()(() => ({
  request: completeQuestions({
    ...DEFAULT_EXAM,
    questions: DEFAULT_EXAM.questions.map((question) => ({ ...question, points: 1 })),
    format: getPermissions().exportsDocuments ? 'pdf' : 'latex',
    seed: randomSeed(),
  }),
  preview: [],
  isPreviewStale: true,
  progress: null,
  savedName: '',
  error: '',
  returnIndex: null,
}));

persistDraft('exam', useExamStore, ExamDraftSchema, toStoredDraft);

/** Shows the notice of a migrated draft once. */
export function showDraftNotice(): void {
  const { draftNotice: text } = useExamStore.getState();
  if (text === undefined) return;
  showNotice({ id: 'exam-draft', title: `Your draft now uses edition ${QUESTION_EDITION} of the questions`, text, showsInDialog: true });
  useExamStore.setState({ draftNotice: undefined });
}

const previewTask = new LatestJobController();
const saveTask = new LatestJobController();

const previewContentOf = ({ questions, seed }: ExamRequest): ExamContent => ({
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
  useExamStore.setState({ request, savedName: '', error: '' });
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
