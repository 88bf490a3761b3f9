// The configuration change of a what-if comparison, and its URL text, which uses the option syntax of the scenario language.
import { errorResult, spellNode, type Result } from '../../base/index.ts';
import { DEFAULT_CONFIG, type WorldConfig } from '../sim/config/config.ts';
import { CONFIG_FIELD_NAMES, CONFIG_FIELDS } from '../sim/config/fields.ts';
import { MAX_INITIAL_NODES } from '../sim/config/node-limits.ts';
import type { SimulationInput } from '../sim/types.ts';
import { CONFIG_OPTION_NAMES, printOptionValue, parseConfigOption, applyConfigOption } from './options.ts';
import { tryParse, printMicros, throwUnexpectedToken } from '../syntax/token-reader.ts';
import { ruleSwitchesOf } from '../sim/config/switches.ts';
import { initialNodeCount } from '../../consensus/index.ts';
import { configChangeOf } from '../sim/input-kinds.ts';

/** The configuration overrides of a what-if comparison run. */
export type ConfigChange = Partial<Omit<WorldConfig, 'engine' | 'rules'>>;

/** Returns the what-if run's configuration. Raises `alpha` to at least `window`, since it would otherwise cap it (rule M3). */
export function applyConfigChange(config: WorldConfig, change: ConfigChange): WorldConfig {
  const changed = { ...config, ...change };
  const switches = changed.switches.filter((name) => ruleSwitchesOf(changed).includes(name));
  return { ...changed, switches, alpha: Math.max(changed.alpha, changed.window) };
}

/** Returns the fields whose values differ from `config`. */
export function changedConfigFields(config: WorldConfig, change: ConfigChange): readonly (keyof ConfigChange)[] {
  return (Object.keys(change) as (keyof ConfigChange)[]).filter((name) => JSON.stringify(change[name]) !== JSON.stringify(config[name]));
}

/** Whether the change can be applied to a running simulation. If not, the what-if run must start from the beginning. */
export const canApplyWithoutRestart = (config: WorldConfig, change: ConfigChange): boolean =>
  changedConfigFields(config, change).every((name) => {
    if (name === 'nodeSyncMicros') return true;
    return name !== 'switches' && CONFIG_FIELDS[name].live && (name !== 'window' || change.window! <= config.alpha);
  });

export function configChangeToInputs(config: WorldConfig, change: ConfigChange): readonly SimulationInput[] {
  return changedConfigFields(config, change).flatMap((name): SimulationInput[] => {
    if (name === 'switches') return [];
    if (name !== 'nodeSyncMicros') return [{ kind: 'set', field: name, value: change[name]! }];
    return Array.from({ length: initialNodeCount(config) }, (_, i): SimulationInput => ({
      kind: 'set-node-sync',
      node: i + 1,
      micros: change.nodeSyncMicros![i] ?? null,
    }));
  });
}

/** Whether replaying the input would overwrite a configuration field that `change` overrides. */
export const undoesConfigChange = (input: SimulationInput, change: ConfigChange): boolean =>
  (Object.keys(configChangeOf(input, DEFAULT_CONFIG, MAX_INITIAL_NODES)) as (keyof ConfigChange)[]).some(
    (name) => change[name] !== undefined,
  );

/** Prints a change as options, such as `sync=20ms window=1`. */
export function printConfigChange(change: ConfigChange): string {
  const words = CONFIG_FIELD_NAMES.flatMap((f) => {
    const value = change[f];
    return value === undefined ? [] : [`${f === 'nodes' ? 'nodes' : CONFIG_OPTION_NAMES[f]}=${printOptionValue(f, value)}`];
  });
  const nodeSyncs = (change.nodeSyncMicros ?? []).map((m, i) => `sync.${spellNode(i + 1)}=${m === null ? 'same' : printMicros(m)}`);
  const broken = change.switches === undefined ? [] : [`break=${change.switches.length === 0 ? 'none' : change.switches.join(',')}`];
  return [...words, ...nodeSyncs, ...broken].join(' ');
}

/** The inverse of `printConfigChange`. */
export function parseConfigChange(text: string): Result<ConfigChange> {
  const words = text.split(/\s+/).filter((w) => w !== '');
  const read = tryParse('The changed settings', () =>
    words.reduce<ConfigChange>((change, word) => ({ ...change, ...parseChangeOption(word, change) }), {}),
  );
  if (read.ok && words.length === 0) return errorResult('The changed settings: found nothing; expected a setting, such as sync=20ms.');
  return read;
}

function parseChangeOption(word: string, change: ConfigChange): ConfigChange {
  if (word === 'break=none') return { switches: [] };
  if (word.startsWith('nodes=')) {
    const nodes = Number(word.slice('nodes='.length));
    return Number.isInteger(nodes) && nodes >= 1 && nodes <= MAX_INITIAL_NODES
      ? { nodes }
      : throwUnexpectedToken(word, `nodes=1 to nodes=${MAX_INITIAL_NODES}`);
  }
  const option = parseConfigOption(word, MAX_INITIAL_NODES);
  const { switches, nodeSyncMicros } = applyConfigOption({ ...DEFAULT_CONFIG, ...change, nodes: MAX_INITIAL_NODES }, option);
  if (option.kind === 'field') return { [option.field]: option.value };
  return option.kind === 'break' ? { switches } : { nodeSyncMicros };
}
