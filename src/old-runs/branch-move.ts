// Executes one branch's inputs on its own engine and on the current one, in lockstep. While the two runs agree, each input keeps its event
// number. After they diverge, it keeps its virtual time.
import { sameJson, type EventNumber, type Micros } from '../base/index.ts';
import type { TraceDigest } from '../core/history/branch.ts';
import type { Moment } from '../core/history/moment.ts';
import type { Bookmark, BranchPoint } from '../core/history/run-annotations.ts';
import { collectBranchInputs, type Run, type RunBranch } from '../core/history/run.ts';
import type { AnyEventRecord, InputJournalEntry, Violation } from '../core/sim/index.ts';

const EVENTS_PER_DIGEST = 500;

/** The state of both runs at a branch's fork. */
interface BranchStart {
  readonly original: Moment;
  readonly moment: Moment;
  readonly journal: readonly InputJournalEntry[];
  readonly divergesAt: EventNumber | null;
}

interface ScheduledAction {
  /** An event number of the original run. */
  readonly event: EventNumber;
  readonly act: () => void;
}

/** The public fields describe the new branch, and are complete once `follow` has finished. */
export class BranchMove {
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
  lectureEnd: BranchPoint | null = null;
  /** The first event that differs, or null. */
  divergesAt: EventNumber | null;
  private readonly original: Moment;
  private readonly originalJournal: readonly InputJournalEntry[];
  private readonly moment: Moment;
  private readonly journal: InputJournalEntry[];
  private readonly scheduledActions: readonly ScheduledAction[];
  private hasOriginalEnded = false;
  private hasEnded = false;

  constructor(run: Run, old: RunBranch, { original, moment, journal, divergesAt }: BranchStart) {
    this.old = old;
    this.original = original;
    this.originalJournal = collectBranchInputs(run, old.id);
    this.moment = moment;
    this.journal = [...journal];
    this.divergesAt = divergesAt;
    this.forkEvent = moment.event;
    const scripted = old.parent === null ? (run.header.scripted ?? 0) : 0;
    const bookmarks = run.bookmarks.filter((b) => b.branch === old.id);
    const lectureEnds = run.lectureEnd?.branch === old.id ? [run.lectureEnd.event ?? []].flat() : [];
    // Within one event, the inputs come last.
    this.scheduledActions = [
      ...[...new Set(bookmarks.map(({ event }) => event))].map((event) => ({
        event,
        act: () => this.moveBookmarks(bookmarks.filter((b) => b.event === event)),
      })),
      ...lectureEnds.map((event) => ({ event, act: () => this.endLecture() })),
      ...run.branches.filter((b) => b.parent === old.id).map((b) => ({ event: b.forkEvent, act: () => this.fork(b.id) })),
      ...(run.journal.get(old.id) ?? []).map((e, i) => ({ event: e.event, act: () => this.input(e, i < scripted) })),
    ].sort((a, b) => a.event - b.event);
  }

  get tip(): EventNumber {
    return this.moment.event;
  }

  /** The first violated invariant of the original branch and of the new one. */
  get violations(): { readonly before: Violation | null; readonly after: Violation | null } {
    return { before: this.original.violation, after: this.moment.violation };
  }

  /** Moves the branch up to its tip or its last planned input, and yields the number of its original events so far. */
  *follow(): Generator<number> {
    for (const { event, act } of [...this.scheduledActions, { event: this.old.tip, act: () => this.addDigest() }]) {
      while (this.original.event < event && this.stepBoth()) yield this.original.event - this.old.forkEvent;
      if (this.divergesAt !== null) this.advanceTo(this.original.at, true);
      act();
    }
  }

  // Steps the original run and, until they diverge, the new run. Returns false when the original run ends.
  private stepBoth(): boolean {
    const oldEvent = this.hasOriginalEnded ? null : nullOnHalt(() => this.original.step(this.originalJournal));
    this.hasOriginalEnded = oldEvent === null;
    if (this.divergesAt === null) {
      const { tip } = this;
      const newEvent = this.step();
      const isSame =
        oldEvent === null || newEvent === null ? oldEvent === newEvent : this.hasSameDigest() && isSameEvent(oldEvent, newEvent);
      if (!isSame) this.divergesAt = tip;
    }
    return oldEvent !== null;
  }

