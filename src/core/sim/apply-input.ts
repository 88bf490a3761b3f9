// Applies inputs to a world: faults, message manipulation, setting changes and user commands. An invalid input changes nothing and records
// the reason.
import { assertNever, nodeName, USER_CLIENT_ID, type Address, type Micros, type NodeId } from '../../base/index.ts';
import type { Operation, ReadMode } from '../../consensus/index.ts';
import { sendNewRequest } from './cluster/clients.ts';
import type { WorldConfig, Flight, InFlightMessageAction, SimulationInput, AnyProtocol, AnyWorld } from './types.ts';
import { isBlockedBySync, makeDisk, type CrashOutcome } from './cluster/disk.ts';
import { EVENT_TIE_BREAK_ORDER } from './event-queue.ts';
import {
  crashNode,
  finishTruncation,
  fireTimerEarly,
  stepNodeAndRunEffects,
  rescheduleDeferredEvents,
  scheduleWake,
  stallSync,
} from './cluster/node-host.ts';
import { bootNode, makeSimNode, type SimNode } from './cluster/sim-node.ts';
import { nodeSettingsOf } from './config/node-settings.ts';
import { nodeStateReaderOf } from './protocol/reader.ts';
import { formatStandingLoss, isSameLoss, type StandingLoss } from './cluster/standing-loss.ts';
import { validateInput } from './validate-input.ts';
import { hasOldBehavior } from '../../consensus/old-behavior.ts';
import type { InputOf } from './inputs.ts';
import { configChangeOf, type InputWith } from './input-kinds.ts';

/** Applies the input and returns the address of the node or client that the event is attributed to. */
export function applyWorldInput(world: AnyWorld, input: SimulationInput): Address {
  const rejection = validateInput(world, input);
  if (rejection !== null) return refuse(world, rejection, 'node' in input ? input.node : 0);
  const { network } = world;
  const ids = world.nodes.map((n) => n.id);
  switch (input.kind) {
    case 'set':
    case 'break-rule':
      return changeConfig(world, configChangeOf(input, world.config, ids.length));
    case 'set-node-sync':
      world.config = { ...world.config, ...configChangeOf(input, world.config, ids.length) };
      return input.node;
    case 'add-node':
      return addNode(world);
    case 'transfer':
    case 'reconfigure':
    case 'cancel-reconfigure':
      return sendToLeader(world, input);
    case 'partition':
      for (const a of ids) for (const b of ids) network.setCut(a, b, !input.groups.some((g) => g.includes(a) && g.includes(b)));
      return 0;
    case 'cut':
    case 'mend':
      network.setCut(input.from, input.to, input.kind === 'cut');
      return input.from;
    case 'isolate':
      network.isolate(input.node, [...ids, ...new Set(world.sessions.map((s) => s.client))]);
      return input.node;
    case 'heal':
      network.heal();
      return 0;
    case 'drop-every':
    case 'stop-dropping':
      return applyLossInput(world, input);
    case 'drop':
    case 'delay':
    case 'duplicate':
    case 'hold':
    case 'deliver':
      return applyFlightInput(world, input);
    case 'command':
      return sendUserCommand(world, input.operation, input.to, input.mode ?? 'log');
    case 'power-failure':
      return powerFailure(world, input.tears === true);
    case 'go-on':
      return 0;
    default:
      return applyNodeInput(world, input, world.node(input.node));
  }
}

/** Records why the input was rejected, and returns `actor`, the address that the event is attributed to. */
function refuse(world: AnyWorld, why: string, actor: Address = 0): Address {
  world.note({ kind: 'refused', why });
  return actor;
}

function changeConfig(world: AnyWorld, change: Partial<WorldConfig>): Address {
  const previous = world.config;
  world.config = { ...previous, ...change };
  world.applySettings();
  if ('clients' in change || 'load' in change) world.reconcileClients();
  if ('blockingSync' in change) for (const n of world.nodes) scheduleWake(world, n);
  if (change.byHand === false) releaseHeldMessages(world);
  const isRaised = (limit: 'cardKibPerSecond' | 'bandwidthKibPerSecond'): boolean => rateOf(world.config[limit]) > rateOf(previous[limit]);
  if (isRaised('cardKibPerSecond') || isRaised('bandwidthKibPerSecond')) speedUpBacklog(world);
  return 0;
}

/** A bandwidth limit of 0 means unlimited. */
const rateOf = (limit: number): number => (limit === 0 ? Infinity : limit);

