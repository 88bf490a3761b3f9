// The flat configuration of a world, and its validation. `fields.ts` describes each field.
import type { Micros, NodeId } from '../../base/units.ts';
import { refuse, ok, type Result } from '../../base/result.ts';
import { MAX_FIELD_TEXT, type ValueOf } from './field-spec.ts';
import { FIELD_NAMES, FIELDS, type FieldName, type Fields } from './fields.ts';
import { unsafeQuorums } from './quorums.ts';
import { ALL_SWITCHES, switchesOf, type AnySwitch } from './switches.ts';

export type { FieldName };

/** The scalar fields, plus two lists that are validated separately. */
export type Config = { readonly [Name in FieldName]: ValueOf<Fields[Name]> } & {
  /** Per-node overrides of `syncMicros`, indexed by node ID minus 1. Null means no override. */
  readonly nodeSyncMicros: readonly (Micros | null)[];
  readonly switches: readonly AnySwitch[];
};

export type ProtocolName = Config['protocol'];

/** Defaults chosen so that a run is easy to follow. */
export const DEFAULT_CONFIG = {
  ...Object.fromEntries(FIELD_NAMES.map((name) => [name, FIELDS[name].initial])),
  nodeSyncMicros: [],
  switches: [],
} as unknown as Config;

/** Time for a battery-backed cache to make a record durable, without waiting for the disk behind it. */
export const CACHE_MICROS: Micros = 50;

/** Returns the members of a new cluster: IDs 1 to `nodes`. */
export const initialMembers = (nodes: number): readonly NodeId[] => Array.from({ length: nodes }, (_, i) => i + 1);

/** Whether the sync policy sends messages before their records are synced, which violates D2 and D3. */
export const answersEarly = (c: Config): boolean => c.syncPolicy === 'early' || c.syncPolicy === 'background';

/** Whether the configuration is deliberately unsafe: a rule is disabled, replies precede syncs, or quorums do not intersect. */
export const isBroken = (c: Config): boolean => c.switches.length > 0 || answersEarly(c) || unsafeQuorums(c) !== null;

/** Validates one field. The error message names the field, the value found and the value expected. */
export function checkField(field: FieldName, value: unknown): Result<number | string | boolean> {
  const spec = FIELDS[field];
  const found = said(value);
  if (spec.type === 'flag') return typeof value === 'boolean' ? ok(value) : refuse(`${field} is ${found}; expected true or false.`);
  if (spec.type === 'text')
    return typeof value === 'string' && value.length <= MAX_FIELD_TEXT && (value === spec.initial || spec.fits(value))
      ? ok(value)
      : refuse(`${field} is ${found}; expected ${spec.expected}.`);
  if (spec.type === 'choice')
    return typeof value === 'string' && spec.choices.includes(value)
      ? ok(value)
      : refuse(`${field} is ${found}; expected one of ${spec.choices.join(', ')}.`);
  if (typeof value === 'number' && Number.isSafeInteger(value) && value >= spec.min && value <= spec.max) return ok(value);
  return refuse(`${field} is ${found}; expected a whole number from ${spec.min} to ${spec.max}${spec.unit && ` ${spec.unit}`}.`);
}

/** Parses an untrusted configuration. Missing fields get their defaults, and unknown fields are rejected. */
export function checkConfig(found: unknown): Result<Config> {
  if (typeof found !== 'object' || found === null || Array.isArray(found))
    return refuse(`The configuration is ${said(found)}; expected an object.`);
  const config: Record<string, unknown> = { ...DEFAULT_CONFIG };
  for (const [name, value] of Object.entries(found)) {
    const checked = checkAny(name, value);
    if (!checked.ok) return checked;
    config[name] = checked.value;
  }
  return checkWhole(config as unknown as Config);
}

/** Checks that individually valid fields are consistent with each other. */
export function checkWhole(config: Config): Result<Config> {
  const known = switchesOf(config.protocol);
  const foreign = config.switches.find((name) => !known.includes(name));
  return foreign === undefined ? ok(config) : refuse(`“${foreign}”; expected a switch of ${config.protocol}: ${known.join(', ')}.`);
}

function checkAny(name: string, value: unknown): Result<unknown> {
  if (name === 'nodeSyncMicros') return checkNodeSync(value);
  if (name === 'switches') return checkSwitches(value);
  if (!Object.hasOwn(FIELDS, name))
    return refuse(
      `The configuration has a field ${said(name)}; expected one of its ${FIELD_NAMES.length + 2}, such as seed, nodes and election.`,
    );
  return checkField(name as FieldName, value);
}

function checkNodeSync(value: unknown): Result<unknown> {
  const fits = (v: unknown): boolean => v === null || checkField('syncMicros', v).ok;
  if (Array.isArray(value) && value.length <= 99 && value.every(fits)) return ok(value);
  return refuse(`nodeSyncMicros is ${said(value)}; expected a list of sync latencies in µs, or null, one for each node.`);
}

function checkSwitches(value: unknown): Result<unknown> {
  if (Array.isArray(value) && value.every((v) => (ALL_SWITCHES as readonly unknown[]).includes(v))) return ok([...new Set(value)]);
  return refuse(`switches is ${said(value)}; expected a list of ${ALL_SWITCHES.join(', ')}.`);
}

// Limits values quoted in error messages, because the input may be megabytes long.
const MAX_SAID = 80;
function said(found: unknown): string {
  const text = JSON.stringify(found) ?? 'missing';
  return text.length > MAX_SAID ? `${text.slice(0, MAX_SAID)}…` : text;
}
