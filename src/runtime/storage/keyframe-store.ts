// Persists keyframes at regular intervals, so that opening and seeking are fast however long the run is. When there are too many, every
// other keyframe is dropped. The journal is always kept, so a full replay remains possible.
import { digestValue, makeDigest, addTextToDigest, formatDigest, type EventNumber } from '../../base/index.ts';
import { deserializeGraph, serializeGraph } from '../../base/graph-serializer.ts';
import {
  captureBranchMetadata,
  type Branch,
  type BranchMetadata,
  type SavedBranchState,
  type SavedBranchStates,
} from '../../core/history/branch.ts';
import { KEYFRAME_SAVE_INTERVAL, type Keyframe } from '../../core/history/keyframes.ts';
import type { Moment } from '../../core/history/moment.ts';
import { collectBranchInputs, type Run } from '../../core/history/run.ts';
import { deserializeSimState, SNAPSHOT_FORMAT_ID, serializeSimState } from '../../core/history/snapshot.ts';
import type { Timeline } from '../../core/history/timeline.ts';
import { ENGINE_VERSION, type InputJournalEntry } from '../../core/sim/index.ts';
import { toStorageFailure } from './failure.ts';
import type { KeyframeTableChange, KeyframeTable, KeyframeKey, PersistedBranchSummary, PersistedKeyframe } from './keyframe-table.ts';

/** Maximum persisted keyframes per run, excluding the latest of each branch. */
const MAX_KEYFRAMES = 256;
const BYTES_PER_KEYFRAME = 100_000;

export class KeyframeStore {
  private readonly table: KeyframeTable | null;
  private readonly mayWrite: boolean;
  private readonly maxKeyframes: number;
  private stamp = '';
  private latest: readonly PersistedKeyframe[] = [];
  /** Serialized summary of each branch as of its latest keyframe, by branch ID. */
  private readonly facts = new Map<number, PersistedBranchSummary>();
  /** Keys of all keyframes except the latest of each branch. */
  private olderKeyframeKeys: KeyframeKey[] = [];
  private pending: (() => KeyframeTableChange)[] = [];
  private interval = 1;
  private sum = new InputDigest([], ENGINE_VERSION);
  /** Whether the run was restored from a persisted keyframe. */
  isUsed = false;
  /** Resolves when the run is stored up to its tip. A keyframe ahead of the stored run would be useless. */
  stored: () => Promise<void> = () => Promise.resolve();

  /** With a null `table`, nothing is persisted. */
  constructor(table: KeyframeTable | null, mayWrite = true, maxKeyframes = MAX_KEYFRAMES) {
    this.table = table;
    this.mayWrite = mayWrite;
    this.maxKeyframes = maxKeyframes;
  }

  /** Approximate size of the persisted keyframes. */
  get bytes(): number {
    return (this.olderKeyframeKeys.length + this.facts.size) * BYTES_PER_KEYFRAME;
  }

  /** Loads the latest keyframes for this session ID. Never rejects: without keyframes, the run replays from the start. */
  async open(session: string): Promise<void> {
    this.resetState(session);
    try {
      const found = await this.table?.latest();
      if (found === undefined) return;
      this.latest = found.latest.filter((m) => m.stamp === this.stamp);
      for (const facts of found.facts) if (this.latest.some((m) => m.branch === facts.branch)) this.facts.set(facts.branch, facts);
      this.olderKeyframeKeys = found.places.filter(([branch, event]) => this.facts.get(branch)?.event !== event);
    } catch (thrown) {
      this.logFailure(thrown);
    }
  }

  /** Deletes all persisted keyframes and starts persisting them for the run with this session ID. */
  begin(session: string): void {
    this.resetState(session);
    if (this.mayWrite) this.table?.clear().catch((thrown: unknown) => this.logFailure(thrown));
  }

  private resetState(session: string): void {
    this.stamp = `${session} ${ENGINE_VERSION}.${SNAPSHOT_FORMAT_ID}`;
    this.latest = [];
    this.facts.clear();
    this.olderKeyframeKeys = [];
    this.pending = [];
    this.interval = 1;
  }

  /** Returns each branch's latest keyframe, provided that its inputs match the journal and it is not beyond the tip. */
  known(run: Run): SavedBranchStates {
    const known = new Map<number, SavedBranchState>();
    for (const { id, tip } of run.branches) {
      const saved = this.facts.get(id);
      if (saved === undefined || saved.event > tip) continue;
      const latest = this.latest.find((m) => m.branch === id)!;
      if (latest.inputs !== new InputDigest(collectBranchInputs(run, id), run.header.config.engine).before(latest.event)) continue;
      known.set(id, { facts: deserializeGraph(saved.text, {}) as BranchMetadata, keyframe: keyframeOf(latest) });
    }
    this.isUsed = known.size > 0;
    return known;
  }

  /** Loads the older keyframes into the timeline. This is deferred because they are most of the data and are not needed to show the tip. */
  async recall(t: Timeline): Promise<void> {
    if (!this.isUsed || this.olderKeyframeKeys.length === 0) return;
    const { stamp } = this;
    try {
      const found = (await this.table!.load()).moments.filter((m) => m.stamp === stamp);
      for (const branch of t.branches.all()) {
        const sum = new InputDigest(branch.journal, t.header.config.engine);
        const branchKeyframes = found.filter(
          (m) => m.branch === branch.id && m.event <= branch.tipEvent && m.inputs === sum.before(m.event),
        );
        t.addPersistedKeyframes(branch, branchKeyframes.map(keyframeOf));
      }
    } catch (thrown) {
      this.logFailure(thrown);
    }
  }

