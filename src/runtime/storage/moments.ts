// Moments of a run as they lie in a store: a table of their own, apart from the run, which follows from its journal without them. They only save
// time: whatever is wrong with them, or with their table, loses nothing.
import { openDB, type DBSchema } from 'idb';
import type { EventNumber, Micros } from '../../base/units.ts';

/** A moment of a branch. */
export interface SavedMoment {
  readonly branch: number;
  readonly event: EventNumber;
  readonly at: Micros;
  /** Which run, engine and form it is of: others are passed over. */
  readonly stamp: string;
  /** The inputs before it: where they are others, it is a moment of another past. */
  readonly inputs: string;
  readonly text: string;
}

/** What is known of a branch at its latest saved moment. */
export interface SavedFacts {
  readonly branch: number;
  readonly event: EventNumber;
  readonly text: string;
}

/** One transaction. */
export interface MomentChange {
  readonly moments: readonly SavedMoment[];
  readonly facts: readonly SavedFacts[];
  readonly gone: readonly Place[];
}

/** Where a moment is. */
export type Place = readonly [branch: number, event: EventNumber];

/** What a run is opened with. */
export interface LatestMoments {
  readonly facts: readonly SavedFacts[];
  /** Those that the facts speak of. */
  readonly latest: readonly SavedMoment[];
  /** All that are in the table. */
  readonly places: readonly Place[];
}

/** Frozen engines use it too, so it may only be extended (src/runtime/engines/engine.ts). */
export interface MomentTable {
  latest(): Promise<LatestMoments>;
  /** Everything. The moments rise in each branch. */
  load(): Promise<{ readonly moments: readonly SavedMoment[]; readonly facts: readonly SavedFacts[] }>;
  write(change: MomentChange): Promise<void>;
  clear(): Promise<void>;
  close(): void;
}

interface Tables extends DBSchema {
  moments: { key: [number, number]; value: SavedMoment };
  facts: { key: number; value: SavedFacts };
}

export async function openMomentTable(name: string): Promise<MomentTable> {
  const db = await openDB<Tables>(name, 1, {
    upgrade(fresh) {
      fresh.createObjectStore('moments', { keyPath: ['branch', 'event'] });
      fresh.createObjectStore('facts', { keyPath: 'branch' });
    },
    blocking: (_current, _wanted, event) => (event.target as IDBDatabase).close(),
  });
  return {
    latest: async () => {
      const tx = db.transaction(['moments', 'facts'], 'readonly');
      const moments = tx.objectStore('moments');
      const [places, facts] = await Promise.all([moments.getAllKeys(), tx.objectStore('facts').getAll()]);
      const latest = await Promise.all(facts.map(({ branch, event }) => moments.get([branch, event])));
      return { facts, latest: latest.filter((m) => m !== undefined), places };
    },
    load: async () => {
      const tx = db.transaction(['moments', 'facts'], 'readonly');
      const [moments, facts] = await Promise.all([tx.objectStore('moments').getAll(), tx.objectStore('facts').getAll()]);
      return { moments, facts };
    },
    write: async ({ moments, facts, gone }) => {
      const tx = db.transaction(['moments', 'facts'], 'readwrite', { durability: 'relaxed' });
      const work = [
        ...gone.map((key) => tx.objectStore('moments').delete([...key])),
        ...moments.map((moment) => tx.objectStore('moments').put(moment)),
        ...facts.map((fact) => tx.objectStore('facts').put(fact)),
      ];
      await Promise.all([...work, tx.done]);
    },
    clear: async () => {
      const tx = db.transaction(['moments', 'facts'], 'readwrite', { durability: 'relaxed' });
      await Promise.all([tx.objectStore('moments').clear(), tx.objectStore('facts').clear(), tx.done]);
    },
    close: () => db.close(),
  };
}

/** In memory, for tests: open to them, which damage it. */
export interface MemoryMoments extends MomentTable {
  readonly moments: Map<string, SavedMoment>;
  readonly facts: Map<number, SavedFacts>;
}

export function makeMemoryMoments(): MemoryMoments {
  const moments = new Map<string, SavedMoment>();
  const facts = new Map<number, SavedFacts>();
  return {
    moments,
    facts,
    latest: () =>
      Promise.resolve({
        facts: [...facts.values()],
        latest: [...facts.values()].flatMap((f) => moments.get(`${f.branch},${f.event}`) ?? []),
        places: [...moments.values()].map((m): Place => [m.branch, m.event]),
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
