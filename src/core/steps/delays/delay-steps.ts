// Establishes why a client or a node times out, and what can still arrive.
import type { NodeId } from '../../../base/index.ts';
import { isSameCommand, sameBallot, type Ballot } from '../../../consensus/index.ts';
import type { ClientCommand } from '../../claims/parts.ts';
import type { AnyInFlightMessage, AnyMessage, AnyWorld } from '../../sim/index.ts';
import { factsOf } from '../commands/facts.ts';
import { runningLeaders } from './connectivity.ts';
import { claimBlockedLeader, claimTimeoutBelowRoundTrip, claimTimeoutBetweenHeartbeats } from './setting-steps.ts';
import { ballotOf, claim, toMessageRef, type Claims, type StepContext } from '../step-context.ts';

const listAwaitingSync = (world: AnyWorld, node: NodeId): { readonly to: NodeId; readonly message: AnyMessage }[] =>
  world.nodes[node - 1]?.disk.held.flatMap(({ sends }) => sends) ?? [];

/** Call for a dropped message. A node with a slow disk answers each repetition of a request, so one reply can have many copies. */
export function claimCopiesUnderWay(c: StepContext, dropped: AnyInFlightMessage): Claims {
  const { world, protocol } = c;
  const { from, to } = dropped;
  if (world.network.findBlockage(from, to, dropped.message) !== null || world.nodes[to - 1]?.status === 'crashed') return [];
  const keyOf = (message: AnyMessage): string => {
    const round = protocol.roundOf({ ...dropped, message });
    return JSON.stringify(round?.node === to ? [message.type, round] : message);
  };
  const others = [...world.flights().filter((f) => f.from === from && f.fate === 'arrive'), ...listAwaitingSync(world, from)];
  const copies = others.filter((other) => other.to === to && keyOf(other.message) === keyOf(dropped.message)).length;
  return copies === 0 ? [] : [claim(c, 'copies-under-way', { message: toMessageRef(dropped), copies })];
}

/** Says what has ended a running node's work on the command, if anything has. */
export function claimOrphanedRequest(c: StepContext, command: ClientCommand, node: NodeId): Claims {
  const { world, memory, history, record } = c;
  const { sent, entries } = history.command(command)!;
  const request = sent.findLast(({ to, event }) => to === node && (c.ignoresSent !== true || event < record.number));
  if (request === undefined) return [];
  const handled = memory.messages.findLast(
    ({ flight: { to, message }, fate }) => to === node && fate !== 'lost' && message.type === 'Request' && isSameCommand(message, command),
  );
  const restart = memory.restarts.get(node) ?? -1;
  if (restart > Math.max(request.event, handled?.event ?? -1))
    return [claim(c, 'request-orphaned', { ...command, node, cause: 'restarted' }, [restart])];
  const proposals = entries.flatMap((entry) => factsOf(entry, 'proposed')).filter((fact) => fact.node === node && fact.event > restart);
  const leadsIn = (ballot: Ballot): boolean => runningLeaders(world).includes(node) && sameBallot(ballotOf(world, node), ballot);
  const isLeaderRead = proposals.length === 0 && (command.mode === 'quorum' || command.mode === 'leader-lease');
  if (isLeaderRead && handled?.leaderBallot !== undefined && handled.event > request.event && !leadsIn(handled.leaderBallot))
    return [claim(c, 'request-orphaned', { ...command, node, cause: 'read-unconfirmed' }, [handled.event])];
  return proposals.length === 0 || proposals.some(({ ballot }) => leadsIn(ballot))
    ? []
    : [claim(c, 'request-orphaned', { ...command, node, cause: 'stepped-down' }, [proposals[0]!.event])];
}

/** If the node's election timer fires, says why the node has not heard from a running leader, or that the timeout is too short. */
export function claimUnheardLeader(c: StepContext, node: NodeId): Claims {
  const { happening } = c.record;
  if (happening.kind !== 'timer' || happening.timer !== 'election') return [];
  const [leader] = runningLeaders(c.world);
  if (leader === undefined) return claimTimeoutBelowRoundTrip(c, node);
  const lost = c.memory.lostAnnouncements.get(node);
  const isConnected = !c.world.isCut(leader, node);
  if (lost !== undefined && lost.flight.from === leader) {
    const isOneWay = !isConnected && !c.world.isCut(node, leader) && c.memory.takeTopic({ kind: 'one-way-cut' });
    return [
      claim(c, 'leader-unheard', { message: toMessageRef(lost.flight), isLost: true, ...(lost.lossReason === 'cut' && { wasCut: true }) }, [
        lost.event,
      ]),
      ...(isOneWay ? [claim(c, 'one-way-cut', { from: leader, to: node })] : []),
    ];
  }
  const blocked = isConnected ? claimBlockedLeader(c, leader) : [];
  if (blocked.length > 0) return blocked;
  const flight = c.world.flights().find(({ from, to, message }) => from === leader && to === node && 'commitIndex' in message);
  return [
    ...(flight === undefined ? [] : [claim(c, 'leader-unheard', { message: toMessageRef(flight), isLost: false })]),
    ...(isConnected ? claimTimeoutBetweenHeartbeats(c, flight) : []),
  ];
}

/** Call when the node's election has failed. Says so if its requests have never left. */
export function claimUnsentElection(c: StepContext, node: NodeId): Claims {
  const ballot = c.memory.electionOf(node).unsentBallot;
  if (ballot === null || c.world.node(node).status !== 'up') return [];
  const isHeld = listAwaitingSync(c.world, node).some(
    ({ to, message }) => to !== node && c.protocol.messageRoleIn({ node, ballot, slot: null }, message) === 'request',
  );
  return isHeld ? [claim(c, 'election-unsent', { node, ballot })] : [];
}

/** A resumed node often catches up from its queued messages alone, which no other step shows. `steps` are the event's other steps. */
export function explainCatchUpAfterPause(c: StepContext, steps: readonly Claims[]): Claims {
  const { world, memory, record } = c;
  const node = record.actor;
  const lag = memory.lagsAtResume.get(node);
  if (lag === undefined) return [];
  const isShown = steps.some(([headline]) => headline?.kind === 'catch-up' || headline?.kind === 'checkpoint-installed');
  const isVoid = isShown || world.node(node).status !== 'up' || (memory.restarts.get(node) ?? -1) > lag.event;
  if (!isVoid && world.node(node).node.appliedIndex < lag.slot) return [];
  memory.lagsAtResume.delete(node);
  return isVoid ? [] : [claim(c, 'caught-up-after-pause', { node, slot: lag.slot }, [lag.event, record.number])];
}
