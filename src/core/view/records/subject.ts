// Decides which records a step, a lesson or the user's selection is about. It follows the subject of the Slots view.
import type { Lsn } from '../../../base/index.ts';
import type { BoardScene } from '../board/board-scene.ts';
import { findLogSubject } from '../board/log-subject.ts';
import { listReplays, replayOf } from '../board/replay-state.ts';
import { isOnDisk, type DiskRecords, type LogRecord } from './model.ts';

export interface RecordsSubject {
  readonly ringed: readonly Lsn[];
  readonly isFaded: (record: LogRecord) => boolean;
  /** Set if a lesson or the user points at the whole disk. */
  readonly isWholeDisk: boolean;
}

export function findRecordsSubject(scene: BoardScene, { node, records }: DiskRecords): RecordsSubject {
  const { step, highlight } = scene;
  const { slots, rows, checkpoints, promises, disks } = findLogSubject(scene);
  const isWholeDisk = disks.includes(node);
  if (listReplays(scene).length > 0) {
    const cursor = replayOf(scene, node)?.cursor;
    return { ringed: cursor?.lsns ?? [], isFaded: () => !cursor, isWholeDisk };
  }
  if (!highlight && (step?.kind === 'crash' || step?.kind === 'restart'))
    return { ringed: [], isFaded: () => !step.nodes.includes(node), isWholeDisk };
  const findLast = (test: (record: LogRecord) => boolean): Lsn[] =>
    records
      .filter((record) => isOnDisk(record) && test(record))
      .slice(-1)
      .map(({ lsn }) => lsn);
  const ringed = [
    ...(rows.includes(node) ? slots.flatMap((slot) => findLast((record) => 'slot' in record && record.slot === slot)) : []),
    ...(checkpoints.includes(node) ? findLast(({ kind }) => kind === 'checkpoint') : []),
    ...(promises.includes(node) ? findLast((record) => 'promise' in record && record.state === 'unsynced') : []),
  ];
  const isAbout = (record: LogRecord): boolean => ringed.includes(record.lsn) || ('slot' in record && slots.includes(record.slot));
  return { ringed, isFaded: (record) => slots.length + checkpoints.length > 0 && !isAbout(record), isWholeDisk };
}
