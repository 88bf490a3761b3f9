// The configuration change of a what-if comparison, and its URL text, which uses the option syntax of the scenario language.
import { refuse, type Result } from '../../../base/result.ts';
import { DEFAULT_CONFIG, type Config } from '../../../core/sim/config.ts';
import { FIELD_NAMES, FIELDS } from '../../../core/sim/fields.ts';
import type { Input } from '../../../core/sim/inputs.ts';
import { OPTION_NAMES, printValue, readOption, withOption } from '../../../core/scenario/options.ts';
import { attempt, printMicros, unfit } from '../../../core/scenario/words.ts';
import { switchesOf } from '../../../core/sim/switches.ts';

/** The configuration fields that differ in the alternative run. */
export type Change = Partial<Config>;

/** Returns the alternative run's configuration. Raises α to the window size, because α would otherwise cap the window [M3]. */
export function withChange(config: Config, change: Change): Config {
  const changed = { ...config, ...change };
  const switches = changed.switches.filter((name) => switchesOf(changed.protocol).includes(name));
  return { ...changed, switches, alpha: Math.max(changed.alpha, changed.window) };
}

/** Returns the fields whose values differ from `config`. */
export function changedFields(config: Config, change: Change): readonly (keyof Config)[] {
  return (Object.keys(change) as (keyof Config)[]).filter((name) => JSON.stringify(change[name]) !== JSON.stringify(config[name]));
}

/** Whether the change can be applied to a running world. If not, the alternative run must start from the beginning. */
export const canChangeLive = (config: Config, change: Change): boolean =>
  changedFields(config, change).every((name) =>
    name === 'nodeSyncMicros'
      ? true
      : name === 'switches'
        ? false
        : FIELDS[name].live && (name !== 'window' || change.window! <= config.alpha),
  );

/** Returns the inputs that apply the change to a running world. */
export function inputsOf(config: Config, change: Change): readonly Input[] {
  return changedFields(config, change).flatMap((name): Input[] => {
    if (name === 'switches') return [];
    if (name !== 'nodeSyncMicros') return [{ kind: 'set', field: name, value: change[name]! }];
    return Array.from({ length: config.nodes }, (_, i): Input => ({
      kind: 'set-node-sync',
      node: i + 1,
      micros: change.nodeSyncMicros![i] ?? null,
    }));
  });
}

/** Whether the input sets a changed field, which would undo the change in the alternative run. */
export const takesBack = (act: Input, change: Change): boolean =>
  (act.kind === 'set' && change[act.field] !== undefined) || (act.kind === 'set-node-sync' && change.nodeSyncMicros !== undefined);

/** Prints a change as options, such as `sync=20ms window=1`. */
export function printChange(change: Change): string {
  const words = FIELD_NAMES.flatMap((f) => {
    const value = change[f];
    return value === undefined ? [] : [`${f === 'nodes' ? 'nodes' : OPTION_NAMES[f]}=${printValue(f, value)}`];
  });
  const own = (change.nodeSyncMicros ?? []).map((m, i) => `sync.n${i + 1}=${m === null ? 'same' : printMicros(m)}`);
  const broken = change.switches === undefined ? [] : [`break=${change.switches.length === 0 ? 'none' : change.switches.join(',')}`];
  return [...words, ...own, ...broken].join(' ');
}

/** The inverse of `printConfigChange`. */
export function readChange(text: string): Result<Change> {
  const words = text.split(/\s+/).filter((w) => w !== '');
  const read = attempt('What is to be different', () =>
    words.reduce<Change>((change, word) => ({ ...change, ...readWord(word, change) }), {}),
  );
  if (read.ok && words.length === 0) return refuse('What is to be different: found nothing; expected a setting, as sync=20ms.');
  return read;
}

const MOST_NODES = 9;

function readWord(word: string, change: Change): Change {
  if (word === 'break=none') return { switches: [] };
  if (word.startsWith('nodes=')) {
    const nodes = Number(word.slice('nodes='.length));
    return Number.isInteger(nodes) && nodes >= 1 && nodes <= MOST_NODES ? { nodes } : unfit(word, `nodes=1 to nodes=${MOST_NODES}`);
  }
  const option = readOption(word, MOST_NODES);
  const { switches, nodeSyncMicros } = withOption({ ...DEFAULT_CONFIG, ...change, nodes: MOST_NODES }, option);
  if (option.kind === 'field') return { [option.field]: option.value };
  return option.kind === 'break' ? { switches } : { nodeSyncMicros };
}
