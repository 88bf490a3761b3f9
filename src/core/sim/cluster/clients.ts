// Simulated clients and the user's own commands. A client that gets no reply retries the request at another node with the same sequence
// number (rules S1, S2). The outcome is unknown until a reply arrives.
import {
  randomBelow,
  randomChance,
  pickRandom,
  USER_CLIENT_ID,
  type RandomStream,
  type ClientId,
  type Micros,
  type NodeId,
  type SessionId,
} from '../../../base/index.ts';
import {
  makeSessionId,
  type CommandId,
  type Operation,
  type OperationResult,
  type ReadMode,
  type RedirectMessage,
  type ClientReply,
} from '../../../consensus/index.ts';
import type { WorldConfig, AnyWorld } from '../types.ts';

interface ClientAnswer {
  readonly operation: Operation;
  readonly result: OperationResult;
  readonly afterMicros: Micros;
}

/** An answer with the command's ID, the time at which it was first sent, and its number of timeouts. */
export type AnsweredCommand = ClientAnswer & CommandId & { readonly since: Micros; readonly retries: number };

const MAX_KEPT_ANSWERS = 4;

/** Returns the items of the commands that were sent last, oldest first. */
export const keepLatestAnswers = <T extends CommandId & { readonly since: Micros }>(items: readonly T[]): T[] =>
  items.toSorted((a, b) => a.since - b.since || a.session - b.session).slice(-MAX_KEPT_ANSWERS);

/** A client session, with at most one outstanding request (rule S1). Mutable and owned by the world; copy with `cloneSession`. */
export interface SimClientSession {
  readonly id: SessionId;
  readonly client: ClientId;
  sequence: number;
  /** `idle`: no request. `waiting`: the first attempt is in flight. `unknown`: timed out at least once. */
  state: 'idle' | 'waiting' | 'unknown';
  operation: Operation | null;
  /** The node that received the last request and will receive the next. */
  to: NodeId;
  /**
   * The client's round-robin position. Redirects do not change it; otherwise a partitioned leader and its followers could trap the client
   * forever.
   */
  turn: NodeId;
  attempt: number;
  /** Read mode of the outstanding request. */
  mode: ReadMode;
  /** Time when the outstanding request was first sent. */
  since: Micros;
  last: ClientAnswer | null;
  /** The user's latest answers, oldest first. They do not affect the run. */
  answers: readonly AnsweredCommand[];
  acknowledged: number;
  /** Queue sequence number of the session's current timer. Other timer entries are stale. */
  timer: number;
}

export const cloneSession = (s: SimClientSession): SimClientSession => ({ ...s });

/** `answer` is the answer to the session's latest command. */
export const toAnsweredCommand = ({ id, sequence, since, attempt }: SimClientSession, answer: ClientAnswer): AnsweredCommand => ({
  ...answer,
  session: id,
  sequence,
  since,
  retries: attempt - 1,
});

/** Returns the sessions whose command has no reply yet. */
export const listWaitingSessions = (world: AnyWorld): SimClientSession[] => world.sessions.filter(({ state }) => state !== 'idle');

/** A session has one open command at a time, so its client has the replies to all earlier ones. */
export const lastAcknowledgedSequence = ({ sequence, operation }: SimClientSession): number =>
  operation === null ? sequence : sequence - 1;

/** Whether the client has its reply. The answer comes from the client's state, so it is right for a command of any age. */
export function isCommandAcknowledged(world: AnyWorld, { session, sequence }: CommandId): boolean {
  const state = world.session(session);
  return state !== undefined && sequence <= lastAcknowledgedSequence(state);
}

export function makeClientSession(client: ClientId, nth: number, to: NodeId): SimClientSession {
  const id = makeSessionId(client, nth);
  return {
    id,
    client,
    sequence: 0,
    state: 'idle',
    operation: null,
    to,
    turn: to,
    attempt: 0,
    mode: 'log',
    since: 0,
    last: null,
    answers: [],
    acknowledged: 0,
    timer: -1,
  };
}

const KEYS = 'xyzwabcdefghijklmnopqrstuv';
const CAS_WRITE_PPM = 120_000;
const DELETE_WRITE_PPM = 30_000;

/** Returns the keys that simulated clients use when the `keys` setting is `count`. */
export const listClientKeys = (count: number): readonly string[] => KEYS.slice(0, count).split('');

/** Draws a client's next operation. `last` is its previous result, which supplies the expected version for compare-and-set. */
function drawOperation(config: WorldConfig, stream: RandomStream, last: SimClientSession['last']): Operation {
  const key =
    config.hotPercent > 0 && randomBelow(stream, 100) < config.hotPercent ? KEYS[0]! : pickRandom(stream, listClientKeys(config.keys));
  const value = String(1 + randomBelow(stream, 99));
  if (randomBelow(stream, 100) < config.readPercent) return { op: 'get', key };
  if (randomChance(stream, DELETE_WRITE_PPM)) return { op: 'delete', key };
  if (!randomChance(stream, CAS_WRITE_PPM)) return { op: 'put', key, value };
  const expect = last !== null && last.operation.key === key ? last.result.version : 0;
  return { op: 'cas', key, expect, value };
}

