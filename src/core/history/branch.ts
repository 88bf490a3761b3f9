// The branches of a run: their data, the questions that the timeline asks about them, and their collection.
import { errorResult, errorMessageOf, formatEventNumber, ok, type EventNumber, type Micros, type Result } from '../../base/index.ts';
import type { InputJournalEntry, SimulationInput } from '../sim/types.ts';
import { isActionInput } from '../sim/input-kinds.ts';
import type { Keyframe } from './keyframes.ts';
import type { Moment } from './moment.ts';
import type { RunBranch } from './run.ts';
import type { Timeline } from './timeline.ts';
import { countAppliedInputs } from './running-script.ts';
import { RuleCodeError, type RuleFailure } from '../../consensus/rule-code.ts';

/** The digest of a branch after `event` events, used to verify a replay. */
export interface TraceDigest {
  readonly event: EventNumber;
  readonly digest: number;
}

/** An engine assertion failure, or a failure of rule code. The branch cannot continue past this event. */
interface BranchHalt {
  readonly event: EventNumber;
  readonly says: string;
  readonly ruleFailure?: RuleFailure;
}

export const makeBranchHalt = (event: EventNumber, error: unknown): BranchHalt => ({
  event,
  says: errorMessageOf(error),
  ...(error instanceof RuleCodeError && { ruleFailure: error.failure }),
});

/** A branch of a run: its fork point, inputs, last event and state snapshots. Mutable and owned by `Timeline`. */
export interface Branch {
  readonly id: number;
  name: string;
  readonly parent: Branch | null;
  readonly forkEvent: EventNumber;
  readonly forkAt: Micros;
  /** All inputs since the start of the run: those inherited from before the fork, then the branch's own. */
  readonly journal: InputJournalEntry[];
  /** Number of `journal` entries inherited from ancestors. */
  readonly inherited: number;
  tipEvent: EventNumber;
  tipAt: Micros;
  /** Simulation state after an inactive branch's last event. Null if it has not been computed since the run was opened. */
  end: Moment | null;
  halt: BranchHalt | null;
  /** True if an invariant check has failed on this branch. */
  violated: boolean;
  /** State snapshots from the fork onward, in event order. Earlier snapshots belong to the parent branch. */
  keyframes: Keyframe[];
  digests: TraceDigest[];
}

export const uninheritedInputs = (b: Branch): readonly InputJournalEntry[] => b.journal.slice(b.inherited);

/** Returns the inputs that the branch's execution has not reached yet. */
export const pendingInputs = ({ journal, tipEvent }: Branch): InputJournalEntry[] => journal.slice(countAppliedInputs(journal, tipEvent));

/** Returns the event at which an action with this first input began. A script can wait before its first input. */
export const actionStartOf = ({ event, script, joined }: InputJournalEntry): EventNumber =>
  script === undefined || script.role === 'touch' || joined === true ? event : script.start;

/** Returns the inputs of the last applied user action, or an empty list. A user action can consist of several inputs. */
export function inputsOfLastUserAction({ journal, tipEvent }: Branch): readonly InputJournalEntry[] {
  let end = journal.length;
  while (end > 0 && actionStartOf(journal[end - 1]!) >= tipEvent) end--;
  while (end > 0) {
    let from = end - 1;
    while (from > 0 && journal[from]!.joined === true) from--;
    if (isActionInput(journal[from]!.input)) return journal.slice(from, end).filter(({ input }) => isActionInput(input));
    end = from;
  }
  return [];
}

/** True for a non-root branch with no inputs or events of its own. */
export const isEmptyBranch = (b: Branch): boolean => b.parent !== null && b.journal.length === b.inherited && b.tipEvent === b.forkEvent;

/** Converts a branch to the form used in storage and files. */
export const toStoredBranch = (b: Branch): RunBranch => ({
  id: b.id,
  name: b.name,
  parent: b.parent?.id ?? null,
  forkEvent: b.forkEvent,
  tip: b.tipEvent,
});

