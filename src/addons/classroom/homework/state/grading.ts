// Page state for grading a class. Submissions are graded in a worker and can be opened one at a time. The state exists only in this tab.
import { create } from 'zustand';
import { groupBy, type Result } from '../../../../base/index.ts';
import { findCopy } from '../../../../ui/state/documents/copies.ts';
import { openTraceFile } from '../../../../ui/state/runs/open-file.ts';
import type { GradedSubmission, GradingCriteria, GradingUpdate } from '../job/grading.ts';
import { withEncoding, type LoadedCsvFile } from '../gradebook/csv-document.ts';
import type { FillChoices } from '../gradebook/fill-gradebook.ts';
import { readGradebook, type Gradebook } from '../gradebook/read-gradebook.ts';
import type { LegacyEncoding } from '../gradebook/legacy-encodings.ts';
import { seekToEvent } from '../../../../ui/state/controls/actions.ts';
import { readAnswersFile, type LessonAnswersFile } from '../../lessons/state/answers.ts';
import { closeDialog, openDialog } from '../../../../ui/state/ui-state.ts';
import { engine } from '../../../../ui/state/engine/engine-client.ts';
import { buildRoster, fileNameOf, listUniqueNames, mergeSubmissions, withUniqueStudentNames } from '../submissions/submission-roster.ts';
import { SPREADSHEET_NAME } from '../submissions/submission-names.ts';
import type { SubmissionFile } from '../submissions/read-submissions.ts';
import { useRunState } from '../../../../ui/state/engine/run-state.ts';
import { LatestJobController } from '../../../../runtime/jobs/job-slot.ts';
import { runJob } from '../../../../runtime/jobs/run-job.ts';
import { makeThrottle } from '../../../../ui/state/page/throttle.ts';
import { discardRun } from '../../../../ui/state/runs/discard-run.ts';

/** The teacher's corrections of how Synod reads and writes the open file. `GradebookDecisions` has those that outlast it. */
interface GradebookChoices extends Omit<FillChoices, 'maxGrade'> {
  readonly columnIndex?: number | undefined;
  readonly encoding?: LegacyEncoding | undefined;
  readonly nameFields?: readonly string[] | undefined;
}

export interface GradingState {
  readonly stage: 'idle' | 'reading' | 'working' | 'done' | 'failed';
  /** Null until the worker has determined the assignment. */
  readonly assignment: GradingCriteria | null;
  readonly teacherFile: SubmissionFile | null;
  /** The name of the file that defines the assignment; null if the submissions define it. */
  readonly assignmentFile: string | null;
  /** IDs of the files that belong to the assignment and are not graded. */
  readonly assignmentIds: readonly number[];
  /** All files that the teacher uploaded. A file's ID is its index. */
  readonly submissionFiles: readonly SubmissionFile[];
  readonly graded: ReadonlyMap<number, GradedSubmission>;
  readonly answers: readonly LessonAnswersFile[];
  /** The gradebook to fill in. It also tells which student IDs belong to which student. */
  readonly gradebook: Gradebook | null;
  /** A file in a code page has no `gradebook` until the teacher has chosen its encoding. */
  readonly gradebookFile: LoadedCsvFile | null;
  readonly gradebookChoices: GradebookChoices;
  readonly gradebookError: string;
  /** Fraction of the current submission that has been replayed, from 0 to 1. */
  readonly progress: number;
  readonly error: string;
  /** The submission that the teacher has opened last, and the ID of its run. */
  readonly open: { readonly id: number; readonly run: string } | null;
  /** The view of the dialog from which the teacher opened that submission. */
  readonly openedFrom: 'table' | 'answers';
}

const INITIAL_STATE: GradingState = {
  stage: 'idle',
  assignment: null,
  teacherFile: null,
  assignmentFile: null,
  assignmentIds: [],
  submissionFiles: [],
  graded: new Map(),
  answers: [],
  gradebook: null,
  gradebookFile: null,
  gradebookChoices: {},
  gradebookError: '',
  progress: 0,
  error: '',
  open: null,
  openedFrom: 'table',
};

export const useGrading = create<GradingState>()(() => INITIAL_STATE);

/** Incremented by `clearSubmissions`, so that file reads still in progress can be discarded. */
let clearCount = 0;

/** Reads submission files. Returns null if the teacher cleared the grade table meanwhile or the reader module failed to load. */
async function read(files: readonly File[]): Promise<readonly SubmissionFile[] | null> {
  const startedAt = clearCount;
  useGrading.setState({ stage: 'reading', error: '' });
  const reader = await import('../submissions/dropped-files.ts').catch(() =>
    fail('The file reader could not be loaded. Check the network connection.'),
  );
  const submissions = (await reader?.readSubmissionFiles(files)) ?? null;
  return startedAt === clearCount ? submissions : null;
}

