// The texts of a run's entry in My runs.
import { formatDuration, formatWordList, pluralize } from '../../../base/index.ts';
import type { StoredRunSummary } from '../../../runtime/host/protocol.ts';
import { formatBytes } from '../../../ui/kit/format.ts';
import { formatLectureTitle, type StoredLecture } from '../../../ui/state/lecture/stored-lectures.ts';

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

/** `isUnchanged` is set for a run that still equals its file or link, whatever actions and notes that has. */
export function describeRunRetention({ touched, custom }: StoredRunSummary, isStored: boolean, isUnchanged: boolean): string {
  if (touched && !isUnchanged) return isStored ? 'Modified, kept until you delete it' : 'Modified';
  if (!touched) return custom === true ? 'Unmodified' : 'Unmodified built-in scenario';
  return isStored ? 'Unmodified, kept until you delete it' : 'Unmodified';
}

/** Returns a text such as `part 2 of “Week 3”`, or '' if the run is no part. */
export const describeParts = (run: string, lectures: readonly StoredLecture[]): string =>
  formatWordList(lectures.map((lecture) => `part ${lecture.parts.indexOf(run) + 1} of “${formatLectureTitle(lecture)}”`));

/** Tells a run from the others with its title, by the order in which they were created. Returns '' if there are none. */
export function describeAmongNamesakes(run: StoredRunSummary, runs: readonly StoredRunSummary[], now: number): string {
  const isAttempt = run.attempt !== undefined;
  const namesakes = runs.filter(({ title, begun, attempt }) => title === run.title && begun !== 0 && (attempt !== undefined) === isAttempt);
  if (namesakes.length < 2 || run.begun === 0) return '';
  const number = namesakes.toSorted((a, b) => a.begun - b.begun).findIndex(({ id }) => id === run.id) + 1;
  const started = `started ${formatRelativeDay(run.begun, now)}`;
  return [`${isAttempt ? 'Attempt' : 'Run'} ${number} of ${namesakes.length}`, run.attempt?.student, started].filter(Boolean).join(' · ');
}
