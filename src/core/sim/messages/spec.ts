// The form of a row in the table of message types, and the phrases that rows share.
import type { Slot } from '../../../base/units.ts';
import type { Ballot } from '../../../protocols/paxos/algorithm/ballot.ts';
import { printEntry, printSession, type Entry } from '../../../protocols/common/entry.ts';

/** What a message is for. It decides how the message is counted and filtered, and its shape in pictures. `phase1` elects, `phase2` replicates. */
export type MessageKind = 'phase1' | 'phase2' | 'heartbeat' | 'lease' | 'catch-up' | 'checkpoint' | 'membership' | 'client';

/** [name, value], in the order in which one would ask. */
export type MessageFields = (readonly [string, string])[];

export interface MessageSpec<M> {
  readonly kind: MessageKind;
  /** It answers another message: pictures draw it filled, and a question hollow. */
  readonly answers: boolean;
  /** Whether this one carries nothing, and so is a heartbeat. */
  isEmpty?(m: M): boolean;
  /** Beside it in pictures: `Accept 14 x=4`. */
  label(m: M): string;
  /** In a sentence, after its sender: “n1’s `Accept (14, 2.n1, x=4)`”. Absent: its type. */
  name?(m: M): string;
  /** In the lines that a scenario prints. */
  line(m: M): string;
  /** In the inspector. */
  fields(m: M): MessageFields;
  /** It gives the colour. Absent: the field `ballot` or `term`, if it has one. */
  ballot?(m: M): Ballot;
  /** The slot that it is about, and the entry that it carries for that slot. */
  slot?(m: M): Slot;
  entry?(m: M): Entry | undefined;
}

export type MessageTable<M extends { readonly type: string }> = { readonly [T in M['type']]: MessageSpec<Extract<M, { type: T }>> };

/** Votes and entries that are spelled out. */
export const MAX_LISTED = 6;

export const more = (n: number): string => (n > MAX_LISTED ? ` and ${n - MAX_LISTED} more` : '');
export const chosenWords = (slot: Slot): string => (slot === 0 ? 'nothing yet' : `slot ${slot}`);

export function entryWords(entry: Entry): string {
  if (entry.type === 'noop') return '∅, a no-op';
  if (entry.type !== 'commands' || entry.commands.length > 1) return printEntry(entry);
  const { session, sequence } = entry.commands[0]!;
  return `${printEntry(entry)}, ${printSession(session)}’s request ${sequence}`;
}
