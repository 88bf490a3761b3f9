// Migrates a run from an earlier engine by executing its inputs on both engines in lockstep. While the runs agree, each input keeps its event
// number. After they diverge, it keeps its virtual time.
import { formatEventNumber, type EventNumber } from '../../base/index.ts';
import type { TraceOperationInput, TraceOperations, RunCursor, ChunkedTask } from '../engines/engine.ts';
import { appendBookmarksToNotes, type Bookmark } from '../../core/history/run-annotations.ts';
import { Moment } from '../../core/history/moment.ts';
import type { Run, RunBranch } from '../../core/history/run.ts';
import { ENGINE_VERSION, type AnyEventRecord, type InputJournalEntry } from '../../core/sim/index.ts';
import { writeTrace, type TraceDigest } from '../../core/trace/trace-file.ts';
import { readTraceOrThrow } from './open-source.ts';
import { findRunHeaderError } from '../../core/sim/validate-input.ts';
import { UserFacingError } from '../host/rejected-error.ts';

export interface MigrationResult {
  /** Text of the migrated trace. */
  readonly text: string;
  /** The first event that differs after migration in any branch, or null if the run is unchanged. */
  readonly parts: EventNumber | null;
  /** Summary for the user of how the migrated run differs from the original. */
  readonly says: string;
}

const EVENTS_PER_DIGEST = 500;

/** Migrates a trace to the current engine. `from` is the engine that recorded it. */
export function* migrateTrace(source: TraceOperationInput, from: TraceOperations): ChunkedTask<MigrationResult> {
  const { run: original } = readTraceOrThrow(source);
  const run = { ...original, header: { ...original.header, config: { ...original.header.config, engine: ENGINE_VERSION } } };
  const unsupported = findRunHeaderError(run.header);
  if (unsupported !== null) throw new UserFacingError(`${source.name} cannot be replayed on engine ${ENGINE_VERSION}. ${unsupported}`);
  const total = run.branches.reduce((sum, b) => sum + b.tip - b.forkEvent, 0);
  const migrated = new Map<number, BranchMigration>();
  let before = 0;
  for (const b of run.branches) {
    const parent = b.parent === null ? null : migrated.get(b.parent)!;
    const walker = from.walk({ ...source, branch: b.id });
    walker.to(b.forkEvent, () => undefined);
    const start = parent?.forks.get(b.id) ?? { moment: Moment.first(run.header), journal: [], parts: null };
    const branch = new BranchMigration(run, b, walker, start);
    migrated.set(b.id, branch);
    for (const done of branch.follow()) yield { text: '', done: before + done, total };
    before += b.tip - b.forkEvent;
  }
  return buildResult(run, [...migrated.values()]);
}

/** The parent branch's state at a fork. */
interface BranchStart {
  readonly moment: Moment;
  readonly journal: readonly InputJournalEntry[];
  readonly parts: EventNumber | null;
}

interface ScheduledAction {
  readonly event: EventNumber;
  readonly act: () => void;
}

class BranchMigration {
  readonly old: RunBranch;
  readonly forkEvent: EventNumber;
  readonly forks = new Map<number, BranchStart>();
  readonly digests: TraceDigest[] = [];
  readonly bookmarks: Bookmark[] = [];
  /** Bookmarks that have no corresponding event in the new run. */
  readonly orphanedBookmarks: Bookmark[] = [];
  /** Inputs made on this branch, excluding inherited inputs. `scripted` counts those from the scenario. */
  readonly own: InputJournalEntry[] = [];
  scripted = 0;
  skippedInputs = 0;
  parts: EventNumber | null;
  private readonly walker: RunCursor;
  private readonly moment: Moment;
  private readonly journal: InputJournalEntry[];
  private readonly scheduledActions: readonly ScheduledAction[];
  private ended = false;

  constructor(run: Run, old: RunBranch, walker: RunCursor, { moment, journal, parts }: BranchStart) {
    this.old = old;
    this.walker = walker;
    this.moment = moment;
    this.journal = [...journal];
    this.parts = parts;
    this.forkEvent = moment.event;
    const scripted = old.parent === null ? (run.header.scripted ?? 0) : 0;
    const bookmarks = run.bookmarks.filter((b) => b.branch === old.id);
    // Within one event, handle bookmarks and forks before inputs.
    this.scheduledActions = [
      ...[...new Set(bookmarks.map(({ event }) => event))].map((event) => ({
        event,
        act: () => this.migrateBookmarks(bookmarks.filter((b) => b.event === event)),
      })),
      ...run.branches.filter((b) => b.parent === old.id).map((b) => ({ event: b.forkEvent, act: () => this.fork(b.id) })),
      ...(run.journal.get(old.id) ?? []).map((e, i) => ({ event: e.event, act: () => this.input(e, i < scripted) })),
    ].sort((a, b) => a.event - b.event);
  }

  get tip(): EventNumber {
    return this.moment.event;
  }

  /** Migrates the branch to its end, yielding the number of original events processed so far. */
  *follow(): Generator<number> {
    for (const { event, act } of [...this.scheduledActions, { event: this.old.tip, act: () => this.end() }]) {
      while (this.walker.event < event && this.stepBoth()) yield this.walker.event - this.old.forkEvent;
      if (this.parts !== null) this.advanceTo(this.walker.at, true);
      act();
    }
  }

