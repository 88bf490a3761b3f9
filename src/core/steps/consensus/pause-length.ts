// Adds the length of a membership pause to the step that ends it.
import type { RunCounters } from '../../metrics/counters.ts';
import { claim, type Claims, type StepContext } from '../step-context.ts';

/** The counters cover the whole run, so the pause may have begun before the detector's warm-up. */
export function withPauseLength(c: StepContext, { pause }: RunCounters, claims: Claims): Claims {
  if (pause?.end !== c.record.number) return claims;
  const isResumption = claims.some((other) => other.kind === 'change' && other.stage === 'resumed');
  // With overlapping changes, the counters know only when the last one began.
  if (!isResumption || c.world.config.switches.includes('two-memberships')) return claims;
  return [...claims, claim(c, 'pause-length', { node: pause.node, micros: c.record.at - pause.since })];
}
