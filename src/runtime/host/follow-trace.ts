// Opens a trace by replaying it and verifying its digests. On a mismatch, the run is truncated at the last matching digest. The user is
// notified of truncation and of long ranges without digests. Also collects a timeline's digests for writing a trace.
import { ok, refuse, type Result } from '../../base/result.ts';
import type { Branch } from '../../core/history/branch.ts';
import type { Moment } from '../../core/history/moment.ts';
import { restore, type RestoreProgress } from '../../core/history/restore.ts';
import type { Run, RunBranch } from '../../core/history/run.ts';
import type { Timeline } from '../../core/history/timeline.ts';
import { otherEngine } from '../../core/trace/other-engine.ts';
import { MAX_DIGEST_GAP, type DigestAt, type TraceFile } from '../../core/trace/version.ts';
import type { SerialQueue } from './serial-queue.ts';
import { optionsFor, Watch } from './live-run.ts';

export interface Followed {
  readonly timeline: Timeline;
  readonly watch: Watch;
  /** Explains which part of the run could not be replayed or verified, or null. */
  readonly note: string | null;
}

type Seen = (progress: RestoreProgress) => void;

/** Replays a trace file. Fails if its first digest differs. `stopped` returns true once the user has canceled. */
export async function followTrace(
  queue: SerialQueue,
  file: TraceFile,
  name: string,
  seen: Seen = () => undefined,
  stopped: () => boolean = () => false,
): Promise<Result<Followed>> {
  const whole = await follow(queue, file, file.run, seen, stopped);
  if (!whole.ok) return refuse(`${name}: ${whole.error}`);
  const { timeline, watch, comparison } = whole.value;
  const reached = comparison.reached();
  if (reached.size === 0) return ok({ timeline, watch, note: noteOnShort(file, timeline) ?? noteOnUnconfirmed(file) });
  const root = file.run.branches[0]!;
  if (reached.get(root.id) === 0) return refuse(`${name}: ${sayNothingEqual(file, root)}`);
  const run = shortened(file.run, reached);
  const part = await follow(queue, file, run, seen, stopped);
  return part.ok ? ok({ ...part.value, note: noteOnPart(file, run, part.value.timeline, reached) }) : refuse(`${name}: ${part.error}`);
}

async function follow(
  queue: SerialQueue,
  file: TraceFile,
  run: Run,
  seen: Seen,
  stopped: () => boolean,
): Promise<Result<Omit<Followed, 'note'> & { comparison: Comparison }>> {
  const watch = new Watch();
  const comparison = new Comparison(file);
  watch.also = (branch, _record, moment) => comparison.see(branch, moment);
  const restored = await queue.drive(
    restore(run, optionsFor(watch), () => comparison.enough || stopped()),
    seen,
  );
  if (stopped()) return refuse('the opening was stopped.');
  return restored.ok ? ok({ timeline: restored.value, watch, comparison }) : restored;
}

/** Compares replayed states with the digests in the file. */
class Comparison {
  /** True once the branch being replayed has a mismatch, so its replay can stop. */
  enough = false;
  private readonly file: TraceFile;
  private readonly expected: ReadonlyMap<number, ReadonlyMap<number, number>>;
  /** Last event with a matching digest, by branch ID. */
  private readonly equal = new Map<number, number>();
  private readonly different = new Set<number>();
  private branch = -1;

  constructor(file: TraceFile) {
    this.file = file;
    this.expected = new Map([...file.digests].map(([id, list]) => [id, new Map(list.map((d) => [d.event, d.digest]))]));
  }

  see({ id }: Branch, moment: Moment): void {
    if (id !== this.branch) {
      this.branch = id;
      this.enough = false;
    }
    const digest = this.expected.get(id)?.get(moment.event);
    if (digest === undefined) return;
    if (digest === moment.world.digest()) this.equal.set(id, moment.event);
    else {
      this.different.add(id);
      this.enough = true;
    }
  }

  /** Returns the last verified event of each branch that has a mismatch. */
  reached(): ReadonlyMap<number, number> {
    const reached = new Map<number, number>();
    for (const b of this.file.run.branches) if (this.different.has(b.id)) reached.set(b.id, this.equal.get(b.id) ?? b.forkEvent);
    return reached;
  }
}

