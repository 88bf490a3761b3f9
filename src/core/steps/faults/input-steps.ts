// Steps for the user's actions. Each says what the action changes, or that it changes nothing.
import type { Slot } from '../../../base/index.ts';
import { compareBallots } from '../../../consensus/index.ts';
import { membersOf } from '../../claims/parts.ts';
import {
  nodeStateReaderOf,
  isHeartbeat,
  type AnyInFlightMessage,
  type AnyProtocol,
  type NodeEvent,
  type SimulationInput,
  type WorldConfig,
} from '../../sim/index.ts';
import type { StepContent } from '../../view/board/step.ts';
import { explainLostClientMessage, explainRequest } from '../consensus/client-steps.ts';
import { claimOutranked, explainConnectivity, explainLag } from '../delays/connectivity.ts';
import { changesLoad } from '../../sim/config/client-load.ts';
import { explainLoadInput } from '../load/load-input-steps.ts';
import { changesDiskSpeed } from '../../sim/config/disk-speeds.ts';
import { explainDiskSpeed } from '../delays/disk-speed-steps.ts';
import { explainNoCampaign } from '../consensus/election-steps.ts';
import { claim, deliveredMessages, claimIdeaOnce, toMessageRef, type Claims, type StepContext } from '../step-context.ts';
import type { FinishedMessage } from '../step-memory.ts';
import { messageTypesOf, tallyOpenRound, withExpectedReplies } from '../delays/waits.ts';
import { isOfKind } from '../memory-keys.ts';
import { claimUnneededReply } from '../delays/unneeded-reply.ts';
import { isCheckpointPart } from '../delays/attempts.ts';
import { explainLateCheckpoint } from './checkpoint-steps.ts';
import { explainCrash, explainPowerFailure, explainRestart } from './disk-steps.ts';
import { withPowerFailureSubsteps } from './recovery-steps.ts';
import { claimCopiesUnderWay } from '../delays/delay-steps.ts';
import { isFaultOf, isRepairOf, traitsOf } from '../../sim/input-kinds.ts';
import { isHandled } from '../../sim/event-facts.ts';
import { roleTraitsOf } from '../../claims/claim-roles.ts';

