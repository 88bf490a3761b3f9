// Builds the status bar text. While paused, it describes the last event. During playback, events pass too fast to read, so it describes the
// cluster's state.
import { capitalize, formatNodeList } from '../../../base/format.ts';
import { hasFlexibleQuorums } from '../../../core/sim/quorums.ts';
import type { Frame, NodeViewModel } from '../../../core/view/frame.ts';
import type { RunOpeningStatus } from '../../state/run-state.ts';
import { formatInteger } from '../../../base/units.ts';
import { getActiveMembership } from './active-membership.ts';
import { protocolUiTextsOf, protocolUsesSetting } from '../../../protocols/catalog.ts';

export function formatSimulationStatus(frame: Frame, playing: boolean): string {
  if (playing) return describeClusterState(frame);
  const { violation } = frame;
  return violation?.event === frame.event - 1 ? `${violation.invariant} does not hold: ${violation.says}` : frame.sentence;
}

/** Describes the progress of opening a file. Files are not trusted, so the run is re-executed before it is shown. */
export const describeOpeningProgress = ({ done, total, leftMillis }: RunOpeningStatus): string =>
  `The run is executed again before it is shown: ${formatInteger(done)} of ${formatInteger(total)} events.${describeTimeLeft(leftMillis)}`;

function describeTimeLeft(millis: number | null): string {
  if (millis === null || millis < 2_000) return '';
  const seconds = Math.round(millis / 1000);
  return seconds < 90 ? ` About ${seconds} seconds are left.` : ` About ${Math.round(seconds / 60)} minutes are left.`;
}

/** Names the leader or explains why there is none, then lists any gaps, cut links and down nodes. */
function describeClusterState(frame: Frame): string {
  const down = frame.nodes.filter((n) => n.status === 'crashed' || n.status === 'damaged');
  const { members, quorum } = getActiveMembership(frame);
  if (members.filter((n) => !down.includes(n)).length < quorum)
    return `${describeDownNodes(down)} ${quorum} of ${members.length} are needed: nothing can be ${protocolUiTextsOf(frame.config).chosen}.`;
  const parts = [describeLeader(frame)];
  if (frame.log.gaps.length > 0) parts.push(describeGaps(frame));
  if (frame.cuts.length > 0) parts.push('Links are cut.');
  if (down.length > 0) parts.push(describeDownNodes(down));
  if (parts.length === 1 && frame.leader !== null) parts.push(describeWorkload(frame));
  return parts.slice(0, 3).join(' ');
}

function describeLeader(frame: Frame): string {
  const t = protocolUiTextsOf(frame.config);
  const { leader, nodes } = frame;
  const candidate = nodes.find((n) => n.status === 'up' && n.role === 'candidate');
  if (leader !== null && (candidate === undefined || candidate.ballot === null || candidate.ballot.round <= leader.ballot.round))
    return `n${leader.node} leads in ${t.nameBallot(leader.ballot.text)}.`;
  if (nodes.every((n) => n.status !== 'up' || n.witness === true) && nodes.some((n) => n.status === 'up'))
    return 'Nobody leads: only witnesses are up.';
  if (candidate === undefined && protocolUsesSetting(frame.config, 'election') && frame.config.election === 'ble')
    return 'Nobody leads: the nodes find out who reaches a quorum.';
  if (candidate === undefined)
    return frame.config.election === 'eager'
      ? 'Nobody leads: the first follower whose time-out ends will start an election.'
      : 'Nobody leads: a request will start an election.';
  const { promises, ballot } = candidate;
  return `n${candidate.id} asks for ${t.promises} in ${t.nameBallot(ballot?.text ?? '')}${promises === null ? '' : `: ${promises.from.length} of ${promises.needed}`}.`;
}

function describeGaps({ log, config }: Frame): string {
  const t = protocolUiTextsOf(config);
  const [first, second] = log.gaps;
  return second === undefined
    ? `${capitalize(t.slot)} ${first} is open below one that is ${t.chosen}.`
    : `${log.gaps.length} ${t.entries} are open below one that is ${t.chosen}.`;
}

function describeWorkload({ log, clients, config }: Frame): string {
  const t = protocolUiTextsOf(config);
  const waiting = clients.filter((c) => c.state === 'waiting').length;
  if (waiting === 0 && log.last <= log.commitIndex) return 'It waits for a command.';
  return `Each command takes a ${hasFlexibleQuorums(config) ? `${t.phase2} quorum` : 'majority'} of synced ${t.votes}.`;
}

function describeDownNodes(down: readonly NodeViewModel[]): string {
  return `${formatNodeList(down.map((n) => n.id))} ${down.length === 1 ? 'is' : 'are'} down.`;
}
