// Parses the configuration options of `cluster` and `set`, such as `sync=3ms loss=5% fifo=yes sync.n3=40ms break=reply-early`. Valid ranges
// are defined in core/sim/config/config.ts.
import { nodeNameIn, parseNodeName, type Micros, type NodeId, type Notation } from '../../base/index.ts';
import {
  DEFAULT_CONFIG,
  NO_SECONDARY_DELAYS,
  defaultConfigOf,
  validateConfigField,
  type WorldConfig,
  type ConfigFieldName,
} from '../sim/config/config.ts';
import { CONFIG_FIELD_NAMES, CONFIG_FIELDS } from '../sim/config/fields.ts';
import { parseRoundTrip } from '../sim/cluster/regions.ts';
import { allRuleSwitches } from '../sim/config/switches.ts';
import {
  DuplicateSettingGuard,
  printMicros,
  readMicros,
  readPartsPerMillion,
  ParseError,
  throwUnexpectedToken,
} from '../syntax/token-reader.ts';
import { describeExpectedWord } from '../syntax/expected-word.ts';
import { isOldEngine } from '../sim/engines.ts';
import type { AnyRuleSwitch } from '../sim/protocol/protocol-registry.ts';
import { initialNodeCount } from '../../consensus/index.ts';

/** The option name of each configurable field. `nodes` has none because it is derived from the node list. */
export const CONFIG_OPTION_NAMES = Object.fromEntries(
  CONFIG_FIELD_NAMES.flatMap((field) => (CONFIG_FIELDS[field].option === undefined ? [] : [[field, CONFIG_FIELDS[field].option]])),
) as Readonly<Record<Exclude<ConfigFieldName, 'nodes'>, string>>;

export type ConfigOption =
  | { readonly kind: 'field'; readonly field: ConfigFieldName; readonly value: number | string | boolean }
  /** Overrides one node's disk sync latency. Null `micros` restores the cluster-wide value. */
  | { readonly kind: 'node-sync'; readonly node: NodeId; readonly micros: Micros | null }
  | { readonly kind: 'break'; readonly switches: readonly AnyRuleSwitch[] };

const OPTION_NAMES = [...Object.values(CONFIG_OPTION_NAMES), 'break'];
const OPTION_LIST = [...Object.values(CONFIG_OPTION_NAMES), 'sync.n1', 'break'].join('=, ');

/** Parses one `name=value` option. */
export function parseConfigOption(word: string, nodes: number, notation: Notation = {}): ConfigOption {
  const at = word.indexOf('=');
  if (at < 0) return throwUnexpectedToken(word, `an option with a value: ${OPTION_LIST}=`);
  const [name, value] = [word.slice(0, at), word.slice(at + 1)];
  if (name === 'break') return { kind: 'break', switches: value.split(',').map(readSwitch) };
  const nodeSync = /^sync\.(?:n(\d+)|(.+))$/.exec(name);
  const node = nodeSync?.[1] ?? parseNodeName(nodeSync?.[2] ?? '', notation);
  if (node !== null) return readNodeSync(Number(node), value, nodes, notation);
  const field = CONFIG_FIELD_NAMES.find((f) => f !== 'nodes' && CONFIG_OPTION_NAMES[f] === name);
  if (field === undefined) return throwUnexpectedToken(name, describeExpectedWord(name, 'an option', OPTION_NAMES, `${OPTION_LIST}=`));
  if (field === 'roundTrips') rejectConflictingRoundTrips(value);
  return { kind: 'field', field, value: validateValue(field, word, readValue(field, value)) };
}

function rejectConflictingRoundTrips(list: string): void {
  const settings = new DuplicateSettingGuard();
  for (const word of list.split(',')) {
    const trip = parseRoundTrip(word);
    if (trip !== null) settings.once(`round trip between ${[trip.a, trip.b].sort().join(' and ')}`, word, trip.micros);
  }
}

const readSwitch = (word: string): AnyRuleSwitch =>
  (allRuleSwitches() as readonly string[]).includes(word)
    ? (word as AnyRuleSwitch)
    : throwUnexpectedToken(word, describeExpectedWord(word, 'a switch', allRuleSwitches()));

