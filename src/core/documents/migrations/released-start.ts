// Works out what a copy was like before the user worked on it, from the checksums that release 0.6.0 recorded.
import { jsonChecksum } from '../../../base/index.ts';
import type { Bookmark } from '../../history/run-annotations.ts';
import { withoutPlaybackInputs, type Run } from '../../history/run.ts';
import { parseAssignment } from '../../scenario/assignment.ts';
import { runChecksumOf } from '../../trace/run-checksum.ts';
import { readTrace } from '../../trace/trace-file.ts';
import { fingerprintOfStart } from '../assignment-work.ts';
import { makeStart } from '../copy-start.ts';
import type { CopyStart } from '../copy.ts';
import { fingerprintOf } from '../work.ts';
import type { ReleasedItem } from './released-items.ts';

type ReleasedFile = NonNullable<ReleasedItem<'source'>['file']>;

export const findTaskBookmark = ({ bookmarks }: Run): Bookmark | undefined => bookmarks.find(({ text }) => parseAssignment(text) !== null);

/** Returns undefined for '', and for a trace that this release refuses. */
export function readReceivedRun(trace: string): Run | undefined {
  const read = trace === '' ? null : readTrace(trace);
  return read?.ok === true ? read.value.run : undefined;
}

/** The `work` of a file that is no unstarted assignment. It has the notation, but neither the title nor how far the run was played. */
function workChecksumOf(run: Run): string {
  const { author, notes, bookmarks, notation, lecture, privateNotes, submittedCode, introduction } = run;
  const optional = Object.entries({ notation, lecture, privateNotes, submittedCode, introduction }).filter(([, value]) => Boolean(value));
  const branches = run.branches.map(({ id, name }) => [id, name, run.journal.get(id) ?? []]);
  return jsonChecksum([{ title: '', author, notes, bookmarks, ...Object.fromEntries(optional), lectureEnd: undefined }, branches]);
}

/** Synod has written the user's notation into the run by itself, so the file may have had none. */
const listNotations = (run: Run): readonly Run[] => [run, { ...run, notation: '' }];

/** Whether the user has at most played or renamed the copy. */
export const hasOnlyContentOf = (run: Run, file: ReleasedFile): boolean =>
  [run, withoutPlaybackInputs(run)].flatMap(listNotations).some((each) => workChecksumOf(each) === file.work);

/** `received` is the received version, if its trace is known. With the empty start, all of the run's content counts as work. */
export function findStart(run: Run, file: ReleasedFile | undefined, received: Run | undefined): CopyStart {
  const task = findTaskBookmark(run);
  const known = received && makeStart(received);
  if (task !== undefined && file?.kind !== 'submission') return { work: fingerprintOfStart(run, task), trace: known?.trace ?? '' };
  if (known !== undefined) return known;
  if (file === undefined || !hasOnlyContentOf(run, file)) return { work: {}, trace: '' };
  const unchanged = listNotations(run).find((each) => runChecksumOf(each) === file.version);
  if (unchanged !== undefined) return makeStart(unchanged);
  // The checksum of a run with selected steps does not depend on how far it was played, so only its title can differ.
  return { work: { ...fingerprintOf(run), ...(run.lecture && { title: '' }) }, trace: '' };
}
