// Follows each of the user's commands until the user knows its result, and explains reads that bypass the log.
import { USER_CLIENT_ID, type NodeId, type Slot, type EventNumber } from '../../../base/index.ts';
import { isSameCommand, sameBallot, type CommonNodeDecision, type Command, type CommandId } from '../../../consensus/index.ts';
import type { QueueReason, SentCommand } from '../../claims/client-claims.ts';
import { CORE_CLAIMS, type ClaimKind } from '../../claims/claim.ts';
import type { Moment } from '../../history/moment.ts';
import { operationsOf } from '../../view/board/step.ts';
import { isQuorum, type ClientCommand } from '../../claims/parts.ts';
import {
  isHeartbeat,
  isUnsafeConfig,
  nodeStateReaderOf,
  type AnyInFlightMessage,
  type AnyMessage,
  type AnyWorld,
} from '../../sim/index.ts';
import {
  claimOutranked,
  claimReach,
  explainConnectivity,
  findNodeWithQuorum,
  tallyReachableMembers,
  runningLeaders,
} from '../delays/connectivity.ts';
import {
  claim,
  claimIdeaOnce,
  isApplyNote,
  sentMessages,
  toMessageRef,
  commandsOf,
  ballotOf,
  type Claims,
  type StepContext,
} from '../step-context.ts';
import { explainWait, findMissingReply, tallyOpenRound, type Exchange } from '../delays/waits.ts';
import { factsOf, hasAcknowledgment, type CommandRecord } from '../commands/facts.ts';
import { findMissedWrite } from '../commands/missed-writes.ts';
import { claimMissedWrite, claimPastViolation } from '../faults/loss-steps.ts';
import { claimOrphanedRequest } from '../delays/delay-steps.ts';
import { claimPassedOver } from '../faults/passed-over.ts';
import { isHandled } from '../../sim/event-facts.ts';
import { roleTraitsOf } from '../../claims/claim-roles.ts';

/** Returns the command, if its client still waits for it. */
export function findPendingCommand(world: AnyWorld, { session, sequence }: CommandId): ClientCommand | null {
  const s = world.session(session);
  if (s === undefined || s.operation === null || s.sequence !== sequence) return null;
  const isLocalRead = s.operation.op === 'get' && s.mode !== 'log';
  return { client: s.client, session, sequence, operation: s.operation, ...(isLocalRead && { mode: s.mode }) };
}

const findUserCommand = (world: AnyWorld, id: CommandId): ClientCommand | null => {
  const command = findPendingCommand(world, id);
  return command?.client === USER_CLIENT_ID ? command : null;
};

const isFor = (m: AnyMessage, command: CommandId): boolean => 'session' in m && isSameCommand(m, command);

const exchangeOf = (command: ClientCommand): Exchange => ({
  asker: command.client,
  types: { request: 'Request', reply: 'Reply' },
  roleOf: (m) => (!isFor(m, command) ? null : m.type === 'Request' ? 'request' : 'reply'),
});

/** Returns the slot of a Raft leader's log whose quorum commits the command: its own, or the next one of the leader's term. */
function findDecidingSlot({ world }: StepContext, leader: NodeId, command: CommandId): Slot {
  const { node } = world.node(leader);
  const reader = nodeStateReaderOf(world);
  let isFound = false;
  for (let slot = node.commitIndex + 1; slot < node.log.last(); slot++) {
    const { entry, ballot } = reader.vote(node, slot)!;
    isFound ||= commandsOf([{ entry }]).some((x) => isSameCommand(x, command));
    if (isFound && sameBallot(ballot, reader.ballot(node))) return slot;
  }
  return node.log.last();
}

/** Says why `node` has not answered the command, as far as that is established. */
export function explainUnanswered(c: StepContext, command: ClientCommand, node: NodeId): Claims {
  const finding = findMissingReply(c, exchangeOf(command), node);
  // A lease may have held the request back at some time, which says nothing about now.
  if (finding !== null && finding.missing.reason !== 'lease')
    return [claim(c, 'unanswered', { ...command, missing: finding.missing }, [finding.event ?? c.record.number])];
  const state = c.world.node(node).node;
  if (c.world.node(node).status !== 'up') return [];
  const causes = [...claimOrphanedRequest(c, command, node), ...claimPassedOver(c, node, c.history.command(command)!.entries)];
  if (causes.length > 0 || state.role !== 'leader') return causes.slice(0, 1);
  const slot = c.protocol.choosesPrefix ? findDecidingSlot(c, node, command) : state.commitIndex + 1;
  const round = { node, ballot: ballotOf(c.world, node), slot };
  const tally = tallyOpenRound(c, round);
  if (tally !== null && !isQuorum(tally)) return explainWait(c, round, tally);
  return isQuorum(tallyReachableMembers(c, node)) ? [] : claimReachFor(c, command, node);
}

