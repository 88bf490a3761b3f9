// Text for the cards in the list of runs: last use, length and storage size.
import { formatDuration, pluralize } from '../../../base/format.ts';
import type { StoredRunSummary } from '../../../runtime/host/protocol.ts';
import { formatBytes } from '../../../ui/kit/format.ts';

const DAY = new Intl.DateTimeFormat('en-GB', { day: 'numeric', month: 'long' });
const DAY_AND_YEAR = new Intl.DateTimeFormat('en-GB', { day: 'numeric', month: 'long', year: 'numeric' });
const CLOCK = new Intl.DateTimeFormat('en-GB', { hour: '2-digit', minute: '2-digit' });

/** Formats a date relative to `now`: `today, 14:05`, `yesterday, 9:30`, `3 December` or `3 December 2025`. */
function formatRelativeDay(millis: number, now: number): string {
  const [then, today] = [new Date(millis), new Date(now)];
  const yesterday = new Date(now);
  yesterday.setDate(today.getDate() - 1);
  if (then.toDateString() === today.toDateString()) return `today, ${CLOCK.format(then)}`;
  if (then.toDateString() === yesterday.toDateString()) return `yesterday, ${CLOCK.format(then)}`;
  return (then.getFullYear() === today.getFullYear() ? DAY : DAY_AND_YEAR).format(then);
}

export const runDisplayTitle = ({ title }: Pick<StoredRunSummary, 'title'>): string => (title === '' ? 'Untitled run' : title);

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

export function describeRunRetention({ touched, custom }: StoredRunSummary): string {
  if (touched) return 'Modified, kept until you delete it';
  return custom === true ? 'Kept until you delete it' : 'Unmodified built-in scenario';
}

/** Filters runs to those whose title contains every search word. */
export function filterRunsByTitle(runs: readonly StoredRunSummary[], search: string): readonly StoredRunSummary[] {
  const words = search.toLowerCase().split(/\s+/).filter(Boolean);
  return runs.filter((run) => words.every((word) => runDisplayTitle(run).toLowerCase().includes(word)));
}