/** Returns the input's own step, which precedes those of the node's notes. `before` is the configuration before the input. */
export function explainInput(c: StepContext, input: SimulationInput, before: WorldConfig): Claims {
  const { record, memory, world } = c;
  const refusal = record.worldNotes.find((n) => n.kind === 'refused');
  if (refusal !== undefined) return [claim(c, 'input-refused', { why: refusal.why })];
  const action = claim(c, 'input', { input });
  if (changesLoad(input)) return explainLoadInput(c, input);
  if (changesDiskSpeed(input)) return explainDiskSpeed(c, input, before);
  if (traitsOf(input).goesToLeader === true) return record.notes.length > 0 ? [] : [claim(c, 'input-refused', { why: null })];
  if (isFaultOf(input, 'link')) {
    memory.expect({ kind: 'next-command' });
    return [action, ...explainConnectivity(c)];
  }
  if (isRepairOf(input, 'link', 'traffic')) return [action, ...explainNetworkRepair(c, input)];
  switch (input.kind) {
    case 'crash':
      return explainCrash(c, input.node, 'crash');
    case 'restart':
      return explainRestart(c, input.node);
    case 'free-disk':
      return [action, ...(record.notes.length > 0 ? explainRestart(c, input.node) : [])];
    case 'command':
      return explainRequest(c);
    case 'campaign':
    case 'election-timer':
      return record.notes.length > 0 ? [] : explainNoCampaign(c, isHeldByLease(c));
    case 'drop':
    case 'go-on':
      return [];
    case 'deliver':
    case 'delay':
    case 'hold':
    case 'duplicate': {
      const flight = record.sent.at(-1)!;
      if (input.kind !== 'deliver' || !memory.changedDeliveries.has(flight.id)) memory.changedDeliveries.set(flight.id, input.kind);
      if (input.kind === 'deliver') return [];
      const micros = input.kind === 'delay' ? input.byMicros : 0;
      return [claim(c, 'delivery-changed', { action: input.kind, message: toMessageRef(flight), micros }), ...claimResentCopy(c, flight)];
    }
    case 'checkpoint': {
      const { taking, appliedIndex } = world.node(input.node).node;
      memory.expect({ kind: 'checkpoint', node: input.node, slot: taking?.index ?? appliedIndex });
      return [action];
    }
    case 'stall':
      memory.expect({ kind: 'next-command' });
      memory.expect({ kind: 'slow-disk', node: input.node });
      return [action];
    case 'drop-every': {
      memory.expect({ kind: 'next-command' });
      memory.expect({ kind: 'standing-loss' });
      memory.expect({ kind: 'end-of-standing-loss' });
      const isCounted = (['election', 'replication'] as const).some((phase) =>
        Object.values(messageTypesOf(world, phase)).includes(input.type),
      );
      return [action, ...(isCounted ? explainConnectivity(c) : claimIdeaOnce(c, 'no-heartbeats', input.type === 'Heartbeat'))];
    }
    case 'pause': {
      memory.expect({ kind: 'next-command' });
      const stopsHeartbeats = world.node(input.node).node.role === 'leader' && !c.protocol.modes(world.config).isBasic;
      return [action, ...(stopsHeartbeats ? [claim(c, 'leader-paused', { node: input.node })] : []), ...explainConnectivity(c)];
    }
    case 'resume': {
      memory.expect({ kind: 'resumed', node: input.node, at: record.at });
      const [lag] = explainLag(c, input.node);
      if (lag?.kind === 'behind') memory.lagsAtResume.set(input.node, { slot: lag.upTo, event: record.number });
      const outranked = claimOutranked(c, input.node);
      return [action, ...(outranked.length > 0 ? outranked : [...explainConnectivity(c), ...explainLag(c)])];
    }
    case 'power-failure':
      return withPowerFailureSubsteps(c, [action, ...explainPowerFailure(c)]);
    case 'fail-sync':
      memory.expect({ kind: 'next-command' });
      return [action];
    case 'add-node':
      return [claim(c, 'node-added', { node: world.nodes.length })];
    default:
      // The input's own label and sentences are a complete step.
      return [action];
  }
}

function explainNetworkRepair(c: StepContext, input: SimulationInput): Claims {
  const hasLosses = c.world.network.standingLosses.length > 0;
  const endsLastLoss = !hasLosses && c.memory.takeExpected({ kind: 'end-of-standing-loss' }) !== null;
  return [
    ...(endsLastLoss && input.kind === 'heal' ? [claim(c, 'losses-end', {})] : []),
    ...claimSentWhileBlocked(c),
    ...explainConnectivity(c),
    ...explainLag(c),
  ];
}

/** A message that is sent on a blocked link is lost even if the link is repaired during its flight. Lists these messages, if any. */
function claimSentWhileBlocked(c: StepContext): Claims {
  const isLostOnRepairedLink = ({ fate, from, to, message }: AnyInFlightMessage): boolean =>
    (fate === 'cut' || fate === 'standing-loss') && !isHeartbeat(message) && c.world.network.findBlockage(from, to, message) === null;
  const messages = c.world.flights().filter(isLostOnRepairedLink).map(toMessageRef);
  return messages.length === 0 ? [] : [claim(c, 'sent-while-blocked', { messages })];
}

/** Whether a node that could otherwise campaign has ignored the request to do so. Only a lease makes it do that without a note. */
function isHeldByLease(c: StepContext): boolean {
  const { id, status, node } = c.world.node(c.record.actor);
  const mayLead = membersOf(c.protocol.electorates(c, id, 'phase1')).includes(id) && node.role !== 'leader';
  return c.protocol.choosesPrefix && c.world.config.leaseMicros > 0 && status === 'up' && c.record.worldNotes.length === 0 && mayLead;
}

