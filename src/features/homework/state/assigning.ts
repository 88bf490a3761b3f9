// Creates, shares and submits assignments. The engine produces the trace; this module downloads it, links to it or opens it.
import { create } from 'zustand';
import type { Micros } from '../../../base/units.ts';
import { assignmentIn, printAssignment, type Assignment } from '../../../core/scenario/assignment.ts';
import type { BookmarkFrame, Replies } from '../../../runtime/host/protocol.ts';
import { attempt, pause } from '../../../ui/state/actions.ts';
import { bookmarkAt } from '../../../ui/state/bookmarks-on-way.ts';
import { engine } from '../../../ui/state/engine.ts';
import { download, openTraceFile } from '../../../ui/state/files.ts';
import { linkTo } from '../../../ui/state/link.ts';
import { showNotice, useRunState } from '../../../ui/state/run-state.ts';
import { copyAddress } from '../../../ui/state/share.ts';

export interface Draft extends Pick<Assignment, 'question' | 'goals'> {
  readonly title: string;
  /** Time limit, measured from the assignment's starting point. Null means no limit. */
  readonly within: Micros | null;
}

function cut({ title, question, goals, within }: Draft): Promise<Replies['assignment']> {
  const by = within === null ? null : (useRunState.getState().frame?.at ?? 0) + within;
  return engine.request('assignment', { title: title.trim() || 'An assignment', text: printAssignment({ question, goals, by }) });
}
const make = (draft: Draft): ReturnType<typeof attempt<Replies['assignment']>> => attempt('The assignment was not made', () => cut(draft));

/** Downloads the assignment as a file. Resolves to whether it succeeded. */
export async function giveAsFile(draft: Draft): Promise<boolean> {
  const made = await make(draft);
  if (made === null) return false;
  download(made.name, made.text);
  useDraft.setState({ given: true });
  showNotice({
    id: 'assignment',
    tone: 'info',
    title: `Saved as ${made.name}`,
    text: 'Give this file to your students. They open it in Synod, work at it, and hand a file back. Keep it: it is also what you grade by.',
  });
  return true;
}

export const copyAssignmentLink = (draft: Draft): Promise<void> =>
  copyAddress(
    async (page) => {
      const { text, event } = await cut(draft);
      useDraft.setState({ given: true });
      return linkTo(page, text, event);
    },
    {
      what: 'assignment',
      copied: 'hold the whole assignment: whoever opens it can begin at once, in a copy of their own.',
      save: { label: 'Save the assignment as a file', run: () => void giveAsFile(draft) },
    },
  );

/** Opens the assignment as a student would, as a separate run. */
export async function tryIt(draft: Draft): Promise<boolean> {
  const made = await make(draft);
  return made !== null && (await openTraceFile({ name: made.name, text: made.text })).ok;
}

/** Downloads the run as a submission file named after the student. */
export async function handIn(assigned: BookmarkFrame, author: string): Promise<void> {
  await pause();
  const saved = await attempt('Nothing was handed in', () => engine.request('save'));
  if (saved === null) return;
  const name = `${plain(author)} - ${plain(assigned.title)}.synod.json`;
  download(name, saved.text);
  showNotice({
    id: 'handed-in',
    tone: 'info',
    title: `Saved as ${name}`,
    text: 'This file is your hand-in: your run, your answer and your name. Give it to your teacher. Nothing has been sent.',
  });
}

/** Reduces text to characters that are valid in file names on every system. */
const plain = (text: string): string =>
  text
    .replace(/[^\p{L}\p{M}\p{N} .-]+/gu, ' ')
    .replace(/\s+/g, ' ')
    .replace(/^[ .-]+|[ .-]+$/g, '')
    .slice(0, 60) || 'run';

interface Drafted extends Draft {
  /** The run session and event at which the draft was started. */
  readonly session: string;
  readonly event: number;
  /** True once the assignment has been shared. Drafting at another point then starts a new draft. */
  readonly given: boolean;
}

const EMPTY: Drafted = { title: '', question: '', goals: [], within: null, session: '', event: -1, given: false };

/** The assignment being edited. It is retained while the dialog is closed. */
export const useDraft = create<Drafted>()(() => EMPTY);

/** Starts a draft at the displayed event, prefilled from its bookmark if there is one. An edited draft is kept. */
export async function draftHere(): Promise<void> {
  // Pause, because the displayed state is the students' starting point.
  if (useRunState.getState().playing) await pause();
  const { run, frame } = useRunState.getState();
  const { session, event, question, goals, given } = useDraft.getState();
  if (run === null || frame === null || (run.session === session && frame.event === event)) return;
  const here = { session: run.session, event: frame.event };
  if ((goals.length > 0 && !given) || (run.session === session && question !== '')) return useDraft.setState(here);
  const cue = bookmarkAt(run, frame.event);
  const asked = cue === undefined ? null : assignmentIn(cue.text);
  useDraft.setState({
    ...EMPTY,
    ...here,
    title: cue?.title ?? run.title.slice(0, 120),
    question: asked?.question ?? (cue === undefined ? '' : questionOf(cue)),
    goals: asked?.goals ?? [],
    within: asked === null || asked.by === null ? null : asked.by - frame.at,
  });
}

/** Returns the bookmark's question without revealing the right answer, or its text if it has no question. */
function questionOf({ text, question }: BookmarkFrame): string {
  if (question === undefined) return text;
  return [question.ask, ...question.answers.map((a) => `– ${a.text}`)].join('\n');
}
