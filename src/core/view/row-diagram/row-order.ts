// How the order of the rows relates to the order of events: which rows a figure moves together, and which need a tail.
import type { DiagramRow, MessageRow } from './model.ts';

const hasSameContent = ({ message: a }: MessageRow, { message: b }: MessageRow): boolean =>
  a.name === b.name && a.ballot?.text === b.ballot?.text && JSON.stringify(a.detail) === JSON.stringify(b.detail);

const isSentTogether = (a: MessageRow, b: MessageRow): boolean => a.sentBy === b.sentBy && a.message.from === b.message.from;

export const isSameBroadcast = (a: MessageRow, b: MessageRow): boolean => isSentTogether(a, b) && hasSameContent(a, b);

/** A Multi-Paxos node treats each slot by itself, so the order of the messages of one ballot's Phase 2 makes no difference to it. */
const isSamePhase2 = ({ message: a }: MessageRow, { message: b }: MessageRow): boolean =>
  [a, b].every(({ name }) => name === 'Accept' || name === 'Accepted') && a.ballot?.text === b.ballot?.text;

/** Whether drawing the request `row` above the earlier `other` still shows what its receiver knew, and which faults preceded it. */
function canRequestPass(row: MessageRow, other: DiagramRow): boolean {
  if (other.kind === 'elected' || other.kind === 'checkpoint') return other.node !== row.message.to;
  if (other.kind !== 'message') return other.kind === 'chosen';
  const { from, to, fate, isReply } = other.message;
  if (row.message.fate === 'lost' || (from !== row.message.to && (to !== row.message.to || fate === 'lost'))) return true;
  return isSamePhase2(row, other) && (isSentTogether(row, other) || (isReply && other.sentBy > row.sentBy));
}

function canReplyPass(row: MessageRow, other: DiagramRow): boolean {
  if (other.kind !== 'message' || !other.message.isReply) return false;
  return other.message.to === row.message.to && other.message.fate === row.message.fate && isSamePhase2(row, other);
}

const sharesLabel = (row: MessageRow, other: MessageRow): boolean =>
  row.message.isReply ? row.message.to === other.message.to && hasSameContent(row, other) : isSameBroadcast(row, other);

/** Returns the position of `row` among the earlier rows: after the last arrow with its label if it can move there, or else the end. */
function findGroupEnd(rows: readonly DiagramRow[], row: MessageRow): number {
  const canPass = row.message.isReply ? canReplyPass : canRequestPass;
  for (let i = rows.length - 1; i >= 0; i--) {
    const other = rows[i]!;
    if (other.kind === 'message' && sharesLabel(row, other)) {
      // A row stays below the notes that directly follow its group, because it needs no label there.
      const next = rows.findIndex(({ kind }, later) => later > i && kind === 'message');
      return next < 0 ? rows.length : next;
    }
    if (!canPass(row, other)) break;
  }
  return rows.length;
}

/** Moves the arrows of each broadcast together, and the Accepted replies of each slot, so that they share a label. */
export function groupBroadcasts(rows: readonly DiagramRow[]): DiagramRow[] {
  const grouped: DiagramRow[] = [];
  for (const row of rows) grouped.splice(row.kind === 'message' ? findGroupEnd(grouped, row) : grouped.length, 0, row);
  return grouped;
}

/** Whether `other` is a crash of the message's sender that came after the sending. A node can send and crash in one event. */
export const isLaterCrashOfSender = ({ message, sentBy }: MessageRow, other: DiagramRow): boolean =>
  other.kind === 'crash' && other.node === message.from && other.event >= sentBy;

/**
 * Returns the index of the first row that has changed the sender of row `index` since it sent that message, or -1. Without a mark of its
 * true start, the message would seem to react to that row.
 */
export function findOvertakingRow(rows: readonly DiagramRow[], index: number): number {
  const row = rows[index]!;
  if (row.kind !== 'message') return -1;
  const sender = row.message.from;
  const changesSender = (other: DiagramRow): boolean => {
    if (other.kind !== 'message') return isLaterCrashOfSender(row, other);
    const { from, to, fate } = other.message;
    const reachesSenderLater = other.event > row.sentBy && to === sender && from !== sender && fate === 'arrived';
    const isIndependent = row.message.isReply && isSamePhase2(row, other);
    return reachesSenderLater && !isIndependent;
  };
  return rows.slice(0, index).findIndex(changesSender);
}