/** Says that an election request is not the first of its round to that node, if it is not. Later copies have no step. */
function claimResentCopy(c: StepContext, flight: AnyInFlightMessage): Claims {
  const round = c.protocol.roundOf(flight);
  const isEarlier = ({ flight: f }: FinishedMessage<AnyProtocol>): boolean =>
    f.sentBy < flight.sentBy &&
    f.copyOf === undefined &&
    f.from === flight.from &&
    f.to === flight.to &&
    c.protocol.messageRoleIn(round!, f.message) === 'request';
  const isResent = round?.slot === null && round.node === flight.from && flight.copyOf === undefined && c.memory.messages.some(isEarlier);
  return isResent ? [claim(c, 'resent-copy', { message: toMessageRef(flight) })] : [];
}

const MAX_EXPLAINED_ROUNDS = 2;

/** Explains messages that the user dropped at one instant, in these events. */
export function explainDropped(
  c: StepContext,
  dropped: readonly { readonly flight: AnyInFlightMessage; readonly event: number }[],
): Claims {
  const flights = dropped.map((d) => d.flight);
  const rounds = new Map(flights.flatMap((f) => c.protocol.roundOf(f) ?? []).map((round) => [JSON.stringify(round), round]));
  const effects = [...rounds.values()].slice(0, MAX_EXPLAINED_ROUNDS).map((round) => {
    const tally = tallyOpenRound(c, round);
    return tally === null ? claim(c, 'round-over', round) : claim(c, 'prospect', { ...round, tally: withExpectedReplies(c, round, tally) });
  });
  const known = [...effects, ...explainLostClientMessage(c, flights.at(-1)!)];
  const areHeartbeats = flights.every((f) => toMessageRef(f).type.startsWith('Heartbeat'));
  const events = dropped.map((d) => d.event);
  return [
    claim(c, 'dropped', { messages: flights.map(toMessageRef) }, events),
    ...(flights.length === 1 ? claimResentCopy(c, flights[0]!) : []),
    ...claimCopiesUnderWay(c, flights.at(-1)!),
    ...(known.length > 0 ? known : claimIdeaOnce(c, areHeartbeats ? 'lost-heartbeat' : 'lost-message')),
  ];
}

/** Says that the event handles a message that arrived during a pause, if it does. */
export function claimQueued(c: StepContext): Claims {
  const [message] = isHandled(c.record) ? deliveredMessages(c) : [];
  const arrival = message === undefined ? null : c.memory.takeExpected({ kind: 'queued-message', messageId: message.id });
  return arrival === null ? [] : [claim(c, 'was-queued', { message: message! }, [arrival, c.record.number])];
}

/** Makes sure that a step follows if the message that this step sends is lost, unless the step has said so already. */
export function watchSentMessage({ memory }: Pick<StepContext, 'memory'>, step: StepContent): void {
  const { kind, claims, messages = [] } = step;
  const sent = messages.filter((m) => m.fate === 'sent');
  const isForetold = claims.some((claim) =>
    claim.kind === 'commit-heard' ? claim.isSenderDown : kind === 'request' && claim.kind === 'unanswered',
  );
  if (sent.length === 1 && roleTraitsOf(step).awaitsMessage && !isForetold) memory.expect({ kind: 'message-loss', messageId: sent[0]!.id });
}

/** A message that is queued for a paused node is still in the network, so a blocked link loses it when the node resumes. */
const isFirstQueuedLoss = ({ memory }: StepContext, { id, message }: AnyInFlightMessage): boolean =>
  memory.takeExpected({ kind: 'queued-message', messageId: id }) !== null &&
  !isHeartbeat(message) &&
  memory.takeTopic({ kind: 'queued-loss' });

/** Whether the acting node knew before the event that all slots in which it votes are chosen. `notes` are those of the event. */
export function knewAsChosen({ world, record }: StepContext, notes: readonly NodeEvent[]): boolean {
  const { node } = world.node(record.actor);
  const isKnown = (slot: Slot): boolean => slot <= node.commitIndex || nodeStateReaderOf(world).chosen(node, slot) !== undefined;
  const isLearnedNow = (slot: Slot): boolean => notes.some((note) => note.kind === 'chosen' && note.slot === slot);
  return notes.every((note) => note.kind !== 'vote' || (isKnown(note.slot) && !isLearnedNow(note.slot)));
}

