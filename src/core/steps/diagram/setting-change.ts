// Words a changed setting for its row in the space-time diagram.
import { wordLoad, wordSyncPolicyInput } from '../../claims/setting-wordings.ts';
import { describeAppliedInput } from '../../narration/describe-input.ts';
import { changesLoad } from '../../sim/config/client-load.ts';
import { termsOf } from '../../sim/protocol/protocol-catalog.ts';
import type { SimulationInput, WorldConfig } from '../../sim/types.ts';
import { settingKeyOf, traitsOf } from '../../sim/input-kinds.ts';

export interface SettingChange {
  /** Identifies the setting. All fields of the load are one setting. */
  readonly key: string;
  readonly text: string;
  /** Whether a slider can set the value, and so sets it many times in a row. */
  readonly isGradual: boolean;
}

/** `config` includes the change. Returns null for any other input, and for `by-hand`, which changes only how the user operates the run. */
export function describeSettingChange(input: SimulationInput, config: WorldConfig): SettingChange | null {
  const describe = (): string => describeAppliedInput(input, termsOf(config)).join(' ');
  if (traitsOf(input).category === 'rule-switch') return { key: input.kind, text: describe(), isGradual: false };
  const key = settingKeyOf(input);
  if (key === null) return null;
  if (input.kind !== 'set') return { key, text: describe(), isGradual: true };
  if (input.field === 'byHand') return null;
  if (!changesLoad(input)) return { key, text: wordSyncPolicyInput(input)?.text ?? describe(), isGradual: typeof input.value === 'number' };
  const affectsClients = config.clients > 0 || input.field === 'clients';
  return { key: 'load', text: affectsClients ? wordLoad(config).join(' ') : describe(), isGradual: true };
}