/** Like `toStoredBranch`, but includes the event at which an engine assertion failed, so that a replay fails there too. */
export const toReplayableBranch = (b: Branch): RunBranch => ({ ...toStoredBranch(b), tip: b.halt === null ? b.tipEvent : b.tipEvent + 1 });

/** Initial number of events between recorded digests. The interval grows as the run gets longer. */
const DIGEST_EVERY = 1000;
const MAX_DIGESTS = 4096;
/** The trace format requires a digest at least every 10,000 events. */
const MAX_DIGEST_DISTANCE = 8 * DIGEST_EVERY;

/** Returns the reason why a branch cannot advance past its latest state (`tip`), or null if it can advance. */
export function explainBlockedBranch({ journal, halt }: Branch, tip: Moment): string | null {
  const { violation } = tip;
  if (violation !== null && tip.stops(journal))
    return `The run stopped at event ${formatEventNumber(violation.event)}: invariant ${violation.invariant} is violated.`;
  if (halt?.ruleFailure !== undefined) return `The rule code stopped the run before event ${formatEventNumber(halt.event)}. ${halt.says}`;
  return halt === null
    ? null
    : `The engine stopped before event ${formatEventNumber(halt.event)} because an internal assertion failed: ${halt.says}.`;
}

/**
 * Returns why an input is rejected, or null. `tip` is the latest state, or null for a past input. A run stopped by a violation accepts only
 * `go-on` (continue), which is otherwise invalid.
 */
export function findInputError({ kind }: SimulationInput, branch: Branch, tip: Moment | null): string | null {
  const violated = tip !== null && branch.halt === null && tip.stops(branch.journal);
  if (kind === 'go-on') return violated ? null : 'The run is not stopped at a violation, so there is no violation to continue past.';
  return tip === null ? null : explainBlockedBranch(branch, tip);
}

/** Records the run digest if one is due. Call after every newly executed event. */
export function recordDigestIfDue(branch: Branch, moment: Moment): void {
  if (moment.event % DIGEST_EVERY !== 0) return;
  const { digests } = branch;
  const distance = digests.length < 2 ? DIGEST_EVERY : digests[1]!.event - digests[0]!.event;
  if (moment.event % distance !== 0) return;
  digests.push({ event: moment.event, digest: moment.world.digest() });
  if (digests.length > MAX_DIGESTS && distance < MAX_DIGEST_DISTANCE)
    branch.digests = digests.filter(({ event }) => event % (2 * distance) === 0);
}

/** Branch metadata that is stored with a keyframe, so that a run can resume there instead of replaying from the start. */
export interface BranchMetadata extends Readonly<Pick<Branch, 'forkAt' | 'halt' | 'violated' | 'digests'>> {
  readonly event: EventNumber;
  readonly at: Micros;
  /** Event number and virtual time of each bookmark. */
  readonly bookmarks: readonly (readonly [EventNumber, Micros])[];
  /** Opaque data that the `TimelineObserver` saved for this branch. */
  readonly seen: unknown;
}

export function captureBranchMetadata(t: Timeline, branch: Branch, seen: unknown): BranchMetadata {
  const { tipEvent: event, tipAt: at, forkAt, halt, violated, digests, id } = branch;
  const bookmarks = t.annotations.bookmarks().flatMap((b) => (b.branch === id ? [[b.event, b.at] as const] : []));
  return { event, at, forkAt, halt, violated, digests, bookmarks, seen };
}

export interface SavedBranchState {
  readonly facts: BranchMetadata;
  /** Simulation state at the branch's last saved event. */
  readonly keyframe: Keyframe;
}

export type SavedBranchStates = ReadonlyMap<number, SavedBranchState>;

export interface DivergingInput {
  readonly entry: InputJournalEntry;
  /** True if the input is the parent's, and the branch omits it. */
  readonly without: boolean;
}

/** Suggests a name for a branch that adds an action, or that omits it. */
export const suggestBranchName = (action: string, isOmitted: boolean): string => (isOmitted ? `Without “${action}”` : action);

