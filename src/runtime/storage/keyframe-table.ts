// Persisted keyframes, stored separately from the run. They are only a cache: the journal can rebuild them, so losing or corrupting them
// loses no data.
import { openDB, type DBSchema } from 'idb';
import type { EventNumber, Micros } from '../../base/index.ts';

/** A serialized simulation state at one event of a branch. */
export interface PersistedKeyframe {
  readonly branch: number;
  readonly event: EventNumber;
  readonly at: Micros;
  /** Identifies the run, engine and format. A stored keyframe is ignored if this value does not match. */
  readonly stamp: string;
  /** Identifies the inputs before this keyframe. A mismatch means that the branch's history changed. */
  readonly inputs: string;
  readonly text: string;
}

/** Serialized summary of a branch as of its latest persisted keyframe. */
export interface PersistedBranchSummary {
  readonly branch: number;
  readonly event: EventNumber;
  readonly text: string;
}

export interface KeyframeTableChange {
  readonly moments: readonly PersistedKeyframe[];
  readonly facts: readonly PersistedBranchSummary[];
  readonly gone: readonly KeyframeKey[];
}

export type KeyframeKey = readonly [branch: number, event: EventNumber];

export interface KeyframeTable {
  /** Loads each branch's summary and latest keyframe, and the keys of all keyframes. */
  latest(): Promise<Pick<KeyframeTableChange, 'facts'> & { latest: readonly PersistedKeyframe[]; places: readonly KeyframeKey[] }>;
  /** Loads the whole table. Keyframes are in event order within each branch. */
  load(): Promise<Omit<KeyframeTableChange, 'gone'>>;
  write(change: KeyframeTableChange): Promise<void>;
  clear(): Promise<void>;
  close(): void;
}

interface Tables extends DBSchema {
  moments: { key: [number, number]; value: PersistedKeyframe };
  facts: { key: number; value: PersistedBranchSummary };
}

export async function openKeyframeTable(name: string): Promise<KeyframeTable> {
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
      const requests = [
        ...gone.map((key) => tx.objectStore('moments').delete([...key])),
        ...moments.map((moment) => tx.objectStore('moments').put(moment)),
        ...facts.map((fact) => tx.objectStore('facts').put(fact)),
      ];
      await Promise.all([...requests, tx.done]);
    },
    clear: async () => {
      const tx = db.transaction(['moments', 'facts'], 'readwrite', { durability: 'relaxed' });
      await Promise.all([tx.objectStore('moments').clear(), tx.objectStore('facts').clear(), tx.done]);
    },
    close: () => db.close(),
  };
}
