// Builds the view data for renderers and panels. Runs up to 60 times per second, so its cost must depend on visible content, not log
// length. Never mutates the simulation.
import { isClient, USER_CLIENT_ID, type ClientId, type NodeId } from '../../base/index.ts';
import { formatOperation, formatSession, type Operation, type OperationResult } from '../../consensus/index.ts';
import { toAnsweredCommand, keepLatestAnswers, type AnsweredCommand, type SimClientSession } from '../sim/cluster/clients.ts';
import { maxLinkDelay } from '../sim/cluster/regions.ts';
import type { Moment } from '../history/moment.ts';
import { networkMessageTypesOf, type AnyWorld, type ChosenValueLookup, type Violation } from '../sim/index.ts';
import { estimatePowerFailureLoss } from '../metrics/crash-cost.ts';
import type { AnswerViewModel, InvariantCheckViewModel, ClientViewModel, Frame, NodeViewModel, LogViewModel } from './frame.ts';
import type { CountersViewModel } from './counters-view-model.ts';
import { projectBrackets } from './project-brackets.ts';
import { toMessageFrames } from './project-flight.ts';
import { findAnswerHarm, projectHarms } from './project-harms.ts';
import { buildLogFrame, type LogViewport } from './project-log.ts';
import { buildLeaderFrame, buildNodeFrame } from './project-node.ts';
import { markConfigurations, projectSides } from './project-quorums.ts';
import { frameBuilderOf } from './protocol-view.ts';
import { protocolHelpOf, modeOf } from '../sim/protocol/protocol-catalog.ts';
import { listChosenValues } from './one-value/project.ts';
import { describeReplyResult } from '../narration/client-reply.ts';

/** Describes an operation's result for the user, such as `x=4: done, version 3`. */
function describeKvResultForUser(o: Operation, r: OperationResult): string {
  const outcome = describeReplyResult(o, r);
  return o.op === 'put' || o.op === 'cas' ? `${formatOperation(o)}: ${outcome}` : outcome;
}

/** The part of the invariant checker's state that is needed to build view data. */
interface InvariantCheckerState extends ChosenValueLookup {
  readonly tried: Readonly<Record<string, number>>;
  readonly missed?: Violation | null;
}

interface FrameExtras {
  readonly violation?: Violation | null;
  readonly counters?: Partial<CountersViewModel>;
  /** What the run has recorded beside the world. Without it, the log has no brackets, the frame no harms, and an answer no breakdown and no stale mark. */
  readonly moment?: Pick<Moment, 'commandTimes' | 'staleReads' | 'leaderships' | 'harms'>;
}

/** Shows a node as a member once its votes count, even if it has not yet learned of the membership change. */
const withActualMembership = (node: NodeViewModel, voters: readonly NodeId[]): NodeViewModel =>
  node.membership !== undefined && node.membership !== 'removed' && voters.includes(node.id) ? { ...node, membership: 'member' } : node;

/** Builds the display data for the state after the last simulated event. `sentence` describes that event. */
export function buildViewFrame(
  world: AnyWorld,
  view: LogViewport,
  checks: InvariantCheckerState | null,
  sentence: string,
  extras: FrameExtras = {},
): Frame {
  const log = buildLogFrame(world, view, checks);
  return {
    ...buildPictureFrame(world, log, checks, extras),
    checks: checks === null ? [] : projectChecks(world, checks),
    sentence,
  };
}

