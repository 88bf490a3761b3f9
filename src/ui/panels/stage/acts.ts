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
import { crashAtNextWrite } from '../../state/until.ts';
import { canStartElection } from '../../../core/view/card.ts';
import type { Frame, NodeFrame } from '../../../core/view/frame.ts';
import type { KeyName } from '../../state/keys.ts';

export interface Act {
  readonly label: string;
  readonly icon: LucideIcon;
  /** One sentence that says what the action does, or why it is disabled. */
  readonly says: string;
  readonly run: () => Promise<void>;
  readonly look?: 'primary' | 'danger';
  readonly keys?: KeyName;
  readonly off?: boolean;
}

const STALL_MICROS = 100_000;

const STATUS_SAYS: Readonly<Record<NodeFrame['status'], string>> = {
  up: 'up',
  crashed: 'down',
  paused: 'paused',
  damaged: 'taking no part',
};

export function nodeActs(node: NodeFrame, frame: Frame): readonly Act[] {
  const { id, status } = node;
  const up = status === 'up';
  return [
    status === 'crashed' ? restart(id) : crash(id),
    ...(up ? [crashWriting(id)] : []),
    ...(status === 'damaged' && node.disk.full === true ? [{ ...freeDisk(id), label: 'Free its disk' }] : []),
    status === 'paused' ? resume(id) : up ? pause(id) : { ...pause(id), off: true, says: `n${id} is ${STATUS_SAYS[status]}.` },
    {
      label: 'Cut off',
      icon: Unlink,
      keys: 'isolate',
      says: 'Cuts all its links, both ways, its clients’ as well.',
      run: () => actions.isolate(id),
    },
    ...(frame.cuts.length > 0 ? [MEND_LINKS] : []),
    election(node),
    ...(canTakeOver(node, frame) ? [transfer(id)] : []),
  ];
}

const canTakeOver = (node: NodeFrame, { leader }: Frame): boolean =>
  leader !== null && leader.node !== node.id && node.status === 'up' && canStartElection(node);

const transfer = (to: number): Act => ({
  label: 'Make it the leader',
  icon: Crown,
  says: 'Leadership transfer: the leader tells it to take over.',
  run: () => actions.input({ kind: 'transfer', to }),
});

function election(node: NodeFrame): Act {
  const { id, status, role } = node;
  const act: Act = {
    label: 'Start an election',
    icon: Timer,
    says: 'Its election time-out fires now: it starts an election.',
    run: () => actions.campaign(id),
  };
  if (status !== 'up') return { ...act, off: true, says: `n${id} is ${STATUS_SAYS[status]}.` };
  if (role === 'leader') return { ...act, off: true, says: 'It leads already.' };
  return canStartElection(node) ? act : { ...act, off: true, says: `n${id} is ${node.witness === true ? 'a witness' : 'not a member'}.` };
}

export function diskActs({ id, status, disk }: NodeFrame): readonly Act[] {
  const down = status === 'crashed';
  return [
    {
      label: 'Stall by 100 ms',
      icon: Snail,
      off: down,
      says: 'The sync under way, or the next one, takes 100 ms longer.',
      run: () => actions.stall(id, STALL_MICROS),
    },
    disk.full === true ? freeDisk(id) : fillDisk(id),
    ...(disk.battery === 'works' ? [failBattery(id)] : []),
    {
      label: 'Lose it',
      icon: DatabaseZap,
      look: 'danger',
      off: !down,
      says: down
        ? 'Every record is gone. Restarted, the node knows that it has forgotten (D8).'
        : 'Crash the node first: a disk is lost while it is down.',
      run: () => actions.loseDisk(id),
    },
  ];
}

export const flightActs = (id: number, waits: boolean): readonly Act[] => [
  {
    label: 'Deliver now',
    icon: MailCheck,
    keys: 'deliver',
    says: 'It arrives before everything else that is under way.',
    run: () => actions.deliverFlight(id),
  },
  ...(waits ? [] : [hold(id)]),
  { label: 'Drop', icon: Trash2, look: 'danger', keys: 'drop', says: 'It never arrives.', run: () => actions.dropFlight(id) },
  {
    label: 'Delay by 20 ms',
    icon: Hourglass,
    keys: 'delay',
    says: 'It arrives 20 ms later.',
    run: () => actions.delayFlight(id),
  },
  { label: 'Send twice', icon: Copy, keys: 'duplicate', says: 'A copy of it sets out now.', run: () => actions.duplicateFlight(id) },
];

const hold = (id: number): Act => ({
  label: 'Hold',
  icon: Hand,
  keys: 'hold',
  says: 'It waits at its receiver until you deliver it.',
  run: () => actions.holdFlight(id),
});

export const MEND_LINKS: Act = {
  label: 'Mend links',
  icon: Waypoints,
  keys: 'heal',
  says: 'Mends every link of the cluster.',
  run: actions.heal,
};

const restart = (id: number): Act => ({
  label: 'Restart',
  icon: Power,
  look: 'primary',
  keys: 'restart',
  says: 'It comes up with what its disk holds, and nothing else.',
  run: () => actions.restart(id),
});

const crash = (id: number): Act => ({
  label: 'Crash',
  icon: PowerOff,
  look: 'danger',
  keys: 'crash',
  says: 'Its memory and its unsynced records are lost.',
  run: () => actions.crash(id),
});

const crashWriting = (id: number): Act => ({
  label: 'Crash at its next write',
  icon: HardDriveUpload,
  look: 'danger',
  keys: 'crashWrite',
  says: 'Goes on to the next record that it writes, and crashes it there, before the sync.',
  run: () => crashAtNextWrite(id),
});

const resume = (id: number): Act => ({
  label: 'Resume',
  icon: Play,
  keys: 'sleep',
  says: 'It handles what has waited, in order.',
  run: () => actions.resumeNode(id),
});

const pause = (id: number): Act => ({
  label: 'Pause',
  icon: Pause,
  keys: 'sleep',
  says: 'It handles nothing until it is resumed; nothing is lost.',
  run: () => actions.pauseNode(id),
});

const freeDisk = (id: number): Act => ({
  label: 'Free it',
  icon: Eraser,
  look: 'primary',
  says: 'Writes succeed again; a node that had stopped comes back from what its disk holds.',
  run: () => actions.freeDisk(id),
});

const fillDisk = (id: number): Act => ({
  label: 'Fill it',
  icon: HardDriveDownload,
  says: 'Its next write fails: the node stops and says so.',
  run: () => actions.fillDisk(id),
});

const failBattery = (id: number): Act => ({
  label: 'Battery fails',
  icon: BatteryWarning,
  look: 'danger',
  says: 'What a crash finds in the write cache is gone then, synced in name or not.',
  run: () => actions.batteryFailure(id),
});
