// Stored form of a disk row: canonical JSON plus a checksum over the text and its position. Equal records have equal text regardless of
// field order, so disks can be compared as text. Decoding reports damage and never repairs it.
import { assertNever } from '../../base/assert.ts';
import { digestText, formatDigest } from '../../base/digest.ts';
import type { Lsn } from '../../base/units.ts';
import { NO_BALLOT } from '../../protocols/common/ballot.ts';
import type { Checkpoint } from '../../protocols/paxos/algorithm/checkpoint.ts';
import { NOOP, type Entry, type Operation, type OperationResult } from '../../protocols/common/entry.ts';
import type { RaftSnapshot } from '../../protocols/raft/algorithm/snapshot.ts';
import type { DiskRow } from '../../core/sim/inputs.ts';
import { parseJsonWithSchema, diskRecordSchema } from '../../core/trace/schema.ts';
import type { StoredRow } from './run-database.ts';

/** Returns the checksum of a text and its position, as 14 hexadecimal digits. */
export const storageChecksum = (position: string, text: string): string => formatDigest(digestText(`${position} ${text}`));

/** Serializes a row's record followed by its flaw, if any: `{"type":"promise",…}` or `{"type":"vote",…} torn`. */
export const serializeDiskRow = (row: DiskRow): string =>
  JSON.stringify(canonical(row.record)) + (row.flaw === undefined ? '' : ` ${row.flaw}`);

/** Encodes a row for storage. `node` is zero-based, as everywhere in the store. */
export function encodeStoredRow(node: number, after: Lsn, row: DiskRow): StoredRow {
  const text = serializeDiskRow(row);
  return { node, lsn: row.lsn, after, text, sum: storageChecksum(rowPosition(node, row.lsn, after), text) };
}

/** Placeholder that keeps an unreadable row's position in the log for D7. Its record has no effect on promises or votes. */
export const makeUnreadableRow = (lsn: Lsn): DiskRow => ({
  lsn,
  record: { type: 'promise', ballot: NO_BALLOT, commitIndex: 0 },
  flaw: 'damaged',
});

/** Decodes a stored row, validating the checksum and then the schema. `why` describes the damage, or is null. */
export function decodeStoredRow(stored: StoredRow): { readonly row: DiskRow; readonly why: string | null } {
  const { node, lsn, after, text, sum } = stored;
  const bad = (why: string) => ({ row: makeUnreadableRow(lsn), why: `n${node + 1}’s record ${lsn} ${why}` });
  if (typeof text !== 'string' || typeof sum !== 'string') return bad('has no text.');
  if (sum !== storageChecksum(rowPosition(node, lsn, after), text)) return bad('does not fit its checksum.');
  const [, json = text, flaw] = / (torn|damaged)$/.test(text) ? (/^(.*) (torn|damaged)$/s.exec(text) ?? []) : [text, text];
  const record = parseJsonWithSchema(diskRecordSchema, 'record', json);
  if (!record.ok) return bad(`cannot be read: ${record.error}`);
  return {
    row: flaw === undefined ? { lsn, record: record.value } : { lsn, record: record.value, flaw: flaw as 'torn' | 'damaged' },
    why: null,
  };
}

const rowPosition = (node: number, lsn: Lsn, after: Lsn): string => `row ${node} ${lsn} ${after}`;

function canonical(r: DiskRow['record']): DiskRow['record'] {
  switch (r.type) {
    case 'identity':
      return { type: r.type, node: r.node, incarnation: r.incarnation };
    case 'promise':
      return { type: r.type, ballot: { round: r.ballot.round, node: r.ballot.node }, commitIndex: r.commitIndex };
    case 'vote':
      return {
        type: r.type,
        ballot: { round: r.ballot.round, node: r.ballot.node },
        slot: r.slot,
        entry: canonicalEntry(r.entry),
        commitIndex: r.commitIndex,
      };
    case 'learned':
      return { type: r.type, slot: r.slot, entry: canonicalEntry(r.entry), commitIndex: r.commitIndex };
    case 'checkpoint':
      return {
        type: r.type,
        checkpoint: canonicalCheckpoint(r.checkpoint),
        ballot: { round: r.ballot.round, node: r.ballot.node },
        commitIndex: r.commitIndex,
      };
    case 'term':
      return { type: r.type, term: r.term, votedFor: r.votedFor };
    case 'append':
      return { type: r.type, index: r.index, term: r.term, entry: canonicalEntry(r.entry) };
    case 'snapshot':
      return { type: r.type, snapshot: canonicalSnapshot(r.snapshot), last: r.last, term: r.term, votedFor: r.votedFor };
    default:
      return assertNever(r);
  }
}

function canonicalState({ items, sessions }: Checkpoint['state']): Checkpoint['state'] {
  const result = (r: OperationResult): OperationResult => ({
    version: r.version,
    ...(r.value === undefined ? {} : { value: r.value }),
    ...(r.ok === undefined ? {} : { ok: r.ok }),
  });
  return { items, sessions: sessions.map(([session, sequence, reply]) => [session, sequence, result(reply)] as const) };
}

function canonicalSnapshot({ index, term, configuration: c, state, digest, bytes }: RaftSnapshot): RaftSnapshot {
  return { index, term, configuration: { index: c.index, members: c.members, old: c.old }, state: canonicalState(state), digest, bytes };
}

function canonicalCheckpoint(c: Checkpoint): Checkpoint {
  return {
    index: c.index,
    state: canonicalState(c.state),
    digest: c.digest,
    configurations: c.configurations.map(({ from, slot, members }) => ({ from, slot, members })),
    retired: c.retired,
    bytes: c.bytes,
  };
}

function canonicalEntry(e: Entry): Entry {
  if (e.type === 'noop') return NOOP;
  if (e.type === 'configuration') return { type: e.type, members: e.members, after: e.after, ...(e.old && { old: e.old }) };
  const commands = e.commands.map((c) => ({ session: c.session, sequence: c.sequence, operation: canonicalOperation(c.operation) }));
  return { type: e.type, commands };
}

function canonicalOperation(o: Operation): Operation {
  switch (o.op) {
    case 'put':
      return { op: o.op, key: o.key, value: o.value };
    case 'get':
    case 'delete':
      return { op: o.op, key: o.key };
    case 'cas':
      return { op: o.op, key: o.key, expect: o.expect, value: o.value };
    default:
      return assertNever(o);
  }
}
