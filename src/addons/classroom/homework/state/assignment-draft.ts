// The assignment that the teacher is editing, and its conversion to and from a bookmark's text.
import * as v from 'valibot';
import { create } from 'zustand';
import { currentNotation, notateProse, sameJson } from '../../../../base/index.ts';
import { ALLOW_WORDS, DEFAULT_ALLOWED, DEFAULT_ALLOWS_SOLVERS, listAllowedWords } from '../../../../core/scenario/allowed-actions.ts';
import {
  parseAssignment,
  pointsOfGoal,
  printAssignment,
  withDefaultNodeNames,
  type HomeworkAssignment,
} from '../../../../core/scenario/assignment.ts';
import type { BookmarkViewModel } from '../../../../runtime/host/protocol.ts';
import { bookmarkAt, currentBranchOf } from '../../../../ui/state/lecture/bookmark-queries.ts';
import { useRunState } from '../../../../ui/state/engine/run-state.ts';
import { persistDraft } from '../../../../ui/state/persistence/form-drafts.ts';
import type { VariantPlan } from '../job/variant-check.ts';
import { hasLevelGoals, levelIdsOf, toLevelGoal } from '../../../../core/scenario/level-goal.ts';
import { cleanTypedText } from '../../../../core/scenario/typed-text.ts';
import { findCopy } from '../../../../ui/state/documents/copies.ts';

const WordsSchema = v.pipe(v.array(v.string()), v.readonly());
/** The defaults are the values of a new draft. */
const DraftSchema = v.object({
  /** Students either reach `goals` in the run, or write code that passes `levels`. */
  kind: v.optional(v.picklist(['run', 'levels']), 'run'),
  levels: v.optional(v.array(v.object({ id: v.string(), points: v.number() })), []),
  title: v.optional(v.string(), ''),
  question: v.optional(v.string(), ''),
  goals: v.optional(v.array(v.object({ condition: v.string(), points: v.number() })), []),
  /** Time limit in microseconds, measured from the assignment's starting point. Null means no limit. */
  within: v.nullish(v.number(), null),
  /** The time limit as typed, which may be invalid. Null until the teacher types one. */
  typedLimit: v.nullish(v.string(), null),
  answerPoints: v.optional(v.number(), 0),
  /** One hint on each line. */
  hints: v.optional(v.string(), ''),
  /** Null for an assignment without an `allow` line. */
  allowed: v.optional(v.nullable(WordsSchema), DEFAULT_ALLOWED),
  hasVariants: v.optional(v.boolean(), true),
  studentIdKind: v.optional(v.picklist(['email', 'number', 'login', 'any']), 'email'),
  allowsSolvers: v.optional(v.boolean(), DEFAULT_ALLOWS_SOLVERS),
  isWarmUp: v.optional(v.boolean(), false),
  /** The version that students may already have: the one that was shared last, or else the one from which the draft was filled in. */
  original: v.nullish(
    v.object({
      goals: WordsSchema,
      by: v.nullable(v.number()),
      allowed: v.optional(WordsSchema),
      variants: v.optional(v.string()),
      /** A draft of an earlier release has no key. */
      startKey: v.optional(v.string()),
    }),
    null,
  ),
  /** The ID in the stamps of the assignment's versions. It is '' until the first one is shared. */
  documentId: v.optional(v.string(), ''),
  /** True if the teacher has asked for other variants than those of `original`. */
  replacesVariants: v.optional(v.boolean(), false),
  /** The run, branch and event at which students start, and the result of `startKeyOf` there. */
  run: v.optional(v.string(), ''),
  session: v.optional(v.string(), ''),
  branch: v.optional(v.number(), 0),
  event: v.optional(v.number(), -1),
  startKey: v.optional(v.string(), ''),
  /** The IDs of the runs in which the teacher has previewed the draft, newest last. */
  previews: v.optional(WordsSchema, []),
  /** True if the assignment was shared after the last edit. Opening the dialog at another event then starts a new draft. */
  shared: v.optional(v.boolean(), false),
  /** True once the teacher has changed a field. */
  edited: v.boolean(),
});
/** `replaced` is the previous draft, which was already shared. A correction of that assignment needs its document ID. */
const DraftStateSchema = v.object({ ...DraftSchema.entries, replaced: v.nullish(DraftSchema, null) });

type AssignmentDraftState = Readonly<v.InferOutput<typeof DraftStateSchema>>;

export interface AssignmentDraft extends Omit<AssignmentDraftState, 'shared' | 'edited' | 'replaced'> {
  /** The `variants` option that the variant check has found. It counts only if the draft does not keep those of `original`. */
  readonly checkedVariants?: string;
}