// Truncates the run to its verified events. Drops branches that fork after that point or become empty.
function shortened(run: Run, reached: ReadonlyMap<number, number>): Run {
  const kept = new Map<number, RunBranch>();
  for (const b of run.branches) {
    const parent = b.parent === null ? null : kept.get(b.parent);
    const tip = reached.get(b.id) ?? b.tip;
    const isLeft = parent === null || (parent !== undefined && b.forkEvent <= parent.tip && (!reached.has(b.id) || tip > b.forkEvent));
    if (isLeft) kept.set(b.id, { ...b, tip });
  }
  const journal = new Map([...kept.values()].map((b) => [b.id, (run.journal.get(b.id) ?? []).filter((e) => e.event < b.tip)]));
  let { current } = run;
  while (!kept.has(current)) current = run.branches.find((b) => b.id === current)!.parent!;
  return { ...run, branches: [...kept.values()], journal, current };
}

function sayNothingEqual(file: TraceFile, root: RunBranch): string {
  const first = file.digests.get(root.id)?.[0];
  const found =
    first === undefined
      ? `no digest of “${root.name}”`
      : `another digest of “${root.name}” after event ${first.event} than this version of Synod comes to`;
  return `found ${found}; expected one that confirms what the file says.${otherEngine(file)}`;
}

function noteOnPart(file: TraceFile, run: Run, t: Timeline, reached: ReadonlyMap<number, number>): string {
  const first = file.run.branches.find((b) => reached.has(b.id))!;
  const gone = file.run.branches.length - run.branches.length;
  const branches = gone === 0 ? '' : ` ${gone === 1 ? 'One branch' : `${gone} branches`} that left it later could not be followed.`;
  const homeless = file.run.bookmarks.length - t.writing.bookmarks().length;
  const bookmarks =
    homeless === 0 ? '' : ` ${homeless === 1 ? 'One bookmark lies' : `${homeless} bookmarks lie`} beyond: what it says is in the notes.`;
  return `“${first.name}” is the same up to event ${reached.get(first.id)!} and then goes another way than the file says; it was opened up to there.${branches}${bookmarks}${otherEngine(file)}`;
}

function noteOnUnconfirmed({ run, digests }: TraceFile): string | null {
  for (const b of run.branches) {
    const last = digests.get(b.id)?.at(-1)?.event ?? b.forkEvent;
    if (b.tip - last <= MAX_DIGEST_GAP) continue;
    const from = last === 0 ? '' : ` after event ${last}`;
    return `The file has no digests of “${b.name}”${from}, so that nothing confirms this part. It was executed from what was done in it.`;
  }
  return null;
}

function noteOnShort(file: TraceFile, t: Timeline): string | null {
  const short = file.run.branches.find((b) => (t.branches.get(b.id)?.tipEvent ?? -1) < b.tip);
  if (short === undefined) return null;
  const branch = t.branches.get(short.id);
  if (branch !== undefined && (branch.halt !== null || branch.violated)) return null; // The trace was saved to show this failure.
  return `“${short.name}” ends at event ${branch?.tipEvent ?? short.forkEvent}; the file says ${short.tip}.${otherEngine(file)}`;
}

/**
 * Returns the run and digests to write to a trace: periodic digests, thinned toward `maxDigests` per branch, and one at each tip. A halted
 * branch is written one event longer so that it halts again on replay.
 */
export function tracedRun(
  t: Timeline,
  atMost = Infinity,
): { readonly run: Run; readonly digests: ReadonlyMap<number, readonly DigestAt[]> } {
  const run = t.run();
  const digests = new Map<number, readonly DigestAt[]>();
  const branches: RunBranch[] = [];
  const journal = new Map<number, Run['journal'] extends ReadonlyMap<number, infer E> ? E : never>();
  for (const b of run.branches) {
    const branch = t.branches.get(b.id)!;
    const tip = branch.halt === null ? b.tip : b.tip + 1;
    branches.push({ ...b, tip });
    journal.set(
      b.id,
      (run.journal.get(b.id) ?? []).filter((e) => e.event < tip),
    );
    digests.set(b.id, digestsOf(branch, t.endOf(branch), atMost));
  }
  return { run: { ...run, branches, journal }, digests };
}

function digestsOf(branch: Branch, tip: Moment, atMost: number): readonly DigestAt[] {
  const before = branch.digests.filter((d) => d.event < tip.event);
  // Stay within `MAX_DIGEST_GAP`, allowing for the tip being up to one more interval after the last digest.
  const distance = before.length < 2 ? MAX_DIGEST_GAP : before[1]!.event - before[0]!.event;
  const every = Math.max(1, Math.min(Math.ceil(before.length / atMost), Math.floor(MAX_DIGEST_GAP / distance) - 1));
  const kept = before.filter((_, i) => (i + 1) % every === 0);
  return tip.event === 0 || tip.event === branch.forkEvent ? kept : [...kept, { event: tip.event, digest: tip.world.digest() }];
}
