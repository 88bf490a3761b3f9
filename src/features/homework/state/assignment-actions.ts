// Creates, shares and submits assignments. The engine produces the trace; this module downloads it, links to it or opens it.
import { create } from 'zustand';
import { sameJson } from '../../../base/json.ts';
import { replaceUnsafeFileNameCharacters } from '../../../base/slug.ts';
import type { Micros } from '../../../base/units.ts';
import { parseAssignment, pointsOfGoal, printAssignment, type HomeworkAssignment } from '../../../core/scenario/assignment.ts';
import type { BookmarkViewModel, EngineReplies } from '../../../runtime/host/protocol.ts';
import { runJob } from '../../../runtime/jobs/run-job.ts';
import { requestOrShowError, pausePlayback } from '../../../ui/state/actions.ts';
import { bookmarkAt } from '../../../ui/state/bookmark-path.ts';
import { engine } from '../../../ui/state/engine-client.ts';
import { downloadText, openTraceFile } from '../../../ui/state/run-files.ts';
import { makeTraceLink } from '../../../ui/state/share-link.ts';
import { showNotice, useRunState } from '../../../ui/state/run-state.ts';
import { copyShareLink } from '../../../ui/state/share.ts';

export interface AssignmentDraft {
  readonly title: string;
  readonly question: string;
  readonly goals: readonly { readonly condition: string; readonly points: number }[];
  /** Time limit, measured from the assignment's starting point. Null means no limit. */
  readonly within: Micros | null;
  readonly answerPoints: number;
  /** One hint on each line. */
  readonly hints: string;
  readonly hasVariants: boolean;
  /** The `variants` option that the variant check has found for these goals. */
  readonly checkedVariants?: string;
  readonly allowsSolvers: boolean;
  readonly isWarmUp: boolean;
  /** The assignment at the starting point from which the draft was filled in, if any. */
  readonly original: HomeworkAssignment | null;
}

/** Returns the bookmark text of the assignment that starts at the displayed event. */
export function printDraft({ question, goals, within, answerPoints, hints, original, ...draft }: AssignmentDraft): string {
  const by = within === null ? null : (useRunState.getState().frame?.at ?? 0) + within;
  const conditions = goals.map(({ condition }) => condition);
  // An arrangement of the nodes is known to be solvable only for the goals with which it was checked.
  const isUnchanged = original !== null && sameJson([original.goals, original.by], [conditions, by]);
  return printAssignment({
    question,
    goals: conditions,
    by,
    points: goals.map(({ points }) => points),
    answerPoints,
    hints: hints.split('\n').flatMap((line) => line.replace(/\s+/g, ' ').trim() || []),
    ...(draft.hasVariants && { variants: draft.checkedVariants ?? (isUnchanged ? original.variants : undefined) ?? 'on' }),
    ...(!draft.allowsSolvers && { solversOff: true }),
    ...(draft.isWarmUp && { warmUp: true }),
  });
}

export const requestAssignment = (draft: AssignmentDraft): Promise<EngineReplies['assignment']> =>
  engine.request('assignment', { title: draft.title.trim() || 'An assignment', text: printDraft(draft) });

const tryCreateAssignment = (draft: AssignmentDraft): ReturnType<typeof requestOrShowError<EngineReplies['assignment']>> =>
  requestOrShowError('The assignment could not be created', () => requestAssignment(draft));

/** Downloads the assignment as a file. Resolves to whether it succeeded. */
export async function downloadAssignment(draft: AssignmentDraft): Promise<boolean> {
  const file = await tryCreateAssignment(draft);
  if (file === null) return false;
  downloadText(file.name, file.text);
  useAssignmentDraft.setState({ shared: true });
  showNotice({
    id: 'assignment',
    tone: 'info',
    title: `Saved as ${file.name}`,
    text: 'Give this file to your students. They open it in Synod, solve it, and submit a file. Keep a copy to grade the submissions against.',
  });
  return true;
}

export const copyAssignmentLink = (draft: AssignmentDraft): Promise<void> =>
  copyShareLink(
    async (page) => {
      const { text, event } = await requestAssignment(draft);
      useAssignmentDraft.setState({ shared: true });
      return makeTraceLink(page, text, event);
    },
    {
      what: 'assignment',
      copied: 'contain the whole assignment. Each student who opens it gets their own copy.',
      save: { label: 'Save the assignment as a file', run: () => void downloadAssignment(draft) },
    },
  );

