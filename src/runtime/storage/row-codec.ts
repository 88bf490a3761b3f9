// Stored form of a disk row: canonical JSON plus a checksum over the text and its position. Equal records have equal text regardless of
// field order, so disks can be compared as text. Decoding reports damage and never repairs it.
import { digestText, formatDigest, spellNode, type Lsn } from '../../base/index.ts';
import { NO_BALLOT } from '../../consensus/index.ts';
import { inSchemaOrder } from '../../core/sim/protocol/record-format.ts';
import type { DiskRow } from '../../core/sim/types.ts';
import { diskRecordSchema, parseJsonWithSchema } from '../../core/trace/schema.ts';
import type { StoredRow } from './run-database.ts';

/** Returns the checksum of a text and its position, as 14 hexadecimal digits. */
export const storageChecksum = (position: string, text: string): string => formatDigest(digestText(`${position} ${text}`));

/** Serializes a row's record followed by its flaw, if any: `{"type":"promise",…}` or `{"type":"vote",…} torn`. */
export const serializeDiskRow = (row: DiskRow): string =>
  JSON.stringify(inSchemaOrder(diskRecordSchema, row.record)) + (row.flaw === undefined ? '' : ` ${row.flaw}`);

/** Encodes a row for storage. `node` is zero-based, as everywhere in the store. */
export function encodeStoredRow(node: number, after: Lsn, row: DiskRow): StoredRow {
  const text = serializeDiskRow(row);
  return { node, lsn: row.lsn, after, text, sum: storageChecksum(rowPosition(node, row.lsn, after), text) };
}

/** Placeholder that keeps an unreadable disk row's position in the log (rule D7). It has no effect on promises or votes. */
const makeUnreadableRow = (lsn: Lsn): DiskRow => ({
  lsn,
  record: { type: 'promise', ballot: NO_BALLOT, commitIndex: 0 },
  flaw: 'damaged',
});

/** Decodes a stored row, validating the checksum and then the schema. `why` describes the damage, or is null. */
export function decodeStoredRow(stored: StoredRow): { readonly row: DiskRow; readonly why: string | null } {
  const { node, lsn, after, text, sum } = stored;
  const bad = (why: string) => ({ row: makeUnreadableRow(lsn), why: `${spellNode(node + 1)}’s record ${lsn} ${why}` });
  if (typeof text !== 'string' || typeof sum !== 'string') return bad('has no text.');
  if (sum !== storageChecksum(rowPosition(node, lsn, after), text)) return bad('has a wrong checksum.');
  const [, json = text, flaw] = / (torn|damaged)$/.test(text) ? (/^(.*) (torn|damaged)$/s.exec(text) ?? []) : [text, text];
  const record = parseJsonWithSchema(diskRecordSchema, 'record', json);
  if (!record.ok) return bad(`cannot be read: ${record.error}`);
  return {
    row: flaw === undefined ? { lsn, record: record.value } : { lsn, record: record.value, flaw: flaw as 'torn' | 'damaged' },
    why: null,
  };
}

const rowPosition = (node: number, lsn: Lsn, after: Lsn): string => `row ${node} ${lsn} ${after}`;
