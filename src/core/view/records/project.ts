// Reads a window of each disk's rows for the Records view. Its size does not depend on the length of the log.
import type { Lsn, Slot } from '../../../base/index.ts';
import { formatBallot } from '../../../consensus/index.ts';
import type { ReplayProgress } from '../../claims/replay-progress.ts';
import type { VoidCause } from '../../claims/void-cause.ts';
import type { Moment } from '../../history/moment.ts';
import { makeDisk } from '../../sim/cluster/disk.ts';
import { diskRowsBetween, type AnyEventRecord, type AnySimNode, type AnyWorld, type DiskRow } from '../../sim/index.ts';
import type { Step } from '../board/step.ts';
import { makeLogCell, toBallotViewModel } from '../labels.ts';
import { recentlyLostRows, toCheckpointContents } from '../project-disk.ts';
import { frameBuilderOf } from '../protocol-view.ts';
import { chosenUpToIn, findVoidRecords } from '../record-status.ts';
import {
  MAX_SHOWN_RECORDS,
  type DiskRecords,
  type LogRecord,
  type LogRecordContents,
  type RecordAnchor,
  type RecordState,
} from './model.ts';

type Disk = AnySimNode['disk'];

/** Only a frame at a step shows the records that its event has removed, because that takes a replay. */
interface ShownStep {
  readonly step: Step;
  readonly worldBefore: () => AnyWorld;
}

/** A row that is drawn in its place, although the disk no longer has it. */
interface RemovedRow {
  readonly row: DiskRow;
  readonly state: RecordState;
}

/** What a node's row shows. */
interface ShownDisk {
  readonly disk: Disk;
  readonly removed: readonly RemovedRow[];
  /** The first record that the event's crash has left on the disk without an fsync. */
  readonly firstKept: Lsn;
}

export function projectRecords({ world, record }: Moment, anchors: readonly RecordAnchor[], shown: ShownStep | null): DiskRecords[] {
  const notes = (record?.worldNotes ?? []).filter(isRemoval);
  const before = notes.length > 0 || shown?.step.replay !== undefined ? shown?.worldBefore() : undefined;
  return world.nodes.map((n) => {
    const progress = shown?.step.replay?.find(({ node }) => node === n.id);
    const ownNotes = notes.filter(({ node }) => node === n.id);
    const disk = findShownDisk(world, n, ownNotes, before?.nodes[n.id - 1]?.disk, progress);
    const anchor = anchors.find(({ node }) => node === n.id)?.lsn;
    const focus = progress?.cursor?.lsns.at(-1) ?? findBlockingRecord(n);
    return {
      ...projectWindow(world, n, disk, anchor ?? focus),
      ...(anchor !== undefined && { anchor }),
      ...(focus !== undefined && { focus }),
    };
  });
}

/** Returns the damaged record that keeps a node from starting. A running node does not read its log. */
function findBlockingRecord({ status, disk: { rows } }: AnySimNode): Lsn | undefined {
  if (status !== 'crashed' && status !== 'damaged') return undefined;
  for (let i = 0; i < rows.length; i++) if (rows.get(i)!.flaw === 'damaged') return rows.get(i)!.lsn;
  return undefined;
}

type WorldNote = AnyEventRecord['worldNotes'][number];
type Removal = Extract<WorldNote, { kind: 'crashed' | 'cut-tail' | 'truncated' }>;

const isRemoval = (note: WorldNote): note is Removal => note.kind === 'crashed' || note.kind === 'cut-tail' || note.kind === 'truncated';

function findShownDisk(world: AnyWorld, n: AnySimNode, notes: readonly Removal[], oldDisk?: Disk, progress?: ReplayProgress): ShownDisk {
  const listLsns = (kind: 'cut-tail' | 'truncated'): Lsn[] => notes.flatMap((note) => (note.kind === kind ? note.lsns : []));
  const listOldRows = (lsns: readonly Lsn[], state: RecordState): RemovedRow[] =>
    lsns.flatMap((lsn) => (oldDisk && findRow(oldDisk, lsn)) ?? []).map((row) => ({ row, state }));
  const cut = listLsns('cut-tail');
  // A torn record is among the lost rows too.
  const lost = recentlyLostRows(world, n).filter(({ lsn }) => findRow(n.disk, lsn) === undefined && !cut.includes(lsn));
  const hasCrashed = !world.config.battery && notes.some(({ kind }) => kind === 'crashed');
  const truncated = listOldRows(listLsns('truncated'), 'truncated');
  return {
    disk: progress && oldDisk ? restoreDisk(n.disk, truncated, oldDisk.nextLsn) : n.disk,
    removed: [
      ...(progress ? [] : truncated),
      ...listOldRows(cut, progress?.isTailCut === false ? 'torn' : 'cut'),
      ...lost.map((row): RemovedRow => ({ row, state: 'lost' })),
    ],
    firstKept: (hasCrashed ? oldDisk?.rows.get(oldDisk.durable)?.lsn : undefined) ?? Infinity,
  };
}

/** Returns the disk that a recovery reads: with the rows that the restart then truncates, and without those that it writes. */
function restoreDisk(disk: Disk, truncated: readonly RemovedRow[], nextLsn: Lsn): Disk {
  const kept = diskRowsBetween(disk, 0, countRowsBefore(disk, nextLsn));
  return makeDisk([...kept, ...truncated.map(({ row }) => row)].sort((a, b) => a.lsn - b.lsn));
}