/** A node that knows no leader can queue a request instead of redirecting it. */
function explainTimeout(c: StepContext, command: ClientCommand, id: NodeId): Claims {
  const reasons = explainUnanswered({ ...c, ignoresSent: true }, command, id);
  const { status, node } = c.world.node(id);
  const needsLeader = command.mode !== 'stale' && command.mode !== 'follower-lease' && !c.protocol.modes(c.world.config).isBasic;
  if (reasons.length > 0 || status !== 'up' || node.role === 'leader' || !needsLeader) return reasons;
  return [claim(c, 'not-leader', { node: id, role: node.role })];
}

function claimReachFor(c: StepContext, { operation, mode = 'log' }: ClientCommand, leader: NodeId): Claims {
  const isLogRead = operation.op === 'get' && mode === 'log';
  return claimReach(c, leader).map((reach) => ({ ...reach, ...(isLogRead && { isLogRead }) }));
}

/** Explains the request of a new command of the user, and whether it can succeed. */
export function explainRequest(c: StepContext): Claims {
  const flight = c.record.sent[0]!;
  const command = findPendingCommand(c.world, flight.message as CommandId)!;
  const { mode } = c.world.session(command.session)!;
  const request = claim(c, 'request', { commands: [{ ...command, message: toMessageRef(flight) }] });
  const obstacle = findMissingReply(c, exchangeOf(command), flight.to)!.missing;
  if (obstacle.reason !== 'in-flight')
    return [request, claim(c, 'unanswered', { ...command, missing: obstacle }), ...claimRetry(c, command)];
  const { role } = c.world.node(flight.to).node;
  if (mode === 'stale' || mode === 'follower-lease') return [request];
  if (c.protocol.modes(c.world.config).isBasic) return [request, ...claimIdeaOnce(c, 'basic')];
  if (role !== 'leader') return [request, claim(c, 'not-leader', { node: flight.to, role })];
  const outranked = claimOutranked(c, flight.to);
  if (mode !== 'log' || outranked.length > 0) return [request, ...outranked];
  return [
    request,
    ...(isQuorum(tallyReachableMembers(c, flight.to)) ? claimIdeaOnce(c, 'leader-orders') : claimReachFor(c, command, flight.to)),
  ];
}

const QUORUM_REASONS: ReadonlySet<ClaimKind> = new Set(['reach', 'short', 'no-quorum']);

/** While no node reaches a quorum, each step of a write says so, because that is why the write waits. */
export function withMissingQuorum(c: StepContext, claims: Claims): Claims {
  const headline = claims[0]!;
  if (!roleTraitsOf(CORE_CLAIMS[headline.kind]).awaitsQuorum || claims.some(({ kind }) => QUORUM_REASONS.has(kind))) return claims;
  const isStuck = operationsOf(headline).some(({ op }) => op !== 'get') && findNodeWithQuorum(c) === null;
  return isStuck ? [...claims, ...explainConnectivity(c)] : claims;
}

export function claimRetry(c: StepContext, command: ClientCommand): Claims {
  const dueAt = c.world.agenda.dueAt(c.world.session(command.session)!.timer);
  return dueAt === null ? [] : [claim(c, 'will-retry', { ...command, micros: dueAt - c.world.now })];
}

export function explainLostClientMessage(c: StepContext, { message }: AnyInFlightMessage): Claims {
  const command = 'session' in message ? findPendingCommand(c.world, message) : null;
  return command === null ? [] : claimRetry(c, command);
}

const applies = ({ record }: StepContext, command: CommandId): boolean =>
  commandsOf(record.notes.filter(isApplyNote)).some((x) => isSameCommand(x, command));

/** Says how the command came to the node, if no step has shown that. */
function claimUnshownRetry(c: StepContext, command: ClientCommand, node: NodeId): Claims {
  const sent = c.memory.takeExpected({ kind: 'unshown-request', command, node });
  return sent === null ? [] : [claim(c, 'from-retry', { ...command, node }, [sent])];
}

