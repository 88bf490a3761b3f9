// Defines how a message type is classified and displayed, plus shared formatting helpers.
import type { Slot } from '../../../base/index.ts';
import { formatEntry, formatSession, type Entry, type Ballot, type Vote } from '../../../consensus/index.ts';
import type { MessageDetail } from './content.ts';

/** Message category, used for counting, filtering and the shape in diagrams. `phase1` is leader election and `phase2` is replication. */
export type MessageKind = 'phase1' | 'phase2' | 'heartbeat' | 'lease' | 'catch-up' | 'checkpoint' | 'membership' | 'client';

/** `[label, value]` pairs in display order. */
export type MessageFields = (readonly [string, string])[];

export interface MessageSpec<M> {
  readonly kind: MessageKind;
  /** Replaces parts of this description for a message with the mark `oneValue`, which Paxos for one value puts on all of its messages. */
  readonly forOneValue?: Omit<MessageSpec<M>, 'kind' | 'forOneValue'>;
  /** Diagrams draw replies and requests differently. */
  readonly isReply?: true;
  /** True if the message has no payload and therefore counts as a heartbeat. */
  isEmpty?(m: M): boolean;
  /** What the label says after the type and the ballot. Defaults to the slot. */
  detail?(m: M): MessageDetail | null;
  /** Name for use in a sentence, as in "n1's `Accept (14, 2.n1, x=4)`". Defaults to the message type. */
  name?(m: M): string;
  /** Formats the message as a single line of scenario output. */
  line(m: M): string;
  /** Rows shown in the inspector. */
  fields(m: M): MessageFields;
  /** Ballot that determines the message color. Defaults to the `ballot` or `term` field, if present. */
  ballot?(m: M): Ballot;
  /** The slot that the message refers to. `entry` returns the entry carried for that slot. */
  slot?(m: M): Slot;
  entry?(m: M): Entry | undefined;
  /** True for a reply that takes its category from the request that it answers. */
  readonly inheritsKind?: true;
  /** True for a message that a node sends only to itself. */
  readonly toSelf?: true;
  /** Another protocol's message type that, in a pattern, also selects some messages of this type. */
  readonly alias?: { readonly type: string; applies(m: M): boolean };
  /** True for a candidate's election request, such as Prepare or RequestVote. */
  readonly startsElection?: true;
  /** The votes that a reply reports to a candidate. */
  voteReport?(m: M): VoteReport;
  /** The chosen entries that the message copies to a lagging node. */
  copiedEntries?(m: M): readonly Entry[];
}

/** The accepted votes that an acceptor reports to a candidate, as in a Paxos Promise. */
export interface VoteReport {
  readonly ballot: Ballot;
  readonly votes: readonly (Vote & { readonly slot: Slot })[];
  readonly chosenUpTo: Slot;
}

export type MessageTable<M extends { readonly type: string }> = { readonly [T in M['type']]: MessageSpec<Extract<M, { type: T }>> };

/** Maximum number of votes or entries listed before "and N more". */
export const MAX_LISTED_ENTRIES = 6;

export const formatAndMoreSuffix = (n: number): string => (n > MAX_LISTED_ENTRIES ? ` and ${n - MAX_LISTED_ENTRIES} more` : '');
export const formatSlotProgress = (slot: Slot): string => (slot === 0 ? 'nothing yet' : `slot ${slot}`);

export function describeLogEntry(entry: Entry): string {
  if (entry.type === 'noop') return '∅, a no-op';
  if (entry.type !== 'commands' || entry.commands.length > 1) return formatEntry(entry);
  const { session, sequence } = entry.commands[0]!;
  return `${formatEntry(entry)}, request ${sequence} from ${formatSession(session)}`;
}
