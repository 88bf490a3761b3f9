// Actions on a node, its disk or a message, for the inspector's buttons and the cluster diagram's context menu. An action that does not
// apply is omitted, or disabled with a reason.
import {
  BatteryWarning,
  DatabaseZap,
  Eraser,
  Eye,
  PenLine,
  FunnelX,
  Gauge,
  HardDriveDownload,
  HardDriveUpload,
  Play,
  SaveOff,
  Scissors,
  Snail,
  Vote,
} from 'lucide-react';
import type { MenuAction } from '../../kit/Menu.tsx';
import { requestElection, sendSimInput, spliceInput } from '../../state/controls/actions.ts';
import { canStartElection } from '../../../core/view/node-card.ts';
import { type MessageViewModel, type Frame, type NodeViewModel } from '../../../core/view/frame.ts';
import type { CommandId } from '../../state/feature-registry.ts';
import { getCommand, resolveAppCommandText } from '../../state/controls/commands.ts';
import { termsOf, modeOf } from '../../../core/sim/protocol/protocol-catalog.ts';
import { hasNetworkFault } from '../../../core/view/describe-cluster.ts';
import { formatStandingLoss, type StandingLoss } from '../../../core/sim/cluster/standing-loss.ts';
import { capitalize, formatDuration, formatNodeList, nodeName, type NodeId } from '../../../base/index.ts';
import { DISK_FIELDS } from '../../../core/sim/config/disk-fields.ts';
import { findPartitionSides } from '../controls/cuts.ts';
import { listMembershipActions } from './member-changes.ts';
import { sendToNode } from '../../state/controls/scripts.ts';
import { currentTerms } from '../../state/engine/run-mode.ts';

export function clusterActionForCommand(command: CommandId, target?: number, look?: MenuAction['look']): MenuAction {
  const { label, icon, tooltip = label, needs, run } = getCommand(command);
  return {
    label,
    icon,
    sentence: resolveAppCommandText(tooltip, currentTerms()),
    keys: command,
    look,
    needs,
    run: () => run(target),
  };
}

export const disableAction = (action: MenuAction, reason: string): MenuAction => ({ ...action, disabled: true, sentence: reason });

const RESUME_TEXTS = {
  label: 'Resume',
  icon: Play,
  sentence: 'The node continues, and handles the waiting messages that can still reach it.',
};

const STALL_MICROS = 100_000;
/** A slow disk takes longer than a round trip at the default network delay, so that its vote is visibly late. */
const MIN_SLOW_DISK_MICROS = 40_000;
const SLOW_DISK_FACTOR = 4;

const STATUS_LABELS: Readonly<Record<NodeViewModel['status'], string>> = {
  up: 'up',
  crashed: 'down',
  paused: 'paused',
  damaged: 'stopped by a disk fault',
};

/** A menu lists the `common` actions, and has the `other` ones under More. */
interface ActionGroups {
  readonly common: readonly MenuAction[];
  readonly other: readonly MenuAction[];
}

export const listAllActions = ({ common, other }: ActionGroups): readonly MenuAction[] => [...common, ...other];

export function getNodeActions(node: NodeViewModel, frame: Frame): ActionGroups {
  const { id, status } = node;
  const sleep = clusterActionForCommand('sleep', id);
  const { hasProposers, hasLeader, hasLog, hasMembershipChanges } = modeOf(frame.config);
  return {
    common: [
      ...(hasProposers && node.oneValue?.role !== 'learner' ? [propose(node)] : []),
      status === 'crashed' ? clusterActionForCommand('restart', id, 'primary') : clusterActionForCommand('crash', id, 'danger'),
      ...(status === 'damaged' && node.disk.full === true ? [fillOrFreeDisk(node)] : []),
      ...(status === 'paused' ? [{ ...sleep, ...RESUME_TEXTS }] : []),
      ...(hasLog ? getCommandActions(node) : []),
      ...(hasLeader ? [election(node)] : []),
      ...(hasLog ? [checkpoint(node, frame)] : []),
      diskSpeed(node, frame),
      ...(hasMembershipChanges && frame.config.rules === undefined ? listMembershipActions(frame, node) : []),
      ...(hasNetworkFault(frame) ? [clusterActionForCommand('heal')] : []),
    ],
    other: [
      ...(frame.nodes.length > 1 ? [changeSide(node, frame)] : []),
      ...(status === 'up' ? [sleep, clusterActionForCommand('crashWrite', id, 'danger')] : []),
    ],
  };
}

