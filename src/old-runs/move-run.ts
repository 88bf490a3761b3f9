// Brings a run of an earlier engine to the current one: unchanged if its events are the same there, or else by repeating its inputs.
import { formatEventNumber } from '../base/index.ts';
import { Moment } from '../core/history/moment.ts';
import { appendBookmarksToNotes } from '../core/history/run-annotations.ts';
import type { Run } from '../core/history/run.ts';
import { toCurrentEngine } from '../core/sim/config/switches.ts';
import { ENGINE_VERSION, type RunHeader } from '../core/sim/index.ts';
import { findRunHeaderError } from '../core/sim/validate-input.ts';
import type { ExportChunk } from '../core/trace/exports/exports.ts';
import type { TraceFile } from '../core/trace/version.ts';
import { invariantNameOf } from '../core/view/labels.ts';
import { UserFacingError } from '../runtime/host/rejected-error.ts';
import { BranchMove } from './branch-move.ts';

export interface MovedRun {
  readonly file: TraceFile;
  /** Tells the user how the new run differs from the original. */
  readonly says: string;
}

/** Returns the run on the current engine if every branch has the same events there, so that its digests stay valid. Otherwise returns null. */
export function* upgradeRun(run: Run): Generator<ExportChunk, Run | null> {
  const header = { ...run.header, config: { ...run.header.config, engine: ENGINE_VERSION } };
  if (findRunHeaderError(header) !== null) return null;
  for (const { branch, progress } of moveBranches(run, header)) {
    if (branch.divergesAt !== null) return null;
    yield progress;
  }
  return { ...run, header };
}

/** Repeats the run's inputs on the current engine. @throws UserFacingError if that engine cannot start from the run's disks */
export function* moveRun(run: Run): Generator<ExportChunk, MovedRun> {
  const { config } = run.header;
  const header = { ...run.header, config: toCurrentEngine(config) };
  const unsupported = findRunHeaderError(header);
  if (unsupported !== null) throw new UserFacingError(`The run cannot continue on engine ${ENGINE_VERSION}. ${unsupported}`);
  const moved = new Set<BranchMove>();
  for (const { branch, progress } of moveBranches(run, header)) {
    moved.add(branch);
    yield progress;
  }
  const retired = config.switches.filter((name) => !header.config.switches.includes(name));
  const sentences = [
    ...describeChanges([...moved]),
    ...retired.map((name) => `The switch “${name}” is left out, because its rule no longer exists.`),
  ];
  return { file: assembleFile({ ...run, header }, [...moved]), says: sentences.join(' ') };
}

/** Yields each branch while it moves, and once more when it is complete. */
function* moveBranches(run: Run, header: RunHeader): Generator<{ readonly branch: BranchMove; readonly progress: ExportChunk }> {
  const total = run.branches.reduce((sum, b) => sum + b.tip - b.forkEvent, 0);
  const moved = new Map<number, BranchMove>();
  let before = 0;
  for (const b of run.branches) {
    const start = b.parent === null ? null : moved.get(b.parent)!.forks.get(b.id)!;
    const branch = new BranchMove(
      run,
      b,
      start ?? { original: Moment.first(run.header), moment: Moment.first(header), journal: [], divergesAt: null },
    );
    moved.set(b.id, branch);
    for (const done of branch.follow()) yield { branch, progress: { text: '', done: Math.min(before + done, total), total } };
    before += b.tip - b.forkEvent;
    yield { branch, progress: { text: '', done: before, total } };
  }
}

function assembleFile({ lectureEnd: formerEnd, ...run }: Run, branches: readonly BranchMove[]): TraceFile {
  const orphaned = branches.flatMap((b) => b.orphanedBookmarks);
  const lectureEnd = branches.flatMap((b) => b.lectureEnd ?? [])[0] ?? (formerEnd && { branch: formerEnd.branch });
  return {
    run: {
      ...run,
      ...(lectureEnd && { lectureEnd }),
      privateNotes: appendBookmarksToNotes(run.privateNotes, orphaned),
      bookmarks: branches.flatMap((b) => b.bookmarks),
      header: { ...run.header, scripted: branches[0]!.scripted },
      branches: branches.map(({ old, forkEvent, tip }) => ({ ...old, forkEvent, tip })),
      journal: new Map(branches.map((b) => [b.old.id, b.own])),
    },
    digests: new Map(branches.map((b) => [b.old.id, b.digests])),
  };
}

function describeChanges(branches: readonly BranchMove[]): readonly string[] {
  const [first] = branches.filter((b) => b.divergesAt !== null).sort((a, b) => a.divergesAt! - b.divergesAt!);
  if (first === undefined) return [`On engine ${ENGINE_VERSION} every event is the same.`];
  const skipped = branches.reduce((sum, b) => sum + b.skippedInputs, 0);
  const hasLaterBookmarks = branches.some(({ bookmarks, divergesAt }) => bookmarks.some(({ event }) => event > (divergesAt ?? Infinity)));
  return [
    `On engine ${ENGINE_VERSION} “${first.old.name}” diverges at event ${formatEventNumber(first.divergesAt!)}.`,
    ...branches.flatMap(describeOtherViolation).slice(0, 1),
    ...(skipped > 0 ? [`${skipped === 1 ? 'One action' : `${skipped} actions`} could not be repeated.`] : []),
    ...(hasLaterBookmarks ? ['Later bookmarks may show other steps.'] : []),
  ];
}

function describeOtherViolation({ old, violations: { before, after } }: BranchMove): string[] {
  if (after !== null)
    return after.invariant === before?.invariant ? [] : [`“${old.name}” now violates ${invariantNameOf(after.invariant)}.`];
  return before === null ? [] : [`“${old.name}” no longer violates ${invariantNameOf(before.invariant)}.`];
}
