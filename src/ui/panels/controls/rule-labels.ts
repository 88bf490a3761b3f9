import { capitalize } from '../../../base/format.ts';
import type { AnySwitch } from '../../../protocols/help.ts';

/** Formats a rule switch for display: `skip-phase-1` becomes `Skip Phase 1`. */
export const formatRuleName = (name: AnySwitch): string => capitalize(name.replaceAll('-', ' ').replace('phase', 'Phase'));
