// Names what limits the throughput, where the estimated gains are reliable. `tools/search/limits` checks the result by making the changes.
import { hasRegions } from '../../sim/cluster/regions.ts';
import { configuredQuorumSize } from '../../sim/config/quorums.ts';
import type { AnyWorld, WorldConfig } from '../../sim/types.ts';
import {
  estimateElectionGain,
  estimateGains,
  hasFullWindow,
  measureWaitShare,
  MIN_GAIN,
  SLOWING_FAULTS,
  type Gains,
  type LimitEvidence,
  type SlowingFault,
} from './estimate-gains.ts';
import { canElect } from './find-outage.ts';
import { hasElection } from './load-bin.ts';
import type { LoadFault } from './load-faults.ts';
import type { LoadLimit, OutageCause } from './load-report.ts';
import type { SerialResource, Usage } from './utilization.ts';

/** Under a fault that slows the quorum, the estimates are rougher, and the best one must reach this factor. */
const MIN_GAIN_UNDER_FAULT = 1.3;
/** A second limit is named if its estimated increase in throughput is at least this share of the first one's. */
const CLOSE_SHARE = 0.65;
/** Fewer replies than this say nothing about a limit, unless elections prevent them. */
const MIN_REPLIES = 6;
/**
 * Messages that leave the leader sooner also overtake each other more often, which can cancel a small gain. The leader's CPU or network is
 * therefore the only limit of a closed loop only if commands spend at least this share of their time waiting for it.
 */
const MIN_SENDING_WAIT_SHARE = 0.35;
/** Leaders last long enough to depend on the clients' traffic if the cluster has one for this share of the time. */
const MIN_LEADER_SHARE = 0.15;
/** Elections can end by chance, so they are a limit only once they have recurred over this many bins. */
const MIN_ELECTION_SPAN_BINS = 8;

/** The faults under which the diagnosis is tested. */
const TESTED_FAULTS: readonly LoadFault['kind'][] = [...SLOWING_FAULTS, 'crash', 'partition', 'slow-disk'];

const isSendingResource = (limit: LoadLimit): limit is SerialResource => limit === 'cpu' || limit === 'card' || limit === 'links';

/** Whether leaders are elected, and then last only while proposals stand in for their heartbeats. More clients can end such elections. */
const dependsOnTraffic = ({ leader }: Usage, { heartbeatMicros, electionTimeoutMicros }: WorldConfig): boolean =>
  heartbeatMicros > electionTimeoutMicros && 1 - leader.absent >= MIN_LEADER_SHARE;

function canRankElections({ usage: { bins, done }, world: { config, header }, faults }: LimitEvidence): boolean {
  if (1 + bins.findLastIndex(hasElection) - bins.findIndex(hasElection) < MIN_ELECTION_SPAN_BINS) return false;
  // A fault or a slow link can also start elections. Its repair is of no use only if every election takes longer than the timeout anyway.
  const roundTripMicros = 2 * Math.min(config.delayMicros, header.config.delayMicros);
  return (faults.length === 0 && config.bandwidthKibPerSecond === 0) || (done === 0 && roundTripMicros > config.electionTimeoutMicros);
}

/** Returns the limit with the largest gain, and those whose gain is close to it. */
function listCloseLimits(gains: Gains, { usage, world, faults }: LimitEvidence): LoadLimit[] {
  const ranked = (Object.keys(gains) as LoadLimit[]).filter((limit) => gains[limit]! >= MIN_GAIN).sort((a, b) => gains[b]! - gains[a]!);
  // Every improvement that lets an open loop keep up gives the same throughput.
  const demand = world.config.load === 'open' ? Math.max(MIN_GAIN, usage.expected / usage.done) : Infinity;
  const gainOf = (limit: LoadLimit): number => Math.min(gains[limit]!, limit === 'clients' ? Infinity : demand);
  const largest = Math.max(...ranked.map(gainOf));
  if (faults.some(({ kind }) => kind !== 'crash' && kind !== 'partition') && largest < MIN_GAIN_UNDER_FAULT) return [];
  return ranked.filter((limit) => gainOf(limit) - 1 >= CLOSE_SHARE * (largest - 1));
}

