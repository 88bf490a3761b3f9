// Opens a trace by replaying it and verifying its digests. On a mismatch, the run is truncated at the last matching digest. The user is
// notified of truncation and of long ranges without digests.
import { ok, errorResult, type Result } from '../../../base/result.ts';
import type { Branch } from '../../../core/history/branch.ts';
import type { Moment } from '../../../core/history/moment.ts';
import { restoreTimeline } from '../../../core/history/restore.ts';
import type { Run, RunBranch } from '../../../core/history/run.ts';
import type { Timeline } from '../../../core/history/timeline.ts';
import { withoutStory } from '../../../core/sim/story-id.ts';
import { readTrace } from '../../../core/trace/trace-file.ts';
import { MAX_EVENTS_BETWEEN_DIGESTS, type TraceFile } from '../../../core/trace/version.ts';
import { loadCodeForRun } from '../../engines/load-protocols.ts';
import { makeTimelineOptions, RunObserver, type TimelineWithObserver } from '../live-run.ts';
import type { HandlerContext } from '../handler-context.ts';
import { withBranches } from './export-trace.ts';
import type { TimelineToOpen } from './open-run.ts';

interface ReplayedTrace extends TimelineWithObserver {
  /** Explains which part of the run could not be replayed or verified, or null. */
  readonly note: string | null;
}

/** Replays a trace as far as it can be verified. The returned `note` is a message about any part that could not be verified. */
export async function timelineFromTrace(
  context: HandlerContext,
  name: string,
  text: string,
  { ignoresStory = false } = {},
): Promise<Result<TimelineToOpen & ReplayedTrace>> {
  const file = readTrace(text);
  if (!file.ok) return file;
  const { run, digests } = file.value;
  await loadCodeForRun(run.header);
  const replayed = await replayTraceFile(context, { run: ignoresStory ? { ...run, header: withoutStory(run.header) } : run, digests });
  context.sender.reportOpened();
  return replayed.ok ? ok({ ...replayed.value, at: replayed.value.timeline.shown.at }) : errorResult(`${name}: ${replayed.error}`);
}

/** Replays a trace file. Fails if its first digest differs, or if the user cancels. */
async function replayTraceFile(context: HandlerContext, file: TraceFile): Promise<Result<ReplayedTrace>> {
  const generation = context.openGeneration;
  const isCanceled = (): boolean => context.openGeneration !== generation;

  async function replay(run: Run, verifier: DigestVerifier): Promise<Result<TimelineWithObserver>> {
    const observer = new RunObserver();
    observer.extraListener = (branch, _record, moment) => verifier.verify(branch, moment);
    const work = restoreTimeline(run, makeTimelineOptions(observer), () => verifier.hasMismatch || isCanceled());
    const restored = await context.queue.drive(work, (progress) => context.sender.reportOpeningProgress(progress));
    if (isCanceled()) return errorResult('opening was canceled.');
    return restored.ok ? ok({ timeline: restored.value, observer }) : restored;
  }

  const verifier = new DigestVerifier(file);
  const full = await replay(file.run, verifier);
  if (!full.ok) return full;
  const { lastVerifiedEvents } = verifier;
  if (lastVerifiedEvents.size === 0)
    return ok({ ...full.value, note: describeEarlyEnd(file, full.value.timeline) ?? describeMissingDigests(file) });
  const root = file.run.branches[0]!;
  if (lastVerifiedEvents.get(root.id) === 0) return errorResult(describeNoMatch(file, root));
  const run = truncateRun(file.run, lastVerifiedEvents);
  const part = await replay(run, new DigestVerifier(file));
  return part.ok ? ok({ ...part.value, note: describeTruncation(file, run, part.value.timeline, lastVerifiedEvents) }) : part;
}

