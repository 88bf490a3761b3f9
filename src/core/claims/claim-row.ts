// Each kind of claim has one row, with its traits and its wording. `lasting` and `temporary` make a row, and have no defaults.
import type { NodeId, Slot } from '../../base/index.ts';
import type { CommandId } from '../../consensus/index.ts';
import type { ClaimRole } from './claim-roles.ts';
import type { MessageRef, MissingReply, Round, Vocabulary, Wording } from './parts.ts';

/** Parts of a state, as JSON data. They are only compared with the same parts of another state. */
export type Facts = unknown;

/** The facts on which a claim about a state can depend. `steps/display/caption-lifetime.ts` reads them. */
export interface CurrentFacts {
  readonly nodes: readonly NodeId[];
  // A node.
  readonly role: (node: NodeId) => Facts;
  readonly promise: (node: NodeId) => Facts;
  readonly applied: (node: NodeId) => Facts;
  readonly logStart: (node: NodeId) => Facts;
  readonly logEnd: (node: NodeId) => Facts;
  /** The members that the node counts, and its part in an election, change only together with these facts. */
  readonly progress: (node: NodeId) => Facts;
  readonly writtenRecords: (node: NodeId) => Facts;
  readonly syncedRecords: (node: NodeId) => Facts;
  readonly heldReplies: (node: NodeId) => Facts;
  readonly hasHeartbeatTimer: (node: NodeId) => boolean;
  // The cluster.
  readonly leaders: () => Facts;
  readonly workingLeader: () => Facts;
  readonly loadReport: () => Facts;
  // A slot or a round.
  readonly isChosen: (slot: Slot) => boolean;
  readonly isKnownAsChosen: (slot: Slot) => boolean;
  readonly knowsChosen: (node: NodeId, slot: Slot) => boolean;
  readonly countedReplies: (round: Round) => Facts;
  readonly obstacle: (missing: MissingReply) => Facts;
  // Messages and commands.
  readonly isInFlight: (message: MessageRef) => boolean;
  readonly isQueued: (message: MessageRef) => boolean;
  readonly messagesOf: (node: NodeId) => Facts;
  readonly heldMessages: () => Facts;
  readonly isPending: (command: CommandId) => boolean;
  readonly attempt: (command: CommandId) => Facts;
}

/** The sentences of a `neutral` claim are true under any rules. Runs for one value and with rule code take only those from other runs. */
type AssumedRules = 'neutral' | 'built-in';

export type Word<Fields> = (claim: Fields, t: Vocabulary) => Wording;
type ReadFacts<Fields> = (claim: Fields, now: CurrentFacts) => Facts;

export interface ClaimRow<Fields, Role extends ClaimRole = ClaimRole> {
  readonly role: Role;
  readonly rules: AssumedRules;
  /** Returns the facts whose change ends the claim. Null if the claim stays true. */
  readonly readFacts: ReadFacts<Fields> | null;
  readonly word: Word<Fields>;
}

export type ClaimRows<Claims> = { readonly [K in keyof Claims]: ClaimRow<Readonly<Claims[K]>> };

// The annotations let the bundler drop a table from a chunk that uses only another export of its file.

/**
 * Declares a claim about an event, a rule, or a state that only an input changes: "n1 crashes".
 * @__NO_SIDE_EFFECTS__
 */
export function lasting<Fields, Role extends ClaimRole>(role: Role, rules: AssumedRules, word: Word<Fields>): ClaimRow<Fields, Role> {
  return { role, rules, readFacts: null, word };
}

/**
 * Declares a claim that says what is the case now: "n2 waits for fsync". Its caption is dimmed when the result of `readFacts` changes.
 * @__NO_SIDE_EFFECTS__
 */
export function temporary<Fields, Role extends ClaimRole>(
  role: Role,
  rules: AssumedRules,
  readFacts: ReadFacts<Fields>,
  word: Word<Fields>,
): ClaimRow<Fields, Role> {
  return { role, rules, readFacts, word };
}
