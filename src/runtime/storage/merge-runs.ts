// Merges a stored run (`ours`) with another state of the same run (`theirs`). Nothing is executed, and no work is dropped.
import { sameJson } from '../../base/index.ts';
import { FIELD_ROLES, fingerprintOf, isChapterInput, type WorkFingerprint } from '../../core/documents/work.ts';
import {
  ANNOTATION_LIMITS,
  bookmarkKeyOf,
  compareBookmarkPositions,
  pickAnnotations,
  type Bookmark,
  type RunAnnotations,
} from '../../core/history/run-annotations.ts';
import { FIRST_BRANCH_NAME, withoutPlaybackInputs, type RunBranch } from '../../core/history/run.ts';
import { isActionInput } from '../../core/sim/input-kinds.ts';
import type { InputJournalEntry } from '../../core/sim/inputs.ts';
import { RUN_DATA_LIMITS } from '../../core/trace/value-schemas.ts';
import type { RunWithoutDisks } from './run-content.ts';

type History = Pick<RunWithoutDisks, 'header' | 'branches' | 'journal'>;

const CONFLICT = Symbol('conflict');

type Merge<Value> = (ours: Value, theirs: Value) => Value | typeof CONFLICT;

const oursOrTheirs = <Value>(ours: Value, theirs: Value): Value => ours ?? theirs;

const longerText = <Text extends string | undefined>(ours: Text, theirs: Text): Text | typeof CONFLICT =>
  (ours ?? '').includes(theirs ?? '') ? ours : (theirs ?? '').includes(ours ?? '') ? theirs : CONFLICT;

function mergeBookmarks(ours: readonly Bookmark[], theirs: readonly Bookmark[]): readonly Bookmark[] | typeof CONFLICT {
  const byKey = new Map(ours.map((bookmark) => [bookmarkKeyOf(bookmark), bookmark]));
  const added = theirs.filter((bookmark) => !sameJson(byKey.get(bookmarkKeyOf(bookmark)), bookmark));
  if (added.some((bookmark) => byKey.has(bookmarkKeyOf(bookmark))) || ours.length + added.length > ANNOTATION_LIMITS.bookmarks)
    return CONFLICT;
  return added.length === 0 ? ours : [...ours, ...added].sort((a, b) => a.branch - b.branch || compareBookmarkPositions(a, b));
}

const ANNOTATION_MERGES: { readonly [Field in keyof Required<RunAnnotations>]: Merge<RunAnnotations[Field]> } = {
  // Another title never makes another run. The caller decides which one is newer.
  title: oursOrTheirs,
  author: longerText,
  notes: longerText,
  privateNotes: longerText,
  submittedCode: longerText,
  bookmarks: mergeBookmarks,
  lecture: (ours, theirs) => (ours === undefined || theirs === undefined || ours === theirs ? (ours ?? theirs) : CONFLICT),
  lectureEnd: (ours, theirs) => (ours?.event === undefined && theirs?.event !== undefined ? theirs : (ours ?? theirs)),
  notation: oursOrTheirs,
  introduction: oursOrTheirs,
};

/** A rewrite by an update changes this part of a session ID. An upgrade to another engine, and a restore, keep it. */
export const tokenOf = ({ session }: Pick<RunWithoutDisks, 'session'>): string => session.slice(session.indexOf('-') + 1);

/** Whether equal inputs are known to give equal events in both runs. */
export const hasSameSetup = (a: RunWithoutDisks, b: RunWithoutDisks): boolean => tokenOf(a) === tokenOf(b) || sameJson(a.header, b.header);

/**
 * Returns a run with the work of both, or null if each has work that contradicts the other's. It has the session, title and cut of `ours`.
 * `start` describes what both have started from: an annotation that only one of them has changed since then is no contradiction.
 */
export function mergeRuns(ours: RunWithoutDisks, theirs: RunWithoutDisks, start: WorkFingerprint | null): RunWithoutDisks | null {
  const history = hasSameSetup(ours, theirs) ? mergeHistories(ours, theirs) : null;
  if (history === null) return null;
  const [ourWork, theirWork] = [fingerprintOf(ours), fingerprintOf(theirs)];
  function mergeField<Field extends keyof RunAnnotations>(field: Field): RunAnnotations[Field] | typeof CONFLICT {
    const role = FIELD_ROLES[field as keyof RunAnnotations];
    if (start !== null && role !== 'setup' && role !== 'display' && role !== 'title') {
      if (theirWork[role] === start[role]) return ours[field];
      if (ourWork[role] === start[role]) return theirs[field];
    }
    return (ANNOTATION_MERGES[field] as Merge<RunAnnotations[Field]>)(ours[field], theirs[field]);
  }
  const entries = (Object.keys(ANNOTATION_MERGES) as (keyof RunAnnotations)[]).map((field) => [field, mergeField(field)] as const);
  if (entries.some(([, value]) => value === CONFLICT)) return null;
  const annotations = pickAnnotations(Object.fromEntries(entries) as unknown as RunAnnotations);
  return { ...annotations, ...history, session: ours.session, cut: ours.cut };
}