/** Follows a message whose delivery the user has changed or that a step has shown, and the first victim of a standing loss. */
export function explainWatchedMessage(c: StepContext, isExplained: boolean): Claims {
  const { record, memory, world } = c;
  const { happening } = record;
  if (happening.kind === 'lose') {
    const isWatched =
      memory.changedDeliveries.delete(happening.flight.id) ||
      memory.takeExpected({ kind: 'message-loss', messageId: happening.flight.id }) !== null ||
      isFirstQueuedLoss(c, happening.flight) ||
      (happening.why === 'standing-loss' && memory.takeExpected({ kind: 'standing-loss' }) !== null);
    // The request for missing entries is repeated, which then needs a step too, unless it will fail in the same way.
    if (isWatched && (happening.why === 'loss' || happening.why === 'hand'))
      memory.forgetTopics(isOfKind('catch-up', 'catch-up-after-loss', 'catch-up-by-checkpoint', 'checkpoint-offer'));
    return isWatched ? [claim(c, 'message-lost', { message: toMessageRef(happening.flight), why: happening.why })] : [];
  }
  if (happening.kind !== 'deliver' || !isHandled(record)) return [];
  const action = memory.changedDeliveries.get(happening.flight.id);
  memory.changedDeliveries.delete(happening.flight.id);
  if (action === undefined || (isExplained && action === 'deliver')) return [];
  const { notes } = nodeStateReaderOf(world).common(record);
  const message = toMessageRef(happening.flight);
  const round = c.protocol.roundOf(happening.flight);
  const isReply = round?.node === message.to;
  // Only a sender's first reply in a round counts toward the quorum, so a repeated reply must not be described as counted.
  const others = memory.messages.filter(({ flight, fate }) => flight.from === message.from && flight.id !== message.id && fate !== 'lost');
  const isCopy = isReply && others.some(({ flight }) => c.protocol.messageRoleIn(round, flight.message) === 'reply');
  const isRequestOf = (phase: 'election' | 'replication'): boolean => message.type === messageTypesOf(world, phase).request;
  // The receiver can also support its own election, have a lease prevent that, or add an entry of its own.
  const isExcluded: Partial<Record<string, boolean>> = {
    supported: !isRequestOf('election'),
    vote: !isRequestOf('replication'),
    'lease-refused': message.type === 'Request',
    count: !isReply || isCopy || (round.slot === null && memory.roleBefore(message.to)?.role !== 'candidate'),
  };
  const lateCheckpoint = isCheckpointPart(happening.flight) ? explainLateCheckpoint(c, message.slot) : [];
  const reported = OUTCOMES.find(([kind]) => notes.some((n) => n.kind === kind) && isExcluded[kind] !== true)?.[1] ?? null;
  // Raft has no note for a snapshot that it does not install.
  const outcome = lateCheckpoint[0]?.kind === 'checkpoint-outdated' ? 'ignored' : reported;
  const isCurrent = round !== null && compareBallots(round.ballot, nodeStateReaderOf(world).promised(world.node(message.to).node)) >= 0;
  const isAccepted = outcome === 'voted' || outcome === 'promised' || (outcome === null && isRequestOf('replication') && isCurrent);
  const isRepeated = isAccepted && record.written.length === 0;
  const isKnown = outcome === 'voted' && !isRepeated && knewAsChosen(c, notes);
  return [
    claim(c, 'handled', { message, action, outcome: isRepeated ? 'repeated' : outcome, ...(isKnown && { isKnown }) }),
    ...claimUnneededReply(c, happening.flight),
    ...lateCheckpoint,
  ];
}

const OUTCOMES = [
  ['ignore', 'ignored'],
  ['rejected', 'refused'],
  ['lease-refused', 'refused'],
  ['count', 'counted'],
  ['supported', 'promised'],
  ['vote', 'voted'],
] as const;
