// Preferences and the page's layout, kept in localStorage. User content is stored by content-store.ts.
import * as v from 'valibot';
import { readLocalState, writeLocal } from './local-storage.ts';

export const CHOICES_KEY = 'synod.choices';
/** Earlier releases kept all of the user's lessons under this key. */
export const LEGACY_LESSONS_KEY = 'synod.lessons';

export const Count = v.pipe(v.number(), v.integer(), v.minValue(0));

/** A moment of a run, with what tells that the run is still the same: a person’s acts in it, and the branch. */
const Place = v.object({
  session: v.pipe(v.string(), v.maxLength(200)),
  branch: v.pipe(v.number(), v.integer()),
  event: v.pipe(v.number(), v.integer()),
  acts: v.pipe(v.number(), v.integer()),
});
export type Place = v.InferOutput<typeof Place>;

export const LessonAt = v.object({
  stop: Count,
  /** Of the stop. Null: not known. */
  place: v.nullable(Place),
  /** Where the way to the next stop began, after the lesson’s own acts. Null: none is under way. */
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
  /** Panels that the person has closed. */
  closed: v.array(v.picklist(['log', 'events', 'inspector'])),
  /** What the panel beside the stage shows. */
  beside: v.picklist(['log', 'space-time']),
  /** What the space–time diagram shows beside messages: heartbeats, a lane for each client. */
  diagram: v.object({ heartbeats: v.boolean(), clients: v.boolean() }),
  /** Sizes of panels in per cent, by group, by panel. */
  layout: v.record(v.string(), v.record(v.string(), v.pipe(v.number(), v.minValue(0), v.maxValue(100)))),
  /** Whether the strip under the stage suggests something to try. */
  hints: v.boolean(),
  /** Whether letters, digits and signs alone are keys of the page. */
  letterKeys: v.boolean(),
  /** Whether the person has been told that this browser may delete runs. */
  warned: v.boolean(),
  /** Whether the run was playing when the page was left. */
  playOnStart: v.boolean(),
  /** The lesson under way, or ''. */
  lesson: v.pipe(v.string(), v.maxLength(60)),
  /** Where it stands in its run. */
  lessonAt: v.nullable(LessonAt),
  /** The lesson in the editor, or ''. */
  writing: v.string(),
  /** Whether the line that says where a beginner starts was put away. */
  knowsStart: v.boolean(),
};

export type Kept = { -readonly [Name in keyof typeof KeptSchema]: v.InferOutput<(typeof KeptSchema)[Name]> };

/** The fields that fit; the others are left out, each by itself. */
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

/** Off while the choices change for a reason other than the user's action, as they do in the projector's window. */
export const keeping = { on: true };

/** Writes only the changed fields, so that changes by other tabs survive. */
export function savePreferences(now: Kept, before: Kept): void {
  const changed = (Object.keys(KeptSchema) as (keyof Kept)[]).filter((name) => now[name] !== before[name]);
  if (changed.length === 0 || !keeping.on) return;
  // A position is only valid together with its lesson.
  if (changed.includes('lesson') || changed.includes('lessonAt')) changed.push('lesson', 'lessonAt');
  writeLocal(CHOICES_KEY, { state: { ...readLocalState(CHOICES_KEY), ...pick(now, changed) }, version: 0 });
}
