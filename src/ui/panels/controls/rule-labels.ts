import type { AnySwitch } from '../../../core/sim/switches.ts';

/** Formats a rule switch for display: `skip-phase-1` becomes `Skip Phase 1`. */
export const formatRuleName = (name: AnySwitch): string =>
  name[0]!.toUpperCase() + name.slice(1).replaceAll('-', ' ').replace('phase', 'Phase');
