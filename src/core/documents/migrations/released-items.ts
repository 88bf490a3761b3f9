// The content items in which releases 0.3.0 to 0.6.0 recorded where a run, a lecture or a lesson came from. These schemas never change.
import * as v from 'valibot';
import { CopySchema, type Copy } from '../copy.ts';

export type Items = ReadonlyMap<string, unknown>;

/** The published item of which a lesson or a run is a copy. `version` is a checksum of its text, or '' if that text is unknown. */
const OriginSchema = v.object({ site: v.string(), item: v.string(), version: v.string() });

const SCHEMAS = {
  /** Keyed by run. `trace` is the published text, or ''. */
  origin: v.object({ ...OriginSchema.entries, trace: v.string() }),
  /** Keyed by run. A preview, a graded submission and a run that has been continued on a later engine have only a site. */
  source: v.object({
    site: v.string(),
    /** `version` is the document's checksum, and `base` its trace or ''. released-start.ts explains `work`. */
    file: v.optional(
      v.object({
        kind: v.picklist(['run', 'assignment', 'submission']),
        version: v.string(),
        work: v.string(),
        subject: v.string(),
        base: v.string(),
      }),
    ),
    /** Set on a new attempt at an assignment whose file is unknown. */
    isAttempt: v.optional(v.boolean()),
    /** The run from which “Break this line” derived this one. */
    original: v.optional(v.string()),
  }),
  lesson: v.object({
    name: v.string(),
    text: v.string(),
    /** The text came from a file, a link or a course, and has not been edited since. */
    imported: v.optional(v.boolean()),
    /** `correction` marks the version that an update has replaced. */
    copy: v.optional(v.picklist(['conflict', 'backup', 'file', 'correction'])),
    created: v.optional(v.number()),
    origin: v.optional(OriginSchema),
  }),
  /** `file` is the checksum of a received lecture. */
  lecture: v.object({ site: v.string(), title: v.string(), parts: v.array(v.string()), file: v.optional(v.string()) }),
  progress: v.object({ answers: v.record(v.string(), v.number()), done: v.boolean() }),
};

export type ReleasedItem<Kind extends keyof typeof SCHEMAS> = v.InferOutput<(typeof SCHEMAS)[Kind]>;

export function findReleasedItem<Kind extends keyof typeof SCHEMAS>(items: Items, kind: Kind, id: string): ReleasedItem<Kind> | undefined {
  const item = items.get(`${kind}/${id}`);
  return v.is(SCHEMAS[kind], item) ? item : undefined;
}

export const listReleasedItems = <Kind extends keyof typeof SCHEMAS>(items: Items, kind: Kind): [id: string, item: ReleasedItem<Kind>][] =>
  [...items].flatMap(([key, item]) =>
    key.startsWith(`${kind}/`) && v.is(SCHEMAS[kind], item) ? [[key.slice(kind.length + 1), item]] : [],
  );

export function findCopyIn(items: Items, id: string): Copy | undefined {
  const copy = items.get(`copy/${id}`);
  return v.is(CopySchema, copy) ? copy : undefined;
}

/** Followed by the ID of a run, or by a site and the ID of its course's item. */
export const ANSWERS_ID_PREFIX = 'lecture:';

/** Lists the keys of the valid items that have no meaning after the conversion. */
export const listReplacedKeys = (items: Items): readonly string[] => [
  ...(['origin', 'source'] as const).flatMap((kind) => listReleasedItems(items, kind).map(([id]) => `${kind}/${id}`)),
  ...listReleasedItems(items, 'progress').flatMap(([id]) => (id.startsWith(ANSWERS_ID_PREFIX) ? [`progress/${id}`] : [])),
];

/** What a release has recorded about one run. */
export interface RunRecords {
  readonly origin: ReleasedItem<'origin'> | undefined;
  readonly source: ReleasedItem<'source'> | undefined;
  readonly answers: Readonly<Record<string, number>>;
}

/** A copy of a file could become the copy of a course's item, and then had later answers under that item. */
export function readRunRecords(items: Items, run: string): RunRecords {
  const origin = findReleasedItem(items, 'origin', run);
  const answersOf = (id: string): RunRecords['answers'] | undefined => findReleasedItem(items, 'progress', ANSWERS_ID_PREFIX + id)?.answers;
  const answers = { ...answersOf(run), ...(origin && answersOf(origin.site + origin.item)) };
  return { origin, source: findReleasedItem(items, 'source', run), answers };
}
