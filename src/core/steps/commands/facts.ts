// The records of `CommandHistory`, and the questions that one record answers.
import type { EventNumber, Micros, NodeId, Slot } from '../../../base/index.ts';
import type { AppliedCommandOutcome, Ballot, OperationResult } from '../../../consensus/index.ts';
import type { ErasureCause } from '../../claims/disk-claims.ts';
import type { ClientCommand, SlotEntry } from '../../claims/parts.ts';

/** The event number of a fact that was read from the state at the start of the history. Claims do not cite it. */
export const BEFORE_HISTORY: EventNumber = -1;

/**
 * Something that happened to a log entry. `ballot` is null for a copy that is no vote: a learned entry, or a part of a checkpoint.
 * A proposal `isNew` unless the leader adopted the entry or filled a gap with it.
 */
export type EntryFact = Readonly<
  { event: EventNumber } & (
    | { kind: 'proposed'; node: NodeId; ballot: Ballot; isNew: boolean }
    | { kind: 'written'; node: NodeId; ballot: Ballot | null; waitsForCheckpoint: boolean }
    | { kind: 'synced'; node: NodeId; ballot: Ballot | null }
    | { kind: 'erased'; node: NodeId; ballot: Ballot | null; cause: ErasureCause | 'replaced' }
    // The node refused to store the entry, because it was bound to a higher ballot.
    | { kind: 'rejected'; node: NodeId }
    | { kind: 'chosen' }
    // `results` are in the order of the entry's commands.
    | { kind: 'applied'; node: NodeId; results: readonly AppliedCommandOutcome[] }
    | { kind: 'checkpointed'; node: NodeId }
  )
>;

export type FactOfKind<K extends EntryFact['kind']> = Extract<EntryFact, { readonly kind: K }>;

/** One entry in one slot, through all ballots. The commands of a batch share it. */
export interface EntryRecord extends SlotEntry {
  /** Oldest first. */
  readonly facts: EntryFact[];
}

/** `node` has replaced its state with a checkpoint of the slots up to `index`, which `from` sent in the event `sentBy`. */
export interface Installation {
  readonly event: EventNumber;
  readonly node: NodeId;
  readonly index: Slot;
  readonly from: NodeId;
  readonly sentBy: EventNumber;
}

/** The first reply that a client has received for a command. */
export interface Acknowledgment {
  readonly event: EventNumber;
  readonly at: Micros;
  /** When the client first sent the command. */
  readonly sentAt: Micros;
  readonly result: OperationResult;
}

export interface CommandRecord {
  readonly command: ClientCommand;
  /** The client's requests, oldest first. */
  readonly sent: { readonly event: EventNumber; readonly to: NodeId }[];
  /** The entries that contain the command. A retry can put it into several slots. */
  readonly entries: EntryRecord[];
  /**
   * For a read that finds its key absent, the highest version of that key on a replying node. A result does not tell a deleted key, which
   * keeps its version, from one that was never written.
   */
  absentKeyVersion: number | null;
  /** Null also if the reply came before the history. `CommandHistory.isAcknowledged` covers that case. */
  acknowledgment: Acknowledgment | null;
}

export type AcknowledgedCommand = CommandRecord & { readonly acknowledgment: Acknowledgment };

export const hasAcknowledgment = (record: CommandRecord | undefined): record is AcknowledgedCommand =>
  (record?.acknowledgment ?? null) !== null;

export const factsOf = <K extends EntryFact['kind']>({ facts }: EntryRecord, kind: K): FactOfKind<K>[] =>
  facts.filter((fact): fact is FactOfKind<K> => fact.kind === kind);

/** Returns how the node lost the entry, unless it has stored the entry again. */
export function findErasure({ facts }: EntryRecord, node: NodeId): FactOfKind<'erased'> | undefined {
  const last = facts.findLast((f) => (f.kind === 'written' || f.kind === 'checkpointed' || f.kind === 'erased') && f.node === node);
  return last?.kind === 'erased' ? last : undefined;
}

/** Whether the command is a write that succeeds. That is unknown (null) for a compare-and-set whose result the history lacks. */
export function isSuccessfulWrite({ command: { operation }, acknowledgment }: CommandRecord): boolean | null {
  return operation.op === 'cas' ? (acknowledgment?.result.ok ?? null) : operation.op !== 'get';
}

/** Whether it is established that `earlier` was acknowledged before `later` was first sent. */
export function precedes({ acknowledgment: earlier }: CommandRecord, { acknowledgment, sent }: AcknowledgedCommand): boolean {
  if (earlier === null) return false;
  return earlier.at === acknowledgment.sentAt ? earlier.event < (sent[0]?.event ?? BEFORE_HISTORY) : earlier.at < acknowledgment.sentAt;
}
