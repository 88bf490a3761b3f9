// Truncates a run for an assignment, removing everything that would reveal what happens next.
import type { EventNumber } from '../../base/units.ts';
import { onlyTitle, type Bookmark } from '../history/about.ts';
import type { Run } from '../history/run.ts';
import { courseOf } from './exports/executed.ts';

const ONLY = 1;

/** Returns the first `event` events of one branch, without other branches, notes or bookmarks. The remaining inputs become scripted. */
export function cutRun(run: Run, branch: number, event: EventNumber, words?: Pick<Bookmark, 'title' | 'text'>): Run {
  const journal = courseOf(run, branch).journal.filter((e) => e.event < event);
  const { scripted: _, ...header } = run.header;
  return {
    ...onlyTitle(words?.title ?? run.title),
    bookmarks: words === undefined ? [] : [{ branch: ONLY, event, title: words.title, text: words.text }],
    header: journal.length === 0 ? header : { ...header, scripted: journal.length },
    branches: [{ id: ONLY, name: 'First run', parent: null, forkEvent: 0, tip: event }],
    journal: new Map([[ONLY, journal]]),
    current: ONLY,
  };
}

/** Returns the digest table for a truncated run. */
export const digestsOfCut = (digest: number, event: EventNumber): ReadonlyMap<number, readonly { event: EventNumber; digest: number }[]> =>
  new Map([[ONLY, event === 0 ? [] : [{ event, digest }]]]);
