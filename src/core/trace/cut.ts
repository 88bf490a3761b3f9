// A run cut off at a moment: what lies before it, and nothing that would give away what comes after. For assignments.
import type { EventNumber } from '../../base/units.ts';
import { onlyTitle, type Bookmark } from '../history/about.ts';
import type { Run } from '../history/run.ts';
import { courseOf } from './exports/executed.ts';

const ONLY = 1;

/** Up to just after so many events of a branch. Other branches, notes and bookmarks are left out; what was done before it is nobody’s act any more. */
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

/** Where the digests of such a run stand. */
export const digestsOfCut = (digest: number, event: EventNumber): ReadonlyMap<number, readonly { event: EventNumber; digest: number }[]> =>
  new Map([[ONLY, event === 0 ? [] : [{ event, digest }]]]);
