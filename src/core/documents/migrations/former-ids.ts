// Finds the records that release 0.6.0 left under a run's former ID. A run got another ID when it was restored or copied to another site,
// and when it was continued on a later engine.
import type { Run } from '../../history/run.ts';
import { carryAnswers } from '../answers.ts';
import { questionKeyOf } from '../question-key.ts';
import { listReleasedItems, readRunRecords, type Items, type RunRecords } from './released-items.ts';
import { hasOnlyContentOf, readReceivedRun } from './released-start.ts';

export interface ReleasedRun extends Run {
  /** When the run was first stored under any ID, as an ISO 8601 time in UTC. */
  readonly begun: string;
}

/** Both times are digits that sort in order. The one run of the first release has no time in its ID. */
const timeOfId = (id: string): string => (id.split(' ')[2] ?? '').replace(/\D/g, '');
const startTimeOf = ({ begun }: ReleasedRun): string => begun.replace(/\D/g, '');

/** An attempt at an assignment needs no former record, because its content identifies it. */
function fitsRecords(run: Run, { source, answers }: RunRecords): boolean {
  if (source?.file?.kind !== 'run') return false;
  const isAnswered = run.bookmarks.some((bookmark) => questionKeyOf(bookmark) in answers);
  return isAnswered || hasOnlyContentOf(run, source.file) || readReceivedRun(source.file.base)?.title === run.title;
}

/**
 * A moved run has begun before its ID was made, and just after its former ID was made. The content must agree too, because the records may
 * be those of a run that was not moved.
 */
export function findRecordsBeforeMove(site: string, items: Items, runs: ReadonlyMap<string, ReleasedRun>): ReadonlyMap<string, RunRecords> {
  const moved = [...runs].filter(([id, run]) => startTimeOf(run) < timeOfId(id)).sort(([, a], [, b]) => (a.begun < b.begun ? -1 : 1));
  const formerIds = listReleasedItems(items, 'source').flatMap(([id, source]) => (source.site === site ? [] : [id]));
  const found = new Map<string, RunRecords>();
  for (const former of formerIds.sort((a, b) => (timeOfId(a) < timeOfId(b) ? -1 : 1))) {
    const [id, run] = moved.find(([, each]) => startTimeOf(each) >= timeOfId(former)) ?? [];
    const records = readRunRecords(items, former);
    if (run !== undefined && fitsRecords(run, records)) found.set(id!, records);
  }
  return found;
}

/** The continuation of a read-only run has taken over its source, but not its answers. */
export function findAnswersBeforeContinuing(
  items: Items,
  runs: ReadonlyMap<string, Run>,
  { title, bookmarks }: Run,
): RunRecords['answers'] {
  const originals = [...runs]
    .filter(([, run]) => title === `${run.title} (continued)`)
    .map(([id, run]) => ({ ...readRunRecords(items, id), run }))
    .filter(({ source }) => source !== undefined && source.file === undefined);
  return originals.length === 1 ? carryAnswers(originals[0]!.answers, originals[0]!.run.bookmarks, bookmarks) : {};
}
