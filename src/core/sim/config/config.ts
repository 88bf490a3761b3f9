// The flat configuration of a world, and its validation. `fields.ts` describes each field.
import { errorResult, ok, truncateText, type Micros, type NodeId, type Result } from '../../../base/index.ts';
import { MAX_TEXT_FIELD_LENGTH, type FieldValueOf } from './field-spec.ts';
import { CONFIG_FIELD_NAMES, CONFIG_FIELDS, type ConfigFieldName, type ConfigFieldTable } from './fields.ts';
import { allRuleSwitches, ruleSwitchesOf, storedSwitchesOf, unsupportedSwitchError } from './switches.ts';
import { ENGINE_VERSION, isOldEngine, KNOWN_ENGINES } from '../engines.ts';
import type { AnyRuleSwitch } from '../protocol/protocol-registry.ts';
import { initialNodeCount } from '../../../consensus/index.ts';
import { MAX_TOTAL_NODES } from './node-limits.ts';
import { protocolUsesSetting, protocolInfoOf } from '../protocol/protocol-catalog.ts';
import type { RuleCode } from '../../../consensus/rule-code.ts';

export type { ConfigFieldName };

/** A simulation's configuration: the scalar fields, plus `engine`, `nodeSyncMicros`, `switches` and `rules`. */
export type WorldConfig = { readonly [Name in ConfigFieldName]: FieldValueOf<ConfigFieldTable[Name]> } & {
  /** The engine version whose rules decide the run's events. */
  readonly engine: number;
  /** Per-node overrides of `syncMicros`, indexed by node ID minus 1. Null means no override. */
  readonly nodeSyncMicros: readonly (Micros | null)[];
  readonly switches: readonly AnyRuleSwitch[];
  /** The code that replaces built-in rules. It never changes within a run. */
  readonly rules?: RuleCode;
};

/** A configuration in a file or in browser storage. These formats record the engine version beside the configuration. */
export type StoredConfig = Omit<WorldConfig, 'engine'>;

export const toStoredConfig = ({ engine: _engine, ...stored }: WorldConfig): StoredConfig => stored;

/** Defaults chosen so that a run is easy to follow. */
export const DEFAULT_CONFIG = {
  ...Object.fromEntries(CONFIG_FIELD_NAMES.map((name) => [name, CONFIG_FIELDS[name].initial])),
  engine: ENGINE_VERSION,
  nodeSyncMicros: [],
  switches: [],
} as unknown as WorldConfig;

/** Turns off the delays that only add realism. Exact scenarios, the model checker and the searches that need fast nodes all apply it. */
export const NO_SECONDARY_DELAYS = { diskKibPerSecond: 0, replayMicros: 0 } satisfies Partial<WorldConfig>;

/** Returns the settings that a trace file version lacks, with the values that keep the behavior of that version. */
export const settingsAddedAfter = (fileVersion: number): Partial<StoredConfig> =>
  Object.fromEntries(
    Object.entries(CONFIG_FIELDS).flatMap(([name, { added, initial }]) =>
      added !== undefined && added.version > fileVersion ? [[name, added.before ?? initial]] : [],
    ),
  );

/** Returns the defaults of the release that introduced an engine. Each such release has the trace file version of the same number. */
export const defaultConfigOf = (engine: number): WorldConfig => ({
  ...DEFAULT_CONFIG,
  ...settingsAddedAfter(engine),
  engine,
});

/** Returns the members of a new cluster: IDs 1 to `nodes`. */
export const initialMembers = (nodes: number): readonly NodeId[] => Array.from({ length: nodes }, (_, i) => i + 1);

export { isUnsafeConfig, repliesBeforeSync } from './unsafe-config.ts';

/** Validates one field. The error message names the field, the value found and the value expected. */
export function validateConfigField(field: ConfigFieldName, value: unknown): Result<number | string | boolean> {
  const spec = CONFIG_FIELDS[field];
  const found = quoteValue(value);
  if (spec.type === 'flag') return typeof value === 'boolean' ? ok(value) : errorResult(`${field} is ${found}; expected true or false.`);
  if (spec.type === 'text')
    return typeof value === 'string' && value.length <= MAX_TEXT_FIELD_LENGTH && (value === spec.initial || spec.fits(value))
      ? ok(value)
      : errorResult(`${field} is ${found}; expected ${spec.expected}.`);
  if (spec.type === 'choice')
    return typeof value === 'string' && spec.choices.includes(value)
      ? ok(value)
      : errorResult(`${field} is ${found}; expected one of ${spec.choices.join(', ')}.`);
  if (typeof value === 'number' && Number.isSafeInteger(value) && value >= spec.min && value <= spec.max) return ok(value);
  return errorResult(`${field} is ${found}; expected a whole number from ${spec.min} to ${spec.max}${spec.unit && ` ${spec.unit}`}.`);
}

/** Parses an untrusted configuration. Missing fields get the defaults of its engine, and unknown fields are rejected. */
export function parseWorldConfig(found: unknown): Result<WorldConfig> {
  const parsed = parseStoredConfig(found);
  const error = parsed.ok ? unsupportedSwitchError(parsed.value) : null;
  return error === null ? parsed : errorResult(error);
}

