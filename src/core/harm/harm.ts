// A violation says that a guarantee no longer holds. A harm is its visible result, and can come much later or never.
import type { EventNumber, NodeId, Slot } from '../../base/index.ts';
import type { Ballot, Command, Entry, OperationResult } from '../../consensus/index.ts';
import type { StaleRead } from '../metrics/command-times/stale-reads.ts';

/** The replicas that have one value for a key, or none (null). */
interface ReplicaGroup {
  readonly nodes: readonly NodeId[];
  readonly value: string | null;
}

export interface Execution {
  readonly slot: Slot;
  readonly result: OperationResult;
}

/** An entry that is chosen in a slot, or that a leader has declared chosen. */
export interface Decision {
  readonly entry: Entry;
  readonly ballot: Ballot;
  /** The leader that has counted a quorum. Null if the synced votes of a quorum establish the choice. */
  readonly declaredBy: NodeId | null;
}

export interface HarmFields {
  /**
   * A client receives a stale result, although its read mode promises the latest value. `isLost` if the read went through the log, and no
   * running node has the acknowledged write in its state or among the entries that it has yet to apply.
   */
  'missed-write': StaleRead & { isLost: boolean };
  /** These nodes are up, and have applied exactly the log up to `slot`. Each group has another value for the key. */
  diverged: { slot: Slot; key: string; groups: readonly ReplicaGroup[] };
  /** The node executes a write on a state that includes an earlier, successful execution of the same command. */
  'ran-twice': { command: Command; node: NodeId; first: Execution; second: Execution };
  /** The slot gets a second decision, for another entry. */
  'two-chosen': { slot: Slot; first: Decision; second: Decision };
  /** The second node wins the election of a term that the first one has won. */
  'two-leaders': { ballot: Ballot; nodes: readonly [first: NodeId, second: NodeId] };
}

export type HarmKind = keyof HarmFields;

/** `event` is the number of the event that does the harm, as in `Violation`. The fields describe the state after it. */
export type Harm<K extends HarmKind = HarmKind> = {
  [P in K]: { readonly kind: P; readonly event: EventNumber } & Readonly<HarmFields[P]>;
}[K];

export const harmsOfKind = <K extends HarmKind>(harms: readonly Harm[], kind: K): Harm<K>[] =>
  harms.filter((harm): harm is Harm & Harm<K> => harm.kind === kind);
