// About how many bytes things take, in a message and in a record on disk, and how long so many bytes take where so much passes in a second. The one
// place for it: network, disks, recovery and the model all ask here.
import type { Entry, Operation } from '../../protocols/common/entry.ts';
import type { Message, Reply, Request } from '../../protocols/paxos/algorithm/messages.ts';
import type { DiskRecord } from '../../protocols/paxos/algorithm/records.ts';

/** Of a message or a record beside its entries: kind, ballot, slot, commit index, checksum. */
export const FRAME_BYTES = 64;
/** Of a command with short texts, and of any other entry. */
const ENTRY_BYTES = 64;
/** Texts up to this length are counted in these already. */
const SHORT_TEXT = 16;

const longText = (length: number): number => Math.max(0, length - SHORT_TEXT);
const textBytes = (o: Operation): number => longText(o.key.length + ('value' in o ? o.value.length : 0));

export function entryBytes(e: Entry): number {
  if (e.type !== 'commands') return ENTRY_BYTES;
  let bytes = 0;
  for (const c of e.commands) bytes += ENTRY_BYTES + textBytes(c.operation);
  return bytes;
}

/** What clients send and hear, in every protocol. */
export const clientMessageBytes = (m: Request | Reply): number =>
  FRAME_BYTES + (m.type === 'Request' ? textBytes(m.operation) : longText(m.result.value?.length ?? 0));

export function messageBytes(m: Message): number {
  switch (m.type) {
    case 'InstallCheckpoint':
      return FRAME_BYTES + m.checkpoint.bytes;
    case 'Promise':
      return m.votes.reduce((sum, v) => sum + entryBytes(v.entry), FRAME_BYTES);
    case 'CatchUpReply':
      return m.entries.reduce((sum, e) => sum + entryBytes(e), FRAME_BYTES);
    case 'Accept':
      return FRAME_BYTES + entryBytes(m.entry);
    case 'Request':
    case 'Reply':
      return clientMessageBytes(m);
    default:
      return FRAME_BYTES;
  }
}

export function recordBytes(r: DiskRecord): number {
  if (r.type === 'checkpoint') return FRAME_BYTES + r.checkpoint.bytes;
  return r.type === 'vote' || r.type === 'learned' ? FRAME_BYTES + entryBytes(r.entry) : FRAME_BYTES;
}

/** An Accept of so many commands with short texts, and the record of a vote for it; of none: a message without an entry. */
export const voteBytes = (commands: number): number => FRAME_BYTES + commands * ENTRY_BYTES;

/** In µs, not rounded: many small things take their time together. `kibPerSecond` 0: no limit. */
export const timeOfBytes = (bytes: number, kibPerSecond: number): number =>
  kibPerSecond === 0 ? 0 : (bytes * 1_000_000) / (kibPerSecond * 1024);
