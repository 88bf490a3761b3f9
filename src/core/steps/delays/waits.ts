// Establishes why a reply is missing, from the messages in flight, the disks, the links, and what became of earlier messages.
import { isClient, type Address, type EventNumber, type NodeId } from '../../../base/index.ts';
import { protocolInfoOf } from '../../sim/protocol/protocol-catalog.ts';
import type { CoreClaim } from '../../claims/claim.ts';
import {
  isReplyStillExpected,
  makeTally,
  membersOf,
  type Electorate,
  type MissingReply,
  type Round,
  type Tally,
  type MessageRef,
} from '../../claims/parts.ts';
import {
  lossAffectsLink,
  type AnyInFlightMessage,
  type AnyMessage,
  type AnyMessageType,
  type AnyProtocol,
  type AnyWorld,
} from '../../sim/index.ts';
import { claim, oneFlightPerLink, toMessageRef, type Claims, type StepContext } from '../step-context.ts';
import type { FinishedMessage } from '../step-memory.ts';
import { sameBallot } from '../../../consensus/index.ts';
import { findErasure, type FactOfKind } from '../commands/facts.ts';

/** The requests of `asker` and the replies to them. */
export interface Exchange {
  readonly asker: Address;
  readonly types: { readonly request: AnyMessageType; readonly reply: AnyMessageType };
  readonly roleOf: (message: AnyMessage) => 'request' | 'reply' | null;
}

const CRASH_ERASURES: readonly FactOfKind<'erased'>['cause'][] = ['unsynced', 'false-sync', 'crash'];

interface Finding {
  readonly missing: MissingReply;
  /** The earlier event that shows the reason, if the state does not. */
  readonly event?: EventNumber;
}

export function messageTypesOf({ config }: AnyWorld, phase: 'election' | 'replication'): Exchange['types'] {
  const roles = protocolInfoOf(config).messageRoles;
  return phase === 'election'
    ? { request: roles.electionRequest!, reply: roles.electionReply! }
    : { request: roles.replicate!, reply: roles.replicateReply! };
}

export const dropsAllMessagesOfType = (world: AnyWorld, from: Address, to: Address, type: AnyMessageType): boolean =>
  from !== to && world.network.standingLosses.some((loss) => loss.type === type && lossAffectsLink(loss, from, to));

/** Returns the messages that have arrived at a busy or paused node and wait there. */
export const listMessagesQueuedAt = (world: AnyWorld, address: Address): AnyInFlightMessage[] =>
  isClient(address)
    ? []
    : [...world.node(address).inbox, ...world.node(address).deferred].flatMap(({ what }) => (what.kind === 'deliver' ? [what.flight] : []));

/**
 * Returns why the asker has not handled a reply from `node`, or null if that is not established. The reason is what became of the latest
 * attempt. A fault that exists now counts only if it stopped that attempt, or if no attempt is known.
 */
