// Preferences and page layout, stored in localStorage. User content is stored by content-store.ts.
import * as v from 'valibot';
import { readLocalState, writeLocal } from './local-storage.ts';

export const CHOICES_KEY = 'synod.choices';
/** Key under which earlier releases stored all of the user's lessons. */
export const LEGACY_LESSONS_KEY = 'synod.lessons';

export const Count = v.pipe(v.number(), v.integer(), v.minValue(0));

/** A position in a run. `branch` and `acts` (the number of user actions) detect whether the run has changed since. */
const Place = v.object({
  session: v.pipe(v.string(), v.maxLength(200)),
  branch: v.pipe(v.number(), v.integer()),
  event: v.pipe(v.number(), v.integer()),
  acts: v.pipe(v.number(), v.integer()),
});
export type Place = v.InferOutput<typeof Place>;

export const LessonAt = v.object({
  stop: Count,
  /** Run position of the current stop, or null if unknown. */
  place: v.nullable(Place),
  /** Position where playback toward the next stop began, after the lesson's own actions. Null if no such playback is in progress. */
  left: v.nullable(Place),
});
export type LessonAt = v.InferOutput<typeof LessonAt>;

const KeptSchema = {
  theme: v.picklist(['system', 'light', 'dark']),
  presenter: v.boolean(),
  drawer: v.nullable(
    v.picklist([
      'lessons',
      'homework',
      'writing',
      'worlds',
      'cluster',
      'network',
      'disks',
      'clients',
      'checks',
      'search',
      'explore',
      'numbers',
      'notes',
      'runs',
      'help',
    ]),
  ),
  /** Panels that the user has closed. */
  closed: v.array(v.picklist(['log', 'events', 'inspector'])),
  /** Content of the panel next to the stage. */
  beside: v.picklist(['log', 'space-time']),
  /** Whether the space-time diagram shows heartbeats and a lane for each client. */
  diagram: v.object({ heartbeats: v.boolean(), clients: v.boolean() }),
  /** Panel sizes in percent, keyed by group and then by panel. */
  layout: v.record(v.string(), v.record(v.string(), v.pipe(v.number(), v.minValue(0), v.maxValue(100)))),
  /** Whether the strip under the stage suggests something to try. */
  hints: v.boolean(),
  /** Whether single-character keyboard shortcuts are enabled. */
  letterKeys: v.boolean(),
  /** Whether the user has been warned that this browser may delete stored runs. */
  warned: v.boolean(),
  /** Whether the run was playing when the page was left. */
  playOnStart: v.boolean(),
  /** ID of the active lesson, or ''. */
  lesson: v.pipe(v.string(), v.maxLength(60)),
  /** Position of the active lesson in its run. */
  lessonAt: v.nullable(LessonAt),
  /** ID of the lesson open in the editor, or ''. */
  writing: v.string(),
  /** Whether the getting-started hint was dismissed. */
  knowsStart: v.boolean(),
};

export type Kept = { -readonly [Name in keyof typeof KeptSchema]: v.InferOutput<(typeof KeptSchema)[Name]> };

/** Validates each field independently and drops the invalid ones. */
export function checkKept(found: unknown): Partial<Kept> {
  if (typeof found !== 'object' || found === null) return {};
  const fits: Record<string, unknown> = {};
  for (const [name, schema] of Object.entries(KeptSchema)) {
    const parsed = v.safeParse(schema, (found as Record<string, unknown>)[name]);
    if (parsed.success) fits[name] = parsed.output;
  }
  return fits as Partial<Kept>;
}

export const readPreferences = (): Partial<Kept> => checkKept(readLocalState(CHOICES_KEY));

const SHARED: readonly (keyof Kept)[] = ['theme', 'diagram', 'hints', 'letterKeys', 'warned', 'knowsStart'];

const pick = (from: Partial<Kept>, names: readonly (keyof Kept)[]): Partial<Kept> =>
  Object.fromEntries(names.filter((name) => name in from).map((name) => [name, from[name]]));

/** The preferences that apply to all tabs and go into backups. The other fields describe one window. */
export const sharedPreferences = (from: Partial<Kept>): Partial<Kept> => pick(from, SHARED);

/** Set `on` to false while UI state changes for a reason other than a user action, as in the projector window. */
export const keeping = { on: true };

/** Writes only the changed fields, so that changes by other tabs survive. */
export function savePreferences(now: Kept, before: Kept): void {
  const changed = (Object.keys(KeptSchema) as (keyof Kept)[]).filter((name) => now[name] !== before[name]);
  if (changed.length === 0 || !keeping.on) return;
  // A position is only valid together with its lesson.
  if (changed.includes('lesson') || changed.includes('lessonAt')) changed.push('lesson', 'lessonAt');
  writeLocal(CHOICES_KEY, { state: { ...readLocalState(CHOICES_KEY), ...pick(now, changed) }, version: 0 });
}
