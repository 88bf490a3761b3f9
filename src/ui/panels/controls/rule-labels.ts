import { capitalize } from '../../../base/format.ts';
import type { AnyRuleSwitch } from '../../../protocols/help.ts';

/** Formats a rule switch for display: `skip-phase-1` becomes `Skip Phase 1`. */
export const formatRuleName = (name: AnyRuleSwitch): string => capitalize(name.replaceAll('-', ' ').replace('phase', 'Phase'));
