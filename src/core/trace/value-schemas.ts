// Bounded schemas for the values in untrusted run data. `schema.ts` and each protocol's record format are built from them.
import * as v from 'valibot';
import type { EventNumber, Micros, NodeId } from '../../base/index.ts';
import type { Entry, Operation } from '../../consensus/index.ts';

/** Upper bounds for stored and imported run data. */
export const RUN_DATA_LIMITS = {
  /** Maximum nodes in a world, including added nodes. */
  nodes: 15,
  /** About three years of virtual time. */
  micros: 100_000_000_000_000,
  events: 1_000_000_000_000,
  lsn: 1_000_000_000_000,
  slot: 1_000_000_000,
  round: 1_000_000_000,
  session: 10_000_000_000,
  /** Maximum sessions per client on imported disks. Far below the session ID limit, so that new sessions get valid IDs. */
  sessionsUsed: 1_000_000,
  key: 64,
  value: 1_024,
  commandsInEntry: 1_024,
  /** Maximum number of keys, and of sessions, in a checkpoint. */
  itemsOfCheckpoint: 100_000,
  bytes: 10_000_000_000,
  /** Maximum number of slots between a configuration entry and the slot where it takes effect. */
  after: 1_024,
  branches: 1_000,
  inputs: 1_000_000,
  rowsOfDisk: 5_000_000,
} as const;

export const integerSchema = (min: number, max: number): v.GenericSchema<number> =>
  v.pipe(v.number(), v.safeInteger(), v.minValue(min), v.maxValue(max));
export const boundedStringSchema = (max: number): v.GenericSchema<string> => v.pipe(v.string(), v.maxLength(max));
export const boundedArraySchema = <T>(item: v.GenericSchema<unknown, T>, max: number): v.GenericSchema<unknown[], T[]> =>
  v.pipe(v.array(item), v.maxLength(max));

export const nodeIdSchema: v.GenericSchema<number, NodeId> = integerSchema(1, RUN_DATA_LIMITS.nodes);
export const memberIdsSchema = v.pipe(v.array(nodeIdSchema), v.minLength(1), v.maxLength(RUN_DATA_LIMITS.nodes));
export const microsSchema: v.GenericSchema<number, Micros> = integerSchema(0, RUN_DATA_LIMITS.micros);
export const eventNumberSchema: v.GenericSchema<number, EventNumber> = integerSchema(0, RUN_DATA_LIMITS.events);
/** A position in the log, or 0 for none. */
export const logIndexSchema = integerSchema(0, RUN_DATA_LIMITS.slot);
export const slotSchema = integerSchema(1, RUN_DATA_LIMITS.slot);
export const ballotRoundSchema = integerSchema(0, RUN_DATA_LIMITS.round);
export const digestSchema = integerSchema(0, Number.MAX_SAFE_INTEGER);
export const bytesSchema = integerSchema(0, RUN_DATA_LIMITS.bytes);

const key = v.pipe(v.string(), v.minLength(1), v.maxLength(RUN_DATA_LIMITS.key));
const value = boundedStringSchema(RUN_DATA_LIMITS.value);
const version = integerSchema(0, RUN_DATA_LIMITS.slot);
const session = integerSchema(0, RUN_DATA_LIMITS.session);
const sequence = integerSchema(1, RUN_DATA_LIMITS.slot);

export const kvOperationSchema: v.GenericSchema<unknown, Operation> = v.variant('op', [
  v.strictObject({ op: v.literal('put'), key, value }),
  v.strictObject({ op: v.literal('get'), key }),
  v.strictObject({ op: v.literal('delete'), key }),
  v.strictObject({ op: v.literal('cas'), key, expect: version, value }),
]);

const command = v.strictObject({ session, sequence, operation: kvOperationSchema });

export const logEntrySchema: v.GenericSchema<unknown, Entry> = v.variant('type', [
  v.strictObject({ type: v.literal('noop') }),
  v.strictObject({
    type: v.literal('commands'),
    commands: v.pipe(v.array(command), v.minLength(1), v.maxLength(RUN_DATA_LIMITS.commandsInEntry)),
  }),
  v.strictObject({
    type: v.literal('configuration'),
    members: memberIdsSchema,
    after: integerSchema(0, RUN_DATA_LIMITS.after),
    old: v.exactOptional(memberIdsSchema),
  }),
]);

const result = v.strictObject({ version, value: v.exactOptional(value), ok: v.exactOptional(v.boolean()) });

export const machineStateSchema = v.strictObject({
  items: boundedArraySchema(v.strictTuple([key, v.nullable(value), version]), RUN_DATA_LIMITS.itemsOfCheckpoint),
  sessions: boundedArraySchema(v.strictTuple([session, sequence, result]), RUN_DATA_LIMITS.itemsOfCheckpoint),
});
