// RR2: leases end by themselves, on the clock of whoever counts on them. Both sides allow for the bound on how far a clock's rate may be off.
import type { Micros } from '../../../base/units.ts';
import { reachedByMajority, type Leadership, type Server } from './server.ts';

const MILLION = 1_000_000;

/** What a follower waits: by any clock at least `micros` of true time. */
export const longer = ({ settings }: Server, micros: Micros): Micros => Math.ceil((micros * (MILLION + settings.driftBoundPpm)) / MILLION);

/** Until when, on its own clock, this leader may answer reads alone; 0 where it holds no lease. */
export function leaseUntil(s: Server, l: Leadership, now: Micros): Micros {
  const { leaseMicros, driftBoundPpm } = s.settings;
  const since = reachedByMajority(s, (m) => (m === s.id ? now : l.followers.get(m)!.ackedAt));
  return leaseMicros === 0 || l.leaseGivenUp || since < 0 ? 0 : since + Math.floor((leaseMicros * (MILLION - driftBoundPpm)) / MILLION);
}
