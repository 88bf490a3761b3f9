// Preferences and page layout, stored in localStorage. User content is stored by content-store.ts.
import * as v from 'valibot';
import type { BoardView } from '../../../core/history/run-annotations.ts';
import { readPersistedStoreState, writeLocalJson } from './local-storage.ts';
import type { DrawerName } from '../feature-registry.ts';

export const PREFERENCES_KEY = 'synod.choices';
/** Key under which earlier releases stored all of the user's lessons. */
export const LEGACY_LESSONS_KEY = 'synod.lessons';

export const CountSchema = v.pipe(v.number(), v.integer(), v.minValue(0));

/** A position in a run. `branch` and `acts` (the number of user actions) detect whether the run has changed since. */
const RunPosition = v.object({
  session: v.pipe(v.string(), v.maxLength(200)),
  branch: v.pipe(v.number(), v.integer()),
  event: v.pipe(v.number(), v.integer()),
  acts: v.pipe(v.number(), v.integer()),
  /** Set in the continuation of a read-only old run. `event` then counts the events of the original. */
  isContinued: v.optional(v.boolean()),
});
export type RunPosition = v.InferOutput<typeof RunPosition>;

export const LessonPosition = v.object({
  stop: CountSchema,
  /** Position in the run of the current lesson step, or null if unknown. */
  place: v.nullable(RunPosition),
  /** Position where playback toward the next lesson step began, after the lesson's scripted actions. Null if there is no such playback. */
  left: v.nullable(RunPosition),
});
export type LessonPosition = v.InferOutput<typeof LessonPosition>;

const PreferencesSchema = {
  theme: v.picklist(['system', 'light', 'dark']),
  /** The user's notation in the syntax of `parseNotation`, or ''. */
  notation: v.pipe(v.string(), v.maxLength(400)),
  presenter: v.boolean(),
  /** The guided view, or the full set of panels. */
  view: v.picklist(['guided', 'panels']),
  /** The board's content, unless a lesson or bookmark chooses it. Only the records outlast a reload, because their switch shows the way back. */
  boardView: v.custom<BoardView>((view) => view === 'records'),
  /** Session ID of the run in which the user last selected a view. That run does not return to its default view after a reload. */
  viewSelectedIn: v.nullable(v.string()),
  /** Name of the open drawer, or null. app/features.ts checks that a drawer of this name exists. */
  drawer: v.nullable(v.custom<DrawerName>((name) => typeof name === 'string')),
  /** Panels that the user has closed. */
  closed: v.array(v.picklist(['log', 'events', 'inspector'])),
  /** Content of the panel next to the cluster diagram. */
  beside: v.picklist(['log', 'space-time']),
  /** Whether the space-time diagram shows heartbeats and a lane for each client. */
  diagram: v.object({ heartbeats: v.boolean(), clients: v.boolean() }),
  /** Panel sizes in percent, keyed by group and then by panel. */
  layout: v.record(v.string(), v.record(v.string(), v.pipe(v.number(), v.minValue(0), v.maxValue(100)))),
  /** Whether the status bar below the cluster diagram suggests a next action. */
  hints: v.boolean(),
  /** Whether single-character keyboard shortcuts are enabled. */
  letterKeys: v.boolean(),
  /** Whether the user has been warned that this browser may delete stored runs. */
  warned: v.boolean(),
  /** Whether the run was playing when the page was left. */
  playOnStart: v.boolean(),
  /** ID of the active lesson, or ''. */
  lesson: v.pipe(v.string(), v.maxLength(60)),
  /** How far the active lesson has progressed in its simulation run. */
  lessonAt: v.nullable(LessonPosition),
  /** ID of the lesson open in the editor, or ''. */
  writing: v.string(),
  /** Whether the getting-started hint was dismissed. */
  knowsStart: v.boolean(),
  /** The URL of the user's published course, or ''. Links that are copied on a local address lead there. */
  courseAddress: v.union([v.literal(''), v.pipe(v.string(), v.regex(/^https?:\/\//), v.url())]),
};

export type StoredPreferences = { -readonly [Name in keyof typeof PreferencesSchema]: v.InferOutput<(typeof PreferencesSchema)[Name]> };

/** Validates each field independently and drops the invalid ones. */
export function parsePreferences(stored: unknown): Partial<StoredPreferences> {
  if (typeof stored !== 'object' || stored === null) return {};
  const valid: Record<string, unknown> = {};
  for (const [name, schema] of Object.entries(PreferencesSchema)) {
    const parsed = v.safeParse(schema, (stored as Record<string, unknown>)[name]);
    if (parsed.success) valid[name] = parsed.output;
  }
  return valid as Partial<StoredPreferences>;
}

export const readPreferences = (): Partial<StoredPreferences> => parsePreferences(readPersistedStoreState(PREFERENCES_KEY));

/** A first visit starts in the guided view. Users of earlier releases have preferences without a view, and keep the panels. */
export const defaultView = (stored: Partial<StoredPreferences>): StoredPreferences['view'] =>
  Object.keys(stored).length === 0 ? 'guided' : 'panels';

const SHARED_FIELDS: readonly (keyof StoredPreferences)[] = [
  'theme',
  'notation',
  'diagram',
  'hints',
  'letterKeys',
  'warned',
  'knowsStart',
  'courseAddress',
];

const pick = (from: Partial<StoredPreferences>, names: readonly (keyof StoredPreferences)[]): Partial<StoredPreferences> =>
  Object.fromEntries(names.filter((name) => name in from).map((name) => [name, from[name]]));

/** The preferences that apply to all tabs and go into backups. The other fields describe one window. */
export const pickCrossTabPreferences = (from: Partial<StoredPreferences>): Partial<StoredPreferences> => pick(from, SHARED_FIELDS);

/** Set `on` to false while UI state changes for a reason other than a user action, as in the projector window. */
export const preferenceAutosave = { on: true };

/** Writes only the changed fields, so that changes by other tabs survive. */
export function savePreferences(now: StoredPreferences, before: StoredPreferences): void {
  const changed = (Object.keys(PreferencesSchema) as (keyof StoredPreferences)[]).filter((name) => now[name] !== before[name]);
  if (changed.length === 0 || !preferenceAutosave.on) return;
  // Save `lesson` and `lessonAt` together, because a position is valid only for its own lesson.
  if (changed.includes('lesson') || changed.includes('lessonAt')) changed.push('lesson', 'lessonAt');
  writeLocalJson(PREFERENCES_KEY, {
    state: { view: now.view, ...readPersistedStoreState(PREFERENCES_KEY), ...pick(now, changed) },
    version: 0,
  });
}
