// A message's content, as typed fields. Every label is built from these, whether the message is in flight or part of a step.
import type { NodeId, Slot } from '../../../base/index.ts';
import {
  formatShortEntry,
  formatShortOperation,
  formatStateItem,
  type Ballot,
  type Entry,
  type Operation,
  type Vote,
} from '../../../consensus/index.ts';
import type { StateMachineDump } from '../../../consensus/state-machine.ts';

export interface CarriedEntry {
  readonly slot: Slot;
  /** Such as `x=4` or `no-op`. */
  readonly value: string;
  /** Set for a reported vote. */
  readonly ballot?: Ballot;
}

export type MessageDetail =
  /** `listed` has the first few of `count` entries or votes. */
  | { readonly kind: 'entries' | 'votes'; readonly listed: readonly CarriedEntry[]; readonly count: number; readonly lastSlot: Slot }
  | { readonly kind: 'slot' | 'from-slot' | 'up-to-slot' | 'mismatch'; readonly slot: Slot }
  /** `values` is empty if the checkpoint has too many keys to list. */
  | { readonly kind: 'checkpoint'; readonly slot: Slot; readonly values: readonly string[] }
  /** A value in Paxos for one value. `ballot` is set for a reported vote. */
  | { readonly kind: 'value'; readonly value: string; readonly ballot?: Ballot }
  | { readonly kind: 'answer'; readonly isGranted: boolean }
  | { readonly kind: 'promised'; readonly ballot: Ballot }
  | { readonly kind: 'command' | 'result'; readonly value: string }
  /** `node` is 0 if the sender knows no leader. */
  | { readonly kind: 'leader'; readonly node: NodeId };

export interface MessageContent {
  /** The message type, or its alias if one applies. */
  readonly name: string;
  readonly isReply: boolean;
  readonly detail: MessageDetail | null;
}

const MAX_LISTED = 3;
const MAX_CHECKPOINT_KEYS = 6;

export const operationValue = (operation: Operation): string =>
  operation.op === 'get' ? `read ${operation.key}` : formatShortOperation(operation);

export function entryValue(entry: Entry): string {
  if (entry.type === 'noop') return 'no-op';
  return entry.type === 'commands' && entry.commands.length === 1 ? operationValue(entry.commands[0]!.operation) : formatShortEntry(entry);
}

export function entriesDetail(firstSlot: Slot, entries: readonly Entry[]): MessageDetail | null {
  if (entries.length === 0) return null;
  const listed = entries.slice(0, MAX_LISTED).map((entry, i) => ({ slot: firstSlot + i, value: entryValue(entry) }));
  return { kind: 'entries', listed, count: entries.length, lastSlot: firstSlot + entries.length - 1 };
}

export function votesDetail(votes: readonly (Vote & { readonly slot: Slot })[]): MessageDetail {
  const listed = votes.slice(0, MAX_LISTED).map(({ slot, entry, ballot }) => ({ slot, value: entryValue(entry), ballot }));
  return { kind: 'votes', listed, count: votes.length, lastSlot: votes.at(-1)?.slot ?? 0 };
}

export function checkpointDetail({ index, state }: { readonly index: Slot; readonly state: StateMachineDump }): MessageDetail {
  const items = state.items.length > MAX_CHECKPOINT_KEYS ? [] : state.items;
  return { kind: 'checkpoint', slot: index, values: items.flatMap(([key, value]) => (value === null ? [] : formatStateItem(key, value))) };
}
