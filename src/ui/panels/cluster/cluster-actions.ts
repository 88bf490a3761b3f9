// Actions on a node, its disk or a message, for the inspector's buttons and the cluster diagram's context menu. An action that does not
// apply is omitted, or disabled with a reason.
import { BatteryWarning, Crown, DatabaseZap, Eraser, FunnelX, HardDriveDownload, Play, Snail, Timer, Vote } from 'lucide-react';
import type { MenuAction } from '../../kit/Menu.tsx';
import { requestElection, sendSimInput } from '../../state/actions.ts';
import { canStartElection } from '../../../core/view/node-card.ts';
import { type MessageViewModel, type Frame, type NodeViewModel } from '../../../core/view/frame.ts';
import type { CommandId } from '../../state/feature-registry.ts';
import { getCommand, resolveAppCommandText } from '../../state/commands.ts';
import { protocolUiTextsOf } from '../../../core/sim/protocol-catalog.ts';
import { hasNetworkFault } from '../../../core/view/describe-cluster.ts';
import { formatStandingLoss, type StandingLoss } from '../../../core/sim/standing-loss.ts';
import { currentProtocolTexts } from '../../state/protocol-texts.ts';

export function clusterActionForCommand(command: CommandId, target?: number, look?: MenuAction['look']): MenuAction {
  const { label, icon, tooltip = label, needs, run } = getCommand(command);
  return {
    label,
    icon,
    sentence: resolveAppCommandText(tooltip, currentProtocolTexts()),
    keys: command,
    look,
    needs,
    run: () => run(target),
  };
}

export const disableAction = (action: MenuAction, reason: string): MenuAction => ({ ...action, disabled: true, sentence: reason });

const RESUME_TEXTS = { label: 'Resume', icon: Play, sentence: 'The node continues and handles its queued events in order.' };

const STALL_MICROS = 100_000;

const STATUS_LABELS: Readonly<Record<NodeViewModel['status'], string>> = {
  up: 'up',
  crashed: 'down',
  paused: 'paused',
  damaged: 'stopped by a disk fault',
};

export function getNodeActions(node: NodeViewModel, frame: Frame): readonly MenuAction[] {
  const { id, status } = node;
  const up = status === 'up';
  const sleep = clusterActionForCommand('sleep', id);
  return [
    status === 'crashed' ? clusterActionForCommand('restart', id, 'primary') : clusterActionForCommand('crash', id, 'danger'),
    ...(up ? [clusterActionForCommand('crashWrite', id, 'danger')] : []),
    ...(status === 'damaged' && node.disk.full === true ? [fillOrFreeDisk(node)] : []),
    status === 'paused' ? { ...sleep, ...RESUME_TEXTS } : up ? sleep : disableAction(sleep, `n${id} is ${STATUS_LABELS[status]}.`),
    clusterActionForCommand('isolate', id),
    ...(hasNetworkFault(frame) ? [clusterActionForCommand('heal')] : []),
    election(node),
    electionTimer(node),
    ...(canTakeOver(node, frame) ? [transfer(id)] : []),
  ];
}

const canTakeOver = (node: NodeViewModel, { leader }: Frame): boolean =>
  leader !== null && leader.node !== node.id && node.status === 'up' && canStartElection(node);

const transfer = (to: number): MenuAction => ({
  label: 'Make it the leader',
  icon: Crown,
  sentence: 'The current leader transfers leadership to this node.',
  needs: 'elections',
  run: () => sendSimInput({ kind: 'transfer', to }),
});

const election = (node: NodeViewModel): MenuAction =>
  disableUnlessElectable(node, {
    label: 'Start an election',
    icon: Vote,
    sentence: 'Forces an election, without a pre-vote.',
    needs: 'elections',
    run: () => requestElection(node.id),
  });

const electionTimer = (node: NodeViewModel): MenuAction =>
  disableUnlessElectable(node, {
    label: 'Fire its election timer',
    icon: Timer,
    sentence: 'The node times out now, with a pre-vote if that is on.',
    needs: 'elections',
    run: () => sendSimInput({ kind: 'election-timer', node: node.id }),
  });

function disableUnlessElectable(node: NodeViewModel, action: MenuAction): MenuAction {
  const { id, status, role } = node;
  if (status !== 'up') return disableAction(action, `n${id} is ${STATUS_LABELS[status]}.`);
  if (role === 'leader') return disableAction(action, `n${id} is already the leader.`);
  return canStartElection(node) ? action : disableAction(action, `n${id} is ${node.witness === true ? 'a witness' : 'not a member'}.`);
}

export const getDiskActions = (node: NodeViewModel): readonly MenuAction[] => [
  {
    label: 'Stall fsync by 100 ms',
    icon: Snail,
    disabled: node.status === 'crashed',
    sentence: 'The current or next fsync takes 100 ms longer.',
    needs: 'disks',
    run: () => sendSimInput({ kind: 'stall', node: node.id, micros: STALL_MICROS }),
  },
  fillOrFreeDisk(node),
  ...(node.disk.battery === 'works' ? [failBattery(node)] : []),
  loseDisk(node),
];

export const getMessageActions = ({ id, type, from, to, waits }: MessageViewModel, frame: Frame): readonly MenuAction[] => [
  clusterActionForCommand('deliver', id),
  ...(waits !== undefined ? [] : [clusterActionForCommand('hold', id)]),
  clusterActionForCommand('drop', id, 'danger'),
  ...(frame.messageTypes ?? []).filter((known) => known === type && from !== to).map((known) => dropEvery({ type: known, from, to })),
  clusterActionForCommand('delay', id),
  clusterActionForCommand('duplicate', id),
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
    sentence: `Erases every record. The node must not vote again (rule ${protocolUiTextsOf(node).rules.lostDisk}), but can rejoin under a new identity.`,
    needs: 'disks',
    run: () => sendSimInput({ kind: 'lose-disk', node: node.id }),
  };
  return node.status === 'crashed' ? action : disableAction(action, 'Crash the node first to erase its disk.');
}
