// Disk faults that take only a node as argument, with their descriptions and availability.
import { formatAddress } from '../../../base/units.ts';
import type { NodeViewModel } from '../../../core/view/frame.ts';
import { protocolUiTextsOf } from '../../../protocols/catalog.ts';

export interface DiskFaultOption {
  readonly act: 'crash' | 'crash-write' | 'restart' | 'fill' | 'free' | 'battery' | 'lose';
  readonly label: string;
  /** One-sentence description of what the disk fault does. */
  readonly description: string;
  /** Reason that the fault is unavailable, or ''. */
  readonly disabledReason: string;
  readonly look: 'plain' | 'danger' | 'primary';
}

export function listDiskFaults(n: NodeViewModel): readonly DiskFaultOption[] {
  return [diskSpaceFault(n), batteryFault(n), powerFault(n), crashAtWriteFault(n), diskLossFault(n)];
}

function diskSpaceFault({ id, disk, status }: NodeViewModel): DiskFaultOption {
  if (disk.full === true)
    return {
      act: 'free',
      label: 'Free it',
      description: `Writes succeed again${status === 'damaged' ? `, and ${formatAddress(id)} comes back from what its disk holds` : ''}.`,
      disabledReason: '',
      look: 'primary',
    };
  return {
    act: 'fill',
    label: 'Fill it',
    description: 'At its next write the node stops, and says that its disk is full.',
    disabledReason: '',
    look: 'plain',
  };
}

function batteryFault({ disk }: NodeViewModel): DiskFaultOption {
  const disabledReason =
    disk.battery === undefined
      ? 'No disk here has a battery-backed cache.'
      : disk.battery === 'failed'
        ? 'Its battery has failed: the next crash takes what its cache had not passed on.'
        : '';
  return {
    act: 'battery',
    label: 'Fail battery',
    description: 'Its cache goes on answering as if all were safe; the next crash shows that it was not.',
    disabledReason,
    look: 'danger',
  };
}

function powerFault({ status, disk }: NodeViewModel): DiskFaultOption {
  if (status === 'crashed')
    return {
      act: 'restart',
      label: 'Restart',
      description: 'It comes up with what its disk holds, and nothing else.',
      disabledReason: '',
      look: 'primary',
    };
  const unsynced = disk.written - disk.synced;
  const rows = unsynced === 0 ? 'none now' : unsynced === 1 ? '1 record now' : `${unsynced} records now`;
  return {
    act: 'crash',
    label: 'Crash',
    description: `Its memory is gone, and of what is not synced, some or all (${rows}).`,
    disabledReason: '',
    look: 'danger',
  };
}

function crashAtWriteFault({ id, status }: NodeViewModel): DiskFaultOption {
  return {
    act: 'crash-write',
    label: 'Crash at a write',
    description:
      'Goes on to the next record that it writes, and crashes it there, before the sync: what waited for that sync is never sent.',
    disabledReason: status === 'up' ? '' : `${formatAddress(id)} writes nothing now.`,
    look: 'danger',
  };
}

function diskLossFault(n: NodeViewModel): DiskFaultOption {
  return {
    act: 'lose',
    label: 'Lose disk',
    description: `It is replaced by an empty one. The node may not vote as before (${protocolUiTextsOf(n).rules.lostDisk}); it can rejoin under a new identity.`,
    disabledReason: n.status === 'crashed' ? '' : 'A disk can be lost while its node is crashed.',
    look: 'danger',
  };
}

/** Builds a short label from a stored row's text, such as `9: vote in slot 7`. */
export function formatRecordLabel({ lsn, text }: { readonly lsn: number; readonly text: string }): string {
  const type = /"type":"(\w+)"/.exec(text)?.[1] ?? 'record';
  const slot = /"slot":(\d+)/.exec(text)?.[1];
  if (type === 'append') return `${lsn}: entry at index ${/"index":(\d+)/.exec(text)?.[1] ?? '?'}`;
  return `${lsn}: ${type}${slot === undefined ? '' : ` in slot ${slot}`}`;
}