export const crashDuringWrite = ({ id }: NodeViewModel): MenuAction => ({
  label: 'Crash during this write',
  icon: HardDriveUpload,
  look: 'danger',
  sentence: 'Its first unsynced record is left torn, and any later ones are lost.',
  needs: 'crashes',
  run: () => sendSimInput({ kind: 'crash', node: id, tears: true }),
});

const getCommandActions = ({ id: to }: NodeViewModel): MenuAction[] => [
  {
    label: 'Send it a write',
    icon: PenLine,
    sentence: 'Without a reply, you try the next node.',
    needs: 'commands',
    run: () => sendToNode({ to, kind: 'write' }),
  },
  {
    label: 'Send it a read',
    icon: Eye,
    sentence: 'Reads the variable that you wrote last.',
    needs: 'commands',
    run: () => sendToNode({ to, kind: 'read' }),
  },
];

function propose({ id, status }: NodeViewModel): MenuAction {
  const action = clusterActionForCommand('propose', id);
  return status === 'up' ? action : disableAction(action, `${nodeName(id)} is ${STATUS_LABELS[status]}.`);
}

function checkpoint(node: NodeViewModel, { config }: Frame): MenuAction {
  const action = { ...clusterActionForCommand('checkpoint', node.id), label: `Take ${termsOf(config).checkpoint.withArticle}` };
  if (node.status !== 'up') return disableAction(action, `${nodeName(node.id)} is ${STATUS_LABELS[node.status]}.`);
  const reason = node.checkpointRefusal && `${capitalize(node.checkpointRefusal)}.`;
  return reason === undefined ? action : disableAction(action, reason);
}

function diskSpeed({ id }: NodeViewModel, { config }: Frame): MenuAction {
  const hasOwnSpeed = (config.nodeSyncMicros[id - 1] ?? config.syncMicros) !== config.syncMicros;
  const slowMicros = Math.min(DISK_FIELDS.syncMicros.max, Math.max(MIN_SLOW_DISK_MICROS, SLOW_DISK_FACTOR * config.syncMicros));
  const micros = hasOwnSpeed ? null : slowMicros;
  const action: MenuAction = {
    label: hasOwnSpeed ? 'Reset its disk speed' : 'Slow down its disk',
    icon: Gauge,
    sentence: `Sets its fsync latency to ${formatDuration(micros ?? config.syncMicros)}.`,
    needs: 'syncMicros',
    run: () => spliceInput({ kind: 'set-node-sync', node: id, micros }),
  };
  return config.battery ? disableAction(action, 'The battery-backed cache hides the disk’s latency.') : action;
}

/** The keyboard form of the partition line: any two sides can be formed one node at a time. */
function changeSide({ id }: NodeViewModel, { cuts, nodes, config }: Frame): MenuAction {
  const ids = nodes.map((node) => node.id);
  const sides = findPartitionSides(cuts, ids);
  // A partition sets every link, and would heal these cuts.
  if (cuts.length > 0 && sides?.length !== 2) return clusterActionForCommand('isolate', id);
  const opposite = sides?.length === 2 ? sides.find((side) => !side.includes(id))! : [];
  const joined = ids.filter((node) => node === id || opposite.includes(node));
  const whenAlone = modeOf(config).hasClients ? 'Clients can still reach it.' : 'Its messages are dropped.';
  const left = ids.filter((node) => !joined.includes(node));
  return {
    label: opposite.length === 0 ? 'Isolate it from the other nodes' : 'Move it to the other side',
    icon: Scissors,
    sentence: opposite.length === 0 ? whenAlone : `It joins ${formatNodeList(opposite)}.`,
    needs: 'partitions',
    run: () => sendSimInput(left.length === 0 ? { kind: 'heal' } : { kind: 'partition', groups: [joined, left] }),
  };
}

function election(node: NodeViewModel): MenuAction {
  const action: MenuAction = {
    label: 'Start an election',
    icon: Vote,
    sentence: 'The node tries to become the leader now.',
    needs: 'elections',
    run: () => requestElection(node.id),
  };
  const { id, status, role } = node;
  if (status !== 'up') return disableAction(action, `${nodeName(id)} is ${STATUS_LABELS[status]}.`);
  if (role === 'leader') return disableAction(action, `${nodeName(id)} is already the leader.`);
  return canStartElection(node)
    ? action
    : disableAction(action, `${nodeName(id)} is ${node.witness === true ? 'a witness' : 'not a member'}.`);
}

