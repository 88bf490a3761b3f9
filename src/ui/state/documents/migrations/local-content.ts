// Imports the lessons, progress and answers that earlier releases have left in localStorage. They also stay there.
import * as v from 'valibot';
import { jsonChecksum, sameJson } from '../../../../base/index.ts';
import { ANSWERS_ID_PREFIX, listReleasedItems } from '../../../../core/documents/migrations/released-items.ts';
import { applyContentImport, contentKindFromKey, isValidContentItem } from '../../content/content-items.ts';
import { MIGRATED_PREFIX } from '../../content/content-store.ts';
import { listLocalKeys, readLocalJson, readPersistedStoreState, toRecordOrEmpty } from '../../persistence/local-storage.ts';
import { LEGACY_LESSONS_KEY, PREFERENCES_KEY, readPreferences } from '../../persistence/preferences.ts';
import { useUiState } from '../../ui-state.ts';
import type { Conversion, OldData } from './migration.ts';

/** The field of the preferences in which release 5eccacf kept each kind of item. */
const FIELDS_BY_KIND = { progress: 'lessons', position: 'lessonRuns', recall: 'recalled', practice: 'practised' };

/** Releases up to 0.5.0. Followed by a site and the ID of a published lecture. */
const ANSWERS_KEY_PREFIX = 'synod.answers.';

/** The lessons of release 5eccacf ran on engine 4, and could not name an engine. Front matter fits before any of its texts. */
const FRONT_MATTER = '---\nEngine: 4\n---\n\n';

/** An invalid item does not affect the others. */
function readLocalContent(): readonly (readonly [key: string, value: unknown])[] {
  const lessons = Object.values(toRecordOrEmpty(readPersistedStoreState(LEGACY_LESSONS_KEY)['lessons']))
    .map(toRecordOrEmpty)
    .map(({ id, name, text }) => [`lesson/${String(id)}`, { name, text }] as const);
  const preferences = readPersistedStoreState(PREFERENCES_KEY);
  const progress = Object.entries(FIELDS_BY_KIND).flatMap(([kind, field]) =>
    Object.entries(toRecordOrEmpty(preferences[field])).map(([id, value]) => [`${kind}/${id}`, value] as const),
  );
  const answers = listLocalKeys(ANSWERS_KEY_PREFIX).map((key) => {
    const id = ANSWERS_ID_PREFIX + key.slice(ANSWERS_KEY_PREFIX.length);
    return [`progress/${id}`, { stop: 0, answers: readLocalJson(key), done: false }] as const;
  });
  return [...lessons, ...progress, ...answers].filter(([key, value]) => isValidContentItem(key, value));
}

/** An item takes two steps. Releases up to 0.5.0 have taken the first one, and 0.6.0 both, so an item that the user has deleted stays deleted. */
function importItem(items: Map<string, unknown>, key: string, value: unknown): void {
  const name = `legacy-${jsonChecksum([key, value])}`;
  const stepsDone = Number(items.get(MIGRATED_PREFIX + name) ?? items.get(`applied/${name}`) ?? 0);
  if (stepsDone < 1) applyContentImport(items, key, value);
  if (stepsDone < 2 && contentKindFromKey(key) === 'lesson')
    for (const [id, lesson] of listReleasedItems(items, 'lesson'))
      if (lesson.text === toRecordOrEmpty(value)['text']) items.set(`lesson/${id}`, { ...lesson, text: FRONT_MATTER + lesson.text });
  items.set(MIGRATED_PREFIX + name, 2);
}

const LoggedEditSchema = v.object({ writer: v.string(), sequence: v.number(), key: v.string(), before: v.unknown(), after: v.unknown() });

/** The last page of a release may have left edits in the write-ahead log. The content store applies only those that are still valid. */
function applyLoggedEdits(items: Map<string, unknown>): void {
  const edits = listLocalKeys('synod.pending.')
    .map((key) => readLocalJson(key))
    .filter((edit) => v.is(LoggedEditSchema, edit))
    .filter(({ key, before, after }) => [before, after].some((value) => value !== null && !isValidContentItem(key, value)));
  for (const { writer, sequence, key, before, after } of edits.sort((a, b) => a.sequence - b.sequence)) {
    const doneKey = `${MIGRATED_PREFIX}log ${writer}`;
    if (sequence <= Number(items.get(doneKey) ?? 0)) continue;
    if (sameJson(items.get(key) ?? null, before)) items.set(key, after);
    items.set(doneKey, sequence);
  }
}

export function importLocalContent({ items: stored, records }: OldData): Promise<Conversion> {
  if (records !== undefined) return Promise.resolve({ items: new Map() });
  const items = new Map(stored);
  applyLoggedEdits(items);
  for (const [key, value] of readLocalContent()) importItem(items, key, value);
  const { writing } = readPersistedStoreState(LEGACY_LESSONS_KEY);
  if (readPreferences().writing === undefined && typeof writing === 'string') useUiState.setState({ writing });
  return Promise.resolve({ items: new Map([...items].filter(([key, value]) => stored.get(key) !== value)) });
}