export function findMissingReply(c: StepContext, { asker, types, roleOf }: Exchange, node: NodeId): Finding | null {
  const { world, memory, record, ignoresSent } = c;
  const isReply = (f: AnyInFlightMessage): boolean => f.from === node && f.to === asker && roleOf(f.message) === 'reply';
  const isRequest = (f: AnyInFlightMessage): boolean => f.from === asker && f.to === node && roleOf(f.message) === 'request';
  const blockage = (from: Address, to: Address, type: AnyMessageType): MissingReply | null => {
    if (world.isCut(from, to)) return { node, reason: world.isCut(asker, node) ? 'cut' : 'cut-back' };
    return dropsAllMessagesOfType(world, from, to, type) ? { node, reason: 'standing-loss', type } : null;
  };
  const traveling = (flights: readonly AnyInFlightMessage[]): MissingReply | null => {
    const flight = flights.find((f) => f.waits !== true) ?? flights[0];
    if (flight === undefined) return null;
    const isQueued = world.nodes[flight.to - 1]?.inbox.some(({ what }) => what.kind === 'deliver' && what.flight === flight) === true;
    return { node, reason: flight.waits === true ? 'held' : 'in-flight', message: toMessageRef(flight), ...(isQueued && { isQueued }) };
  };
  const { status, disk } = world.node(node);
  const stop: MissingReply | null = status === 'up' ? null : { node, reason: status === 'crashed' ? 'down' : status };
  const [wayThere, wayBack] = [blockage(asker, node, types.request), blockage(node, asker, types.reply)];
  const flights = [...world.flights(), ...world.agenda.localMessages()].filter((f) => ignoresSent !== true || f.sentBy !== record.number);
  const reply =
    traveling(listMessagesQueuedAt(world, asker).filter(isReply)) ??
    (flights.some(isReply) ? (wayBack ?? traveling(flights.filter(isReply))) : null);
  if (reply !== null) return { missing: reply };
  if (disk.held.some(({ sends }) => sends.some((s) => s.to === asker && roleOf(s.message) === 'reply')))
    return { missing: stop ?? { node, reason: 'fsync' } };
  const history = memory.messages.filter(({ flight }) => isReply(flight) || isRequest(flight));
  // A candidate repeats a request that was refused, so the fate of a later copy is not the reason.
  const answer = types.request === messageTypesOf(world, 'election').request ? history.findLast((m) => m.fate !== 'lost') : undefined;
  if (answer?.fate === 'refused' && isRequest(answer.flight)) return { missing: { node, reason: 'refused' }, event: answer.event };
  const queued = traveling(listMessagesQueuedAt(world, node).filter(isRequest));
  if (queued !== null) return { missing: stop ?? queued };
  const last = history.toSorted((a, b) => a.flight.id - b.flight.id).at(-1);
  const requests = flights.filter(isRequest).sort((a, b) => a.id - b.id);
  // Any request in flight can still bring the reply, but only the latest attempt is the reason for a repetition.
  const request = traveling(ignoresSent ? requests.filter(({ id }) => last?.fate !== 'lost' || id > last.flight.id).slice(-1) : requests);
  const isStopped = status === 'crashed' || status === 'damaged';
  if (isStopped && (last === undefined || request !== null || history.some((m) => m.lossReason === 'down'))) return { missing: stop! };
  if (last === undefined || (request !== null && last.fate !== 'lease')) {
    const missing = wayThere ?? stop ?? wayBack ?? request;
    return missing && { missing };
  }
  const { flight, fate, lossReason, event } = last;
  if (fate === 'handled' || (fate !== 'lost' && !isRequest(flight))) return isStopped ? { missing: stop! } : null;
  if (fate !== 'lost') {
    const isLost = memory.messages.some((m) => m.fate === 'lost' && m.flight.sentBy === event && m.flight.to === asker);
    return { missing: { node, reason: fate === 'refused' && isLost ? 'refusal-lost' : fate }, event };
  }
  const wasDown = lossReason === 'down' && flight.to === node;
  const isBlocked = lossReason === 'cut' || lossReason === 'standing-loss';
  const lasting = isBlocked ? (isRequest(flight) ? wayThere : wayBack) : null;
  if (lasting === null && ignoresSent && event < memory.lastUnrecordedLoss) return null;
  return lasting === null
    ? { missing: { node, reason: wasDown ? 'was-down' : 'lost', message: toMessageRef(flight) }, event }
    : { missing: lasting };
}

const exchangeOf = ({ world, protocol }: StepContext, round: Round): Exchange => ({
  asker: round.node,
  types: messageTypesOf(world, round.slot === null ? 'election' : 'replication'),
  roleOf: (message) => protocol.messageRoleIn(round, message),
});

export const electoratesOf = (c: StepContext, { node, slot }: Round): readonly Electorate[] =>
  slot === null ? c.protocol.electorates(c, node, 'phase1') : c.protocol.electorates(c, node, 'phase2', slot);

interface RoundReplies {
  readonly tally: Tally;
  readonly replies: readonly MessageRef[];
  readonly events: readonly EventNumber[];
}

