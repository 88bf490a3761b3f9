// Builds the contents of a disk for display, by comparing its synced rows with all of its rows.
import type { Slot } from '../../base/index.ts';
import { NO_BALLOT, sameBallot, sameEntry, formatStateItem } from '../../consensus/index.ts';
import { hasLostVolatileState, nodeStateReaderOf, type AnySimNode, type AnyWorld, type DiskRow } from '../sim/index.ts';
import type { DiskCell, DiskContents, StoredPromise } from './disk-contents.ts';
import { DiskScan } from './disk-scan.ts';
import type { CheckpointContents, LogCellViewModel } from './frame.ts';
import { CHECKPOINTED_CELL, EMPTY_CELL, isKnownChosen, LOG_GAP_CELL, makeLogCell, toBallotViewModel } from './labels.ts';
import { frameBuilderOf, type RecordContents, type StoredEntry } from './protocol-view.ts';

const MAX_CHECKPOINT_VALUES = 8;

export function toCheckpointContents({ index, state }: NonNullable<RecordContents['checkpoint']>, isUnsynced: boolean): CheckpointContents {
  const items = state.items.filter(([, value]) => value !== null);
  const values = items.slice(0, MAX_CHECKPOINT_VALUES).map(([key, value]) => formatStateItem(key, value!));
  return { index, values, keyCount: items.length, isUnsynced };
}

/** Returns the rows that the last crash erased, until the node has replayed its disk. */
export const recentlyLostRows = (world: AnyWorld, n: AnySimNode): readonly DiskRow[] =>
  hasLostVolatileState(n) || n.readyAt >= world.now ? n.disk.lost : [];

const listLostEntries = (world: AnyWorld, n: AnySimNode): StoredEntry[] =>
  recentlyLostRows(world, n).flatMap(({ record }) => frameBuilderOf(world).recordContents(record).stored ?? []);

/** Returns the highest slot whose entry is shown as lost, or 0. After a power failure, it can lie beyond the end of every log. */
export const findLastLostSlot = (world: AnyWorld): Slot =>
  world.nodes.flatMap((n) => listLostEntries(world, n)).reduce((last, { slot }) => Math.max(last, slot), 0);

function toStoredPromise(promise: RecordContents['promise']): StoredPromise | null {
  const ballot = toBallotViewModel(promise?.ballot ?? NO_BALLOT);
  return ballot && { ...promise, ballot };
}

const toCell = (state: LogCellViewModel['state'], { entry, ballot }: StoredEntry): LogCellViewModel =>
  makeLogCell(state, entry, ballot && toBallotViewModel(ballot));

const isSameStoredEntry = (a: StoredEntry | undefined, b: StoredEntry | undefined): boolean =>
  a === b ||
  (a !== undefined && b !== undefined && sameBallot(a.ballot ?? NO_BALLOT, b.ballot ?? NO_BALLOT) && sameEntry(a.entry, b.entry));

