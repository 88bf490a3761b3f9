// Pending settings that apply only to a new world. They survive opening and closing drawers.
import { create } from 'zustand';
import type { Config, FieldName } from '../../../core/sim/config.ts';
import { FIELDS } from '../../../core/sim/fields.ts';
import { ALL_SWITCHES, switchesOf, type AnySwitch } from '../../../core/sim/switches.ts';
import { ruleWords } from './rule-words.ts';
import { formatValue, type FieldValue } from './field-values.ts';

export interface Draft {
  readonly fields: Partial<Record<FieldName, FieldValue>>;
  /** Null keeps the running world's rule switches. */
  readonly switches: readonly AnySwitch[] | null;
}

const EMPTY: Draft = { fields: {}, switches: null };

export const useDraft = create<Draft>()(() => EMPTY);

export const clearDraft = (): void => useDraft.setState(EMPTY, true);

export function draftField(name: FieldName, value: FieldValue): void {
  useDraft.setState(({ fields }) => ({ fields: { ...fields, [name]: value } }));
}

export function draftSwitch(name: AnySwitch, on: boolean, running: readonly AnySwitch[]): void {
  useDraft.setState(({ switches }) => {
    const now = (switches ?? running).filter((s) => s !== name);
    return { switches: ALL_SWITCHES.filter((s) => now.includes(s) || (on && s === name)) };
  });
}

/** Returns the new world's config: the running config with the draft applied. */
export function draftedConfig(running: Config, { fields, switches }: Draft): Config {
  const config: Config = { ...running, ...(fields as Partial<Config>) };
  return {
    ...config,
    switches: (switches ?? running.switches).filter((name) => switchesOf(config.protocol).includes(name)),
    nodeSyncMicros: running.nodeSyncMicros.slice(0, config.nodes),
  };
}

/** Lists the differences between the draft and the running world as text. */
export function draftChanges(running: Config, draft: Draft): readonly string[] {
  const changes: string[] = [];
  for (const [name, value] of Object.entries(draft.fields) as [FieldName, FieldValue][])
    if (value !== running[name]) changes.push(`${FIELDS[name].label.toLowerCase()} ${formatValue(name, value)}`);
  const wanted = draftedConfig(running, draft).switches;
  const off = wanted.filter((s) => !running.switches.includes(s));
  const on = running.switches.filter((s) => !wanted.includes(s));
  if (off.length > 0) changes.push(`${rules(off)} off`);
  if (on.length > 0) changes.push(`${rules(on)} on again`);
  return changes;
}

const rules = (names: readonly AnySwitch[]): string =>
  `the rule${names.length === 1 ? '' : 's'} ${names.map((name) => `“${ruleWords(name)}”`).join(', ')}`;

export function worldTitle(config: Config): string {
  const size = config.nodes === 1 ? '1 node' : `${config.nodes} nodes`;
  if (config.switches.length > 0) return `Broken: ${config.switches.join(', ')} (${size}, seed ${config.seed})`;
  if (config.protocol === 'raft') return `Raft: ${size}, seed ${config.seed}`;
  return `${size}, seed ${config.seed}${config.election === 'eager' ? '' : `, ${config.election}`}`;
}