  // Steps the original run and, until they diverge, the migrated run. Returns false when the original run ends.
  private stepBoth(): boolean {
    const oldEvent = nullOnAssertion(() => this.walker.on());
    if (this.parts === null) {
      const event = this.moment.event;
      const newEvent = this.step();
      if (oldEvent === null ? newEvent !== null : newEvent === null || !isSame(oldEvent, newEvent)) this.parts = event;
    }
    return oldEvent !== null;
  }

  private step(): AnyEventRecord | null {
    if (this.ended || this.moment.stops(this.journal)) return null;
    const record = nullOnAssertion(() => this.moment.step(this.journal));
    if (record === null) this.ended = true;
    else if (this.tip % EVENTS_PER_DIGEST === 0) this.digests.push({ event: this.tip, digest: this.moment.world.digest() });
    return record;
  }

  /** Advances the new run to virtual time `at`. With `inclusive`, also executes the events at that time. */
  private advanceTo(at: number, inclusive: boolean): void {
    const isDue = (next: number | null): boolean => next !== null && (inclusive ? next <= at : next < at);
    while (isDue(this.moment.nextAt(this.journal))) if (this.step() === null) return;
  }

  private input(entry: InputJournalEntry, isScripted: boolean): void {
    if (this.parts !== null) this.advanceTo(entry.at, false);
    const now = { ...entry, event: this.tip, at: Math.max(entry.at, this.moment.at) };
    if (this.parts !== null && !this.isPossible(now)) {
      this.skippedInputs++;
      return;
    }
    this.journal.push(now);
    this.own.push(now);
    if (isScripted) this.scripted++;
    if (this.parts === null) this.stepBoth();
    else this.step();
  }

  // Inputs refer to messages by number, and after divergence a number identifies a different message.
  private isPossible({ input, at }: InputJournalEntry): boolean {
    if ('flight' in input || this.ended) return false;
    if (this.moment.stops(this.journal) !== (input.kind === 'go-on')) return false;
    const tried = nullOnAssertion(() => this.moment.world.clone().apply(input, at));
    return tried !== null && !tried.worldNotes.some((n) => n.kind === 'refused');
  }

  /** The bookmarks of one event stay together. */
  private migrateBookmarks(bookmarks: readonly Bookmark[]): void {
    const last = this.bookmarks.at(-1)?.event ?? (this.old.parent === null ? -1 : this.forkEvent);
    while (this.tip <= last && this.step() !== null);
    if (this.tip > last) this.bookmarks.push(...bookmarks.map((bookmark) => ({ ...bookmark, event: this.tip })));
    else this.orphanedBookmarks.push(...bookmarks);
  }

  private fork(id: number): void {
    this.forks.set(id, { moment: this.moment.clone(), journal: [...this.journal], parts: this.parts });
  }

  private end(): void {
    const { tip } = this;
    if (tip > this.forkEvent && this.digests.at(-1)?.event !== tip) this.digests.push({ event: tip, digest: this.moment.world.digest() });
  }
}

// Returns null on an engine assertion failure, which ends the run.
function nullOnAssertion<T>(action: () => T): T | null {
  try {
    return action();
  } catch (error) {
    if (error instanceof Error && error.name === 'AssertionFailure') return null;
    throw error;
  }
}

/** Compares two events, using only the fields that the old engine records. */
const isSame = (oldEvent: AnyEventRecord, newEvent: AnyEventRecord): boolean =>
  oldEvent.at === newEvent.at &&
  oldEvent.actor === newEvent.actor &&
  containsDeep(newEvent.happening, oldEvent.happening) &&
  containsDeep(newEvent.sent, oldEvent.sent);

/** Returns whether `actual` deeply contains `part`. It may have extra fields. */
function containsDeep(actual: unknown, part: unknown): boolean {
  if (typeof part !== 'object' || part === null) return Object.is(actual, part);
  if (typeof actual !== 'object' || actual === null || Array.isArray(actual) !== Array.isArray(part)) return false;
  if (Array.isArray(part) && part.length !== (actual as unknown[]).length) return false;
  return Object.entries(part).every(([key, value]) => containsDeep((actual as Record<string, unknown>)[key], value));
}

function buildResult(run: Run, branches: readonly BranchMigration[]): MigrationResult {
  const [first] = branches.filter((b) => b.parts !== null).sort((a, b) => a.parts! - b.parts!);
  const leftOut = branches.reduce((sum, b) => sum + b.skippedInputs, 0);
  const header = { ...run.header, scripted: branches[0]!.scripted };
  const orphaned = branches.flatMap((b) => b.orphanedBookmarks);
  const migrated: Run = {
    ...run,
    privateNotes: appendBookmarksToNotes(run.privateNotes, orphaned),
    bookmarks: branches.flatMap((b) => b.bookmarks),
    header,
    branches: branches.map(({ old, forkEvent, tip }) => ({ ...old, forkEvent, tip })),
    journal: new Map(branches.map((b) => [b.old.id, b.own])),
  };
  const summary =
    first === undefined
      ? `On engine ${ENGINE_VERSION} every event is the same.`
      : `On engine ${ENGINE_VERSION} “${first.old.name}” diverges at event ${formatEventNumber(first.parts!)}.`;
  const actions =
    leftOut === 0
      ? ''
      : ` ${leftOut === 1 ? 'One input' : `${leftOut} inputs`} could not be applied and ${leftOut === 1 ? 'was' : 'were'} skipped.`;
  return {
    text: writeTrace(migrated, new Map(branches.map((b) => [b.old.id, b.digests]))),
    parts: first?.parts ?? null,
    says: summary + actions,
  };
}
