// Claims about a run with rule code. They state what happened, and assume no rule of Paxos. Their wordings load with the sandbox
// (`protocols/paxos/steps/rule-code`).
import type { NodeId, Slot } from '../../base/index.ts';
import type { Ballot, Command, Entry } from '../../consensus/index.ts';
import type { CodeValue, RuleCall, RuleFailure, RuleFunctionName } from '../../consensus/rule-code.ts';
import type { RulePropertyId } from '../rule-code/properties.ts';
import type { Violation } from '../sim/types.ts';
import type { ClientCommand, MessageRef, SlotEntry, SlotVote } from './parts.ts';

/** A call of rule code at a node. */
export interface NodeCall {
  readonly node: NodeId;
  readonly slot: Slot | null;
  readonly call: RuleCall;
  readonly entriesByValue: Readonly<Record<CodeValue, Entry>>;
}

export interface StepCall extends NodeCall {
  readonly isWrong: boolean;
  /** The function's lines in the source. */
  readonly firstLine: number;
  readonly lastLine: number;
}

/** How the receiver of a Prepare or an Accept answers it, at once or after its fsync. */
export interface RequestAnswer {
  readonly message: MessageRef;
  readonly reply: 'Promise' | 'Accepted' | 'Reject' | null;
  /** The receiver's promise after the event. */
  readonly promised: Ballot;
  /** The votes in its Promise. */
  readonly reported: readonly SlotVote[];
  /** Whether it writes the vote that an Accept asks for. */
  readonly writesVote: boolean;
}

export interface MissedWrite {
  readonly command: ClientCommand;
  readonly write: ClientCommand;
}

/** A command that is chosen in the slot. */
export interface LoggedCommand {
  readonly command: ClientCommand;
  readonly slot: Slot;
}

export interface RuleCodeClaims {
  /** The run's code defines exactly these functions. */
  'uses-code': { functions: readonly RuleFunctionName[] };
  /** The event makes this call. It `isWrong` if it violates a property in the run's focus. */
  'rule-call': StepCall;
  /** The event makes this call, which violates the property. The text `omitsRule` if the run is an exercise. */
  'rule-broken': NodeCall & { property: RulePropertyId; omitsRule?: true };
  /** As `rule-broken`, and an earlier call has violated the property too. */
  'rule-broken-again': NodeCall & { property: RulePropertyId };
  /** The next event cannot be executed, because the code fails in this way. */
  'code-failed': { failure: RuleFailure };
  /** The node starts Phase 1 with this ballot. It has a `wanted` value only in Paxos for one value. */
  'ballot-started': { node: NodeId; ballot: Ballot; wanted: Entry | null };
  /** The node was a candidate or the leader in this ballot, and no longer is. It has `seen` this higher ballot, if that is set. */
  'ballot-abandoned': { node: NodeId; ballot: Ballot; seen: Ballot | null; isTimeout: boolean };
  /** The receivers handle copies of one request, each in one of the claim's events. A Prepare has no `proposal`. */
  'request-answered': { ballot: Ballot; proposal: SlotEntry | null; answers: readonly RequestAnswer[] };
  /** The receiver handles this message. */
  'message-received': { message: MessageRef };
  /** The node begins Phase 2 of the ballot. It has handled a Promise, for any ballot, from each of the `senders`. */
  'phase-1-ended': { node: NodeId; ballot: Ballot; senders: readonly NodeId[] };
  /** The node proposes these entries, and sends these Accept messages. */
  'entries-proposed': { node: NodeId; ballot: Ballot; entries: readonly SlotEntry[]; messages: readonly MessageRef[] };
  /** The event makes this the slot's first chosen entry: the `voters` have synced the vote. */
  'entry-chosen': SlotVote & { voters: readonly NodeId[] };
  /** Each node begins to treat these entries as chosen, in one of the claim's events, in which it handles a message of the type `source`. */
  'treated-as-chosen': { nodes: readonly NodeId[]; entries: readonly SlotEntry[]; source: MessageRef['type'] | null };
  /** The slot's first chosen entry is not this one, but `first`, which is null if there is none. */
  'not-first-chosen': SlotEntry & { first: Entry | null };
  /** The node applies these entries, without executing the `skipped` commands, and sends these replies. */
  'entries-applied': { node: NodeId; entries: readonly SlotEntry[]; skipped: readonly Command[]; replies: readonly MessageRef[] };
  /** The node is up, and treats the slot as chosen, but has not applied it. */
  unapplied: { node: NodeId; slot: Slot };
  /** The node has this promise and exactly these votes in its memory. */
  'acceptor-memory': { node: NodeId; promised: Ballot; votes: readonly SlotVote[] };
  /** These nodes are up and want a value, but have no decision. */
  undecided: { nodes: readonly NodeId[] };
  /** The run has no later input. In the next 1,024 events, no node learns or applies an entry, and no command is answered. */
  stalled: object;
  /** The claim `missed-write` was true when the command got its reply. */
  'write-was-missed': MissedWrite;
  /**
   * Apart from duplicates, `write` is the last write to the key before the read in the chosen log, but the read has not returned its value.
   * Between the two, the replying node has executed the `repeated` write to that key again.
   */
  'read-contradicts-log': { read: LoggedCommand; write: LoggedCommand; repeated: LoggedCommand | null };
  /** The command has no reply. Of the running nodes, exactly the `voters` have a vote for it in the slot, and none treats that as chosen. */
  'votes-at-timeout': { command: ClientCommand; slot: Slot; voters: readonly NodeId[] };
  /** The run has no later input, and this is its first violation so far. `repeated` is as in the claim `violation`. */
  'run-ended': { violation: Violation | null; repeated?: ClientCommand };
}