/** Returns the number of rows whose LSN is below `lsn`. */
export function countRowsBefore({ rows }: Disk, lsn: Lsn): number {
  let [low, high] = [0, rows.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if (rows.get(middle)!.lsn < lsn) low = middle + 1;
    else high = middle;
  }
  return low;
}

function findRow(disk: Disk, lsn: Lsn): DiskRow | undefined {
  const row = disk.rows.get(countRowsBefore(disk, lsn));
  return row?.lsn === lsn ? row : undefined;
}

/** A checkpoint also covers the entries that are written during its fsync, so the search for it begins this far before the window. */
const MAX_RECORDS_BEFORE_TRUNCATION = 256;

/** Keeps `MAX_SHOWN_RECORDS` rows on each side of `center`, which defaults to the end of the log. */
function projectWindow(world: AnyWorld, n: AnySimNode, { disk, removed, firstKept }: ShownDisk, center = Infinity): DiskRecords {
  const { length } = disk.rows;
  const middle = countRowsBefore(disk, center);
  const [from, to] = [Math.max(0, middle - MAX_SHOWN_RECORDS), Math.min(length, middle + MAX_SHOWN_RECORDS + 1)];
  const stateOf = ({ lsn, flaw }: DiskRow, index: number): RecordState =>
    flaw ?? (index >= disk.durable ? 'unsynced' : lsn >= firstKept ? 'kept' : disk.unwritten.includes(lsn) ? 'unwritten' : 'synced');
  const voidCauses = new Map(findVoidRecords(world, disk, from - MAX_RECORDS_BEFORE_TRUNCATION).map(({ lsn, cause }) => [lsn, cause]));
  const stored = diskRowsBetween(disk, from, to).map((row, i) =>
    toLogRecord(world, n, row, stateOf(row, from + i), voidCauses.get(row.lsn)),
  );
  const [low, high] = [from === 0 ? 0 : stored[0]!.lsn, to === length ? Infinity : stored.at(-1)!.lsn];
  const nearby = removed.filter(({ row }) => row.lsn >= low && row.lsn <= high);
  // The first lost records and the last truncated ones adjoin those that remain.
  const shown = [
    ...nearby.filter(({ state }) => state === 'lost').slice(0, MAX_SHOWN_RECORDS),
    ...nearby.filter(({ state }) => state !== 'lost').slice(-MAX_SHOWN_RECORDS),
  ];
  let syncedCount = Math.min(disk.durable, countRowsBefore(disk, firstKept));
  while (syncedCount > 0 && disk.rows.get(syncedCount - 1)!.flaw === 'torn') syncedCount--;
  return {
    node: n.id,
    records: [...stored, ...shown.map(({ row, state }) => toLogRecord(world, n, row, state))].sort((a, b) => a.lsn - b.lsn),
    earlier: from,
    later: length - to,
    lastSynced: syncedCount === 0 ? 0 : disk.rows.get(syncedCount - 1)!.lsn,
    ...(disk.sync !== null && { syncingUpTo: disk.sync.upTo }),
  };
}

function toLogRecord(world: AnyWorld, n: AnySimNode, row: DiskRow, state: RecordState, voidCause?: VoidCause): LogRecord {
  // A recovery cannot read a damaged or lost record, so such a record marks no slot as chosen.
  const isIntact = state === 'synced' || state === 'unsynced' || state === 'kept';
  const chosenUpTo = isIntact ? chosenUpToIn(frameBuilderOf(world).recordContents(row.record)) : 0;
  return {
    lsn: row.lsn,
    state,
    ...readContents(world, n, row, state),
    ...(chosenUpTo > 0 && { chosenUpTo }),
    ...(voidCause !== undefined && { voidCause }),
  };
}

function readContents(world: AnyWorld, n: AnySimNode, { lsn, record }: DiskRow, state: RecordState): LogRecordContents {
  const builder = frameBuilderOf(world);
  const { checkpoint, stored, promise, deletesAfter } = builder.recordContents(record);
  const isProposer = promise?.ballot.node === n.id && builder.storesOnlyProposals?.(n) === true;
  if (checkpoint !== undefined) return { kind: 'checkpoint', checkpoint: toCheckpointContents(checkpoint, state === 'unsynced') };
  if (stored !== undefined) {
    const { slot, entry, ballot } = stored;
    const kind = ballot === null ? 'learned' : isProposer ? 'proposal' : 'vote';
    const replacesEntries = deletesAfter !== undefined && findPreviousSlot(world, n.disk, lsn) >= slot;
    return {
      kind,
      slot,
      cell: makeLogCell('voted', entry, ballot && toBallotViewModel(ballot)),
      ...(replacesEntries && { replacesEntries }),
    };
  }
  if (promise === undefined) return { kind: 'identity', node: n.id };
  return {
    kind: isProposer ? 'ballot' : 'promise',
    promise: { ...promise, ballot: toBallotViewModel(promise.ballot) ?? { round: 0, node: n.id, text: formatBallot(promise.ballot) } },
  };
}

/** Only elections write records between two entries, so the search can give up after this many. */
const MAX_RECORDS_BETWEEN_ENTRIES = 256;

/** Returns the slot of the last entry that was written before a record, or 0. */
function findPreviousSlot(world: AnyWorld, disk: Disk, lsn: Lsn): Slot {
  const end = countRowsBefore(disk, lsn);
  for (let i = end - 1; i >= Math.max(0, end - MAX_RECORDS_BETWEEN_ENTRIES); i--) {
    const { stored, deletesAfter } = frameBuilderOf(world).recordContents(disk.rows.get(i)!.record);
    if (stored !== undefined || deletesAfter !== undefined) return stored?.slot ?? 0;
  }
  return 0;
}
