// In-memory replacements for the browser's keyframe table and for the Cache API record that a run exists.
import type { KeyframeKey, KeyframeTable, PersistedBranchSummary, PersistedKeyframe } from '../keyframe-table.ts';
import type { RunPresenceMarker, RunPresenceData } from '../marker.ts';

export function makeFakePresenceMarker(): RunPresenceMarker & { marked: RunPresenceData | null } {
  const marker: RunPresenceMarker & { marked: RunPresenceData | null } = {
    marked: null,
    read: () => Promise.resolve(marker.marked),
    write: async (marked) => {
      marker.marked = marked;
    },
  };
  return marker;
}

/** In-memory keyframe table with its contents exposed so that tests can corrupt them. */
interface MemoryKeyframeTable extends KeyframeTable {
  readonly moments: Map<string, PersistedKeyframe>;
  readonly facts: Map<number, PersistedBranchSummary>;
}

export function makeMemoryKeyframeTable(): MemoryKeyframeTable {
  const moments = new Map<string, PersistedKeyframe>();
  const facts = new Map<number, PersistedBranchSummary>();
  return {
    moments,
    facts,
    latest: () =>
      Promise.resolve({
        facts: [...facts.values()],
        latest: [...facts.values()].flatMap((f) => moments.get(`${f.branch},${f.event}`) ?? []),
        places: [...moments.values()].map((m): KeyframeKey => [m.branch, m.event]),
      }),
    load: () =>
      Promise.resolve({
        moments: [...moments.values()].sort((a, b) => a.branch - b.branch || a.event - b.event),
        facts: [...facts.values()],
      }),
    write: async (change) => {
      for (const key of change.gone) moments.delete(key.join());
      for (const moment of change.moments) moments.set(`${moment.branch},${moment.event}`, moment);
      for (const fact of change.facts) facts.set(fact.branch, fact);
    },
    clear: async () => {
      moments.clear();
      facts.clear();
    },
    close: () => undefined,
  };
}