function speedUpBacklog(world: AnyWorld): void {
  const { network, config, now } = world;
  if (!network.hasBacklog(now) || hasOldBehavior(config, 'keep-bandwidth-backlog')) return;
  for (const flight of network.requeue(config, world.flights(), now)) {
    world.agenda.takeFlight(flight.id);
    world.launch(flight);
  }
}

type SingleNodeInput = Exclude<Extract<SimulationInput, { node: NodeId }>, { kind: 'set-node-sync' | 'isolate' }>;

function applyNodeInput(world: AnyWorld, input: SingleNodeInput, n: SimNode<AnyProtocol>): Address {
  switch (input.kind) {
    case 'crash':
      crashNode(world, n, crashOutcomeOf(input));
      break;
    case 'restart':
      restart(world, n);
      break;
    case 'pause':
      n.status = 'paused';
      break;
    case 'resume': {
      const { deferred } = n;
      n.status = 'up';
      n.deferred = [];
      rescheduleDeferredEvents(world, n, deferred);
      break;
    }
    case 'lose-disk':
      n.disk = { ...makeDisk([]), nextLsn: n.disk.nextLsn };
      break;
    case 'damage':
      damage(world, n, input.lsn);
      break;
    case 'campaign':
    case 'propose':
    case 'send':
    case 'checkpoint':
      stepNodeAndRunEffects(world, n, input);
      break;
    case 'election-timer':
      fireElectionTimer(world, n);
      break;
    case 'stall':
      stallSync(world, n, input.micros);
      break;
    case 'fill-disk':
      n.disk.full = true;
      break;
    case 'free-disk':
      n.disk.full = false;
      if (n.status === 'damaged') restart(world, n);
      break;
    case 'fail-sync':
      n.disk.failsNextSync = true;
      break;
    case 'battery-failure':
      n.disk.batteryFailed = true;
      break;
    default:
      assertNever(input);
  }
  return n.id;
}

const crashOutcomeOf = ({ keeps, tears }: InputOf<'crash'>): CrashOutcome =>
  keeps === undefined && tears === undefined ? 'random' : { keeps: keeps ?? 0, tears: tears === true };

function fireElectionTimer(world: AnyWorld, n: SimNode<AnyProtocol>): void {
  const reader = nodeStateReaderOf(world);
  const timer = reader.electionTimer?.(n.node);
  if (timer !== undefined && n.timers.has(timer)) return fireTimerEarly(world, n, timer);
  const hasFired = n.inbox.some(({ what }) => what.kind === 'timer' && what.timer === timer);
  const obstacle = isBlockedBySync(n.disk, world.config) ? 'the fsync' : 'the CPU';
  const reason = hasFired ? `it has already fired and is waiting for ${obstacle}` : reader.explainNoElection?.(n.node);
  refuse(world, `${nodeName(n.id)}’s election timer is not running${reason === undefined ? '' : `: ${reason}`}.`);
}

function restart(world: AnyWorld, n: SimNode<AnyProtocol>): void {
  bootNode(world, n);
  finishTruncation(world, n);
}

function damage(world: AnyWorld, n: SimNode<AnyProtocol>, lsn: number): void {
  for (let i = 0; i < n.disk.rows.length; i++) {
    const row = n.disk.rows.get(i)!;
    if (row.lsn !== lsn) continue;
    n.disk.rows.set(i, { ...row, flaw: 'damaged' });
    return;
  }
  refuse(world, `${nodeName(n.id)}’s ${world.config.oneValue ? 'disk' : 'log'} has no record ${lsn}.`);
}

// Discards all volatile state: memory, write caches and in-flight messages. Clients are unaffected and keep waiting.
function powerFailure(world: AnyWorld, tears: boolean): Address {
  world.recorder.trackNoteActors();
  for (const f of world.flights()) world.agenda.takeFlight(f.id);
  for (const n of world.nodes) if (n.status !== 'crashed') crashNode(world, n, { keeps: 0, tears: tears && n.disk.sync !== null });
  for (const n of world.nodes) {
    const { lost } = n.disk;
    restart(world, n);
    n.disk.lost = lost;
  }
  return 0;
}

function applyLossInput(world: AnyWorld, { kind, ...loss }: Extract<SimulationInput, StandingLoss>): Address {
  const { standingLosses } = world.network;
  const others = standingLosses.filter((other) => !isSameLoss(other, loss));
  if (kind === 'stop-dropping' && others.length === standingLosses.length) {
    const current = others.map(formatStandingLoss).join(', ') || 'none';
    return refuse(world, `There is no standing loss of ${formatStandingLoss(loss)}. Standing losses: ${current}.`);
  }
  world.network.standingLosses = kind === 'drop-every' ? [...others, loss] : others;
  return 0;
}

