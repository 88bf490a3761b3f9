// The assignment that the teacher is editing, and its conversion to and from a bookmark's text.
import { create } from 'zustand';
import { sameJson } from '../../../base/json.ts';
import type { Micros } from '../../../base/units.ts';
import { parseAssignment, pointsOfGoal, printAssignment, type HomeworkAssignment } from '../../../core/scenario/assignment.ts';
import type { BookmarkViewModel } from '../../../runtime/host/protocol.ts';
import { pausePlayback } from '../../../ui/state/actions.ts';
import { bookmarkAt } from '../../../ui/state/bookmark-path.ts';
import { useRunState } from '../../../ui/state/run-state.ts';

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
