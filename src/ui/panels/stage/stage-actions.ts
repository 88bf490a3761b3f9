// Actions on a node, its disk or a message, for the inspector's buttons and the cluster diagram's context menu. An action that does not
// apply is omitted, or disabled with a reason.
import { BatteryWarning, Crown, DatabaseZap, Eraser, HardDriveDownload, Play, Snail, Timer, Vote, type LucideIcon } from 'lucide-react';
import * as actions from '../../state/actions.ts';
import { canStartElection } from '../../../core/view/node-card.ts';
import type { Frame, NodeViewModel } from '../../../core/view/frame.ts';
import type { CommandId } from '../../state/feature-registry.ts';
import { getCommand, resolveAppCommandText } from '../../state/commands.ts';
import { currentProtocolTexts } from '../../state/protocol-texts.ts';

export interface ClusterAction {
  readonly label: string;
  readonly icon: LucideIcon | undefined;
  /** One sentence that says what the action does, or why it is disabled. */
  readonly description: string;
  readonly run: () => void | Promise<unknown>;
  readonly look?: 'primary' | 'danger' | undefined;
  readonly keys?: CommandId;
  readonly disabled?: boolean;
}

export function clusterActionForCommand(command: CommandId, target?: number, look?: ClusterAction['look']): ClusterAction {
  const { label, icon, tooltip = label, run } = getCommand(command);
  return { label, icon, description: resolveAppCommandText(tooltip, currentProtocolTexts()), keys: command, look, run: () => run(target) };
}

export const disableAction = (action: ClusterAction, reason: string): ClusterAction => ({ ...action, disabled: true, description: reason });

const STALL_MICROS = 100_000;

const STATUS_LABELS: Readonly<Record<NodeViewModel['status'], string>> = {
  up: 'up',
  crashed: 'down',
  paused: 'paused',
  damaged: 'taking no part',
};

export function getNodeActions(node: NodeViewModel, frame: Frame): readonly ClusterAction[] {
  const { id, status } = node;
  const up = status === 'up';
  const sleep = clusterActionForCommand('sleep', id);
  return [
    status === 'crashed' ? clusterActionForCommand('restart', id, 'primary') : clusterActionForCommand('crash', id, 'danger'),
    ...(up ? [clusterActionForCommand('crashWrite', id, 'danger')] : []),
    ...(status === 'damaged' && node.disk.full === true ? [{ ...freeDisk(id), label: 'Free its disk' }] : []),
    status === 'paused' ? resume(id) : up ? sleep : disableAction(sleep, `n${id} is ${STATUS_LABELS[status]}.`),
    clusterActionForCommand('isolate', id),
    ...(frame.cuts.length > 0 ? [clusterActionForCommand('heal')] : []),
    election(node),
    electionTimer(node),
    ...(canTakeOver(node, frame) ? [transfer(id)] : []),
  ];
}

const canTakeOver = (node: NodeViewModel, { leader }: Frame): boolean =>
  leader !== null && leader.node !== node.id && node.status === 'up' && canStartElection(node);

const transfer = (to: number): ClusterAction => ({
  label: 'Make it the leader',
  icon: Crown,
  description: 'Leadership transfer: the leader tells it to take over.',
  run: () => actions.sendSimInput({ kind: 'transfer', to }),
});

const election = (node: NodeViewModel): ClusterAction =>
  disableUnlessElectable(node, {
    label: 'Start an election',
    icon: Vote,
    description: 'Forces an election, without a pre-vote.',
    run: () => actions.requestElection(node.id),
  });

const electionTimer = (node: NodeViewModel): ClusterAction =>
  disableUnlessElectable(node, {
    label: 'Fire its election timer',
    icon: Timer,
    description: 'The node times out now, with a pre-vote if that is on.',
    run: () => actions.sendSimInput({ kind: 'election-timer', node: node.id }),
  });

function disableUnlessElectable(node: NodeViewModel, action: ClusterAction): ClusterAction {
  const { id, status, role } = node;
  if (status !== 'up') return disableAction(action, `n${id} is ${STATUS_LABELS[status]}.`);
  if (role === 'leader') return disableAction(action, `n${id} is already the leader.`);
  return canStartElection(node) ? action : disableAction(action, `n${id} is ${node.witness === true ? 'a witness' : 'not a member'}.`);
}

export function getDiskActions({ id, status, disk }: NodeViewModel): readonly ClusterAction[] {
  const down = status === 'crashed';
  return [
    {
      label: 'Stall by 100 ms',
      icon: Snail,
      disabled: down,
      description: 'The sync under way, or the next one, takes 100 ms longer.',
      run: () => actions.stallNode(id, STALL_MICROS),
    },
    disk.full === true ? freeDisk(id) : fillDisk(id),
    ...(disk.battery === 'works' ? [failBattery(id)] : []),
    {
      label: 'Lose it',
      icon: DatabaseZap,
      look: 'danger',
      disabled: !down,
      description: down
        ? 'Every record is gone. Restarted, the node knows that it has forgotten (D8).'
        : 'Crash the node first: a disk is lost while it is down.',
      run: () => actions.simulateDiskLoss(id),
    },
  ];
}

export const getMessageActions = (id: number, isHeld: boolean): readonly ClusterAction[] => [
  clusterActionForCommand('deliver', id),
  ...(isHeld ? [] : [clusterActionForCommand('hold', id)]),
  clusterActionForCommand('drop', id, 'danger'),
  clusterActionForCommand('delay', id),
  clusterActionForCommand('duplicate', id),
];

const resume = (id: number): ClusterAction => ({
  label: 'Resume',
  icon: Play,
  keys: 'sleep',
  description: 'It handles what has waited, in order.',
  run: () => actions.resumeNode(id),
});

const freeDisk = (id: number): ClusterAction => ({
  label: 'Free it',
  icon: Eraser,
  look: 'primary',
  description: 'Writes succeed again; a node that had stopped comes back from what its disk holds.',
  run: () => actions.freeDiskSpace(id),
});

const fillDisk = (id: number): ClusterAction => ({
  label: 'Fill it',
  icon: HardDriveDownload,
  description: 'Its next write fails: the node stops and says so.',
  run: () => actions.fillDisk(id),
});

const failBattery = (id: number): ClusterAction => ({
  label: 'Battery fails',
  icon: BatteryWarning,
  look: 'danger',
  description: 'What a crash finds in the write cache is gone then, synced in name or not.',
  run: () => actions.failDiskBattery(id),
});
