// Validates requests from the page before a handler runs, so handlers can rely on their types. Inputs are validated by the journal's
// schema.
import * as v from 'valibot';
import type { Result } from '../../base/result.ts';
import { eventNumberSchema, microsSchema, nodeSchema } from '../../core/trace/value-schemas.ts';
import {
  annotationsSchema,
  bookmarkSchema,
  validateWithSchema,
  configSchema,
  inputSchema,
  journalEntrySchema,
} from '../../core/trace/schema.ts';
import type { EngineRequest } from './protocol.ts';

const REQUEST_LIMITS = { text: 2_000, scenario: 200_000, trace: 100_000_000, count: 2_000, slots: 512, journal: 10_000 } as const;

const integer = (min: number, max: number) => v.pipe(v.number(), v.safeInteger(), v.minValue(min), v.maxValue(max));
const text = (max: number) => v.pipe(v.string(), v.maxLength(max));
const speed = v.pipe(v.number(), v.minValue(0.0001), v.maxValue(100_000));
const slot = integer(1, 1_000_000_000);
const branch = integer(0, 1_000_000_000);
const count = integer(1, REQUEST_LIMITS.count);
const withoutFields = <T extends string>(type: T) => v.object({ type: v.literal(type) });

const filter = v.object({
  text: text(REQUEST_LIMITS.text),
  topics: v.pipe(v.array(text(40)), v.maxLength(40)),
  actor: integer(0, 100_000),
  notableOnly: v.boolean(),
});

