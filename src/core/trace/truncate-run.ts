// Truncates a run for a student assignment, removing everything that would reveal what happens next.
import type { EventNumber } from '../../base/index.ts';
import { makeRunAnnotations, type Bookmark } from '../history/run-annotations.ts';
import { replayJournal } from '../history/replay-journal.ts';
import type { Run } from '../history/run.ts';
import { makeAnyWorld, type InputJournalEntry, type RunHeader } from '../sim/index.ts';
import { toFlattenedRun } from './exports/replay-events.ts';
import type { TraceFile } from './version.ts';
import { withoutStory } from '../sim/story-id.ts';

const ROOT_BRANCH_ID = 1;

/**
 * Returns the first `event` events of one branch, without other branches, notes, bookmarks or a story. The retained inputs are marked as
 * coming from a scenario.
 */
export function truncateRun(run: Run, branch: number, event: EventNumber, bookmarkText?: Pick<Bookmark, 'title' | 'text'>): Run {
  const journal = toFlattenedRun(run, branch)
    .journal.filter((e) => e.event < event)
    .map(({ script: _script, ...entry }) => entry);
  const { scripted: _, ...header } = withoutStory(run.header);
  return {
    ...makeRunAnnotations(bookmarkText?.title ?? run.title, run.notation),
    bookmarks: bookmarkText === undefined ? [] : [{ branch: ROOT_BRANCH_ID, event, title: bookmarkText.title, text: bookmarkText.text }],
    header: journal.length === 0 ? header : { ...header, scripted: journal.length },
    branches: [{ id: ROOT_BRANCH_ID, name: 'First run', parent: null, forkEvent: 0, tip: event }],
    journal: new Map([[ROOT_BRANCH_ID, journal]]),
    current: ROOT_BRANCH_ID,
  };
}

export function digestAfterReplay(header: RunHeader, journal: readonly InputJournalEntry[], events: EventNumber): number {
  const world = makeAnyWorld(header);
  const replay = replayJournal(world, journal, events);
  while (replay.next().done !== true);
  return world.digest();
}

export const truncatedRunDigests = (digest: number, event: EventNumber): TraceFile['digests'] =>
  new Map([[ROOT_BRANCH_ID, event === 0 ? [] : [{ event, digest }]]]);