/** Sends a closed-loop client's next command after its think time. */
export function sendNextCommand(world: AnyWorld, s: SimClientSession): void {
  if (s.client - USER_CLIENT_ID > world.config.clients || world.config.load === 'open') return; // Send nothing if the client was removed or the load is open-loop.
  sendNewRequest(world, s, drawOperation(world.config, world.clientStream, s.last), world.config.readMode);
}

/** Maximum outstanding sessions per open-loop client. Further commands are not sent. */
const MAX_OPEN_LOOP_SESSIONS = 64;
/** Sixteen quantiles of the exponential distribution, -ln(1 - u), in thousandths. Used to approximate Poisson arrivals. */
const ARRIVAL_GAP_QUANTILES = [32, 98, 170, 247, 330, 421, 521, 633, 758, 901, 1068, 1269, 1520, 1856, 2367, 3466];

/** Sends an open-loop command regardless of earlier replies. Rule S1: each outstanding command has its own session. */
export function onOpenLoopArrival(world: AnyWorld, client: ClientId): void {
  const { config } = world;
  if (config.load !== 'open' || client - USER_CLIENT_ID > config.clients) return;
  const sessions = world.sessions.filter((x) => x.client === client);
  let s = sessions.find((x) => x.state === 'idle');
  if (s === undefined && sessions.length < MAX_OPEN_LOOP_SESSIONS) s = world.open(client, sessions.length, sessions[0]?.to ?? 1);
  if (s === undefined)
    world.note({ kind: 'refused', why: `This client already has ${MAX_OPEN_LOOP_SESSIONS} commands waiting for a reply.` });
  else sendNewRequest(world, s, drawOperation(config, world.clientStream, s.last), config.readMode);
  scheduleOpenLoopArrival(world, client);
}

export function scheduleOpenLoopArrival(world: AnyWorld, client: ClientId): void {
  const mean = Math.ceil(1_000_000 / world.config.openPerSecond);
  world.scheduleArrival(client, Math.max(1, Math.floor((mean * pickRandom(world.clientStream, ARRIVAL_GAP_QUANTILES)) / 979)));
}

/** Sends a new request. The session must have no outstanding request. */
export function sendNewRequest(world: AnyWorld, s: SimClientSession, operation: Operation, mode: ReadMode = 'log'): void {
  s.sequence++;
  s.mode = operation.op === 'get' ? mode : 'log';
  // Simulated clients spread follower reads across the nodes. The user picks the node explicitly.
  if (s.client !== USER_CLIENT_ID && (s.mode === 'stale' || s.mode === 'follower-lease')) s.to = nextNode(world, s.to);
  s.operation = operation;
  s.state = 'waiting';
  s.attempt = 1;
  s.since = world.now;
  s.turn = s.to;
  sendRequest(world, s);
}

/** Retries a timed-out request at the next node. Its outcome is unknown. */
export function onClientTimeout(world: AnyWorld, s: SimClientSession): void {
  if (s.operation === null) return;
  s.state = 'unknown';
  s.attempt++;
  rotateTarget(world, s);
  sendRequest(world, s);
}

export function onClientReply(world: AnyWorld, s: SimClientSession, m: ClientReply): void {
  if (s.operation === null || m.sequence !== s.sequence) return;
  const afterMicros = world.now - s.since;
  const { client, id: session, sequence, operation } = s;
  const { mode, behind } = m;
  world.note({ kind: 'answered', client, session, sequence, operation, result: m.result, afterMicros, mode, behind });
  s.last = { operation, result: m.result, afterMicros };
  if (client === USER_CLIENT_ID) s.answers = keepLatestAnswers([...s.answers, toAnsweredCommand(s, s.last)]);
  s.acknowledged++;
  s.operation = null;
  s.state = 'idle';
  s.timer = -1;
  if (client !== USER_CLIENT_ID && world.config.load === 'closed') world.scheduleClient(s, 'next', world.config.thinkMicros);
}

/** Follows a redirect. If no leader is known, waits and then tries the next node. */
export function onClientRedirect(world: AnyWorld, s: SimClientSession, m: RedirectMessage): void {
  if (s.operation === null || m.sequence !== s.sequence) return;
  world.note({ kind: 'redirected', client: s.client, session: s.id, sequence: s.sequence, leader: m.leader });
  if (m.leader === 0 || m.leader === s.to) {
    rotateTarget(world, s);
    world.scheduleClient(s, 'retry', world.config.clientTimeoutMicros >> 2);
    return;
  }
  s.to = m.leader;
  sendRequest(world, s);
}

/** Sends the outstanding request, if there is one. */
export function sendRequest(world: AnyWorld, s: SimClientSession): void {
  const { client, id: session, sequence, operation, to, attempt } = s;
  if (operation === null) return;
  world.note({ kind: 'invoke', client, session, sequence, operation, to, attempt });
  world.send(client, to, { type: 'Request', session, sequence, operation, mode: s.mode });
  world.scheduleClient(s, 'timeout', world.config.clientTimeoutMicros);
}

// Moves to the next node in round-robin order, so that every node is eventually tried.
function rotateTarget(world: AnyWorld, s: SimClientSession): void {
  s.turn = s.to = nextNode(world, s.turn);
}

const nextNode = (world: AnyWorld, node: NodeId): NodeId => world.nodes[node % world.nodes.length]!.id;