/** Returns the request of the user that the event delivers, even if the user no longer waits for its reply. */
function findDeliveredRequest({ record: { happening }, world }: StepContext): SentCommand | null {
  if (happening.kind !== 'deliver' || happening.flight.from !== USER_CLIENT_ID || happening.flight.message.type !== 'Request') return null;
  const { session, sequence, operation } = happening.flight.message;
  const command = findPendingCommand(world, { session, sequence }) ?? { client: USER_CLIENT_ID, session, sequence, operation };
  return { ...command, message: toMessageRef(happening.flight) };
}

/** Call for an event that has steps. If a retry that no step has shown causes them, this step comes first. */
export function explainRetryArrival(c: StepContext): Claims {
  const { happening, actor: node } = c.record;
  const command = findDeliveredRequest(c);
  if (command === null || happening.kind !== 'deliver' || !isHandled(c.record)) return [];
  const sent = c.memory.takeExpected({ kind: 'unshown-request', command, node });
  return sent === happening.flight.sentBy ? [claim(c, 'retry-arrives', command)] : [];
}

type RunFindings = Pick<Moment, 'violation' | 'commandTimes' | 'staleReads'>;

/** Returns the steps for what a client does in the event, and for the redirects that a node sends to the user. */
export function findClientSteps(c: StepContext, moment: RunFindings): Claims[] {
  const { record, world, memory } = c;
  const { happening } = record;
  const steps = record.worldNotes.flatMap((n) => (n.kind === 'answered' ? [explainAnswer(c, n, moment)] : []));
  for (const flight of record.sent) {
    const { message: m } = flight;
    if (flight.to !== USER_CLIENT_ID && flight.from !== USER_CLIENT_ID) continue;
    const command = 'session' in m && flight.sentBy === record.number ? findUserCommand(world, m) : null;
    if (command === null) continue;
    const message = toMessageRef(flight);
    if (m.type === 'Redirect' && memory.takeTopic({ kind: 'redirect', command, leader: m.leader })) {
      steps.push([claim(c, 'redirect', { ...command, node: flight.from, leader: m.leader, message })]);
      memory.expect({ kind: 'announced-request', command, node: m.leader });
    }
    const leads = (node: NodeId): boolean => world.node(node).node.role === 'leader' || memory.roleBefore(node)?.role === 'leader';
    if (m.type === 'Reply' && !leads(flight.from) && applies(c, command))
      steps.push([claim(c, 'late-reply', { ...command, node: flight.from, message })]);
    if (m.type !== 'Request') continue;
    const isAnnounced = memory.takeExpected({ kind: 'announced-request', command, node: flight.to }) !== null || happening.kind === 'input';
    const goesToNewLeader =
      runningLeaders(world).includes(flight.to) && memory.takeTopic({ kind: 'request-to-leader', command, leader: flight.to });
    memory.takeExpected({ kind: 'unshown-request', command, node: flight.to });
    if (happening.kind === 'client' && happening.what === 'timeout' && memory.takeTopic({ kind: 'retry', command })) {
      const reply = world.flights().find((f) => f.message.type === 'Reply' && isFor(f.message, command));
      const target = reply?.from ?? c.history.command(command)!.sent.at(-2)!.to;
      const reason = [...claimUnshownRetry(c, command, target), ...explainTimeout(c, command, target)];
      const isDeduplicated = (m.mode === 'log' || m.operation.op !== 'get') && !world.config.switches.includes('no-dedup');
      steps.push([
        claim(c, 'retry', { commands: [{ ...command, message }] }),
        ...reason,
        ...claimIdeaOnce(c, 'retry', reason.length < 2 && isDeduplicated),
      ]);
    } else if (isAnnounced) continue;
    else if (goesToNewLeader) steps.push([claim(c, 'retry-at-leader', { ...command, message })]);
    else memory.expect({ kind: 'unshown-request', command, node: flight.to });
  }
  return steps;
}

const MAX_SEARCHED_SLOTS = 1024;

interface ChosenCommand {
  readonly slot: number;
  readonly command: Command;
  readonly event: EventNumber;
}

