// Creates, shares and submits assignments. The engine produces the trace; this module downloads it, links to it or opens it.
import { create } from 'zustand';
import { replaceUnsafeFileNameCharacters } from '../../../base/slug.ts';
import type { Micros } from '../../../base/units.ts';
import { parseAssignment, printAssignment, type HomeworkAssignment } from '../../../core/scenario/assignment.ts';
import type { BookmarkViewModel, EngineReplies } from '../../../runtime/host/protocol.ts';
import { requestOrShowError, pausePlayback } from '../../../ui/state/actions.ts';
import { bookmarkAt } from '../../../ui/state/bookmark-path.ts';
import { engine } from '../../../ui/state/engine-client.ts';
import { downloadText, openTraceFile } from '../../../ui/state/run-files.ts';
import { makeTraceLink } from '../../../ui/state/share-link.ts';
import { showNotice, useRunState } from '../../../ui/state/run-state.ts';
import { copyShareLink } from '../../../ui/state/share.ts';

export interface AssignmentDraft extends Pick<HomeworkAssignment, 'question' | 'goals'> {
  readonly title: string;
  /** Time limit, measured from the assignment's starting point. Null means no limit. */
  readonly within: Micros | null;
}

function requestAssignment({ title, question, goals, within }: AssignmentDraft): Promise<EngineReplies['assignment']> {
  const by = within === null ? null : (useRunState.getState().frame?.at ?? 0) + within;
  return engine.request('assignment', { title: title.trim() || 'An assignment', text: printAssignment({ question, goals, by }) });
}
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
}

const EMPTY: AssignmentDraftState = { title: '', question: '', goals: [], within: null, session: '', event: -1, shared: false };

/** The assignment being edited. It is retained while the dialog is closed. */
export const useAssignmentDraft = create<AssignmentDraftState>()(() => EMPTY);

/** Starts a draft at the displayed event, prefilled from its bookmark if there is one. An edited draft is kept. */
export async function startAssignmentDraft(): Promise<void> {
  // Pause, because the displayed state is the students' starting point.
  if (useRunState.getState().playing) await pausePlayback();
  const { run, frame } = useRunState.getState();
  const { session, event, question, goals, shared: given } = useAssignmentDraft.getState();
  if (run === null || frame === null || (run.session === session && frame.event === event)) return;
  const position = { session: run.session, event: frame.event };
  if ((goals.length > 0 && !given) || (run.session === session && question !== '')) return useAssignmentDraft.setState(position);
  const cue = bookmarkAt(run, frame.event);
  const existing = cue === undefined ? null : parseAssignment(cue.text);
  useAssignmentDraft.setState({
    ...EMPTY,
    ...position,
    title: cue?.title ?? run.title.slice(0, 120),
    question: existing?.question ?? (cue === undefined ? '' : questionOf(cue)),
    goals: existing?.goals ?? [],
    within: existing === null || existing.by === null ? null : existing.by - frame.at,
  });
}

/** Returns the bookmark's question without revealing the right answer, or its text if it has no question. */
function questionOf({ text, question }: BookmarkViewModel): string {
  if (question === undefined) return text;
  return [question.ask, ...question.answers.map((a) => `– ${a.text}`)].join('\n');
}
