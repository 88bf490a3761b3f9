// Rule RR2: leases expire on each server's local clock, so both sides allow for the bound on clock drift.
import type { Micros } from '../../base/units.ts';
import { highestValueOnQuorum, type RaftLeaderState, type RaftServer } from './server.ts';

const MILLION = 1_000_000;

/** Pads a lease duration for clock drift, so that a follower waits at least `micros` of real time. */
export const addRaftClockDrift = ({ settings }: RaftServer, micros: Micros): Micros =>
  Math.ceil((micros * (MILLION + settings.driftBoundPpm)) / MILLION);

/** Returns the local time until which the leader may serve reads without a quorum, or 0 if it holds no lease. */
export function raftLeaseExpiry(s: RaftServer, l: RaftLeaderState, now: Micros): Micros {
  const { leaseMicros, driftBoundPpm } = s.settings;
  const since = highestValueOnQuorum(s, (m) => (m === s.id ? now : l.followers.get(m)!.ackedAt));
  return leaseMicros === 0 || l.leaseGivenUp || since < 0 ? 0 : since + Math.floor((leaseMicros * (MILLION - driftBoundPpm)) / MILLION);
}