/** Returns the first matching command that is chosen above slot `above`, searching a limited number of slots. */
function findChosenCommand({ checks }: StepContext, above: Slot, matches: (command: Command) => boolean): ChosenCommand | null {
  for (let slot = above + 1; slot <= Math.min(checks.lastChosen(), above + MAX_SEARCHED_SLOTS); slot++) {
    const chosen = checks.chosen(slot);
    const command = chosen && commandsOf([chosen]).find(matches);
    if (command !== undefined) return { slot, command, event: chosen!.event };
  }
  return null;
}

/** Says where a command was chosen, if no step has shown its proposal. */
function claimLogged(c: StepContext, { command, entries }: CommandRecord): Claims {
  if (c.memory.takeExpected({ kind: 'reply', command }) !== null) return [];
  const choices = entries.flatMap((entry) => factsOf(entry, 'chosen').map(({ event }) => ({ slot: entry.slot, event })));
  const [first] = choices.sort((a, b) => a.slot - b.slot);
  return first === undefined ? [] : [claim(c, 'logged', { ...command, slot: first.slot }, [first.event])];
}

/** A read that is answered before its slot is applied looks like the cause of a wrong result. Says that it is not, if that is established. */
function claimEarlyRead(c: StepContext, command: ClientCommand, node: NodeId, appliedIndex: Slot): Claims {
  const slot = appliedIndex + 1;
  const chosen = command.operation.op === 'get' ? c.checks.chosen(slot) : undefined;
  const [first] = chosen === undefined ? [] : commandsOf([chosen]);
  return first !== undefined && isSameCommand(first, command) ? [claim(c, 'early-read', { ...command, node, slot })] : [];
}

function explainAnswer(c: StepContext, id: CommandId, { violation, commandTimes, staleReads }: RunFindings): Claims {
  const { history, memory, world } = c;
  const { happening } = c.record;
  const record = history.command(id);
  if (!hasAcknowledgment(record) || happening.kind !== 'deliver' || happening.flight.message.type !== 'Reply') return [];
  const { command, acknowledgment } = record;
  const write = findMissedWrite(history, record);
  if (command.client !== USER_CLIENT_ID && (write === undefined || !memory.takeTopic({ kind: 'background-stale-read' }))) return [];
  const { result, at, sentAt } = acknowledgment;
  const timeouts = world.session(command.session)!.attempt - 1;
  const segments = commandTimes.segmentsOf(command);
  const answered = claim(c, 'answered', {
    ...command,
    result,
    micros: at - sentAt,
    timeouts,
    message: toMessageRef(happening.flight),
    ...(segments && { segments }),
    ...(staleReads.has(command) && { isStale: true }),
  });
  const { appliedIndex, mode } = happening.flight.message;
  if (write !== undefined)
    return [
      answered,
      claimMissedWrite(c, command, write, appliedIndex),
      ...claimEarlyRead(c, command, happening.flight.from, appliedIndex),
      ...claimIdeaOnce(c, 'stale-mode', mode === 'stale'),
    ];
  // The violation may have lost a write that is older than the history.
  const isUncertain = violation !== null && history.start > 0 && command.operation.op === 'get';
  return [answered, ...(isUncertain ? [claimPastViolation(c, violation)] : claimLogged(c, record))];
}

/** Says why the acting node queues the command, if that is established. */
export function claimQueuedCommand(c: StepContext, command: ClientCommand, reported: QueueReason): Claims {
  const node = c.record.actor;
  const why = c.protocol.queueReason(c.world.node(node).node, reported);
  return why === null ? [] : [claim(c, 'queued', { ...command, node, why })];
}

/** Explains why a node queues a command of the user, or does not execute a repeated request. */
export function explainRequestNote(c: StepContext, note: Extract<CommonNodeDecision, { kind: 'queue' | 'known' }>): Claims {
  if (note.kind === 'known') return explainRepeatedRequest(c, note.why === 'answered');
  const command = findUserCommand(c.world, note);
  if (command === null) return [];
  const queued = claimQueuedCommand(c, command, note.why);
  return queued.length > 0 && c.memory.takeTopic({ kind: 'queued-command', command }) ? queued : [];
}

