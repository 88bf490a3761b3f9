// Parses the configuration options of `cluster` and `set`, such as `sync=3ms loss=5% fifo=yes sync.n3=40ms break=reply-early`. Valid ranges
// are defined in core/sim/config.ts.
import type { Micros, NodeId } from '../../base/units.ts';
import { checkField, type Config, type FieldName } from '../sim/config.ts';
import { FIELD_NAMES, FIELDS } from '../sim/fields.ts';
import { readRoundTrip } from '../sim/region-fields.ts';
import { ALL_SWITCHES, type AnySwitch } from '../sim/switches.ts';
import { LineSettings, printMicros, readMicros, readPpm, ParseError, unfit } from './words.ts';

/** The option name of each configurable field. `nodes` has none because it is derived from the node list. */
export const OPTION_NAMES = Object.fromEntries(
  FIELD_NAMES.flatMap((field) => (FIELDS[field].option === undefined ? [] : [[field, FIELDS[field].option]])),
) as Readonly<Record<Exclude<FieldName, 'nodes'>, string>>;

export type Option =
  | { readonly kind: 'field'; readonly field: FieldName; readonly value: number | string | boolean }
  /** Null `micros` resets the node to the cluster's sync time. */
  | { readonly kind: 'node-sync'; readonly node: NodeId; readonly micros: Micros | null }
  | { readonly kind: 'break'; readonly switches: readonly AnySwitch[] };

const ALL = [...Object.values(OPTION_NAMES), 'sync.n1', 'break'].join('=, ');

/** Parses one `name=value` option. */
export function readOption(word: string, nodes: number): Option {
  const at = word.indexOf('=');
  const name = at < 0 ? word : word.slice(0, at);
  const value = at < 0 ? '' : word.slice(at + 1);
  if (at < 0) return unfit(word, `an option with a value: ${ALL}=`);
  if (name === 'break') return { kind: 'break', switches: value.split(',').map(readSwitch) };
  const nodeSync = /^sync\.n(\d+)$/.exec(name);
  if (nodeSync !== null) return readNodeSync(Number(nodeSync[1]), value, nodes);
  const field = FIELD_NAMES.find((f) => f !== 'nodes' && OPTION_NAMES[f] === name);
  if (field === undefined) return unfit(name, `an option: ${ALL}=`);
  if (field === 'roundTrips') rejectConflictingRoundTrips(value);
  return { kind: 'field', field, value: checked(field, word, readValue(field, value)) };
}

function rejectConflictingRoundTrips(list: string): void {
  const settings = new LineSettings();
  for (const word of list.split(',')) {
    const trip = readRoundTrip(word);
    if (trip !== null) settings.once(`round trip between ${[trip.a, trip.b].sort().join(' and ')}`, word, trip.micros);
  }
}

const readSwitch = (word: string): AnySwitch =>
  (ALL_SWITCHES as readonly string[]).includes(word) ? (word as AnySwitch) : unfit(word, `a switch: ${ALL_SWITCHES.join(', ')}`);

function readNodeSync(node: NodeId, value: string, nodes: number): Option {
  if (node < 1 || node > nodes) return unfit(`sync.n${node}`, `a node of n1 to n${nodes}`);
  if (value === 'same') return { kind: 'node-sync', node, micros: null };
  const micros = readMicros(value) ?? unfit(value, 'a time, as 40ms, or “same”');
  checked('syncMicros', value, micros);
  return { kind: 'node-sync', node, micros };
}

function readValue(field: FieldName, value: string): number | string | boolean {
  const spec = FIELDS[field];
  if (spec.type === 'choice' || spec.type === 'text') return value;
  if (spec.type === 'flag')
    return value === 'yes'
      ? true
      : value === 'no'
        ? false
        : unfit(value, `yes or no for ${OPTION_NAMES[field as keyof typeof OPTION_NAMES]}`);
  switch (spec.unit) {
    case 'µs':
      return (value === '0' ? 0 : readMicros(value)) ?? unfit(value, 'a time, as 150us, 3ms or 2s');
    case 'ppm':
      return (value === '0' ? 0 : readPpm(value)) ?? unfit(value, 'a share, as 5% or 300ppm');
    case '%':
      return /^\d{1,3}%?$/.test(value) ? parseInt(value, 10) : unfit(value, 'a share, as 20%');
    case '':
      return /^\d{1,10}$/.test(value) ? Number(value) : unfit(value, 'a whole number');
  }
}

function checked<T extends number | string | boolean>(field: FieldName, word: string, value: T): T {
  const result = checkField(field, value);
  if (result.ok) return value;
  const spec = FIELDS[field];
  const range = spec.type === 'number' ? ` from ${printValue(field, spec.min)} to ${printValue(field, spec.max)}` : '';
  const wanted = spec.type === 'choice' ? spec.choices.join(', ') : spec.type === 'text' ? spec.expected : `a value${range}`;
  throw new ParseError(`“${word}”; expected ${wanted}`);
}

/** Formats a field's value with its unit, in option syntax. */
export function printValue(field: FieldName, value: number | string | boolean): string {
  const spec = FIELDS[field];
  if (typeof value === 'boolean') return value ? 'yes' : 'no';
  if (typeof value === 'string' || spec.type !== 'number') return String(value);
  if (spec.unit === 'µs') return printMicros(value);
  if (spec.unit === 'ppm') return value % 100 === 0 ? `${value / 10_000}%` : `${value}ppm`;
  return `${value}${spec.unit}`;
}

export function withOption(config: Config, option: Option): Config {
  switch (option.kind) {
    case 'field':
      return { ...config, [option.field]: option.value };
    case 'break':
      return { ...config, switches: [...new Set([...config.switches, ...option.switches])] };
    case 'node-sync': {
      const nodeSyncMicros = Array.from({ length: config.nodes }, (_, i) =>
        i === option.node - 1 ? option.micros : (config.nodeSyncMicros[i] ?? null),
      );
      return { ...config, nodeSyncMicros };
    }
  }
}

/** Settings that make a run predictable by hand: no client load, no jitter, and no disk transfer or replay time. */
export const EXACT: Partial<Config> = { clients: 0, jitterMicros: 0, syncJitterPercent: 0, diskKibPerSecond: 0, replayMicros: 0 };