/** Returns the round's replies that its node has handled, as far as the memory reaches. */
export function findReplies(c: StepContext, round: Round): RoundReplies {
  const electorates = electoratesOf(c, round);
  // With a rule switch, a node can use a ballot again after a restart.
  const restart = c.memory.restarts.get(round.node) ?? -1;
  const replies = c.memory.messages.filter(
    ({ flight: f, fate, event }) =>
      event > restart && fate !== 'lost' && f.to === round.node && c.protocol.messageRoleIn(round, f.message) === 'reply',
  );
  const handled = membersOf(electorates).flatMap((node) => replies.find((m) => m.flight.from === node) ?? []);
  return {
    tally: makeTally(electorates, (node) => handled.some((m) => m.flight.from === node)),
    replies: oneFlightPerLink(handled.map((m) => toMessageRef(m.flight))),
    events: handled.map((m) => m.event),
  };
}

/** Returns the round's requests that `node` has handled, as far as the memory reaches. */
export const findHandledRequests = ({ memory, protocol }: StepContext, round: Round, node: NodeId): FinishedMessage<AnyProtocol>[] =>
  memory.messages.filter(
    ({ flight: f, fate }) =>
      fate !== 'lost' && f.from === round.node && f.to === node && protocol.messageRoleIn(round, f.message) === 'request',
  );

/** Returns the established reasons for the members that are not in the tally. */
export const findMissingReplies = (c: StepContext, round: Round, { nodes, electorates }: Tally): Finding[] =>
  membersOf(electorates).flatMap((node) => (nodes.includes(node) ? [] : (findMissingVote(c, round, node) ?? [])));

/** If a running node has lost the round's entry in a crash, that is the reason, and not the copies that it missed while it was down. */
function findMissingVote(c: StepContext, round: Round, node: NodeId): Finding | null {
  const finding = findMissingReply(c, exchangeOf(c, round), node);
  if (round.slot === null || (finding !== null && finding.missing.reason !== 'was-down')) return finding;
  const erasure = c.history
    .entriesInSlot(round.slot)
    .flatMap((entry) => findErasure(entry, node) ?? [])
    .find(({ ballot, cause }) => ballot !== null && sameBallot(ballot, round.ballot) && CRASH_ERASURES.includes(cause));
  return erasure === undefined ? finding : { missing: { node, reason: 'erased' }, event: erasure.event };
}

export function claimMissingReplies(c: StepContext, kind: 'missing' | 'not-awaited', round: Round, findings: readonly Finding[]): Claims {
  const events = findings.map((f) => f.event ?? c.record.number);
  return findings.length === 0 ? [] : [claim(c, kind, { ...round, missing: findings.map((f) => f.missing) }, events)];
}

/** Returns the replies that an open round has counted, or null if the round is over. */
export function tallyOpenRound(c: StepContext, round: Round): Tally | null {
  const counted = c.protocol.listCountedRepliers(c.world, round);
  return counted === null ? null : makeTally(electoratesOf(c, round), (node) => counted.includes(node));
}

/** Adds to an open round's tally the members whose request or reply is on its way. */
export function withExpectedReplies(c: StepContext, round: Round, tally: Tally): Tally {
  const willRefuse = (m: MissingReply): boolean =>
    'message' in m && m.message.from === round.node && c.protocol.wouldRefuse(c.world.node(m.node).node, round);
  const expected = findMissingReplies(c, round, tally).flatMap(({ missing }) =>
    isReplyStillExpected(missing) && !willRefuse(missing) ? [missing.node] : [],
  );
  return makeTally(tally.electorates, (node) => tally.nodes.includes(node) || expected.includes(node));
}

/** Says what an open round has, and why it lacks the other replies. */
export const explainWait = (c: StepContext, round: Round, tally: Tally): CoreClaim[] => [
  claim(c, 'short', { ...round, tally }),
  ...claimMissingReplies(c, 'missing', round, findMissingReplies(c, round, tally)),
];

/** Says that the message was lost, if it was. */
export const claimMessageIfLost = (c: StepContext, finished: FinishedMessage<AnyProtocol> | undefined): Claims =>
  finished?.lossReason === undefined
    ? []
    : [claim(c, 'entry-missed', { message: toMessageRef(finished.flight), why: finished.lossReason }, [finished.event])];