/** Builds only the data that the board draws. */
export function buildPictureFrame(world: AnyWorld, log: LogViewModel, checks: InvariantCheckerState | null, extras: FrameExtras): Frame {
  const flights = world.flights();
  const cuts = world.network.cuts();
  const cutFrom = (node: NodeId): NodeId[] => cuts.filter(([from, to]) => from === node && !isClient(to)).map(([, to]) => to);
  const members = frameBuilderOf(world).members(world, log.commitIndex + 1);
  const voters = [...members, ...frameBuilderOf(world).members(world, log.last)];
  const userAnswers = keepLatestAnswers(world.sessions.flatMap((s) => s.answers));
  const userPending = world.sessions.flatMap((s) => (s.client === USER_CLIENT_ID ? (s.operation ?? []) : []));
  const userKeys = [...userAnswers.map((a) => a.operation), ...userPending].map((operation) => operation.key);
  const nodes = world.nodes.map((n) => withActualMembership(buildNodeFrame(world, n, cutFrom(n.id), userKeys), voters));
  const sessions = listShownSessions(world);
  const harms = extras.moment?.harms.found ?? [];
  const sides = cuts.length === 0 ? [] : projectSides(world);
  return {
    event: world.events,
    at: world.now,
    nextAt: world.nextAt(),
    config: world.config,
    ...(world.header.config.window !== world.config.window && { initialWindow: world.header.config.window }),
    nodes: markConfigurations(world, nodes),
    clients: sessions.map(projectClient),
    answers: [
      ...userAnswers.map((answer) => projectAnswer(USER_CLIENT_ID, answer, extras)),
      ...sessions.flatMap((s) =>
        s.client !== USER_CLIENT_ID && s.state === 'idle' && s.last !== null
          ? [projectAnswer(s.client, toAnsweredCommand(s, s.last), extras)]
          : [],
      ),
    ],
    userCommandCount: world.sessions.reduce((sum, s) => sum + (s.client === USER_CLIENT_ID ? s.sequence : 0), 0),
    ordinaryWriteMicros: 4 * maxLinkDelay(world.config) + world.header.config.syncMicros,
    flights: toMessageFrames(world, flights),
    flightCount: flights.length,
    cuts,
    ...(sides.length > 1 && { sides }),
    standingLosses: world.network.standingLosses,
    messageTypes: networkMessageTypesOf(world.config),
    log,
    ...(modeOf(world.config).hasLeader && { brackets: projectBrackets(world, extras.moment?.leaderships ?? []) }),
    ...(!modeOf(world.config).hasLog && { chosenValues: listChosenValues(world, checks) }),
    leader: modeOf(world.config).hasLeader ? buildLeaderFrame(world) : null,
    members,
    crashCost: estimatePowerFailureLoss(world),
    checks: [],
    violation: extras.violation ?? null,
    ...(harms.length > 0 && modeOf(world.config).hasLog && { harms: projectHarms(world, harms, checks) }),
    counters: { ...ZERO_COUNTERS, acknowledged: world.sessions.reduce((sum, s) => sum + s.acknowledged, 0), ...extras.counters },
    sentence: '',
  };
}

const ZERO_COUNTERS: CountersViewModel = { messages: 0, phase1: 0, phase2: 0, acknowledged: 0, elections: 0, noops: 0 };

function projectChecks(world: AnyWorld, checks: InvariantCheckerState): InvariantCheckViewModel[] {
  const { checkTitles } = protocolHelpOf(world.config);
  const applicable = Object.entries(checks.tried).filter(([id]) => modeOf(world.config).hasLog || id in checkTitles);
  return applicable.map(([id, tried]) => ({ id, title: checkTitles[id] ?? id, tried }));
}

// Lists busy client sessions and all sessions of simulated clients. Adds an idle session for the user if none is busy.
function listShownSessions(world: AnyWorld): SimClientSession[] {
  const shown = world.sessions.filter(
    (s) => s.state !== 'idle' || (s.client !== USER_CLIENT_ID && s.client - USER_CLIENT_ID <= world.config.clients),
  );
  if (!shown.some((s) => s.client === USER_CLIENT_ID)) {
    const userSession = world.sessions.find((s) => s.client === USER_CLIENT_ID);
    if (userSession !== undefined) shown.push(userSession);
  }
  return shown.sort((a, b) => a.id - b.id);
}

function projectAnswer(client: ClientId, answer: AnsweredCommand, { moment }: FrameExtras): AnswerViewModel {
  const { operation, result, afterMicros, since, retries } = answer;
  const kind = operation.op === 'get' ? 'read' : operation.op === 'cas' && result.ok === false ? 'failed' : 'done';
  const harm = findAnswerHarm(moment?.harms.found ?? [], answer);
  const outcome = kind === 'read' ? `got ${result.value ?? 'no value'}` : kind;
  return {
    client,
    operation: formatOperation(operation),
    since,
    micros: afterMicros,
    kind,
    outcome,
    ...(kind === 'read' && result.value === undefined && { isAbsent: true }),
    retries,
    segments: moment?.commandTimes.segmentsOf(answer) ?? null,
    isStale: moment?.staleReads.has(answer) ?? false,
    ...(harm && { harm }),
  };
}

function projectClient(s: SimClientSession): ClientViewModel {
  const operation = s.operation ?? s.last?.operation ?? null;
  return {
    id: s.client,
    session: s.id,
    name: formatSession(s.id),
    state: s.state,
    operation: operation === null ? '' : formatOperation(operation),
    sequence: s.sequence,
    attempt: s.attempt,
    to: s.to,
    since: s.since,
    last: s.last === null ? '' : describeKvResultForUser(s.last.operation, s.last.result),
    ...(s.state === 'idle' && s.last !== null && { reply: { operation: s.last.operation, result: s.last.result } }),
    acknowledged: s.acknowledged,
    ...(operation?.op === 'get' ? { mode: s.mode } : {}),
  };
}
