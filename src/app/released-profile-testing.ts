// Fills the fake browser storage with the profile that e2e/releases/record-release.spec.ts has recorded in a release.
import { readFileSync } from 'node:fs';
import { openDB } from 'idb';

/** Playwright's storage state. It encodes a record that JSON cannot represent, such as one with an undefined field. */
interface RecordedOrigin {
  readonly localStorage: readonly { readonly name: string; readonly value: string }[];
  readonly indexedDB: readonly {
    readonly name: string;
    readonly stores: readonly {
      readonly name: string;
      readonly keyPath?: string;
      readonly keyPathArray?: string[];
      readonly indexes: readonly { readonly name: string; readonly keyPath: string }[];
      readonly records: readonly { readonly value?: unknown; readonly valueEncoded?: unknown }[];
    }[];
  }[];
}

/** An object is `o` followed by its keys and values, and undefined is the only other encoded value in the profiles. */
function decode(encoded: unknown): unknown {
  if (!Array.isArray(encoded)) return typeof encoded === 'object' ? undefined : encoded;
  return Object.fromEntries(encoded.flatMap((key, i) => (i % 2 === 1 ? [[key, decode(encoded[i + 1])]] : [])));
}

/** Loads localStorage, and the databases whose names pass the filter. By default, it omits the keyframes, which a replay rebuilds. */
export async function loadReleasedProfile(release: string, filter = (name: string): boolean => !name.endsWith(' moments')): Promise<void> {
  const { origins } = JSON.parse(readFileSync(`e2e/releases/testdata/${release}/profile.json`, 'utf8')) as { origins: [RecordedOrigin] };
  for (const { name, value } of origins[0].localStorage) localStorage.setItem(name, value);
  for (const { name, stores } of origins[0].indexedDB.filter((database) => filter(database.name))) {
    const db = await openDB(name, 1, {
      upgrade(fresh) {
        for (const { name: table, keyPath, keyPathArray, indexes, records } of stores) {
          const store = fresh.createObjectStore(table, { keyPath: keyPath ?? keyPathArray! });
          for (const index of indexes) store.createIndex(index.name, index.keyPath);
          for (const { value, valueEncoded } of records) void store.put(value ?? decode(valueEncoded));
        }
      },
    });
    db.close();
  }
}
