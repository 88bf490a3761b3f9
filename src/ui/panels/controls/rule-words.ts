// A rule that can be turned off, as it is named on the page.
import type { AnySwitch } from '../../../core/sim/switches.ts';

/** `skip-phase-1` → `Skip Phase 1`. */
export const ruleWords = (name: AnySwitch): string => name[0]!.toUpperCase() + name.slice(1).replaceAll('-', ' ').replace('phase', 'Phase');
