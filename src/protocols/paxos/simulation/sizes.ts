// Approximate sizes of Multi-Paxos messages and disk records.
import { clientMessageBytes, entryBytes, bytesWithEnvelope, ENVELOPE_BYTES } from '../../../core/sim/sizes.ts';
import type { Message } from '../algorithm/messages.ts';
import type { DiskRecord } from '../algorithm/records.ts';

export function messageBytes(m: Message): number {
  switch (m.type) {
    case 'InstallCheckpoint':
      return ENVELOPE_BYTES + m.checkpoint.bytes;
    case 'Promise':
      return bytesWithEnvelope(m.votes);
    case 'CatchUpReply':
      return m.entries.reduce((sum, e) => sum + entryBytes(e), ENVELOPE_BYTES);
    case 'Accept':
      return ENVELOPE_BYTES + entryBytes(m.entry);
    case 'Request':
    case 'Reply':
      return clientMessageBytes(m);
    default:
      return ENVELOPE_BYTES;
  }
}

export function recordBytes(r: DiskRecord): number {
  if (r.type === 'checkpoint') return ENVELOPE_BYTES + r.checkpoint.bytes;
  return r.type === 'vote' || r.type === 'learned' ? ENVELOPE_BYTES + entryBytes(r.entry) : ENVELOPE_BYTES;
}
