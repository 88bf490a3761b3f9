import type { CommonSettings, DisabledRules } from '../../consensus/settings.ts';

export interface RaftSettings extends CommonSettings {
  /** Disabled rules. Empty for correct Raft. */
  readonly broken: DisabledRules<string>;
}
