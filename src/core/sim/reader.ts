// How the nodes of a protocol are read from outside. Counters, conditions, marks and pictures ask these questions of every protocol. The questions
// use the words of Multi-Paxos: a term of Raft is a ballot without an owner, an entry in a log is a vote, and committed is chosen.
import type { Micros, NodeId, Slot } from '../../base/units.ts';
import type { Ballot } from '../../protocols/paxos/algorithm/ballot.ts';
import type { Note } from '../../protocols/paxos/algorithm/effects.ts';
import type { Entry } from '../../protocols/common/entry.ts';
import type { Vote } from '../../protocols/paxos/algorithm/log.ts';
import type { Config, ProtocolName } from './config.ts';
import type { AnyRecord, EventRecord } from './events.ts';
import type { AnyProtocol } from './protocol.ts';
import { PAXOS_READER } from '../../protocols/paxos/simulation/read-paxos.ts';
import { RAFT_READER } from '../../protocols/raft/simulation/read-raft.ts';

export type Membership = 'member' | 'learner' | 'removed';

/** An event whose notes are those that Multi-Paxos has for the same things. */
export type CommonRecord = Omit<AnyRecord, 'notes'> & { readonly notes: readonly Note[] };

export interface Reader<P extends AnyProtocol> {
  /** The ballot in which it leads or is a candidate; otherwise the one that it has promised. */
  ballot(node: P['node']): Ballot;
  /** It refuses every leader below this ballot. */
  promised(node: P['node']): Ballot;
  /** What it holds in the slot, chosen or not. */
  vote(node: P['node'], slot: Slot): Vote | undefined;
  /** What it knows to be chosen there. */
  chosen(node: P['node'], slot: Slot): Entry | undefined;
  /** The vote that a record puts on the disk, if it is one. */
  voteIn(record: P['record']): (Vote & { readonly slot: Slot }) | null;
  /** Slots that it has proposed in as leader and does not know to be chosen. */
  open(node: P['node']): number;
  /** Requests that wait for a slot. */
  queued(node: P['node']): number;
  /** Whose votes count for its next slot, by its own account. */
  members(node: P['node']): readonly NodeId[];
  membership(node: P['node']): Membership;
  /** Its newest checkpoint that is synced. */
  checkpoint(node: P['node']): { readonly index: Slot; readonly bytes: number } | null;
  /** Until when, on its own clock, it may answer reads alone. */
  leaseUntil(node: P['node'], now: Micros): Micros;
  common(record: EventRecord<P>): CommonRecord;
}

const READERS: Readonly<Record<ProtocolName, Reader<AnyProtocol>>> = { 'multi-paxos': PAXOS_READER, raft: RAFT_READER };

/** Of a world, or of a run's header. A header of engine 3 names no protocol. */
export const readerOf = ({ config }: { readonly config: Config }): Reader<AnyProtocol> => READERS[config.protocol] ?? PAXOS_READER;
