// What the code that finds steps can see, and how it makes claims. A step is found as a list of claims, whose first is its headline.
import type { RuleCatalog } from '../rules/rule.ts';
import type { EventNumber, NodeId, Slot } from '../../base/index.ts';
import {
  NO_BALLOT,
  sameBallot,
  type CommonNodeDecision,
  type Configuration,
  type QuorumPhase,
  type Ballot,
  type Command,
} from '../../consensus/index.ts';
import type { Claim, ClaimFields, ClaimKind, CoreClaim } from '../claims/claim.ts';
import type { QueueReason } from '../claims/client-claims.ts';
import type { IdeaName } from '../claims/ideas.ts';
import type { Electorate, MessageRef, Phase1, Round, SlotEntry } from '../claims/parts.ts';
import type { HarmTracker } from '../harm/harm-tracker.ts';
import type { StepMemory } from './step-memory.ts';
import {
  isConfiguredWitness,
  messageBallotOf,
  messageContentOf,
  messageSlotOf,
  messageSpecOf,
  nodeStateReaderOf,
  type WorldConfig,
  type AnyInFlightMessage,
  type EventRecord,
  type Flight,
  type InputJournalEntry,
  type InvariantChecks,
  type AnyProtocol,
  type World,
  type AnyMessageType,
  type AnyWorld,
} from '../sim/index.ts';
import { ProtocolRegistry, type HasProtocolName } from '../sim/protocol/protocol-registry.ts';
import type { StoryCaptions } from './story/caption.ts';
import type { CommandHistory } from './commands/command-history.ts';

export type Claims = readonly CoreClaim[];

export interface StepContext<P extends AnyProtocol = AnyProtocol> {
  readonly record: EventRecord<P>;
  /** The state after the event. */
  readonly world: World<P>;
  /** Includes the inputs after the event. */
  readonly journal: readonly InputJournalEntry[];
  readonly checks: InvariantChecks;
  readonly harms: Pick<HarmTracker, 'found'>;
  readonly memory: StepMemory<P>;
  readonly history: CommandHistory;
  readonly protocol: ProtocolSteps<P>;
  /** Set to explain a wait as it was before the event sent its messages. */
  readonly ignoresSent?: true;
}

export interface ProtocolSteps<P extends AnyProtocol> {
  /** Set if the protocol has a story. */
  readonly captions?: StoryCaptions;
  /** The pseudocode, from which a step quotes a removed line. */
  rules(): RuleCatalog;
  /** Whether choosing an entry also chooses all entries before it. */
  readonly choosesPrefix: boolean;
  /** Returns the steps for one note of the acting node. Notes come in causal order, and so do their steps. */
  findSteps(c: StepContext<P>, note: P['note']): readonly Claims[];
  /** Returns the step for the event's election requests, which leave after a sync, without a note. */
  findElectionRequest(c: StepContext<P>): Claims;
  /** Returns the step for a wait that begins without a note. */
  findWait?(c: StepContext<P>): Claims;
  /** Returns the promises that the acting leader has counted, if the protocol has promises and the memory has them all. */
  findPromises?(c: StepContext<P>, ballot: Ballot): Phase1['promises'] | undefined;
  /** Returns an entry that the node has acknowledged and lost, if the leader therefore never brings it up to date. */
  findLostAcknowledgment?(world: World<P>, leader: NodeId, node: NodeId): Slot | null;
  /** The configurations that are in use when detection starts, if the members depend on the slot. */
  configurations(world: World<P>): readonly Configuration[];
  /** Returns whose replies `node` needs in a phase. Those of Phase 2 are for `slot`, or for the next open slot. */
  electorates(c: StepContext<P>, node: NodeId, phase: QuorumPhase, slot?: Slot): readonly Electorate[];
  /** Returns the members of the newest configuration that the node knows to be in effect. */
  membersInEffect(node: P['node']): readonly NodeId[];
  /** Returns the round to which a request or reply belongs, or null. */
  roundOf(flight: Flight<P>): Round | null;
  /** Whether the message is a request or a positive reply of the round. */
  messageRoleIn(round: Round, message: P['message']): 'request' | 'reply' | null;
  /** Which of these settings are on, and have an effect in the protocol. */
  modes(config: WorldConfig): { readonly isBasic: boolean; readonly isThrifty: boolean; readonly hasWitnesses: boolean };
  /** The engine reports `batch` and `window` for some waits that have other causes. Returns the real cause, or null if it is unknown. */
  queueReason(node: P['node'], reported: QueueReason): QueueReason | null;
  /** How often the leader has resent the entry of an open slot to a node that has not acknowledged it. */
  countResends(leader: P['node'], slot: Slot, to: NodeId): number;
  isPreVoting(node: P['node']): boolean;
  /** Whether the node is bound to another ballot or candidate, and so would refuse a request of the round. */
  wouldRefuse(node: P['node'], round: Round): boolean;
  /** Returns whose replies the round has counted, or null if its node no longer runs it. */
  listCountedRepliers(world: World<P>, round: Round): readonly NodeId[] | null;
}

export type NoteOfKind<P extends AnyProtocol, K extends P['note']['kind']> = Extract<P['note'], { readonly kind: K }>;