export const getDiskActions = (node: NodeViewModel): readonly MenuAction[] => [
  {
    label: 'Stall fsync by 100 ms',
    icon: Snail,
    disabled: node.status === 'crashed',
    sentence: node.status === 'crashed' ? `${nodeName(node.id)} is down.` : 'The current or next fsync takes 100 ms longer.',
    needs: 'disks',
    run: () => sendSimInput({ kind: 'stall', node: node.id, micros: STALL_MICROS }),
  },
  fillOrFreeDisk(node),
  failSync(node),
  ...(node.disk.battery === 'works' ? [failBattery(node)] : []),
  loseDisk(node),
];

export function getMessageActions({ id, type, from, to, waits }: MessageViewModel, frame: Frame): ActionGroups {
  const deliver = clusterActionForCommand('deliver', id);
  const faults = [
    clusterActionForCommand('drop', id, 'danger'),
    clusterActionForCommand('delay', id),
    clusterActionForCommand('duplicate', id),
  ];
  const losses = frame.messageTypes.filter((known) => known === type && from !== to).map((known) => dropEvery({ type: known, from, to }));
  if (waits !== undefined) return { common: [deliver, ...faults], other: losses };
  return { common: faults, other: [deliver, clusterActionForCommand('hold', id), ...losses] };
}

/** Each of these actions rewinds the run to just before the message arrived. */
export const getArrivedMessageActions = (id: number): readonly MenuAction[] => [
  { ...clusterActionForCommand('drop', id, 'danger'), label: 'Drop it instead', sentence: 'Goes back, and the message never arrives.' },
  { ...clusterActionForCommand('delay', id), label: 'Delay it instead', sentence: 'Goes back, and the message arrives 20 ms later.' },
  { ...clusterActionForCommand('duplicate', id), label: 'Duplicate it', sentence: 'Goes back, and a copy follows the message.' },
];

const dropEvery = (loss: StandingLoss): MenuAction => ({
  label: `Drop every ${loss.type} on this link`,
  icon: FunnelX,
  sentence: `Drops every ${formatStandingLoss(loss)} until you heal the links.`,
  needs: 'messages',
  run: () => sendSimInput({ kind: 'drop-every', ...loss }),
});

export const fillOrFreeDisk = ({ id, disk }: NodeViewModel): MenuAction =>
  disk.full === true
    ? {
        label: 'Free disk space',
        icon: Eraser,
        look: 'primary',
        sentence: 'Writes succeed again. If the node had stopped, it recovers from its disk.',
        needs: 'disks',
        run: () => sendSimInput({ kind: 'free-disk', node: id }),
      }
    : {
        label: 'Fill disk',
        icon: HardDriveDownload,
        sentence: 'The node’s next write fails, and the node stops.',
        needs: 'disks',
        run: () => sendSimInput({ kind: 'fill-disk', node: id }),
      };

export function failSync({ id, disk }: NodeViewModel): MenuAction {
  const action: MenuAction = {
    label: 'Fail fsync',
    icon: SaveOff,
    sentence: 'The current or next fsync returns an error. A correct node then stops.',
    needs: 'disks',
    run: () => sendSimInput({ kind: 'fail-sync', node: id }),
  };
  return disk.failsNextSync ? disableAction(action, 'The current or next fsync will fail.') : action;
}

export function failBattery({ id, disk }: NodeViewModel): MenuAction {
  const action: MenuAction = {
    label: 'Fail battery',
    icon: BatteryWarning,
    look: 'danger',
    sentence: 'The next crash loses the records that are only in the write cache, even if fsync reported success.',
    needs: 'disks',
    run: () => sendSimInput({ kind: 'battery-failure', node: id }),
  };
  if (disk.battery === undefined) return disableAction(action, 'The battery-backed cache is turned off.');
  return disk.battery === 'works' ? action : disableAction(action, `The battery has failed. ${action.sentence}`);
}

export function loseDisk(node: NodeViewModel): MenuAction {
  const action: MenuAction = {
    label: 'Lose disk',
    icon: DatabaseZap,
    look: 'danger',
    sentence: `Erases every record. The node must not participate again (rule ${termsOf(node).rules.lostDisk})${modeOf(node).hasMembershipChanges ? ', but can rejoin under a new identity' : ''}.`,
    needs: 'disks',
    run: () => sendSimInput({ kind: 'lose-disk', node: node.id }),
  };
  return node.status === 'crashed' ? action : disableAction(action, 'Crash the node first to erase its disk.');
}

export const describeDeferredMessage = (receiver: NodeId): string =>
  `This message waits in the network until ${nodeName(receiver)} resumes.`;
