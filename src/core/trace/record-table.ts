// Finds the format of a disk record of any protocol.
import { formatAddress } from '../../base/units.ts';
import { PROTOCOL_SIMULATIONS } from '../../protocols/simulation.ts';
import type { AnyProtocol } from '../sim/protocol.ts';
import type { ProtocolDiskRecord, DiskRecordFormat } from '../sim/record-format.ts';

type AnyRecord = AnyProtocol['record'];

const FORMATS = new Map(
  Object.values(PROTOCOL_SIMULATIONS).flatMap(({ records }) => records.schemas.map((s) => [s.entries.type.literal, records])),
);

export const diskRecordFormatOf = (record: ProtocolDiskRecord<AnyRecord>): DiskRecordFormat<AnyRecord> => FORMATS.get(record.type)!;

/** Formats a disk record for golden scenario output, such as `promise 1.n1` or `vote 3 1.n1 x=4`. */
export const formatDiskRecord = (r: AnyRecord): string =>
  r.type === 'identity' ? `identity ${formatAddress(r.node)}` : diskRecordFormatOf(r).print(r);
