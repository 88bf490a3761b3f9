// A small marker that records that a run was started, to distinguish a lost store from an unused store. It lives in the Cache API, which
// the browser stores separately from IndexedDB and files, and holds only the session ID and title.
import * as v from 'valibot';
import { checkJson, titleSchema } from '../../core/trace/schema.ts';
import { sessionSchema } from './stored.ts';

export interface Marked {
  readonly session: string;
  readonly title: string;
}

export interface Marker {
  /** Returns null if there is no valid marker. */
  read(): Promise<Marked | null>;
  write(marked: Marked): Promise<void>;
}

const schema: v.GenericSchema<unknown, Marked> = v.strictObject({ session: sessionSchema, title: titleSchema });

/** Returns null if the Cache API is unavailable, as in an insecure context. */
export function openMarker(name: string): Marker | null {
  if (typeof caches === 'undefined') return null;
  const key = `/${encodeURIComponent(name)}`;
  return {
    read: async () => {
      const found = await (await caches.open(name)).match(key);
      if (found === undefined) return null;
      const checked = checkJson(schema, 'marker', await found.text());
      return checked.ok ? checked.value : null;
    },
    write: async (marked) => (await caches.open(name)).put(key, new Response(JSON.stringify(marked))),
  };
}

/** Returns an in-memory marker for tests. */
export function makeMemoryMarker(): Marker & { marked: Marked | null } {
  const marker: Marker & { marked: Marked | null } = {
    marked: null,
    read: () => Promise.resolve(marker.marked),
    write: async (marked) => {
      marker.marked = marked;
    },
  };
  return marker;
}