/** Returns the bookmark text of the assignment that starts at the displayed event. */
export function printDraft(draft: AssignmentDraft): string {
  const { question, goals, answerPoints, hints, allowed } = draft;
  const common = {
    question: withDefaultNodeNames(cleanTypedText(question)),
    answerPoints,
    hints: withDefaultNodeNames(cleanTypedText(hints))
      .split('\n')
      .flatMap((line) => line.replace(/\s+/g, ' ').trim() || []),
  };
  const { kind, levels } = draft;
  if (kind === 'levels')
    return printAssignment({
      ...common,
      goals: levels.map(({ id }) => toLevelGoal(id)),
      points: levels.map(({ points }) => points),
      by: null,
    });
  return printAssignment({
    ...common,
    goals: goals.map(({ condition }) => condition),
    by: deadlineOf(draft),
    points: goals.map(({ points }) => points),
    ...(draft.hasVariants && { variants: keptVariantsOf(draft) ?? draft.checkedVariants ?? 'on' }),
    ...(draft.hasVariants && draft.studentIdKind !== 'any' && { studentIdKind: draft.studentIdKind }),
    ...(allowed !== null && { allowed: ALLOW_WORDS.filter((word) => allowed.includes(word)) }),
    ...(!draft.allowsSolvers && { solversOff: true }),
    ...(draft.isWarmUp && { warmUp: true }),
  });
}

const deadlineOf = ({ within }: AssignmentDraft): number | null =>
  within === null ? null : (useRunState.getState().frame?.at ?? 0) + within;

/** The text of the option selects each student's variant, so it must survive every edit that leaves the start alone. */
const keptVariantsOf = ({ original, startKey, replacesVariants }: AssignmentDraft): string | undefined =>
  original?.startKey === startKey && !replacesVariants ? original.variants : undefined;

/** Returns the allowed words of the draft at the displayed event. */
export const allowedWordsOf = (allowed: readonly string[] | null | undefined): readonly string[] =>
  listAllowedWords(allowed ?? undefined, (useRunState.getState().frame?.config.switches.length ?? 0) > 0);

/** Kept arrangements need another check only if a solution of the original may not solve the draft. */
export function planVariants(draft: AssignmentDraft): VariantPlan {
  const { original, startKey, replacesVariants } = draft;
  if (original?.variants === undefined || original.startKey !== startKey) return { kind: 'choose' };
  if (replacesVariants) return { kind: 'replace', replaced: original.variants };
  const isHarder =
    draft.goals.some(({ condition }) => !original.goals.includes(condition)) ||
    (deadlineOf(draft) ?? Infinity) < (original.by ?? Infinity) ||
    allowedWordsOf(original.allowed).some((word) => !allowedWordsOf(draft.allowed).includes(word));
  return { kind: isHarder ? 'recheck' : 'keep' };
}

export type VoidingChange = 'task' | 'start' | 'variants-on' | 'variants-off' | 'new-variants';

/** Returns the change because of which submissions for the original would not count for the draft, or null. */
export function findVoidingChange({ original, kind, startKey, hasVariants, replacesVariants }: AssignmentDraft): VoidingChange | null {
  if (original === null) return null;
  if (hasLevelGoals(original) !== (kind === 'levels')) return 'task';
  if (kind === 'levels') return null;
  if (original.startKey !== startKey) return 'start';
  if (hasVariants !== (original.variants !== undefined)) return hasVariants ? 'variants-on' : 'variants-off';
  return hasVariants && replacesVariants ? 'new-variants' : null;
}

const EMPTY: AssignmentDraftState = v.parse(DraftStateSchema, { edited: false });

const COMMON_OPTION_NAMES = { hints: 'hints', answerPoints: 'points for the written answer' } as const;
const RUN_OPTION_NAMES = {
  allowed: 'allowed actions',
  ...COMMON_OPTION_NAMES,
  within: 'time limit',
  hasVariants: 'variants',
  allowsSolvers: 'solvers',
  isWarmUp: 'warm-up',
} as const;

/** Names the options that apply to the draft's kind and differ from those of a new draft. */
export function listChangedOptions(draft: AssignmentDraft): readonly string[] {
  const normalize = (from: AssignmentDraft): AssignmentDraft => ({
    ...from,
    hints: from.hints.trim(),
    allowed: from.allowed?.toSorted() ?? null,
  });
  const [values, defaults] = [normalize(draft), normalize(EMPTY)];
  const names = Object.entries(draft.kind === 'levels' ? COMMON_OPTION_NAMES : RUN_OPTION_NAMES) as [keyof AssignmentDraft, string][];
  return names.filter(([field]) => !sameJson(values[field], defaults[field])).map(([, name]) => name);
}

/** The assignment being edited. It outlives the dialog, the run and the page. */
export const useAssignmentDraft = create<AssignmentDraftState>()(() => EMPTY);
persistDraft('assignment', useAssignmentDraft, DraftStateSchema, (draft) =>
  draft.edited || draft.previews.length > 0 || draft.replaced !== null ? draft : null,
);

export const editAssignmentDraft = (change: Partial<AssignmentDraft>): void =>
  useAssignmentDraft.setState({ ...change, edited: true, shared: false });

const toOriginal = ({ goals, by, allowed, variants }: HomeworkAssignment, startKey: string): AssignmentDraftState['original'] => ({
  goals,
  by,
  ...(allowed !== undefined && { allowed }),
  ...(variants !== undefined && { variants }),
  startKey,
});

