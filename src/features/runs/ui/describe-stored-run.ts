// The texts of a run's entry in My runs.
import { formatDuration, formatWordList, pluralize } from '../../../base/index.ts';
import type { StoredRunSummary } from '../../../runtime/host/protocol.ts';
import { formatBytes } from '../../../ui/kit/format.ts';
import { formatLectureTitle, type StoredLecture } from '../../../ui/state/lecture/stored-lectures.ts';
import { areSiblings } from '../../../core/documents/plan-opening.ts';
import { findCopy } from '../../../ui/state/documents/copies.ts';
import { findOriginal, nameOwnCopy } from '../../../ui/state/documents/originals.ts';
import { summarize } from '../../../ui/state/documents/summarize-runs.ts';
import { isModified } from '../state/stored-runs.ts';

const DAY = new Intl.DateTimeFormat('en-GB', { day: 'numeric', month: 'long' });
const DAY_AND_YEAR = new Intl.DateTimeFormat('en-GB', { day: 'numeric', month: 'long', year: 'numeric' });
const CLOCK = new Intl.DateTimeFormat('en-GB', { hour: '2-digit', minute: '2-digit' });

/** Formats a date relative to `now`: `today, 14:05`, `yesterday, 9:30`, `3 December` or `3 December 2025`. */
export function formatRelativeDay(millis: number, now: number): string {
  const [then, today] = [new Date(millis), new Date(now)];
  const yesterday = new Date(now);
  yesterday.setDate(today.getDate() - 1);
  if (then.toDateString() === today.toDateString()) return `today, ${CLOCK.format(then)}`;
  if (then.toDateString() === yesterday.toDateString()) return `yesterday, ${CLOCK.format(then)}`;
  return (then.getFullYear() === today.getFullYear() ? DAY : DAY_AND_YEAR).format(then);
}

/** Describes when a run was last open and when it was created. `open` means that it is open at present. */
export function describeRunDates({ begun, used }: StoredRunSummary, open: boolean, now: number): string {
  if (begun === 0) return 'Open the run to see its details.';
  const last = open ? 'Open now' : `Last opened ${formatRelativeDay(used, now)}`;
  const sameDay = new Date(begun).toDateString() === new Date(used).toDateString();
  return sameDay ? last : `${last} · created ${formatRelativeDay(begun, now).replace(/,.*/, '')}`;
}

export function describeRunSize({ begun, events, at, bytes }: StoredRunSummary): string {
  if (begun === 0) return '';
  return `${pluralize(events, 'event')}, ${formatDuration(at)} · ${formatBytes(bytes)}`;
}

/** Says whether the user has worked on the run, and which parts it is or how long it stays. */
export function describeRunStatus(run: StoredRunSummary, parts: string, isStored: boolean): string {
  const status = isModified(run) ? 'Modified' : 'Unmodified';
  if (parts !== '') return `${status}, ${parts}`;
  const mayBeDeleted = status === 'Unmodified' && (!run.touched || findCopy(run.id)?.maker !== undefined);
  if (mayBeDeleted) return run.touched || run.custom === true ? status : 'Unmodified built-in scenario';
  return isStored ? `${status}, kept until you delete it` : status;
}

/** Returns a text such as `part 2 of “Week 3”`, or '' if the run is no part. */
export const describeParts = (run: string, lectures: readonly StoredLecture[]): string =>
  formatWordList(lectures.map((lecture) => `part ${lecture.parts.indexOf(run) + 1} of “${formatLectureTitle(lecture)}”`));

/** Says what the record of a run or a lecture makes it, or returns ''. */
export function describeCopy(id: string, runs: readonly StoredRunSummary[]): string {
  const { purpose, update } = findCopy(id) ?? {};
  if (purpose === 'graded') return 'A student’s submission';
  if (purpose === 'earlier') return 'Earlier version';
  if (update !== undefined) return 'Updated when you open it';
  const original = findOriginal(id, runs);
  return original === null ? '' : `${nameOwnCopy([id], runs)} of your ${original.kind}`;
}

/** The students who share a computer each have their own attempts. */
function isSiblingAttempt(run: StoredRunSummary, other: StoredRunSummary): boolean {
  const [a, b] = [summarize(run.id), summarize(other.id)];
  return a !== null && b !== null && areSiblings(a, b) && run.attempt?.variant === other.attempt?.variant;
}

/** Tells a run from similar ones: by its record, by its number among the attempts, or else among the runs with its title. */
export function describeAmongOthers(run: StoredRunSummary, runs: readonly StoredRunSummary[], now: number): string {
  const label = describeCopy(run.id, runs);
  const dated = runs.filter(({ begun }) => begun !== 0).sort((a, b) => a.begun - b.begun);
  const attempts = run.attempt === undefined ? [] : dated.filter((other) => isSiblingAttempt(run, other));
  const isNamesake = ({ id, title, attempt }: StoredRunSummary): boolean =>
    title === run.title && attempt?.variant === run.attempt?.variant && describeCopy(id, runs) === label;
  const group = attempts.length > 1 ? attempts : dated.filter(isNamesake);
  const number = group.length < 2 ? 0 : group.findIndex(({ id }) => id === run.id) + 1;
  if (number === 0) return [label, run.attempt?.student].filter(Boolean).join(' · ');
  const rank = `${group === attempts ? 'Attempt' : 'Run'} ${number} of ${group.length}`;
  return [label, rank, run.attempt?.student, `started ${formatRelativeDay(run.begun, now)}`].filter(Boolean).join(' · ');
}