export async function importSubmissionFiles(files: readonly File[]): Promise<void> {
  openDialog('grades');
  const startedAt = clearCount;
  const others = await takeGradebook(files);
  if (startedAt !== clearCount || (others.length === 0 && files.length > 0)) return;
  const added = await read(others);
  if (added !== null) await addSubmissions(added);
}

/** Uses the file as the gradebook, or shows why it is not a gradebook. */
export async function importGradebook(file: File): Promise<void> {
  const { loadSpreadsheet } = await import('../submissions/dropped-files.ts');
  const loaded = await loadSpreadsheet(file);
  if (!loaded.ok) return useGrading.setState({ gradebookError: loaded.error });
  const found = readWithChoices(loaded.value, {});
  if (!found.ok && loaded.value.encoding !== null) return useGrading.setState({ gradebookError: found.error });
  useGrading.setState({
    gradebookFile: loaded.value,
    gradebook: found.ok ? found.value : null,
    gradebookChoices: {},
    gradebookError: found.ok ? '' : found.error,
  });
}

function readWithChoices(loaded: LoadedCsvFile, { encoding, nameFields }: GradebookChoices): Result<Gradebook> {
  const file = withEncoding(loaded, encoding ?? null, 'below');
  return file.ok ? readGradebook(file.value, nameFields) : file;
}

function rereadGradebook(): void {
  const { gradebookFile, gradebookChoices } = useGrading.getState();
  if (gradebookFile === null) return;
  const found = readWithChoices(gradebookFile, gradebookChoices);
  if (!found.ok) return useGrading.setState({ gradebook: null, gradebookError: found.error });
  useGrading.setState({ gradebook: found.value, gradebookError: '' });
}

export function updateGradebookChoices(change: GradebookChoices): void {
  useGrading.setState(({ gradebookChoices }) => ({ gradebookChoices: { ...gradebookChoices, ...change } }));
  if (change.encoding !== undefined || change.nameFields !== undefined) rereadGradebook();
}

/** Imports the gradebook among the files, and returns the other files. */
async function takeGradebook(files: readonly File[]): Promise<readonly File[]> {
  if (!files.some(({ name }) => SPREADSHEET_NAME.test(name))) return files;
  const { findGradebookFile, isTeacherSpreadsheet } = await import('../submissions/dropped-files.ts');
  // A workbook, or a lone file, is meant as the gradebook even if it is invalid. The teacher then sees the reason.
  const intended = files.length === 1 ? files : files.filter((file) => isTeacherSpreadsheet(file) && !/\.[ct]sv$/i.test(file.name));
  const file = (files.length > 1 ? await findGradebookFile(files) : undefined) ?? intended[0];
  if (file !== undefined) await importGradebook(file);
  const unused = intended
    .filter((other) => other !== file)
    .map(({ name }) => `${name} is not used, because only one gradebook can be open.`);
  if (unused.length > 0) useGrading.setState(({ gradebookError }) => ({ gradebookError: [gradebookError, ...unused].join(' ').trim() }));
  return files.filter((other) => other !== file && !intended.includes(other));
}

export async function addSubmissions(added: readonly SubmissionFile[]): Promise<void> {
  const { findTeacherAssignmentFile } = await import('../submissions/dropped-files.ts');
  openDialog('grades');
  const found = findTeacherAssignmentFile(added);
  // If the teacher has already chosen an assignment, treat an unmodified copy of it as a student's submission.
  add(added, found?.kind === 'trace' && useGrading.getState().teacherFile !== null ? undefined : found);
}

/** Sets the assignment to grade against: the file given to students, or a challenge file and its scenario file. */
export async function importAssignmentFiles(files: readonly File[]): Promise<void> {
  const added = await read(files);
  if (added === null) return;
  const teacherFile = added.find(({ kind }) => kind === 'challenge') ?? added.find(({ text }) => text !== null);
  if (teacherFile === undefined) fail(added[0]?.refusal ?? 'No file was chosen.');
  else add(added, teacherFile);
}

/** Uses a challenge file that was uploaded with the submissions as the assignment to grade against. */
export function selectFileAsAssignment(id: number): void {
  add([], useGrading.getState().submissionFiles[id]);
}

function add(added: readonly SubmissionFile[], teacherFile = useGrading.getState().teacherFile): void {
  const before = useGrading.getState();
  const studentFiles = added.filter((file) => file !== teacherFile);
  const submissionFiles = mergeSubmissions(before.submissionFiles, studentFiles);
  const openId = before.open === null ? -1 : submissionFiles.indexOf(before.submissionFiles[before.open.id]!);
  const open = openId < 0 ? null : { ...before.open!, id: openId };
  // The stored decision restores the column if the new file sets the same task.
  if (teacherFile !== before.teacherFile) updateGradebookChoices({ columnIndex: undefined, feedbackIndex: undefined });
  useGrading.setState({ teacherFile, submissionFiles, answers: answersIn(submissionFiles), open, openedFrom: 'table' });
  startGrading();
}

export function clearSubmissions(): void {
  clearCount++;
  stopGrading();
  useGrading.setState(INITIAL_STATE);
}