/** Records that students may now have this version, so that later edits are corrections of it. `text` is the result of `printDraft`. */
export const markDraftShared = (text: string, startKey: string, documentId: string): void =>
  useAssignmentDraft.setState({
    documentId,
    edited: true,
    shared: true,
    original: toOriginal(parseAssignment(text)!, startKey),
    replacesVariants: false,
  });

/** The checks of the editor read every recorded preview. */
const MAX_PREVIEWS = 20;

export const recordPreview = (run: string): void =>
  useAssignmentDraft.setState(({ previews }) => ({ previews: [...previews.filter((id) => id !== run), run].slice(-MAX_PREVIEWS) }));

export const isPreviewOpen = (): boolean => useAssignmentDraft.getState().previews.includes(useRunState.getState().run?.id ?? '');

const suggestTitle = (): string => (useRunState.getState().run?.title ?? '').slice(0, 120);

/** A title that the teacher has not changed follows the kind. */
export function setAssignmentKind(kind: AssignmentDraft['kind']): void {
  const draft = useAssignmentDraft.getState();
  const defaultTitles = { run: suggestTitle(), levels: 'Build Paxos' };
  editAssignmentDraft({ kind, title: draft.title === defaultTitles[draft.kind] ? defaultTitles[kind] : draft.title });
}

/** Discards the draft. Returns a function that restores it. */
export function discardAssignmentDraft(): () => void {
  const discarded = useAssignmentDraft.getState();
  useAssignmentDraft.setState(EMPTY);
  return () => useAssignmentDraft.setState(discarded);
}

/** Makes the displayed event, whose key is `startKey`, the draft's start. */
export function moveDraftHere(startKey: string): void {
  const { run, frame } = useRunState.getState();
  const { original, session, event } = useAssignmentDraft.getState();
  if (run === null || frame === null) return;
  const isUnmoved = run.session === session && frame.event === event;
  useAssignmentDraft.setState({
    run: run.id,
    session: run.session,
    branch: currentBranchOf(run),
    event: frame.event,
    startKey,
    original: original && { ...original, startKey: original.startKey ?? (isUnmoved ? startKey : '') },
  });
}

/** Starts a draft at the displayed event, filled in from the bookmark there. A draft with unshared edits moves to that event instead. */
export function startAssignmentDraft(startKey: string): void {
  const { run, frame } = useRunState.getState();
  const draft = useAssignmentDraft.getState();
  if (run === null || frame === null) return;
  const isUnmoved = run.session === draft.session && frame.event === draft.event;
  moveDraftHere(startKey);
  if (draft.edited && (isUnmoved || !draft.shared)) return;
  const { run: id, session, branch, event } = useAssignmentDraft.getState();
  const previews = draft.startKey === startKey ? draft.previews : [];
  const { replaced: earlier, ...latest } = draft;
  const replaced = draft.shared ? latest : earlier;
  const blank = { ...EMPTY, replaced, run: id, session, branch, event, startKey, previews, title: suggestTitle() };
  const bookmark = bookmarkAt(run, frame) ?? bookmarkAt(run, { event: frame.event });
  if (bookmark === undefined) return useAssignmentDraft.setState(blank);
  const existing = bookmark.assignment;
  if (existing === undefined) return useAssignmentDraft.setState({ ...blank, title: bookmark.title, question: questionOf(bookmark) });
  useAssignmentDraft.setState({
    ...blank,
    title: bookmark.title,
    question: toEditedText(existing.question),
    ...(hasLevelGoals(existing)
      ? { kind: 'levels', levels: levelIdsOf(existing.goals).map((id, i) => ({ id, points: pointsOfGoal(existing, i) })) }
      : { goals: existing.goals.map((condition, i) => ({ condition, points: pointsOfGoal(existing, i) })) }),
    within: existing.by === null ? null : existing.by - frame.at,
    answerPoints: existing.answerPoints ?? 0,
    hints: toEditedText((existing.hints ?? []).join('\n')),
    allowed: existing.allowed ?? (hasLevelGoals(existing) ? blank.allowed : null),
    hasVariants: existing.variants !== undefined,
    studentIdKind: existing.studentIdKind ?? (existing.variants === undefined ? blank.studentIdKind : 'any'),
    allowsSolvers: existing.solversOff !== true,
    isWarmUp: existing.warmUp === true,
    original: toOriginal(existing, startKey),
    documentId: findCopy(run.id)?.document?.stamp?.id ?? '',
  });
}

/** Shows the notation's node names if `printDraft` can convert them back. */
function toEditedText(text: string): string {
  const named = notateProse(text, { names: currentNotation().names ?? 'n1' });
  return withDefaultNodeNames(named) === text ? named : text;
}

/** Returns the bookmark's question without revealing the right answer, or else its public text. */
function questionOf({ explanation = '', question }: BookmarkViewModel): string {
  if (question === undefined) return explanation;
  return [question.ask, ...question.answers.map((a) => `– ${a.text}`)].join('\n');
}