interface BranchState {
  readonly branch: RunBranch;
  readonly inputs: readonly InputJournalEntry[];
}

function findBranch({ branches, journal }: History, id: number): BranchState | undefined {
  const branch = branches.find((each) => each.id === id);
  return branch && { branch, inputs: journal.get(id) ?? [] };
}

const hasSameFork = (a: RunBranch, b: RunBranch): boolean => a.parent === b.parent && a.forkEvent === b.forkEvent;

function mergeHistories(ours: RunWithoutDisks, theirs: RunWithoutDisks): History | null {
  const ids = [...new Set([...ours.branches, ...theirs.branches].map(({ id }) => id))];
  const states = ids.map((id) => mergeBranches(ours, theirs, id));
  if (!states.every((state) => state !== null) || ids.length > RUN_DATA_LIMITS.branches) return null;
  const branches = states.map(({ branch }) => branch);
  const merged = { branches, journal: new Map(states.map(({ branch, inputs }) => [branch.id, inputs])) };
  if (sameJson(ours.header, theirs.header)) return { ...merged, header: ours.header };
  // The two are on different engines, which agree only on the events that both have stored.
  const whole = [ours, theirs].find((run) => states.every((state) => sameJson(state, findBranch(run, state.branch.id))));
  return whole === undefined ? null : { ...merged, header: whole.header };
}

function mergeBranches(ourRun: RunWithoutDisks, theirRun: RunWithoutDisks, id: number): BranchState | null {
  const [ours, theirs] = [findBranch(ourRun, id), findBranch(theirRun, id)];
  if (ours === undefined || theirs === undefined) return (ours ?? theirs)!;
  if (!hasSameFork(ours.branch, theirs.branch)) return isOnlyPlayed(theirRun, id) ? ours : isOnlyPlayed(ourRun, id) ? theirs : null;
  const [name = FIRST_BRANCH_NAME, otherName] = new Set(
    [ours.branch.name, theirs.branch.name].filter((each) => each !== FIRST_BRANCH_NAME),
  );
  const [keepsOurs, keepsTheirs] = [hasWorkOf(ours, theirs, theirRun), hasWorkOf(theirs, ours, ourRun)];
  if (otherName !== undefined || !(keepsOurs || keepsTheirs)) return null;
  const { branch, inputs } = keepsOurs && (!keepsTheirs || ours.branch.tip >= theirs.branch.tip) ? ours : theirs;
  return { branch: { ...branch, name }, inputs };
}

/** Lists the events of a branch at which the run has a step of its lecture, or another branch. */
const listUsedEvents = ({ bookmarks, branches }: RunWithoutDisks, id: number): number[] => [
  ...bookmarks.filter(({ branch }) => branch === id).map(({ event }) => event),
  ...branches.filter(({ parent }) => parent === id).map(({ forkEvent }) => forkEvent),
];

const isOnlyPlayed = (run: RunWithoutDisks, id: number): boolean =>
  listUsedEvents(run, id).length === 0 && !withoutPlaybackInputs(run).branches.some((branch) => branch.id === id);

/** Whether `other`, a branch of `run`, has nothing but playback after the last event that it shares with `kept`. */
function hasWorkOf(kept: BranchState, other: BranchState, run: RunWithoutDisks): boolean {
  let shared = 0;
  while (shared < other.inputs.length && sameJson(kept.inputs[shared], other.inputs[shared])) shared++;
  const lastShared = Math.min(kept.branch.tip, kept.inputs[shared]?.event ?? Infinity, other.inputs[shared]?.event ?? Infinity);
  const isPlayback = (entry: InputJournalEntry): boolean => isChapterInput(entry) || !isActionInput(entry.input);
  return other.inputs.slice(shared).every(isPlayback) && listUsedEvents(run, other.branch.id).every((event) => event <= lastShared);
}

/** Whether `after` only adds events to the branches of `before`, so that the keyframes of `before` stay valid. */
export const onlyAddsEvents = (before: History, after: History): boolean =>
  sameJson(before.header, after.header) &&
  after.branches.length === before.branches.length &&
  after.branches.every((branch) => {
    const [old, inputs] = [findBranch(before, branch.id), after.journal.get(branch.id) ?? []];
    if (old === undefined || !hasSameFork(old.branch, branch) || branch.tip < old.branch.tip) return false;
    return sameJson(inputs.slice(0, old.inputs.length), old.inputs) && (inputs[old.inputs.length]?.event ?? Infinity) >= old.branch.tip;
  });