const requestSchema = v.variant('type', [
  v.object({
    type: v.literal('start'),
    fallback: v.object({
      title: text(REQUEST_LIMITS.text),
      scenario: text(REQUEST_LIMITS.scenario),
      trace: v.optional(
        v.object({ name: text(REQUEST_LIMITS.text), text: text(REQUEST_LIMITS.trace), event: v.nullable(eventNumberSchema) }),
      ),
    }),
    powerFailure: v.boolean(),
    home: v.optional(text(REQUEST_LIMITS.text)),
    wanted: v.optional(v.nullable(text(REQUEST_LIMITS.text))),
    wantedAt: v.optional(v.number()),
    fresh: v.optional(v.boolean()),
    left: v.optional(v.pipe(v.array(text(40)), v.maxLength(100))),
    take: v.optional(v.boolean()),
    look: v.optional(v.boolean()),
    shown: v.optional(v.nullable(v.object({ session: text(100), branch, at: microsSchema }))),
  }),
  withoutFields('move-run'),
  v.object({
    type: v.literal('choose-engine'),
    scenarios: v.pipe(v.array(text(REQUEST_LIMITS.scenario)), v.maxLength(REQUEST_LIMITS.count)),
  }),
  withoutFields('stop-opening'),
  withoutFields('runs'),
  v.object({ type: v.literal('open-run'), run: text(REQUEST_LIMITS.text) }),
  v.object({
    type: v.literal('rename-run'),
    run: text(REQUEST_LIMITS.text),
    title: v.pipe(annotationsSchema.entries.title, v.minLength(1)),
  }),
  v.object({ type: v.literal('remove-run'), run: text(REQUEST_LIMITS.text) }),
  v.object({ type: v.literal('save-run'), run: text(REQUEST_LIMITS.text) }),
  v.object({ type: v.literal('open-scenario'), title: text(REQUEST_LIMITS.text), scenario: text(REQUEST_LIMITS.scenario) }),
  v.object({ type: v.literal('open-config'), title: text(REQUEST_LIMITS.text), config: configSchema, at: v.optional(microsSchema) }),
  v.object({ type: v.literal('open-trace'), name: text(REQUEST_LIMITS.text), text: text(REQUEST_LIMITS.trace) }),
  withoutFields('save'),
  withoutFields('link'),
  v.object({
    type: v.literal('play'),
    speed,
    toTip: v.optional(v.boolean()),
    until: v.optional(eventNumberSchema),
    mayStand: v.optional(v.boolean()),
  }),
  withoutFields('pause'),
  v.object({ type: v.literal('speed'), speed }),
  v.object({
    type: v.literal('step'),
    unit: v.picklist(['event', 'message', 'commit', 'phase', 'landmark']),
    direction: v.picklist([1, -1]),
  }),
  v.object({ type: v.literal('seek'), event: eventNumberSchema, at: v.optional(microsSchema) }),
  v.object({ type: v.literal('seek-time'), at: microsSchema }),
  v.object({
    type: v.literal('run-until'),
    condition: text(REQUEST_LIMITS.text),
    speed: v.nullable(speed),
    from: v.optional(eventNumberSchema),
  }),
  v.object({ type: v.literal('holds'), condition: text(REQUEST_LIMITS.text) }),
  v.object({ type: v.literal('input'), input: inputSchema, joined: v.optional(v.boolean()) }),
  v.object({ type: v.literal('view'), firstSlot: v.nullable(slot), slots: integer(1, REQUEST_LIMITS.slots) }),
  v.object({ type: v.literal('events'), from: eventNumberSchema, count }),
  v.object({ type: v.literal('find-events'), filter, before: v.nullable(eventNumberSchema), limit: count }),
  v.object({ type: v.literal('slot-detail'), slot }),
  v.object({ type: v.literal('stored-rows'), node: nodeSchema, from: integer(0, 1_000_000_000), count }),
  v.object({ type: v.literal('recovery'), node: nodeSchema, event: eventNumberSchema, from: integer(0, 1_000_000_000), count }),
  v.object({ type: v.literal('space-time'), from: microsSchema, to: microsSchema, about: microsSchema, heartbeats: v.boolean() }),
  v.object({ type: v.literal('past-flight'), flight: integer(0, 1_000_000_000), sentBy: eventNumberSchema }),
  v.object({ type: v.literal('switch-branch'), branch }),
  v.object({ type: v.literal('rename-branch'), branch, name: text(REQUEST_LIMITS.text) }),
  v.object({ type: v.literal('remove-branch'), branch }),
  withoutFields('restore-branches'),
  v.object({ type: v.literal('compare-branches'), branches: v.strictTuple([branch, branch]) }),
  withoutFields('stop-comparing'),
  v.object({
    type: v.literal('add-branch'),
    branch,
    event: eventNumberSchema,
    name: text(REQUEST_LIMITS.text),
    journal: v.pipe(v.array(journalEntrySchema), v.maxLength(REQUEST_LIMITS.journal)),
    tip: eventNumberSchema,
  }),
  withoutFields('undo'),
  v.object({
    type: v.literal('about'),
    title: v.pipe(annotationsSchema.entries.title, v.minLength(1)),
    author: annotationsSchema.entries.author,
    notes: annotationsSchema.entries.notes,
  }),
  v.object({ type: v.literal('put-bookmark'), bookmark: bookmarkSchema }),
  v.object({ type: v.literal('remove-bookmark'), branch, event: eventNumberSchema }),
  withoutFields('check-history'),
  withoutFields('trend'),
  v.object({ type: v.literal('assignment'), title: bookmarkSchema.entries.title, text: bookmarkSchema.entries.text }),
  v.object({
    type: v.literal('goals'),
    goals: v.pipe(v.array(text(REQUEST_LIMITS.text)), v.maxLength(100)),
    from: eventNumberSchema,
    by: v.nullable(microsSchema),
  }),
  withoutFields('digest'),
  withoutFields('painted'),
]);

/** The dotted path of every field, at any depth. */
type FieldPaths<T> = T extends readonly (infer Item)[]
  ? FieldPaths<Item>
  : T extends number | string | boolean | null | undefined
    ? never
    : { [Key in keyof T & string]-?: Key | `${Key}.${FieldPaths<T[Key]>}` }[keyof T & string];
type RequestFields<Request> = Request extends { readonly type: string } ? `${Request['type']}: ${FieldPaths<Request>}` : never;

/** Valibot strips the fields that a schema omits, so the type checker requires a schema for every field of every request. */
type UnvalidatedField = Exclude<RequestFields<EngineRequest>, RequestFields<v.InferOutput<typeof requestSchema>>>;
requestSchema satisfies Record<UnvalidatedField, 'add this field to the schema'>;

/** Returns the validated request, or an error naming the invalid field, its value and the expected value. */
export function checkRequest(message: unknown): Result<EngineRequest> {
  return validateWithSchema(requestSchema as v.GenericSchema<unknown, EngineRequest>, 'The request', message);
}
