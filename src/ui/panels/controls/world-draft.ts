// Pending settings that apply only to a new simulation. They survive opening and closing drawers.
import { create } from 'zustand';
import type { WorldConfig, ConfigFieldName } from '../../../core/sim/types.ts';
import { CONFIG_FIELDS } from '../../../core/sim/config/fields.ts';
import { allRuleSwitches, ruleSwitchesOf } from '../../../core/sim/config/switches.ts';
import { nameBugs, formatFieldValue, type FieldValue } from './field-values.ts';
import { modeOf } from '../../../core/sim/protocol/protocol-catalog.ts';
import type { AnyRuleSwitch } from '../../../core/sim/protocol/protocol-registry.ts';

export interface ConfigDraft {
  readonly fields: Partial<Record<ConfigFieldName, FieldValue>>;
  /** Switches that disable safety rules. Null keeps those of the running simulation. */
  readonly switches: readonly AnyRuleSwitch[] | null;
}

const EMPTY: ConfigDraft = { fields: {}, switches: null };

export const useConfigDraft = create<ConfigDraft>()(() => EMPTY);

export const clearConfigDraft = (): void => useConfigDraft.setState(EMPTY, true);

export function setDraftField(name: ConfigFieldName, value: FieldValue): void {
  useConfigDraft.setState(({ fields }) => ({ fields: { ...fields, [name]: value } }));
}

export function setDraftRuleSwitch(name: AnyRuleSwitch, on: boolean, running: readonly AnyRuleSwitch[]): void {
  useConfigDraft.setState(({ switches }) => {
    const now = (switches ?? running).filter((s) => s !== name);
    return { switches: allRuleSwitches().filter((s) => now.includes(s) || (on && s === name)) };
  });
}

export function applyDraftToConfig(running: WorldConfig, { fields, switches }: ConfigDraft): WorldConfig {
  const drafted: WorldConfig = { ...running, ...(fields as Partial<WorldConfig>) };
  const config = { ...drafted, ...modeOf(drafted).config };
  return {
    ...config,
    switches: (switches ?? running.switches).filter((name) => ruleSwitchesOf(config).includes(name)),
    nodeSyncMicros: running.nodeSyncMicros.slice(0, config.nodes),
  };
}

/** Lists the differences between the draft config and the running simulation's config as text. */
export function describeDraftChanges(running: WorldConfig, draft: ConfigDraft): readonly string[] {
  const changes: string[] = [];
  for (const [name, value] of Object.entries(draft.fields) as [ConfigFieldName, FieldValue][])
    if (value !== running[name]) changes.push(`${CONFIG_FIELDS[name].label.toLowerCase()} ${formatFieldValue(name, value)}`);
  const drafted = applyDraftToConfig(running, draft).switches;
  const added = drafted.filter((s) => !running.switches.includes(s));
  const removed = running.switches.filter((s) => !drafted.includes(s));
  if (added.length > 0) changes.push(`with ${nameBugs(added)}`);
  if (removed.length > 0) changes.push(`without ${nameBugs(removed)}`);
  return changes;
}
