import type { AnyRuleSwitch } from '../../../../core/sim/protocol/protocol-registry.ts';
import { formatRuleName } from '../../../../ui/panels/controls/field-values.ts';

/** A switch is named after the bug that it introduces, such as “Skip Phase 1”, so a run is not “without” it. */
export const labelBrokenRules = (switches: readonly AnyRuleSwitch[]): string =>
  `with the ${switches.length === 1 ? 'bug' : 'bugs'} “${switches.map(formatRuleName).join('”, “')}”`;