function applyFlightInput(world: AnyWorld, input: InFlightMessageAction): Address {
  const flight = world.agenda.takeFlight(input.flight);
  if (flight === undefined) return refuse(world, `Message ${input.flight} is no longer in flight.`);
  switch (input.kind) {
    case 'drop':
      world.note({ kind: 'dropped', flight });
      break;
    case 'delay':
      world.launch(delayFlight(flight, input.byMicros, world.now));
      break;
    case 'duplicate':
      world.launch(flight);
      world.launch(world.network.duplicate(world.config, flight, world.now));
      break;
    case 'hold':
      world.launch({ ...flight, fate: 'arrive', waits: true });
      break;
    case 'deliver':
      // Deliver before any other message that arrives at this instant.
      world.launch(withArrivalAt(flight, world.now), EVENT_TIE_BREAK_ORDER.local);
      break;
    default:
      assertNever(input);
  }
  return flight.from;
}

/** Returns a copy of the in-flight message with arrival time `at`. The copy arrives even if the original would have been lost. */
function withArrivalAt(flight: Flight<AnyProtocol>, at: Micros): Flight<AnyProtocol> {
  const { waits: _, ...rest } = flight;
  return { ...rest, fate: 'arrive', endsAt: at, arrivesAt: at };
}

// Releases all held messages in the order in which they were sent.
function releaseHeldMessages(world: AnyWorld): void {
  for (const { id, endsAt } of world.agenda.held()) {
    const flight = world.agenda.takeFlight(id)!;
    world.launch(withArrivalAt(flight, Math.max(endsAt, world.now)));
  }
}

// Delays a message, releasing it if it was held for manual delivery. An overdue message is delayed from `now`.
function delayFlight({ waits: _, ...flight }: Flight<AnyProtocol>, byMicros: Micros, now: Micros): Flight<AnyProtocol> {
  const endsAt = Math.max(flight.endsAt, now) + byMicros;
  return { ...flight, endsAt, arrivesAt: Math.max(flight.arrivesAt, now) + byMicros };
}

// Rule M5: adds a node with an empty disk. It is not a member until a configuration entry includes it.
function addNode(world: AnyWorld): Address {
  const id = world.nodes.length + 1;
  const n = makeSimNode(world.rules, id, world.config, nodeSettingsOf(world), undefined);
  world.nodes = [...world.nodes, n];
  world.note({ kind: 'added', node: id });
  bootNode(world, n, true);
  return id;
}

function sendToLeader(world: AnyWorld, input: InputWith<{ goesToLeader: true }>): Address {
  const leader = likelyLeader(world, 0);
  if (leader === 0) {
    const what = input.kind === 'transfer' ? 'a leadership transfer' : 'a membership change';
    return refuse(world, `There is no leader, and ${what} needs one.`);
  }
  stepNodeAndRunEffects(world, world.node(leader), input);
  return leader;
}

const MAX_USER_SESSIONS = 64;

// Rule S1: each of the user's outstanding commands has its own session.
function sendUserCommand(world: AnyWorld, operation: Operation, to: NodeId | undefined, mode: ReadMode): Address {
  let s = world.sessions.find((x) => x.client === USER_CLIENT_ID && x.state === 'idle');
  if (s === undefined) {
    const sessionCount = world.sessions.filter((x) => x.client === USER_CLIENT_ID).length;
    if (sessionCount >= MAX_USER_SESSIONS)
      return refuse(world, `You already have ${MAX_USER_SESSIONS} commands waiting for a reply.`, USER_CLIENT_ID);
    s = world.open(USER_CLIENT_ID, sessionCount, world.nodes[0]!.id);
  }
  s.to = to ?? likelyLeader(world, s.to);
  sendNewRequest(world, s, operation, mode);
  return USER_CLIENT_ID;
}

// Returns the running node that claims leadership with the highest ballot, or `fallback`. A wrong guess causes a redirect.
function likelyLeader(world: AnyWorld, fallback: NodeId): NodeId {
  let best = fallback;
  let latest = 0;
  for (const n of world.nodes) {
    const leaderRank = n.status === 'up' ? world.rules.reign(n.node) : 0;
    if (leaderRank <= latest) continue;
    best = n.id;
    latest = leaderRank;
  }
  return best;
}
