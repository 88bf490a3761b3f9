// A small record that a run was started, used to distinguish a lost store from an unused store. It lives in the Cache API, which the
// browser stores separately from IndexedDB and files, and holds only the session ID and title.
import * as v from 'valibot';
import { parseJsonWithSchema, titleSchema } from '../../core/trace/schema.ts';
import { storageSessionIdSchema } from './store-layout.ts';

const schema = v.strictObject({ session: storageSessionIdSchema, title: titleSchema });
export type RunPresenceData = v.InferOutput<typeof schema>;

export interface RunPresenceMarker {
  /** Returns null if the stored data is missing or invalid. */
  read(): Promise<RunPresenceData | null>;
  write(marked: RunPresenceData): Promise<void>;
}

/** Returns null if the Cache API is unavailable, as in an insecure context. */
export function openRunPresenceMarker(name: string): RunPresenceMarker | null {
  if (typeof caches === 'undefined') return null;
  const key = `/${encodeURIComponent(name)}`;
  return {
    read: async () => {
      const found = await (await caches.open(name)).match(key);
      if (found === undefined) return null;
      const checked = parseJsonWithSchema(schema, 'marker', await found.text());
      return checked.ok ? checked.value : null;
    },
    write: async (marked) => (await caches.open(name)).put(key, new Response(JSON.stringify(marked))),
  };
}
