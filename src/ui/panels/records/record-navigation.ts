// Moves through a row of records. A frame has only the records near those in view, and an anchor asks the engine for others.
import type { Lsn } from '../../../base/index.ts';
import type { RecordRow } from '../../../core/view/records/layout.ts';

/** As an anchor or a cursor, these stand for a log's first and last record. */
const LOG_START: Lsn = 0;
const LOG_END: Lsn = Number.MAX_SAFE_INTEGER;

/** Returns the record in view that is closest to `lsn`. */
export const findNearestInView = ({ records }: RecordRow, lsn: Lsn): Lsn | undefined =>
  (records.findLast(({ record }) => record.lsn <= lsn) ?? records[0])?.record.lsn;

/** Returns the record that is `distance` records after `lsn`, or the furthest one that the frame has. */
function findRecordAfter(row: RecordRow, lsn: Lsn, distance: number): Lsn {
  const { records } = row.disk;
  const indexOf = (wanted: Lsn | undefined): number => records.findIndex((record) => record.lsn === wanted);
  const index = indexOf(lsn) >= 0 ? indexOf(lsn) : indexOf(findNearestInView(row, lsn));
  return records[Math.max(0, Math.min(records.length - 1, index + distance))]?.lsn ?? lsn;
}

/** Returns the record to which a key moves the cursor, or undefined if the key does not move it within the row. */
export function findRecordForKey(row: RecordRow, cursor: Lsn, key: string): Lsn | undefined {
  const page = Math.max(1, row.records.length);
  const distance = { ArrowLeft: -1, ArrowRight: 1, PageUp: -page, PageDown: page }[key];
  return distance === undefined ? { Home: LOG_START, End: LOG_END }[key] : findRecordAfter(row, cursor, distance);
}

/** A record that a crash or a truncation has removed can be out of view too, although no counter includes it. */
export function canScrollRow({ disk, records, earlier, later }: RecordRow, direction: 1 | -1): boolean {
  const end = direction < 0 ? 0 : -1;
  return (direction < 0 ? earlier : later) > 0 || disk.records.at(end)?.lsn !== records.at(end)?.record.lsn;
}

/** Returns the anchor that scrolls the row by this many records. At its end, the row follows the log again. */
export function findAnchorAfter(row: RecordRow, distance: number): Lsn {
  const anchor = findRecordAfter(row, LOG_END, distance);
  return row.disk.later === 0 && anchor === row.disk.records.at(-1)?.lsn ? LOG_END : anchor;
}

export const findNextPageAnchor = ({ scrollForward }: RecordRow): Lsn => (typeof scrollForward === 'number' ? scrollForward : LOG_END);
