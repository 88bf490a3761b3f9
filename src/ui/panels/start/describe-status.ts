// Builds the status bar text. While paused, it describes the last event. During playback, events pass too fast to read, so it describes the
// cluster's state.
import { violatedInvariantName } from '../../../core/view/labels.ts';
import { formatNodeList, formatInteger, nodeName } from '../../../base/index.ts';
import { hasFlexibleQuorums, configuredQuorumSize } from '../../../core/sim/config/quorums.ts';
import type { Frame, NodeViewModel } from '../../../core/view/frame.ts';
import type { Step } from '../../../core/view/board/step.ts';
import type { RunOpeningStatus } from '../../state/engine/run-state.ts';
import { protocolUsesSetting, modeOf, termsOf } from '../../../core/sim/protocol/protocol-catalog.ts';
import { describeStandingLosses, describeLeadership } from '../../../core/view/describe-cluster.ts';

/**
 * Returns the step whose caption is shown during playback. A report on the load is followed by the next one only after a whole
 * interval, so the cluster's state replaces it once it is out of date. Any other caption is only dimmed until the next step.
 */
export function findPlayingStep({ board }: Frame): Step | null {
  const step = board?.recentStep ?? null;
  return step?.kind === 'load' && board?.isCaptionPast === true ? null : step;
}

export function formatSimulationStatus(frame: Frame, playing: boolean): string {
  const step = playing ? findPlayingStep(frame) : frame.board?.step;
  if (step && frame.violation === null) return step.headline;
  if (playing) return describeClusterState(frame);
  const { violation } = frame;
  return violation?.event === frame.event - 1 ? `${violatedInvariantName(frame)} is violated: ${violation.says}` : frame.sentence;
}

/** Describes the progress of opening a file. Files are not trusted, so the run is re-executed before it is shown. */
export const describeOpeningProgress = ({ done, total, leftMillis }: RunOpeningStatus): string =>
  `Replaying the run: ${formatInteger(done)} of ${formatInteger(total)} events.${describeTimeLeft(leftMillis)}`;

function describeTimeLeft(millis: number | null): string {
  if (millis === null || millis < 2_000) return '';
  const seconds = Math.round(millis / 1000);
  return seconds < 90 ? ` About ${seconds} seconds left.` : ` About ${Math.round(seconds / 60)} minutes left.`;
}

/** Names the leader or explains why there is none, then lists any gaps, cut links and down nodes. */
function describeClusterState(frame: Frame): string {
  if (!modeOf(frame.config).hasLeader) return describeLeadership(frame);
  const down = frame.nodes.filter((n) => n.status === 'crashed' || n.status === 'damaged');
  const { members, quorum } = getActiveMembership(frame);
  if (frame.config.rules === undefined && members.filter((n) => !down.includes(n)).length < quorum)
    return `${describeDownNodes(down)} A quorum needs ${quorum} of ${members.length} nodes, so nothing can be ${termsOf(frame.config).choose.participle}.`;
  const parts = [describeLeader(frame), describeStandingLosses(frame)].filter((part) => part !== '');
  if (frame.log.gaps.length > 0) parts.push(describeGaps(frame));
  if (frame.cuts.length > 0) parts.push('Some links are down.');
  if (down.length > 0) parts.push(describeDownNodes(down));
  if (parts.length === 1 && frame.leader !== null) parts.push(describeWorkload(frame));
  return parts.slice(0, 3).join(' ');
}

function describeLeader(frame: Frame): string {
  const t = termsOf(frame.config);
  const { leader, nodes } = frame;
  const candidate = nodes.find((n) => n.status === 'up' && n.role === 'candidate');
  if (leader !== null && (candidate === undefined || candidate.ballot === null || candidate.ballot.round <= leader.ballot.round))
    return `${nodeName(leader.node)} leads ${t.ballotPreposition} ${t.nameBallot(leader.ballot.text)}.`;
  if (nodes.every((n) => n.status !== 'up' || n.witness === true) && nodes.some((n) => n.status === 'up'))
    return 'There is no leader, because only witnesses are up.';
  if (candidate === undefined && protocolUsesSetting(frame.config, 'election') && frame.config.election === 'ble')
    return 'There is no leader. The nodes are checking which of them can reach a quorum.';
  if (candidate === undefined)
    return frame.config.election === 'eager'
      ? 'There is no leader. The first follower to time out will start an election.'
      : 'There is no leader. The next request will start an election.';
  const { promises, ballot } = candidate;
  return `${nodeName(candidate.id)} is collecting ${t.promise.plural} for ${t.nameBallot(ballot?.text ?? '')}${promises === null || promises.needed === null ? '' : ` (${promises.from.length} of ${promises.needed})`}.`;
}

function describeGaps({ log, config }: Frame): string {
  const t = termsOf(config);
  const [first, second] = log.gaps;
  return second === undefined ? `The log has a gap at ${t.slot.singular} ${first}.` : `The log has ${log.gaps.length} gaps.`;
}

function describeWorkload({ log, clients, config }: Frame): string {
  const t = termsOf(config);
  const waiting = clients.filter((c) => c.state === 'waiting').length;
  if (waiting === 0 && log.last <= log.commitIndex) return 'The cluster is idle.';
  if (config.rules !== undefined) return 'Commands are in progress.';
  return `A command commits once a ${hasFlexibleQuorums(config) ? `${t.phase2} quorum` : 'majority'} has it on disk.`;
}

function describeDownNodes(down: readonly NodeViewModel[]): string {
  return `${formatNodeList(down.map((n) => n.id))} ${down.length === 1 ? 'is' : 'are'} down.`;
}

// The current membership and its quorum. Quorums count members, not all nodes (rule M1).
export interface ActiveMembership {
  readonly members: readonly NodeViewModel[];
  /** Number of members needed to choose a log entry and, if there is no leader, to elect a leader (rule F2). */
  readonly quorum: number;
}

export function getActiveMembership({ nodes, members, config, leader }: Frame): ActiveMembership {
  const memberNodes = nodes.filter((n) => members.includes(n.id));
  return { members: memberNodes, quorum: configuredQuorumSize(config, leader === null ? 'both' : 'phase2', memberNodes.length) };
}
