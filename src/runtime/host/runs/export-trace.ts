// Turns a timeline into the content of a trace file.
import { titleToFileName } from '../../../base/index.ts';
import { toReplayableBranch, type Branch, type TraceDigest } from '../../../core/history/branch.ts';
import type { Moment } from '../../../core/history/moment.ts';
import type { Run, RunBranch } from '../../../core/history/run.ts';
import type { Timeline } from '../../../core/history/timeline.ts';
import { writeTrace } from '../../../core/trace/trace-writer.ts';
import { MAX_EVENTS_BETWEEN_DIGESTS, type TraceFile } from '../../../core/trace/version.ts';
import { queueQuery, type RequestHandler } from '../handler-context.ts';

export const handleSave: RequestHandler<'save'> = (context) =>
  queueQuery(context, ({ timeline }) => toTraceFile(prepareTraceExport(timeline)));

export function toTraceFile({ run, digests }: TraceFile): { readonly name: string; readonly text: string } {
  return { name: `${titleToFileName(run.title)}.synod.json`, text: writeTrace(run, digests) };
}

/**
 * Returns the run and state digests for a trace file: periodic digests, thinned toward `maxDigests` per branch, and one per tip. A branch
 * halted by an engine bug gets one extra event, so replay halts too.
 */
export function prepareTraceExport(t: Timeline, maxDigests = Infinity, lectureEnd = t.annotations.lectureEnd): TraceFile {
  const branches = [...t.branches.all()];
  const digests = new Map(branches.map((b) => [b.id, digestsOf(b, t.endOf(b), maxDigests)]));
  // A student copy ends with the lecture, and needs a digest there.
  const lectureBranch = branches.find(({ id }) => id === lectureEnd?.branch);
  if (lectureEnd && lectureBranch && lectureEnd.event > lectureBranch.forkEvent && lectureEnd.event < lectureBranch.tipEvent)
    digests.set(lectureBranch.id, withDigestOf(t.momentOf(lectureBranch, lectureEnd.event), digests.get(lectureBranch.id)!));
  return { run: withBranches({ ...t.run(), ...(lectureEnd && { lectureEnd }) }, branches.map(toReplayableBranch)), digests };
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