/** Makes a claim. Unless `events` says otherwise, the current event and the state after it support the claim. */
export function claim<K extends ClaimKind>(
  { record }: Pick<StepContext, 'record'>,
  kind: K,
  fields: ClaimFields[K],
  events: readonly EventNumber[] = [],
): Claim<K> {
  // What the initial disks held, or what precedes the history, has no event.
  const known = events.filter((event) => event >= 0);
  const support = known.length === 0 ? [record.number] : [...new Set(known)].sort((a, b) => a - b);
  return { kind, ...fields, events: support } as unknown as Claim<K>;
}

/**
 * Divides a step into substeps, and leaves out the empty ones. Claims can still be added to the result. If the claims of one step come from
 * several calls, as for the nodes of a power failure, the step has all their substeps in order.
 */
export function withSubsteps(claims: Claims, substeps: readonly Claims[], { isPlayed = false } = {}): Claims {
  const [first, ...rest] = claims;
  const parts = substeps.filter((part) => part.length > 0);
  if (first === undefined || parts.length === 0) return claims;
  const earlier = first.substeps ?? { parts: [], isPlayed };
  return [{ ...first, substeps: { parts: [...earlier.parts, ...parts], isPlayed: isPlayed || earlier.isPlayed } }, ...rest];
}

/** Returns the general statement if its condition holds and it has not been explained yet. */
export const claimIdeaOnce = (c: StepContext, name: IdeaName, holds = true): Claims =>
  holds && c.memory.takeIdea(name) ? [claim(c, 'idea', { name })] : [];

export function toMessageRef({ id, from, to, message, fate, arrivesAt }: AnyInFlightMessage): MessageRef {
  const { alias } = messageSpecOf(message);
  const ballot = messageBallotOf(message) ?? NO_BALLOT;
  return {
    id,
    from,
    to,
    type: alias?.applies(message) === true ? (alias.type as AnyMessageType) : message.type,
    ballot: sameBallot(ballot, NO_BALLOT) ? null : ballot,
    slot: messageSlotOf(message),
    ...(fate === 'standing-loss' && { isDropped: true }),
    content: messageContentOf(message),
    arrivesAt,
    ...(fate !== 'arrive' && { isLostInTransit: true }),
  };
}

export const isApplyNote = (note: { readonly kind: string }): note is Extract<CommonNodeDecision, { kind: 'apply' }> =>
  note.kind === 'apply';

/** Keeps the first message of each link between two different addresses. */
export const oneFlightPerLink = <F extends Pick<MessageRef, 'from' | 'to'>>(flights: readonly F[]): F[] =>
  flights.filter((f, i) => f.from !== f.to && flights.findIndex((g) => g.from === f.from && g.to === f.to) === i);

/** Returns the matching messages that the event sends, one for each link. */
export const sentMessages = <P extends AnyProtocol>({ record }: StepContext<P>, matches: (flight: Flight<P>) => boolean): MessageRef[] =>
  oneFlightPerLink(record.sent.filter(matches)).map(toMessageRef);

/** Returns the message from another address that the event delivers, if there is one. */
export const deliveredMessages = ({ record: { happening } }: Pick<StepContext, 'record'>): MessageRef[] =>
  happening.kind === 'deliver' ? oneFlightPerLink([happening.flight]).map(toMessageRef) : [];

/** Returns all the event's notes that match, if `note` is the first of them, and otherwise none. */
export function listMatchingNotesIfFirst<Note, Match extends Note>(
  notes: readonly Note[],
  note: Note,
  matches: (n: Note) => n is Match,
): Match[] {
  return notes.find(matches) === note ? notes.filter(matches) : [];
}

export const commandsOf = (entries: readonly Pick<SlotEntry, 'entry'>[]): Command[] =>
  entries.flatMap(({ entry }) => (entry.type === 'commands' ? entry.commands : []));

export const ballotOf = (world: AnyWorld, node: NodeId): Ballot => nodeStateReaderOf(world).ballot(world.node(node).node);

/** A witness has no state machine, and its checkpoints have only a slot number. */
export const isWitnessNode = ({ world: { config }, protocol }: Pick<StepContext, 'world' | 'protocol'>, node: NodeId): boolean =>
  protocol.modes(config).hasWitnesses && isConfiguredWitness(config, node);

/** Whether the slot can be chosen although the invariant checks have no entry for it. */
export const mayBeForgotten = ({ checks, world }: StepContext, slot: Slot): boolean =>
  checks.chosen(slot) === undefined && (checks.isForgotten?.(slot) === true || world.nodes.some((n) => n.node.log.floor >= slot));

/** Whether a node that has not crashed knows the slot to be chosen. */
export function isKnownAsChosen(world: AnyWorld, slot: Slot): boolean {
  const reader = nodeStateReaderOf(world);
  return world.nodes.some((n) => n.status !== 'crashed' && (n.node.commitIndex >= slot || reader.chosen(n.node, slot) !== undefined));
}

export const PROTOCOL_STEPS = new ProtocolRegistry<ProtocolSteps<AnyProtocol>>('step detection');

export const protocolStepsOf = ({ protocol }: HasProtocolName): ProtocolSteps<AnyProtocol> => PROTOCOL_STEPS.get(protocol);