/** Whether the fault has an effect that the estimates leave out, and that can change their order. */
function isUnreliableUnder(
  fault: SlowingFault | undefined,
  limits: readonly LoadLimit[],
  { state, world: { config } }: LimitEvidence,
): boolean {
  switch (fault) {
    case 'loss':
      // Resends keep every resource busy, and the cost of a lost request shows only once its client has timed out.
      return !limits.includes(fault) && !(config.load === 'open' && state === 'keeping-up');
    case 'blocking-checkpoints':
      // In an open loop, each waiting command adds a session, which makes the checkpoints larger.
      return config.load === 'open' && !limits.includes(fault);
    case 'blocking-fsync':
      // A leader that misses its heartbeats can be deposed by any change.
      return config.syncMicros > config.heartbeatMicros && !limits.includes('disks');
    case 'delay':
    case undefined:
      return false;
  }
}

/** Whether a closed loop waits too little for the leader's CPU or network to name it alone. */
function isShortSendingWait([limit, second]: readonly LoadLimit[], { usage, world, state, faults }: LimitEvidence): boolean {
  if (second !== undefined || world.config.load === 'open' || hasFullWindow(usage) || !isSendingResource(limit!)) return false;
  // Resends to a faulty node also occupy the leader, and do not grow with the load.
  return (faults.length > 0 && state === 'keeping-up') || measureWaitShare(limit, usage, world) < MIN_SENDING_WAIT_SHARE;
}

const isTestedUnder = (faults: readonly LoadFault[], config: WorldConfig): boolean =>
  config.election !== 'basic' && faults.every(({ kind }) => TESTED_FAULTS.includes(kind));

/** An outage has a limit only if its cause lasts: a fault that leaves no quorum, lost messages, or a slow disk. */
export function findOutageLimits(outage: OutageCause | null, world: AnyWorld, faults: readonly LoadFault[]): LoadLimit[] {
  if (!isTestedUnder(faults, world.config)) return [];
  if (outage === 'loss' || outage === 'disks') return [outage];
  if (outage !== 'no-leader' || canElect(world)) return [];
  const running = world.nodes.filter(({ status }) => status === 'up').length;
  return [running < configuredQuorumSize(world.config, 'phase1', world.nodes.length) ? 'crash' : 'partition'];
}

function canRankCauses(evidence: LimitEvidence): boolean {
  const { world, state, faults } = evidence;
  const { config } = world;
  if (state === 'draining' || !isTestedUnder(faults, config) || (faults.length > 0 && hasRegions(config))) return false;
  if (state === 'unstable') return canRankElections(evidence);
  // With a shorter timeout, the leader lasts only by chance.
  return faults.length === 0 || config.electionTimeoutMicros >= Math.max(config.heartbeatMicros, 2 * config.delayMicros);
}

/** Returns no limit if the evidence is too short or ambiguous, or under a fault that the diagnosis is not tested with. */
export function findLimits(evidence: LimitEvidence): LoadLimit[] {
  const { usage, world, state, faults } = evidence;
  const { config } = world;
  const [slowing, otherSlowing] = SLOWING_FAULTS.filter((kind) => faults.some((fault) => fault.kind === kind));
  if (otherSlowing !== undefined || !canRankCauses(evidence)) return [];
  const gains = usage.done >= MIN_REPLIES ? estimateGains(evidence, slowing) : {};
  if (state === 'unstable') gains.elections = estimateElectionGain(usage, config);
  const limits = listCloseLimits(gains, evidence);
  if (limits.length === 0 || limits.length > 2) return [];
  if (state === 'unstable' && limits[0] !== 'clients' && dependsOnTraffic(usage, config))
    return limits[0] === 'elections' ? ['elections', 'clients'] : [];
  return isUnreliableUnder(slowing, limits, evidence) || isShortSendingWait(limits, evidence) ? [] : limits;
}