function explainRepeatedRequest(c: StepContext, isApplied: boolean): Claims {
  const { memory, world, record } = c;
  const node = record.actor;
  const command = findDeliveredRequest(c);
  if (command === null) return [];
  const { id } = command.message;
  const isDuplicated = memory.messages.some(({ flight }) => flight.copyOf === id || (flight.id === id && flight.copyOf !== undefined));
  const isOrdinaryRetry = !isDuplicated && !memory.changedDeliveries.has(id);
  const [reply] = sentMessages(c, (f) => f.message.type === 'Reply' && isFor(f.message, command));
  if (reply !== undefined) {
    const matters = !isOrdinaryRetry || findPendingCommand(world, command) !== null;
    const isNew = isApplied && matters && memory.takeTopic({ kind: 'stored-reply', command });
    return isNew ? [claim(c, 'stored-reply', { ...command, node, message: reply })] : [];
  }
  const isNew = (isApplied || !isOrdinaryRetry) && memory.takeTopic({ kind: 'duplicate-request', command });
  return isNew ? [claim(c, 'duplicate-request', { ...command, node, isOutdated: isApplied })] : [];
}

const READ_CHECKS = ['quorum', 'lease', 'nothing'] as const;

interface ReadNote extends CommandId {
  readonly stage: 'asked' | 'confirmed' | 'answered';
  readonly by?: (typeof READ_CHECKS)[number];
}

export function explainRead(c: StepContext, note: ReadNote): Claims {
  const { world, memory, record } = c;
  const command = findPendingCommand(world, note);
  const node = record.actor;
  const leads = world.node(node).node.role === 'leader';
  if (command === null) return [];
  const isUsers = command.client === USER_CLIENT_ID;
  if (note.stage === 'confirmed') memory.expect({ kind: 'confirmed-read', command, node, by: note.by! });
  const reply = record.sent.find((f) => f.message.type === 'Reply' && f.message.mode !== 'log' && isFor(f.message, command));
  const { mode } = world.session(command.session)!;
  const hasLeases = world.config.leaseMicros > 0;
  if (
    note.stage === 'asked' &&
    reply === undefined &&
    memory.takeTopic(isUsers ? { kind: 'read-check', command } : { kind: 'background-read-check' })
  ) {
    const messages = sentMessages(c, (f) => !leads || isHeartbeat(f.message));
    const check = claim(c, 'read-check', { ...command, node, mode, needs: leads ? 'quorum' : 'lease', messages });
    if (!leads) {
      memory.expect({ kind: 'held-read', command });
      return [check];
    }
    const renewal = claimIdeaOnce(c, 'lease-renewal', hasLeases && mode === 'leader-lease');
    return [
      check,
      ...renewal,
      ...(isQuorum(tallyReachableMembers(c, node, 'read')) ? claimIdeaOnce(c, 'read-check', !hasLeases) : claimReach(c, node, 'read')),
    ];
  }
  if (note.stage !== 'answered' || reply?.message.type !== 'Reply') return [];
  const [by = null, event = record.number] =
    READ_CHECKS.map((check) => [check, memory.takeExpected({ kind: 'confirmed-read', command, node, by: check })] as const).find(
      ([, at]) => at !== null,
    ) ?? [];
  const isNew = memory.takeTopic(isUsers ? { kind: 'read', command } : { kind: 'background-read', mode: reply.message.mode });
  if (memory.takeExpected({ kind: 'held-read', command }) === null && !isNew) return [];
  const fields = { ...command, node, by, isStale: reply.message.mode === 'stale', message: toMessageRef(reply) };
  const isWriteToKey = ({ operation: o }: Command): boolean => o.op === 'put' && o.key === command.operation.key;
  // With unsafe settings or after a violation, a node can have applied an entry that is not chosen.
  const appliesOnlyChosen = !isUnsafeConfig(world.config) && !memory.isPastViolation;
  const isCurrent = fields.isStale && appliesOnlyChosen && reply.message.appliedIndex >= c.checks.lastChosen();
  const write = fields.isStale ? findChosenCommand(c, reply.message.appliedIndex, isWriteToKey) : null;
  return [
    claim(c, 'local-read', fields, [event ?? record.number, record.number]),
    ...(write === null && isCurrent ? [claim(c, 'state-current', { node })] : []),
    ...(write === null ? [] : [claim(c, 'unapplied-write', { node, slot: write.slot, operation: write.command.operation }, [write.event])]),
    ...claimIdeaOnce(c, leads ? 'leader-lease' : 'follower-lease', by === 'lease' && !isUnsafeConfig(world.config)),
    ...claimIdeaOnce(c, 'quorum-read', by === 'quorum' && appliesOnlyChosen),
  ];
}