  private hasSameDigest(): boolean {
    return this.original.world.digest() === this.moment.world.digest();
  }

  private step(): AnyEventRecord | null {
    if (this.hasEnded || this.moment.stops(this.journal)) return null;
    const record = nullOnHalt(() => this.moment.step(this.journal));
    if (record === null) this.hasEnded = true;
    else if (this.tip % EVENTS_PER_DIGEST === 0) this.addDigest();
    return record;
  }

  /** Advances the new run to virtual time `at`. With `inclusive`, also executes the events at that time. */
  private advanceTo(at: Micros, inclusive: boolean): void {
    const isDue = (next: Micros | null): boolean => next !== null && (inclusive ? next <= at : next < at);
    while (isDue(this.moment.nextAt(this.journal))) if (this.step() === null) return;
  }

  private input(entry: InputJournalEntry, isScripted: boolean): void {
    const hasEarlierEvent = (this.moment.world.nextAt() ?? Infinity) < entry.at;
    if (hasEarlierEvent || (this.moment.stops(this.journal) && entry.input.kind !== 'go-on')) this.divergesAt ??= this.tip;
    if (this.divergesAt !== null) this.advanceTo(entry.at, false);
    const now = { ...entry, event: this.tip, at: Math.max(entry.at, this.moment.at) };
    if (this.hasEnded || (this.divergesAt !== null && !this.isPossible(now))) {
      this.skippedInputs++;
      return;
    }
    this.journal.push(now);
    this.own.push(now);
    if (isScripted) this.scripted++;
    if (this.divergesAt === null) this.stepBoth();
    else this.step();
  }

  // Inputs refer to messages by number, and after divergence a number identifies a different message.
  private isPossible({ input, at }: InputJournalEntry): boolean {
    if ('flight' in input || this.moment.stops(this.journal) !== (input.kind === 'go-on')) return false;
    const tried = nullOnHalt(() => this.moment.world.clone().apply(input, at));
    return tried !== null && !tried.worldNotes.some((n) => n.kind === 'refused');
  }

  /** The bookmarks of one event stay together. */
  private moveBookmarks(bookmarks: readonly Bookmark[]): void {
    const last = this.bookmarks.at(-1)?.event ?? (this.old.parent === null ? -1 : this.forkEvent);
    while (this.tip <= last && this.step() !== null);
    if (this.tip > last) this.bookmarks.push(...bookmarks.map((bookmark) => ({ ...bookmark, event: this.tip })));
    else this.orphanedBookmarks.push(...bookmarks);
  }

  /** A student copy ends with the lecture, and needs a digest there. */
  private endLecture(): void {
    this.lectureEnd = { branch: this.old.id, event: this.tip };
    this.addDigest();
  }

  private fork(id: number): void {
    const { original, moment, journal, divergesAt } = this;
    this.forks.set(id, { original: original.clone(), moment: moment.clone(), journal: [...journal], divergesAt });
  }

  private addDigest(): void {
    const { tip } = this;
    if (tip > this.forkEvent && this.digests.at(-1)?.event !== tip) this.digests.push({ event: tip, digest: this.moment.world.digest() });
  }
}

/** Any error of an engine halts its run, as in a timeline. */
function nullOnHalt<T>(action: () => T): T | null {
  try {
    return action();
  } catch {
    return null;
  }
}

/** A digest does not cover the content of messages and records. Those of the current engine can have more fields. */
const isSameEvent = (oldEvent: AnyEventRecord, newEvent: AnyEventRecord): boolean =>
  containsDeep(newEvent.happening, oldEvent.happening) &&
  containsDeep(newEvent.sent, oldEvent.sent) &&
  sameJson(newEvent.written, oldEvent.written);

/** Returns whether `actual` deeply contains `part`. It may have extra fields. */
function containsDeep(actual: unknown, part: unknown): boolean {
  if (typeof part !== 'object' || part === null) return Object.is(actual, part);
  if (typeof actual !== 'object' || actual === null || Array.isArray(actual) !== Array.isArray(part)) return false;
  if (Array.isArray(part) && part.length !== (actual as unknown[]).length) return false;
  return Object.entries(part).every(([key, value]) => containsDeep((actual as Record<string, unknown>)[key], value));
}
