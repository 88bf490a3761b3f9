// Turns a timeline into the content of a trace file.
import { titleToFileName } from '../../../base/index.ts';
import { toReplayableBranch, uninheritedInputs, type Branch, type TraceDigest } from '../../../core/history/branch.ts';
import { findLecture, findStoredEnd } from '../../../core/history/lecture.ts';
import type { BranchPoint } from '../../../core/history/run-annotations.ts';
import { tryToAdvance } from '../../../core/steps/block-scan.ts';
import type { Moment } from '../../../core/history/moment.ts';
import type { Run, RunBranch } from '../../../core/history/run.ts';
import type { Timeline } from '../../../core/history/timeline.ts';
import { writeTrace } from '../../../core/trace/trace-writer.ts';
import { MAX_EVENTS_BETWEEN_DIGESTS, type TraceFile } from '../../../core/trace/version.ts';
import { queueQuery, type HandlerContext, type RequestHandler } from '../handler-context.ts';
import type { LiveRun } from '../live-run.ts';
import { loadSecondStage } from '../load-second-stage.ts';

const EVENTS_BETWEEN_DIGESTS = 1000;

/** Returns the run to save or share. A read-only tab first loads what the owning tab has stored. */
export async function findRunToSave(context: HandlerContext, run: LiveRun): Promise<LiveRun> {
  const isClosed = await run.recorder.store.closeIfTaken();
  return run.recorder.readOnly ? (await loadSecondStage()).reloadStoredRun(context, run, isClosed) : run;
}

/** Queues a task whose result goes into a file or a link. */
export const queueExport = <T>(context: HandlerContext, task: (run: LiveRun) => Promise<T> | T): Promise<T> =>
  queueQuery(context, async (run) => task(await findRunToSave(context, run)));

export const handleSave: RequestHandler<'save'> = (context) =>
  queueExport(context, ({ timeline }) => toTraceFile(prepareTraceExport(timeline)));

export function toTraceFile({ run, digests }: TraceFile): { readonly name: string; readonly text: string } {
  return { name: `${titleToFileName(run.title)}.synod.json`, text: writeTrace(run, digests) };
}

/**
 * Returns the run and state digests for a trace file: periodic digests, thinned toward `maxDigests` per branch, and one per tip. A branch
 * halted by an engine bug gets one extra event, so replay halts too. The trace has the whole lecture, even if it has not been played.
 */
export function prepareTraceExport(t: Timeline, maxDigests = Infinity, lectureEnd = findStoredEnd(t.run()) ?? null): TraceFile {
  const branches = [...t.branches.all()];
  const digests = new Map(branches.map((b) => [b.id, digestsOf(b, t.endOf(b), maxDigests)]));
  const run = withBranches({ ...t.run(), lectureEnd: lectureEnd ?? undefined }, branches.map(toReplayableBranch));
  const end = lectureEnd === null ? undefined : findLecture(run).end;
  if (end === undefined) return { run, digests };
  // A student copy ends with the lecture, and needs a digest there.
  const branch = t.branches.get(end.branch)!;
  if (end.event > branch.forkEvent && end.event < branch.tipEvent)
    digests.set(branch.id, withDigestOf(t.momentOf(branch, end.event), digests.get(branch.id)!));
  return executeAhead(t, { run, digests }, end);
}

/** Extends a branch of the file up to a point that the user may not have played yet. Its events are executed on a copy. */
export function executeAhead(t: Timeline, file: TraceFile, { branch: id, event: tip }: BranchPoint): TraceFile {
  const { run } = file;
  const written = run.branches.find((each) => each.id === id)!.tip;
  if (tip <= written) return file;
  const branch = t.branches.get(id)!;
  // The file does not depend on how far the branch has been played.
  const isNeeded = (event: number): boolean => event % EVENTS_BETWEEN_DIGESTS === 0 || event === findLecture(run).end?.event;
  const digests = file.digests.get(id)!.filter(({ event }) => event < written || isNeeded(event));
  const moment = t.momentOf(branch, branch.tipEvent);
  while (moment.event < tip && tryToAdvance(moment, branch.journal))
    if (moment.event > written && (moment.event === tip || moment.event % EVENTS_BETWEEN_DIGESTS === 0))
      digests.push({ event: moment.event, digest: moment.world.digest() });
  const inputs = uninheritedInputs(branch).filter(({ event }) => event < tip);
  const branches = run.branches.map((each) => (each.id === id ? { ...each, tip } : each));
  return { run: { ...run, branches, journal: new Map(run.journal).set(id, inputs) }, digests: new Map(file.digests).set(id, digests) };
}

const withDigestOf = ({ event, world }: Moment, digests: readonly TraceDigest[]): TraceDigest[] =>
  [...digests.filter((other) => other.event !== event), { event, digest: world.digest() }].sort((a, b) => a.event - b.event);

/** Replaces the run's branches, and truncates each branch's input journal at that branch's tip. */
export function withBranches(run: Run, branches: readonly RunBranch[]): Run {
  const journal = new Map(branches.map((b) => [b.id, (run.journal.get(b.id) ?? []).filter((e) => e.event < b.tip)]));
  return { ...run, branches, journal };
}

function digestsOf(branch: Branch, tip: Moment, maxDigests: number): readonly TraceDigest[] {
  const before = branch.digests.filter((d) => d.event < tip.event);
  // Stay within `MAX_EVENTS_BETWEEN_DIGESTS`, allowing for the tip being up to one more interval after the last digest.
  const distance = before.length < 2 ? MAX_EVENTS_BETWEEN_DIGESTS : before[1]!.event - before[0]!.event;
  const every = Math.max(1, Math.min(Math.ceil(before.length / maxDigests), Math.floor(MAX_EVENTS_BETWEEN_DIGESTS / distance) - 1));
  const retained = before.filter((_, i) => (i + 1) % every === 0);
  return tip.event === 0 || tip.event === branch.forkEvent ? retained : [...retained, { event: tip.event, digest: tip.world.digest() }];
}
