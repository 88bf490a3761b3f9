// Actions on a node, its disk or a message, as data for the inspector's buttons and the stage's menu. An action that does not apply is
// omitted, or disabled with a reason.
import {
  BatteryWarning,
  Copy,
  Crown,
  DatabaseZap,
  Eraser,
  Hand,
  HardDriveDownload,
  HardDriveUpload,
  Hourglass,
  MailCheck,
  Pause,
  Play,
  Power,
  PowerOff,
  Snail,
  Timer,
  Trash2,
  Unlink,
  Waypoints,
  type LucideIcon,
} from 'lucide-react';
import * as actions from '../../state/actions.ts';
import { crashAtNextWrite } from '../../state/run-until.ts';
import { canStartElection } from '../../../core/view/node-card.ts';
import type { Frame, NodeFrame } from '../../../core/view/frame.ts';
import type { ShortcutName } from '../../state/shortcuts.ts';

export interface StageAction {
  readonly label: string;
  readonly icon: LucideIcon;
  /** One sentence that says what the action does, or why it is disabled. */
  readonly description: string;
  readonly run: () => Promise<void>;
  readonly look?: 'primary' | 'danger';
  readonly keys?: ShortcutName;
  readonly disabled?: boolean;
}

const STALL_MICROS = 100_000;

const STATUS_LABELS: Readonly<Record<NodeFrame['status'], string>> = {
  up: 'up',
  crashed: 'down',
  paused: 'paused',
  damaged: 'taking no part',
};

export function getNodeActions(node: NodeFrame, frame: Frame): readonly StageAction[] {
  const { id, status } = node;
  const up = status === 'up';
  return [
    status === 'crashed' ? restart(id) : crash(id),
    ...(up ? [crashWriting(id)] : []),
    ...(status === 'damaged' && node.disk.full === true ? [{ ...freeDisk(id), label: 'Free its disk' }] : []),
    status === 'paused'
      ? resume(id)
      : up
        ? pause(id)
        : { ...pause(id), disabled: true, description: `n${id} is ${STATUS_LABELS[status]}.` },
    {
      label: 'Cut off',
      icon: Unlink,
      keys: 'isolate',
      description: 'Cuts all its links, both ways, its clients’ as well.',
      run: () => actions.isolateNode(id),
    },
    ...(frame.cuts.length > 0 ? [HEAL_LINKS_ACTION] : []),
    election(node),
    ...(canTakeOver(node, frame) ? [transfer(id)] : []),
  ];
}

const canTakeOver = (node: NodeFrame, { leader }: Frame): boolean =>
  leader !== null && leader.node !== node.id && node.status === 'up' && canStartElection(node);

const transfer = (to: number): StageAction => ({
  label: 'Make it the leader',
  icon: Crown,
  description: 'Leadership transfer: the leader tells it to take over.',
  run: () => actions.sendInput({ kind: 'transfer', to }),
});

function election(node: NodeFrame): StageAction {
  const { id, status, role } = node;
  const action: StageAction = {
    label: 'Start an election',
    icon: Timer,
    description: 'Its election time-out fires now: it starts an election.',
    run: () => actions.startElection(id),
  };
  if (status !== 'up') return { ...action, disabled: true, description: `n${id} is ${STATUS_LABELS[status]}.` };
  if (role === 'leader') return { ...action, disabled: true, description: 'It leads already.' };
  return canStartElection(node)
    ? action
    : { ...action, disabled: true, description: `n${id} is ${node.witness === true ? 'a witness' : 'not a member'}.` };
}

export function getDiskActions({ id, status, disk }: NodeFrame): readonly StageAction[] {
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
      run: () => actions.loseDisk(id),
    },
  ];
}

export const getMessageActions = (id: number, isHeld: boolean): readonly StageAction[] => [
  {
    label: 'Deliver now',
    icon: MailCheck,
    keys: 'deliver',
    description: 'It arrives before everything else that is under way.',
    run: () => actions.deliverFlight(id),
  },
  ...(isHeld ? [] : [hold(id)]),
  { label: 'Drop', icon: Trash2, look: 'danger', keys: 'drop', description: 'It never arrives.', run: () => actions.dropFlight(id) },
  {
    label: 'Delay by 20 ms',
    icon: Hourglass,
    keys: 'delay',
    description: 'It arrives 20 ms later.',
    run: () => actions.delayFlight(id),
  },
  { label: 'Send twice', icon: Copy, keys: 'duplicate', description: 'A copy of it sets out now.', run: () => actions.duplicateFlight(id) },
];

const hold = (id: number): StageAction => ({
  label: 'Hold',
  icon: Hand,
  keys: 'hold',
  description: 'It waits at its receiver until you deliver it.',
  run: () => actions.holdFlight(id),
});

export const HEAL_LINKS_ACTION: StageAction = {
  label: 'Mend links',
  icon: Waypoints,
  keys: 'heal',
  description: 'Mends every link of the cluster.',
  run: actions.healNetwork,
};

const restart = (id: number): StageAction => ({
  label: 'Restart',
  icon: Power,
  look: 'primary',
  keys: 'restart',
  description: 'It comes up with what its disk holds, and nothing else.',
  run: () => actions.restartNode(id),
});

const crash = (id: number): StageAction => ({
  label: 'Crash',
  icon: PowerOff,
  look: 'danger',
  keys: 'crash',
  description: 'Its memory and its unsynced records are lost.',
  run: () => actions.crashNode(id),
});

const crashWriting = (id: number): StageAction => ({
  label: 'Crash at its next write',
  icon: HardDriveUpload,
  look: 'danger',
  keys: 'crashWrite',
  description: 'Goes on to the next record that it writes, and crashes it there, before the sync.',
  run: () => crashAtNextWrite(id),
});

const resume = (id: number): StageAction => ({
  label: 'Resume',
  icon: Play,
  keys: 'sleep',
  description: 'It handles what has waited, in order.',
  run: () => actions.resumeNode(id),
});

const pause = (id: number): StageAction => ({
  label: 'Pause',
  icon: Pause,
  keys: 'sleep',
  description: 'It handles nothing until it is resumed; nothing is lost.',
  run: () => actions.pauseNode(id),
});

const freeDisk = (id: number): StageAction => ({
  label: 'Free it',
  icon: Eraser,
  look: 'primary',
  description: 'Writes succeed again; a node that had stopped comes back from what its disk holds.',
  run: () => actions.freeDisk(id),
});

const fillDisk = (id: number): StageAction => ({
  label: 'Fill it',
  icon: HardDriveDownload,
  description: 'Its next write fails: the node stops and says so.',
  run: () => actions.fillDisk(id),
});

const failBattery = (id: number): StageAction => ({
  label: 'Battery fails',
  icon: BatteryWarning,
  look: 'danger',
  description: 'What a crash finds in the write cache is gone then, synced in name or not.',
  run: () => actions.failDiskBattery(id),
});