/** Compares replayed states with the digests in the file. */
class DigestVerifier {
  /** True if the latest event has a mismatch, so the replay of its branch must stop. */
  hasMismatch = false;
  /** The last verified event of each branch that has a mismatch, by branch ID. */
  readonly lastVerifiedEvents = new Map<number, number>();
  private readonly expected: ReadonlyMap<number, ReadonlyMap<number, number>>;
  /** Last event with a matching digest, by branch ID. */
  private readonly lastMatchingEvents = new Map<number, number>();

  constructor(file: TraceFile) {
    this.expected = new Map([...file.digests].map(([id, list]) => [id, new Map(list.map((d) => [d.event, d.digest]))]));
  }

  verify({ id, forkEvent }: Branch, moment: Moment): void {
    const digest = this.expected.get(id)?.get(moment.event);
    this.hasMismatch = digest !== undefined && digest !== moment.world.digest();
    if (this.hasMismatch) this.lastVerifiedEvents.set(id, this.lastMatchingEvents.get(id) ?? forkEvent);
    else if (digest !== undefined) this.lastMatchingEvents.set(id, moment.event);
  }
}

// Truncates the run to the events verified by state digests. Drops branches that fork after that point or become empty.
function truncateRun(run: Run, reached: ReadonlyMap<number, number>): Run {
  const retained = new Map<number, RunBranch>();
  for (const b of run.branches) {
    const parent = b.parent === null ? null : retained.get(b.parent);
    const tip = reached.get(b.id) ?? b.tip;
    const survives = parent === null || (parent !== undefined && b.forkEvent <= parent.tip && (!reached.has(b.id) || tip > b.forkEvent));
    if (survives) retained.set(b.id, { ...b, tip });
  }
  let { current } = run;
  while (!retained.has(current)) current = run.branches.find((b) => b.id === current)!.parent!;
  return { ...withBranches(run, [...retained.values()]), current };
}

function describeNoMatch(file: TraceFile, root: RunBranch): string {
  const first = file.digests.get(root.id)?.[0];
  const found =
    first === undefined
      ? `no digest of “${root.name}”`
      : `a digest of “${root.name}” after event ${first.event} that differs from the replay`;
  return `found ${found}; expected a digest that matches the replay.`;
}

function describeTruncation(file: TraceFile, run: Run, t: Timeline, reached: ReadonlyMap<number, number>): string {
  const first = file.run.branches.find((b) => reached.has(b.id))!;
  const dropped = file.run.branches.length - run.branches.length;
  const branches = dropped === 0 ? '' : ` ${dropped === 1 ? 'One branch' : `${dropped} branches`} that forked later could not be opened.`;
  const orphaned = file.run.bookmarks.length - t.annotations.bookmarks().length;
  const bookmarks =
    orphaned === 0
      ? ''
      : ` ${orphaned === 1 ? 'One later lecture step was' : `${orphaned} later lecture steps were`} moved to the private notes.`;
  return `The replay of “${first.name}” matches the file only up to event ${reached.get(first.id)!}, so the run ends there.${branches}${bookmarks}`;
}

function describeMissingDigests({ run, digests }: TraceFile): string | null {
  for (const b of run.branches) {
    const last = digests.get(b.id)?.at(-1)?.event ?? b.forkEvent;
    if (b.tip - last <= MAX_EVENTS_BETWEEN_DIGESTS) continue;
    const from = last === 0 ? '' : ` after event ${last}`;
    return `The file has no digests of “${b.name}”${from}, so this part was replayed from its inputs but could not be verified.`;
  }
  return null;
}

function describeEarlyEnd(file: TraceFile, t: Timeline): string | null {
  const short = file.run.branches.find((b) => (t.branches.get(b.id)?.tipEvent ?? -1) < b.tip);
  if (short === undefined) return null;
  const branch = t.branches.get(short.id);
  if (branch !== undefined && (branch.halt !== null || branch.violated)) return null; // Ending early is expected if the trace records a violation or an engine halt.
  return `“${short.name}” ends at event ${branch?.tipEvent ?? short.forkEvent}; the file says ${short.tip}.`;
}