/** Returns the input at a branch's fork point: its own, or else the parent's. Null if neither has an input there. */
export function findDivergingInput(b: Branch): DivergingInput | null {
  if (b.parent === null) return null;
  const own = b.journal[b.inherited];
  if (own !== undefined && actionStartOf(own) === b.forkEvent) return { entry: own, without: false };
  const parentEntry = b.parent.journal.find((e) => e.event === b.forkEvent);
  return parentEntry === undefined ? null : { entry: parentEntry, without: true };
}

/** Maximum number of branches per run. */
export const MAX_BRANCHES = 100;
const MAX_BRANCH_NAME_LENGTH = 80;

export interface BranchIdAndName {
  readonly id?: number;
  readonly name: string;
}

/** The branches of a run, with their IDs, names and parents. Owned by the timeline, which manages the simulation states. */
export class RunBranches {
  private readonly byId = new Map<number, Branch>();
  private nextId = 1;

  all(): IterableIterator<Branch> {
    return this.byId.values();
  }

  get size(): number {
    return this.byId.size;
  }

  /** The ID that the next branch will get. */
  get next(): number {
    return this.nextId;
  }

  get(id: number): Branch | undefined {
    return this.byId.get(id);
  }

  first(): Branch {
    return this.byId.values().next().value!;
  }

  /** Adds a branch. Pass `identity.id` to restore a branch with its original ID. */
  add(
    identity: BranchIdAndName,
    parent: Branch | null,
    fork: Pick<Moment, 'event' | 'at'>,
    own: readonly InputJournalEntry[] = [],
  ): Branch {
    const id = identity.id ?? this.nextId;
    this.nextId = Math.max(this.nextId, id + 1);
    const inherited = parent === null ? [] : parent.journal.filter((e) => e.event < fork.event);
    const branch: Branch = {
      id,
      name: identity.name,
      parent,
      forkEvent: fork.event,
      forkAt: fork.at,
      journal: [...inherited, ...own],
      inherited: inherited.length,
      tipEvent: fork.event,
      tipAt: fork.at,
      end: null,
      halt: null,
      violated: false,
      keyframes: [],
      digests: [],
    };
    this.byId.set(id, branch);
    return branch;
  }

  drop(branch: Branch): void {
    this.byId.delete(branch.id);
  }

  /** Returns an error if adding `more` branches would exceed the limit. */
  checkCapacity(more = 1): Result<null> {
    return this.size + more <= MAX_BRANCHES
      ? ok(null)
      : errorResult(`A run has at most ${MAX_BRANCHES} branches. Delete one under “All branches”, or start a new run.`);
  }

  rename(id: number, name: string): Result<null> {
    const branch = this.byId.get(id);
    if (branch === undefined) return errorResult(`There is no branch ${id}.`);
    const trimmed = name.trim().slice(0, MAX_BRANCH_NAME_LENGTH);
    if (trimmed === '') return errorResult('The name is empty; expected at least one character.');
    branch.name = this.uniqueName(trimmed, branch);
    return ok(null);
  }

  /** Returns the branch and all its descendants, parents first. */
  subtree(branch: Branch): Branch[] {
    const found = [branch];
    for (const b of found) for (const c of this.byId.values()) if (c.parent === b) found.push(c);
    return found;
  }

  /** Makes a name unique by appending a number if needed. */
  uniqueName(name: string, except?: Branch): string {
    const taken = new Set<string>();
    for (const b of this.byId.values()) if (b !== except) taken.add(b.name);
    if (!taken.has(name)) return name;
    let n = 2;
    while (taken.has(`${name} (${n})`)) n++;
    return `${name} (${n})`;
  }
}

/** Returns the parent for a fork of `from` at `event`: `from` itself, or the ancestor from which it inherits that event. */
export function findForkParent(from: Branch, event: EventNumber): Branch {
  let b = from;
  while (b.parent !== null && event <= b.forkEvent) b = b.parent;
  return b;
}

/** The number of events up to the branch's tip, or up to its last planned input. An old run ends there. */
export const storedEndOf = ({ tipEvent, journal }: Branch): EventNumber => Math.max(tipEvent, (journal.at(-1)?.event ?? -1) + 1);