  /** Takes a keyframe (state snapshot) at a branch's tip, together with `observerState`. The next `flush` serializes and writes it. */
  add(t: Timeline, branch: Branch, observerState: unknown): void {
    const { id, journal, tipEvent } = branch;
    const before = this.facts.get(id)?.event;
    if (this.table === null || !this.mayWrite || before === tipEvent) return;
    if (this.sum.journal !== journal) this.sum = new InputDigest(journal, t.header.config.engine);
    const moment = t.endOf(branch).clone();
    const identity = this.identify(id, moment);
    const facts = savedFacts(id, captureBranchMetadata(t, branch, observerState));
    this.facts.set(id, facts);
    const gone = before === undefined ? [] : this.demote([id, before]);
    this.pending.push(() => ({ moments: [{ ...identity, text: serializeSimState(moment) }], facts: [facts], gone }));
  }

  /** Persists changed bookmark times, which could otherwise be found only by replaying the run. */
  async keepBookmarks(t: Timeline): Promise<void> {
    if (this.table === null || !this.mayWrite) return;
    const changed: PersistedBranchSummary[] = [];
    for (const [id, { event, text }] of this.facts) {
      const branch = t.branches.get(id);
      if (branch === undefined) continue;
      const bookmarks = captureBranchMetadata(t, branch, null).bookmarks.filter((b) => b[0] <= event);
      const facts = savedFacts(id, { ...(deserializeGraph(text, {}) as BranchMetadata), bookmarks });
      this.facts.set(id, facts);
      changed.push(facts);
    }
    this.pending.push(() => ({ moments: [], facts: changed, gone: [] }));
    await this.flush();
  }

  /** Persists every branch's keyframes, including its latest state. Used for an imported run. */
  async keepWhole(t: Timeline, observerState: (branch: Branch) => unknown): Promise<void> {
    if (this.table === null || !this.mayWrite) return;
    for (const branch of t.branches.all()) {
      this.sum = new InputDigest(branch.journal, t.header.config.engine);
      const past = branch.keyframes.filter((k) => k.event > 0 && k.event < branch.tipEvent && k.event % KEYFRAME_SAVE_INTERVAL === 0);
      const moments = past.map((k) => ({ ...this.identify(branch.id, k), text: serializeSimState(k.moment()) }));
      this.olderKeyframeKeys.push(...past.map((k): KeyframeKey => [branch.id, k.event]));
      if (moments.length > 0) this.pending.push(() => ({ moments, facts: [], gone: [] }));
      if (branch.tipEvent > KEYFRAME_SAVE_INTERVAL) this.add(t, branch, observerState(branch));
      await this.flush();
    }
  }

  private identify(branch: number, { event, at }: Pick<Moment, 'event' | 'at'>): Omit<PersistedKeyframe, 'text'> {
    return { branch, event, at, stamp: this.stamp, inputs: this.sum.before(event) };
  }

  /** Writes the pending changes in order. Resolves even if that fails, because a missing keyframe only lengthens a replay. */
  async flush(): Promise<void> {
    const changes = this.pending.splice(0);
    if (changes.length === 0) return;
    const { stamp } = this;
    try {
      await this.stored();
      if (this.stamp === stamp) await Promise.all(changes.map((buildChange) => this.table!.write(buildChange())));
    } catch (thrown) {
      this.logFailure(thrown);
    }
  }

  /** Discards the loaded keyframes because replaying from them did not reproduce the stored rows. */
  doubt(): void {
    this.latest = [];
    this.facts.clear();
    this.isUsed = false;
  }

  close(): void {
    this.pending = [];
    this.table?.close();
  }

  // Moves a superseded keyframe to `olderKeyframeKeys` and returns the keys to delete. With too many keyframes, the interval doubles and
  // those off the interval, including former branch tips, are deleted.
  private demote(key: KeyframeKey): readonly KeyframeKey[] {
    if (this.interval > 1 && key[1] % this.interval !== 0) return [key];
    this.olderKeyframeKeys.push(key);
    const gone: KeyframeKey[] = [];
    while (this.olderKeyframeKeys.length > this.maxKeyframes) {
      this.interval = Math.max(KEYFRAME_SAVE_INTERVAL, this.interval) * 2;
      const isOnInterval = ([, event]: KeyframeKey): boolean => event % this.interval === 0;
      gone.push(...this.olderKeyframeKeys.filter((p) => !isOnInterval(p)));
      this.olderKeyframeKeys = this.olderKeyframeKeys.filter(isOnInterval);
    }
    return gone;
  }

  private logFailure(thrown: unknown): void {
    console.warn(`Keyframes are not stored, so the run will be replayed when it is opened: ${toStorageFailure(thrown).message}`);
  }
}

const keyframeOf = ({ event, at, text }: PersistedKeyframe): Keyframe => ({ event, at, moment: () => deserializeSimState(text) });

const savedFacts = (branch: number, facts: BranchMetadata): PersistedBranchSummary => ({
  branch,
  event: facts.event,
  text: serializeGraph(facts, {}),
});

/** Incremental digest of an append-only journal. It includes the engine, so that an upgraded run does not use its earlier keyframes. */
class InputDigest {
  readonly journal: readonly InputJournalEntry[];
  private count = 0;
  private readonly digest = makeDigest();

  constructor(journal: readonly InputJournalEntry[], engine: number) {
    this.journal = journal;
    addTextToDigest(this.digest, String(engine));
  }

  /** Returns the digest of the inputs before `event`, which must not decrease between calls. */
  before(event: EventNumber): string {
    for (; this.count < this.journal.length && this.journal[this.count]!.event < event; this.count++)
      addTextToDigest(this.digest, JSON.stringify(this.journal[this.count]));
    return `${this.count} ${formatDigest(digestValue(this.digest))}`;
  }
}
