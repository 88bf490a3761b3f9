// Reads the user content that earlier releases kept in localStorage. It is left in place, because a cached copy of such a release may still use it.
import { CHOICE_FIELDS, isValidItem } from './content-items.ts';
import { CHOICES_KEY, LEGACY_LESSONS_KEY } from '../../../ui/state/kept.ts';
import { fieldsOf, readLocalState } from '../../../ui/state/local-storage.ts';

/** Each item is validated separately, so one invalid item does not affect the others. */
export function readLegacyItems(): readonly (readonly [key: string, value: unknown])[] {
  const lessons = Object.values(fieldsOf(readLocalState(LEGACY_LESSONS_KEY)['lessons']))
    .map(fieldsOf)
    .map(({ id, name, text }) => [`lesson/${String(id)}`, { name, text }] as const);
  const choices = readLocalState(CHOICES_KEY);
  const progress = CHOICE_FIELDS.flatMap(([kind, field]) =>
    Object.entries(fieldsOf(choices[field])).map(([id, value]) => [`${kind}/${id}`, value] as const),
  );
  return [...lessons, ...progress].filter(([key, value]) => isValidItem(key, value));
}
