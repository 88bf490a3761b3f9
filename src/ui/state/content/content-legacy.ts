// Reads the user content that earlier releases kept in localStorage. It is left in place, because a cached copy of such a release may still
// use it.
import { CONTENT_STATE_FIELDS, isValidContentItem } from './content-items.ts';
import { PREFERENCES_KEY, LEGACY_LESSONS_KEY } from '../preferences.ts';
import { toRecordOrEmpty, readPersistedStoreState } from '../local-storage.ts';

/** Each item is validated separately, so one invalid item does not affect the others. */
export function readLegacyUserContent(): readonly (readonly [key: string, value: unknown])[] {
  const lessons = Object.values(toRecordOrEmpty(readPersistedStoreState(LEGACY_LESSONS_KEY)['lessons']))
    .map(toRecordOrEmpty)
    .map(({ id, name, text }) => [`lesson/${String(id)}`, { name, text }] as const);
  const choices = readPersistedStoreState(PREFERENCES_KEY);
  const progress = CONTENT_STATE_FIELDS.flatMap(([kind, field]) =>
    Object.entries(toRecordOrEmpty(choices[field])).map(([id, value]) => [`${kind}/${id}`, value] as const),
  );
  return [...lessons, ...progress].filter(([key, value]) => isValidContentItem(key, value));
}