/** `known` is the node's own view of the slots from `first`. It adds what a running node knows to be chosen or missing. */
export function projectDiskContents(world: AnyWorld, n: AnySimNode, first: Slot, known: readonly LogCellViewModel[]): DiskContents {
  const builder = frameBuilderOf(world);
  const scan = new DiskScan(n.disk, (record) => builder.recordContents(record), first, first + known.length - 1);
  const hidesVotes = builder.storesOnlyProposals?.(n) === true;
  const readEntries = (): (StoredEntry | undefined)[] =>
    known.map((_, i) => (hidesVotes ? scan.learned.get(first + i) : scan.entryAt(first + i)));

  scan.advanceTo(n.disk.durable);
  const synced = { entries: readEntries(), promise: toStoredPromise(scan.promise), checkpoint: scan.checkpoint };
  scan.advanceTo(n.disk.rows.length);
  const [entries, promise] = [readEntries(), toStoredPromise(scan.promise)];
  const lastStored = first + entries.findLastIndex((entry) => entry !== undefined);
  const lostEntries = listLostEntries(world, n);

  const cells = entries.map((stored, i): DiskCell => {
    const [slot, earlier] = [first + i, synced.entries[i]];
    const isSynced = isSameStoredEntry(stored, earlier);
    const lost = lostEntries.findLast((entry) => entry.slot === slot);
    const history = { ...(!isSynced && earlier && { replaced: toCell('voted', earlier) }), ...(lost && { lost: toCell('written', lost) }) };
    if (stored !== undefined) return { ...projectEntry(world, n, scan, stored, isSynced, known[i]!), ...history };
    if (scan.isPartial && earlier === undefined) return { ...known[i]!, ...history };
    if (slot <= (scan.checkpoint?.index ?? 0)) return { ...CHECKPOINTED_CELL, ...history };
    const isGap = known[i]!.state === 'gap' || (slot < lastStored && !hidesVotes);
    return { ...(isGap ? LOG_GAP_CELL : EMPTY_CELL), ...history };
  });
  const isPromiseSynced = promise?.ballot.text === synced.promise?.ballot.text && promise?.votedFor === synced.promise?.votedFor;
  const checkpoint = scan.checkpoint ? toCheckpointContents(scan.checkpoint, scan.checkpoint.index !== synced.checkpoint?.index) : null;
  const contents = {
    syncedPromise: synced.promise,
    unsyncedPromise: isPromiseSynced ? null : promise,
    checkpoint,
    firstSlot: scan.firstSlot,
    hasDamagedRecord: scan.hasDamagedRecord,
    cells:
      checkpoint === null
        ? cells
        : withoutSupersededVotes(cells, (scan.checkpoint?.logFloor ?? checkpoint.index) - first, checkpoint.isUnsynced),
  };
  return scan.isPartial ? withOlderRecords(world, n, contents) : contents;
}

/**
 * A checkpoint supersedes the votes that it covers, even before they are truncated. Unless they are known to be chosen, they may differ from
 * it. So they are shown as replaced while the checkpoint is unsynced, and as part of it afterwards.
 */
function withoutSupersededVotes(cells: readonly DiskCell[], lastCoveredColumn: number, isUnsynced: boolean): DiskCell[] {
  const isSuperseded = (cell: DiskCell, column: number): boolean =>
    column <= lastCoveredColumn && cell.state === 'voted' && !cell.isDamaged && !cell.wasKnownChosen;
  if (isUnsynced) return cells.map((cell, column) => (isSuperseded(cell, column) ? { ...CHECKPOINTED_CELL, replaced: cell } : cell));
  const last = cells.findLastIndex(isSuperseded);
  return cells.map((cell, column) => (column <= last ? CHECKPOINTED_CELL : cell));
}

/** Whatever the newest rows of a long disk do not mention was synced long ago, so the node's own view of it equals the disk. */
function withOlderRecords(world: AnyWorld, n: AnySimNode, contents: DiskContents): DiskContents {
  const builder = frameBuilderOf(world);
  const { promised, votedFor } = builder.card(world, n);
  const promise = promised && contents.unsyncedPromise === null ? { ballot: promised, ...(votedFor !== undefined && { votedFor }) } : null;
  const checkpoint = builder.checkpoint?.(n) ?? null;
  return {
    ...contents,
    syncedPromise: contents.syncedPromise ?? promise,
    checkpoint: contents.checkpoint ?? (checkpoint && toCheckpointContents(checkpoint, false)),
    firstSlot: n.node.log.floor + 1,
  };
}

function projectEntry(
  world: AnyWorld,
  n: AnySimNode,
  scan: DiskScan,
  stored: StoredEntry,
  isSynced: boolean,
  known: LogCellViewModel,
): DiskCell {
  const cell: DiskCell = {
    ...toCell(isSynced ? 'voted' : 'written', stored),
    ...(!isSynced && { isUnsynced: true }),
    ...(scan.damagedEntries.has(stored) && { isDamaged: true }),
  };
  if (!hasLostVolatileState(n)) {
    const isChosen = isKnownChosen(known) && known.text === cell.text && known.command === cell.command;
    return isChosen ? { ...cell, state: known.state } : cell;
  }
  // A received checkpoint can cover a vote for an entry that was not chosen, so the commit index proves nothing there.
  const isCovered = stored.slot <= (scan.checkpoint?.index ?? 0);
  if (!isCovered && (scan.learned.has(stored.slot) || stored.slot <= scan.commitIndex)) return { ...cell, state: 'chosen' };
  const inMemory = nodeStateReaderOf(world).chosen(n.node, stored.slot);
  return inMemory !== undefined && sameEntry(inMemory, stored.entry) ? { ...cell, wasKnownChosen: true } : cell;
}