function readNodeSync(node: NodeId, value: string, nodes: number, notation: Notation): ConfigOption {
  const name = (id: NodeId): string => nodeNameIn(notation, id);
  if (node < 1 || node > nodes) return throwUnexpectedToken(`sync.${name(node)}`, `a node from ${name(1)} to ${name(nodes)}`);
  if (value === 'same') return { kind: 'node-sync', node, micros: null };
  const micros = readMicros(value) ?? throwUnexpectedToken(value, 'a time, such as 40ms, or “same”');
  validateValue('syncMicros', value, micros);
  return { kind: 'node-sync', node, micros };
}

function readValue(field: ConfigFieldName, value: string): number | string | boolean {
  const spec = CONFIG_FIELDS[field];
  if (spec.type === 'choice' || spec.type === 'text') return value;
  if (spec.type === 'flag')
    return value === 'yes' || value === 'no' ? value === 'yes' : throwUnexpectedToken(value, `yes or no for ${spec.option}`);
  switch (spec.unit) {
    case 'µs':
      return (value === '0' ? 0 : readMicros(value)) ?? throwUnexpectedToken(value, 'a time, such as 150us, 3ms or 2s');
    case 'ppm':
      return (value === '0' ? 0 : readPartsPerMillion(value)) ?? throwUnexpectedToken(value, 'a percentage, such as 5% or 300ppm');
    case '%':
      return /^\d{1,3}%?$/.test(value) ? parseInt(value, 10) : throwUnexpectedToken(value, 'a percentage, such as 20%');
    case '':
      return /^\d{1,10}$/.test(value) ? Number(value) : throwUnexpectedToken(value, 'a whole number');
  }
}

function validateValue<T extends number | string | boolean>(field: ConfigFieldName, word: string, value: T): T {
  const result = validateConfigField(field, value);
  if (result.ok) return value;
  const spec = CONFIG_FIELDS[field];
  const range = spec.type === 'number' ? ` from ${printOptionValue(field, spec.min)} to ${printOptionValue(field, spec.max)}` : '';
  const expected = spec.type === 'choice' ? spec.choices.join(', ') : spec.type === 'text' ? spec.expected : `a value${range}`;
  throw new ParseError(`“${word}”; expected ${expected}`);
}

/** Formats a field's value with its unit, in option syntax. */
export function printOptionValue(field: ConfigFieldName, value: number | string | boolean): string {
  const spec = CONFIG_FIELDS[field];
  if (typeof value === 'boolean') return value ? 'yes' : 'no';
  if (typeof value === 'string' || spec.type !== 'number') return String(value);
  if (spec.unit === 'µs') return printMicros(value);
  if (spec.unit === 'ppm') return value % 100 === 0 ? `${value / 10_000}%` : `${value}ppm`;
  return `${value}${spec.unit}`;
}

export type ClusterSettings = Partial<WorldConfig> & Pick<WorldConfig, 'nodes' | 'switches' | 'nodeSyncMicros'>;

export function applyConfigOption(config: ClusterSettings, option: ConfigOption): ClusterSettings {
  switch (option.kind) {
    case 'field':
      return { ...config, [option.field]: option.value };
    case 'break':
      return { ...config, switches: [...new Set([...config.switches, ...option.switches])] };
    case 'node-sync': {
      const nodeSyncMicros = Array.from({ length: initialNodeCount({ ...DEFAULT_CONFIG, ...config }) }, (_, i) =>
        i === option.node - 1 ? option.micros : (config.nodeSyncMicros[i] ?? null),
      );
      return { ...config, nodeSyncMicros };
    }
  }
}

/** Returns the values of the options that a scenario omits. */
export const scenarioDefaultsOf = (engine: number | null): WorldConfig =>
  engine !== null && isOldEngine(engine) ? defaultConfigOf(engine) : DEFAULT_CONFIG;

/** Settings that make a run predictable by hand: no client load, no jitter, and no disk transfer or replay time. */
export const EXACT_TIMING_CONFIG: Partial<WorldConfig> = {
  clients: 0,
  jitterMicros: 0,
  syncJitterPercent: 0,
  ...NO_SECONDARY_DELAYS,
};