/** Like `parseWorldConfig`, but accepts the switches of every engine, because stored data names its engine beside the configuration. */
export function parseStoredConfig(found: unknown): Result<WorldConfig> {
  if (typeof found !== 'object' || found === null || Array.isArray(found))
    return errorResult(`The configuration is ${quoteValue(found)}; expected an object.`);
  const config: Record<string, unknown> = {};
  for (const [name, value] of Object.entries(found)) {
    const checked = validateProperty(name, value);
    if (!checked.ok) return checked;
    config[name] = checked.value;
  }
  const { engine = ENGINE_VERSION } = config as Partial<WorldConfig>;
  const complete = { ...defaultConfigOf(engine), ...config };
  const conflict = findSettingConflict(complete);
  return conflict === null ? ok(complete) : errorResult(conflict);
}

/** Explains why individually valid fields contradict each other, or returns null. Accepts the switches of every engine. */
export function findSettingConflict(config: WorldConfig): string | null {
  const conflict = findOneValueError(config) ?? findRuleCodeConfigError(config);
  const foreign = config.switches.find((name) => !storedSwitchesOf(config).includes(name));
  if (conflict !== null || foreign === undefined) return conflict;
  return `“${foreign}”; expected a switch of ${config.oneValue ? 'Paxos for one value' : config.protocol}: ${ruleSwitchesOf(config).join(', ')}.`;
}

/** Explains why this configuration cannot run Paxos for one value. Returns null if it can, or does not ask for it. */
export function findOneValueError(config: WorldConfig): string | null {
  if (!config.oneValue) return null;
  if (!protocolUsesSetting(config, 'oneValue')) return `one-value=yes with ${config.protocol}; expected the default protocol.`;
  if (isOldEngine(config.engine)) return `Paxos for one value needs engine ${ENGINE_VERSION}, but the run uses engine ${config.engine}.`;
  if (config.witnesses > 0) return 'one-value=yes with witnesses; expected witnesses=0.';
  const total = initialNodeCount(config);
  return total > MAX_TOTAL_NODES ? `${total} acceptors, proposers and learners; expected at most ${MAX_TOTAL_NODES}.` : null;
}

/** Explains why this configuration cannot run its rule code. Returns null if it can, or has none. */
export function findRuleCodeConfigError(config: WorldConfig): string | null {
  if (config.rules === undefined) return null;
  if (!protocolInfoOf(config).supportsRuleCode) return `Rule code works only with Paxos, but the run uses ${config.protocol}.`;
  if (isOldEngine(config.engine)) return `Rule code needs engine ${ENGINE_VERSION}, but the run uses engine ${config.engine}.`;
  if (config.witnesses > 0) return describeRuleCodeConflict('witnesses');
  if (config.quorum1 > 0 || config.quorum2 > 0) return describeRuleCodeConflict('configured quorum sizes');
  return config.switches.length > 0 ? describeRuleCodeConflict('rule switches') : null;
}

export const describeRuleCodeConflict = (feature: string): string => `A run with rule code cannot have ${feature}.`;

function checkRuleCode(value: unknown): Result<unknown> {
  const { api, source, focus = [], isExercise = true, ...others } = (value ?? {}) as Record<string, unknown>;
  const isFocusValid = Array.isArray(focus) && focus.every((id) => typeof id === 'string' && /^[\w-]+$/.test(id));
  if (
    value === undefined ||
    (api === 1 && typeof source === 'string' && isFocusValid && isExercise === true && Object.keys(others).length === 0)
  )
    return ok(value);
  return errorResult(`rules is ${quoteValue(value)}; expected {"api": 1, "source": "…"}.`);
}

function validateProperty(name: string, value: unknown): Result<unknown> {
  if (name === 'rules') return checkRuleCode(value);
  if (name === 'nodeSyncMicros') return checkNodeSync(value);
  if (name === 'engine')
    return KNOWN_ENGINES.includes(value as number)
      ? ok(value)
      : errorResult(`engine is ${quoteValue(value)}; expected one of ${KNOWN_ENGINES.join(', ')}.`);
  if (name === 'switches') return checkSwitches(value);
  if (!Object.hasOwn(CONFIG_FIELDS, name))
    return errorResult(
      `The configuration has a field ${quoteValue(name)}; expected one of its ${CONFIG_FIELD_NAMES.length + 2}, such as seed, nodes and election.`,
    );
  return validateConfigField(name as ConfigFieldName, value);
}

function checkNodeSync(value: unknown): Result<unknown> {
  const isValid = (v: unknown): boolean => v === null || validateConfigField('syncMicros', v).ok;
  if (Array.isArray(value) && value.length <= 99 && value.every(isValid)) return ok(value);
  return errorResult(`nodeSyncMicros is ${quoteValue(value)}; expected a list of sync latencies in µs, or null, one for each node.`);
}

function checkSwitches(value: unknown): Result<unknown> {
  if (Array.isArray(value) && value.every((v) => (allRuleSwitches() as readonly unknown[]).includes(v))) return ok([...new Set(value)]);
  return errorResult(`switches is ${quoteValue(value)}; expected a list of ${allRuleSwitches().join(', ')}.`);
}

// Limits values quoted in error messages, because the input may be megabytes long.
const MAX_QUOTED_CHARS = 80;
function quoteValue(found: unknown): string {
  return truncateText(JSON.stringify(found) ?? 'missing', MAX_QUOTED_CHARS);
}