/** Opens the assignment as a student would, as a separate run. */
export async function previewAssignment(draft: AssignmentDraft): Promise<boolean> {
  const file = await tryCreateAssignment(draft);
  return file !== null && (await openTraceFile({ name: file.name, text: file.text })).ok;
}

/** Opens a student's variant of the open assignment as a new run. */
export async function openVariant(title: string, student: string): Promise<void> {
  const text = await requestOrShowError('Your variant could not be created', async () =>
    runJob('makeVariant', { trace: (await engine.request('save')).text, student }),
  );
  if (text !== null) await openTraceFile({ name: title, text });
}

/** Downloads the run as a submission file named after the student. */
export async function downloadSubmission(assigned: BookmarkViewModel, author: string): Promise<void> {
  await pausePlayback();
  const saved = await requestOrShowError('The submission was not saved', () => engine.request('save'));
  if (saved === null) return;
  const name = `${sanitizeFileName(author)} - ${sanitizeFileName(assigned.title)}.synod.json`;
  downloadText(name, saved.text);
  showNotice({
    id: 'handed-in',
    tone: 'info',
    title: `Saved as ${name}`,
    text: 'This file contains your run, your answer and your name. Synod has not sent it anywhere, so submit it to your teacher.',
  });
}

/** Reduces text to characters that are valid in file names on every system. */
const sanitizeFileName = (text: string): string =>
  replaceUnsafeFileNameCharacters(text)
    .replace(/\s+/g, ' ')
    .replace(/^[ .-]+|[ .-]+$/g, '')
    .slice(0, 60) || 'run';

interface AssignmentDraftState extends AssignmentDraft {
  /** The run session and event at which the draft was started. */
  readonly session: string;
  readonly event: number;
  /** True once the assignment has been shared. Opening the dialog at another event then starts a new draft. */
  readonly shared: boolean;
  /** True once the teacher has changed a field. */
  readonly edited: boolean;
}

const EMPTY: AssignmentDraftState = {
  title: '',
  question: '',
  goals: [],
  within: null,
  answerPoints: 0,
  hints: '',
  hasVariants: true,
  allowsSolvers: false,
  isWarmUp: false,
  original: null,
  session: '',
  event: -1,
  shared: false,
  edited: false,
};

/** The assignment being edited. It is retained while the dialog is closed. */
export const useAssignmentDraft = create<AssignmentDraftState>()(() => EMPTY);

export const editAssignmentDraft = (change: Partial<AssignmentDraft>): void => useAssignmentDraft.setState({ ...change, edited: true });

/** Starts a draft at the displayed event, filled in from the bookmark there. Elsewhere, an edited draft moves to the new event. */
export async function startAssignmentDraft(): Promise<void> {
  // Pause, because the displayed state is the students' starting point.
  if (useRunState.getState().playing) await pausePlayback();
  const { run, frame } = useRunState.getState();
  const draft = useAssignmentDraft.getState();
  if (run === null || frame === null || (draft.edited && run.session === draft.session && frame.event === draft.event)) return;
  const kept = draft.edited && !draft.shared ? draft : { ...EMPTY, title: run.title.slice(0, 120) };
  const moved = { ...kept, session: run.session, event: frame.event, original: null };
  const bookmark = bookmarkAt(run, frame.event);
  if (bookmark === undefined) return useAssignmentDraft.setState(moved);
  const existing = parseAssignment(bookmark.text);
  if (existing === null) return useAssignmentDraft.setState({ ...moved, title: bookmark.title, question: questionOf(bookmark) });
  useAssignmentDraft.setState({
    ...moved,
    title: bookmark.title,
    question: existing.question,
    goals: existing.goals.map((condition, i) => ({ condition, points: pointsOfGoal(existing, i) })),
    within: existing.by === null ? null : existing.by - frame.at,
    answerPoints: existing.answerPoints ?? 0,
    hints: (existing.hints ?? []).join('\n'),
    hasVariants: existing.variants !== undefined,
    allowsSolvers: existing.solversOff !== true,
    isWarmUp: existing.warmUp === true,
    original: run.student === undefined ? existing : null,
  });
}

/** Returns the bookmark's question without revealing the right answer, or the bookmark's text if it has no question. */
function questionOf({ text, question }: BookmarkViewModel): string {
  if (question === undefined) return text;
  return [question.ask, ...question.answers.map((a) => `– ${a.text}`)].join('\n');
}