/** If a student submitted several answer files for a lesson, only the last file counts. */
function answersIn(submissions: readonly SubmissionFile[]): readonly LessonAnswersFile[] {
  const latest = new Map<
    string,
    { readonly file: LessonAnswersFile; readonly name: string; readonly owner: string; readonly detail: string }
  >();
  for (const [id, { kind, text, path, student, studentId, studentKey }] of withUniqueStudentNames(submissions).entries()) {
    const answers = kind === 'answers' ? readAnswersFile(text!, path) : null;
    if (answers?.ok !== true) continue;
    const { author, lesson } = answers.value;
    const person = { name: author || student || path, owner: studentKey || String(id), detail: studentId || student };
    latest.set(JSON.stringify([person.owner, author, lesson]), { file: answers.value, ...person });
  }
  // Files without an uploader are never joined, so one student's files for two lessons must not count as namesakes.
  return [...groupBy([...latest.values()], ({ file }) => file.lesson).values()].flatMap((group) =>
    listUniqueNames(group).map((author, i) => ({ ...group[i]!.file, author })),
  );
}

const slot = new LatestJobController();

/** Grades reach the store in batches, because each update recomputes the whole table. */
const BATCH_MS = 500;
/** A full batch is sent before `BATCH_MS` has passed, because rendering more changed rows at once would block the page. */
const MAX_BATCH_SIZE = 100;
const batch: GradedSubmission[] = [];
const batchThrottle = makeThrottle(flushBatch, BATCH_MS);

function flushBatch(): void {
  batchThrottle.cancel();
  const added = batch.splice(0).map((result) => [result.id, result] as const);
  useGrading.setState(({ graded }) => ({ progress: 0, graded: new Map([...graded, ...added]) }));
}

function stopGrading(): void {
  slot.cancel();
  flushBatch();
}

function startGrading(): void {
  stopGrading();
  const { submissionFiles, teacherFile } = useGrading.getState();
  // The teacher may have added the same file with the submissions, and again as the assignment.
  const isTeacherFile = (file: SubmissionFile): boolean => file.path === teacherFile?.path && file.text === teacherFile.text;
  const assignmentIds = submissionFiles.flatMap((file, id) => (isTeacherFile(file) ? [id] : []));
  const assignmentFile = teacherFile === null ? null : fileNameOf(teacherFile.path);
  useGrading.setState({ stage: 'working', assignment: null, assignmentFile, assignmentIds, graded: new Map(), error: '' });
  const { submissions } = buildRoster(submissionFiles, assignmentIds);
  const files = submissions.flatMap(({ id, path, text, kind, studentKey, inArchive }) =>
    text === null || kind === 'answers' ? [] : [{ id, name: fileNameOf(path), text, student: studentKey, inArchive }],
  );
  if (files.length === 0 && teacherFile === null) return useGrading.setState({ stage: 'done' });
  void slot.run(async ({ signal }) => {
    await runJob('gradeClass', { assignment: teacherFile?.text ?? null, submissionFiles: files }, { signal, onProgress: applyUpdate });
    flushBatch();
    useGrading.setState({ stage: 'done' });
  }, fail);
}

function applyUpdate(update: GradingUpdate): void {
  switch (update.type) {
    case 'assignment':
      return useGrading.setState(({ assignmentIds, assignmentFile, submissionFiles }) => ({
        assignment: update.assignment,
        assignmentIds: [...assignmentIds, ...update.assignmentIds],
        assignmentFile: update.sourceId === null ? assignmentFile : fileNameOf(submissionFiles[update.sourceId]!.path),
      }));
    case 'progress':
      if (batch.length === 0) useGrading.setState({ progress: update.done / Math.max(1, update.total) });
      return;
    case 'graded':
      batch.push(update.graded);
      if (batch.length >= MAX_BATCH_SIZE) flushBatch();
      else batchThrottle.schedule();
  }
}

function fail(error: string): void {
  useGrading.setState({ stage: 'failed', error });
}

/** Opens a submission at `event`, or at its end if null. Deletes the previous submission's run unless the user changed that run. */
export async function openSubmission(id: number, event: number | null, openedFrom = useGrading.getState().openedFrom): Promise<void> {
  const { text, path } = useGrading.getState().submissionFiles[id]!;
  if (text === null) return;
  const previous = useRunState.getState().run?.id;
  if (!(await openTraceFile({ name: fileNameOf(path), text }, { copy: { purpose: 'graded' } })).ok) return;
  // Wait for a reply from the engine worker, which guarantees that the page has received the new run.
  const { event: tip } = await engine.request('digest');
  await seekToEvent(event ?? tip);
  const run = useRunState.getState().run?.id;
  useGrading.setState({ open: run === undefined ? null : { id, run }, openedFrom });
  closeDialog();
  if (previous !== undefined && findCopy(previous)?.purpose === 'graded') await discardRun(previous);
}
