// Queries about the nodes' disks: their rows, and whether browser storage has the same rows.
import { formatDigest, type NodeId } from '../../../base/index.ts';
import type { AnyWorld } from '../../../core/sim/index.ts';
import { countRowsBefore } from '../../../core/view/records/project.ts';
import type { RunStore } from '../../storage/persistent-store.ts';
import { encodeStoredRow } from '../../storage/row-codec.ts';
import type { StoredRow } from '../../storage/run-database.ts';
import type { RunQuery } from '../handler-context.ts';
import type { LiveRun } from '../live-run.ts';
import type { EngineReplies } from '../protocol.ts';

/** Rows read per batch when comparing disks with the store. */
const COMPARE_BATCH_ROWS = 2000;

/** Returns a disk's rows at the displayed event: the stored rows, followed by those that are only in its write cache. */
export const listStoredRows: RunQuery<'stored-rows'> = async (run, { node, from, count }) => {
  const { store } = run.recorder;
  const { shown, live } = run.timeline;
  // Browser storage has the disk rows only as of the latest event. Earlier rows come from the replayed state.
  if (shown.event !== live.event) return { kind: store.kind, ...encodeDiskRows(shown.world, node, from, count) };
  const stored = store.counts().rowsOf[node - 1] ?? 0;
  const rows = await store.rows(node, from, count);
  const cached = cachedRows(run, node);
  const first = Math.max(0, from - stored);
  return {
    kind: store.kind,
    total: stored + cached.length,
    rows: [
      ...rows.map(({ lsn, text, sum }) => ({ lsn, text, sum, synced: true })),
      ...cached.slice(first, first + count - rows.length).map(({ lsn, text, sum }) => ({ lsn, text, sum, synced: false })),
    ],
  };
};

export const readStoredRecord: RunQuery<'stored-record'> = async ({ timeline, recorder }, { node, lsn }) => {
  await recorder.commit(timeline);
  const { world, event } = timeline.shown;
  const disk = world.nodes[node - 1]?.disk;
  const index = disk === undefined ? 0 : countRowsBefore(disk, lsn);
  const [encoded] = encodeDiskRows(world, node, index, 1).rows;
  if (encoded?.lsn !== lsn) return { row: null };
  const isStored = encoded.synced && event === timeline.live.event && recorder.store.kind === 'indexeddb' && !recorder.readOnly;
  const [stored] = isStored ? await recorder.store.rows(node, index, 1) : [];
  const { text, sum } = stored ?? encoded;
  return { row: { text, sum, isInIndexedDb: stored !== undefined } };
};

export const reportDigest: RunQuery<'digest'> = async ({ timeline, recorder }) => {
  await recorder.commitAtTip(timeline);
  const { world, event } = timeline.shown;
  return { digest: formatDigest(world.digest()), event, disksMatchStore: await disksMatch(timeline.live.world, recorder.store) };
};

function cachedRows({ timeline }: LiveRun, node: NodeId): StoredRow[] {
  const disk = timeline.live.world.nodes[node - 1]?.disk;
  if (disk === undefined) return [];
  const rows: StoredRow[] = [];
  for (let i = disk.durable; i < disk.rows.length; i++)
    rows.push(encodeStoredRow(node - 1, disk.rows.get(i - 1)?.lsn ?? 0, disk.rows.get(i)!));
  return rows;
}

function encodeDiskRows(world: AnyWorld, node: NodeId, from: number, count: number): Omit<EngineReplies['stored-rows'], 'kind'> {
  const disk = world.nodes[node - 1]?.disk;
  if (disk === undefined) return { total: 0, rows: [] };
  const rows = [];
  for (let i = from; i < Math.min(disk.rows.length, from + count); i++) {
    const { lsn, text, sum } = encodeStoredRow(node - 1, disk.rows.get(i - 1)?.lsn ?? 0, disk.rows.get(i)!);
    rows.push({ lsn, text, sum, synced: i < disk.durable });
  }
  return { total: disk.rows.length, rows };
}

/** Returns whether every disk's durable rows match the stored rows in text and checksum. */
async function disksMatch(world: AnyWorld, store: RunStore): Promise<boolean> {
  for (const { id, disk } of world.nodes) {
    if ((store.counts().rowsOf[id - 1] ?? 0) !== disk.durable) return false;
    for (let from = 0; from < disk.durable; from += COMPARE_BATCH_ROWS) {
      const stored = await store.rows(id, from, COMPARE_BATCH_ROWS);
      for (const [i, row] of stored.entries()) {
        if (from + i >= disk.durable) return false; // Rows stored beyond the simulated disk's rows mean that another tab is still writing.
        const expected = encodeStoredRow(id - 1, disk.rows.get(from + i - 1)?.lsn ?? 0, disk.rows.get(from + i)!);
        if (row.lsn !== expected.lsn || row.text !== expected.text || row.sum !== expected.sum) return false;
      }
    }
  }
  return true;
}
