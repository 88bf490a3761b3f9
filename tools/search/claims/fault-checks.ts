// Checks of the claims about the user's actions and their consequences.
import { USER_CLIENT_ID, type NodeId } from '../../../src/base/units.ts';
import type { FaultClaims, QuorumPurpose } from '../../../src/core/claims/fault-claims.ts';
import type { ClientCommand, Electorate, MessageRef } from '../../../src/core/claims/parts.ts';
import { ensure, ensureEqual, ensureList, ensureSameSet, isEqual } from './ensure.ts';
import { checkpointIn } from './executions.ts';
import {
  electoratesOf,
  hasRole,
  hasSwitch,
  isQuorum,
  isWitness,
  knowsChosen,
  membersOf,
  quorumSizeOf,
  repliesBeforeSync,
  type NodeView,
} from './nodes.ts';
import { ensureNoElection, ensureNoWriteCompletes } from './predictions.ts';
import { changesConnectivity, countedReplies, isRunning, refusesRequest } from './rounds.ts';
import { ballotOf, ensureElectorates, ensureTally, votesWrittenIn, type Checks, type Scene } from './scene.ts';

type Pair = readonly [request: MessageRef['type'], reply: MessageRef['type']];

function pairsOf(goal: QuorumPurpose, { isRaft }: Scene): Pair[] {
  if (goal === 'read') return [];
  if (goal === 'write') return [isRaft ? ['AppendEntries', 'AppendReply'] : ['Accept', 'Accepted']];
  return [isRaft ? ['RequestVote', 'Vote'] : ['Prepare', 'Promise']];
}

export function reaches(node: NodeId, member: NodeId, goals: readonly QuorumPurpose[], scene: Scene): boolean {
  const pairs = goals.flatMap((goal) => pairsOf(goal, scene));
  const isDropped = pairs.some(([request, reply]) => scene.drops(request, node, member) || scene.drops(reply, member, node));
  return scene.world.nodes[member - 1]?.status === 'up' && !scene.isCutEitherWay(node, member) && !isDropped;
}

export const reachesQuorum = (node: NodeId, electorates: readonly Electorate[], goal: QuorumPurpose, scene: Scene): boolean =>
  isQuorum({ electorates, nodes: membersOf(electorates).filter((m) => reaches(node, m, [goal], scene)) });

/** A new write goes to the slot after the node's log, and is applied only after all earlier slots. */
const electoratesFor = (node: NodeView, goal: QuorumPurpose): Electorate[][] =>
  goal === 'election'
    ? [electoratesOf(node, 'election')]
    : [null, node.commitIndex + 1, node.state.log.last() + 1].map((slot) => electoratesOf(node, 'proposal', slot));

/** The electorates that any node counts for any purpose. */
const allElectorates = ({ nodes }: Scene): Electorate[][] =>
  nodes.flatMap((n) => [...electoratesFor(n, 'election'), ...electoratesFor(n, 'write'), electoratesOf(n, 'both')]);

/** A claim may withhold its prediction only if the run has had a change of the members, an election is under way, or a checkpoint travels. */
function ensureOpenOutcome(scene: Scene): void {
  const hasChange = scene.run.header.disks !== undefined || scene.past.some(({ input }) => input?.kind === 'reconfigure');
  const hasCandidate = scene.nodes.some((node) => node.status === 'up' && hasRole(node, 'candidate'));
  const checkpoints = [...scene.run.messages.values()].filter((m) => m.sentIn < scene.count && checkpointIn(m.message) !== undefined);
  ensure(hasChange || hasCandidate || checkpoints.length > 0, 'nothing is under way that could end the lack of a quorum');
}

const syncMicrosOf = ({ config }: Scene, node: NodeId): number => config.nodeSyncMicros[node - 1] ?? config.syncMicros;

function quorumSyncMicros(electorates: readonly Electorate[], scene: Scene): number {
  const latencies = (members: readonly NodeId[]): number[] =>
    members.filter((m) => scene.node(m).status === 'up').map((m) => syncMicrosOf(scene, m));
  return Math.max(...electorates.map((e) => latencies(e.members).sort((a, b) => a - b)[e.needed - 1] ?? Infinity));
}

function hasOutcome(outcome: FaultClaims['handled']['outcome'], scene: Scene): boolean {
  const { event } = scene;
  const { from, to, message } = scene.ensureHandled();
  const changesNothing = event.written.length === 0 && isEqual(event.before[to - 1], event.after[to - 1]);
  switch (outcome) {
    case 'ignored':
      // Raft acknowledges a snapshot that it does not install, and takes it as a sign of life.
      if (message.type === 'InstallSnapshot') return event.after[to - 1]!.appliedIndex === event.before[to - 1]!.appliedIndex;
      return (
        changesNothing &&
        scene.responsesTo(from).every((m) => m.type === 'Installed' || m.type === 'Members') &&
        !hasOutcome('counted', scene)
      );
    case 'repeated':
      return (
        event.written.length === 0 && ['Prepare', 'Accept', 'AppendEntries', 'RequestVote'].includes(message.type) && !refusesRequest(scene)
      );
    case 'refused':
      return refusesRequest(scene);
    case 'promised':
      return scene.responsesTo(from).some((m) => m.type === 'Promise' || ('granted' in m && m.granted));
    case 'voted':
      return ['Accept', 'AppendEntries', 'Request'].includes(message.type) && votesWrittenIn(event).length > 0;
    case 'counted':
      return isCounted(scene);
    case null:
      return true;
  }
}

function isCounted(scene: Scene): boolean {
  const handled = scene.ensureHandled();
  const { to: node, message } = handled;
  const before = scene.previous.node(node);
  if (message.type === 'PreVoteReply') return before.paxos!.preVote !== null;
  if (message.type === 'Vote' && message.pre)
    return message.granted && before.raft!.candidacy?.pre === true && before.raft!.candidacy.term === message.election;
  if (message.type === 'Vote' && before.role !== 'candidate') return false;
  if (before.role === 'follower' || ballotOf(message) === null) return false;
  const slot = message.type === 'Accepted' ? message.slot : message.type === 'AppendReply' ? message.match : null;
  const round = { node, ballot: before.ballot, slot };
  return (slot === null || isRunning(round, scene.previous)) && countedReplies(round, scene).get(handled.from) === handled;
}

function isAboutLogRead({ claims }: Scene): boolean {
  const commands = claims.flatMap((claim): readonly ClientCommand[] => {
    if (claim.kind === 'request' || claim.kind === 'retry' || claim.kind === 'pending') return claim.commands;
    return 'session' in claim ? [claim] : [];
  });
  return commands.some(({ operation, mode = 'log' }) => operation.op === 'get' && mode === 'log');
}

export const FAULT_CHECKS: Checks<Exclude<keyof FaultClaims, 'resent-copy'>> = {
  start({ nodes, members, election, write, isBasic, events }, scene) {
    ensureEqual(isBasic, !scene.isRaft && scene.config.election === 'basic', 'Basic Paxos');
    ensure(scene.count === 0 && events.length === 0, 'the run has already begun');
    ensureEqual(nodes, scene.nodes.length, 'nodes');
    ensure(!scene.nodes.some((n) => hasRole(n, 'leader')), 'a node leads');
    const [counted] = electoratesOf(scene.node(1), 'election');
    ensureEqual(members, counted!.members.length, 'members');
    // Under the switch `small-quorum`, both the real size and the one that nodes use are true.
    for (const [size, phase] of [
      [election, 'election'],
      [write, 'proposal'],
    ] as const)
      ensure(
        size === quorumSizeOf(scene.config, members, phase) || size === electoratesOf(scene.node(1), phase)[0]!.needed,
        `the ${phase} quorum differs`,
      );
  },
  input: (claim, scene) => ensureEqual(claim.input, scene.eventOf(claim).event.input, 'applied input'),
  'load-set'(claim, scene) {
    const { input } = scene.eventOf(claim).event;
    const fields = ['clients', 'load', 'openPerSecond', 'readPercent'] as const;
    ensure(input?.kind === 'set' && fields.some((field) => field === input.field), 'the event does not set the load');
    for (const field of fields) ensureEqual(claim[field], scene.config[field], field);
  },
  'input-refused'(claim, scene) {
    const { happening, worldNotes, notes, messages, written, before, after } = scene.eventOf(claim).event;
    ensure(happening.kind === 'input', 'the event is no input');
    ensureEqual(claim.why, worldNotes.find((note) => note.kind === 'refused')?.why ?? null, 'reason');
    ensure(notes.length + messages.length + written.length === 0 && isEqual(before, after), 'the input changes something');
    const isForNode = ['campaign', 'election-timer', 'transfer', 'reconfigure', 'cancel-reconfigure'].includes(happening.input.kind);
    ensure(claim.why !== null || isForNode, 'the simulator applies the input');
  },
  unfinished(claim, scene) {
    const { previous } = scene.eventOf(claim, claim.node);
    const { ballot } = previous.node(claim.node);
    ensureList(claim.slots, 'slots');
    for (const slot of claim.slots) ensure(isRunning({ node: claim.node, ballot, slot }, previous), `slot ${slot} had no open proposal`);
  },
  reach(claim, scene) {
    const { tally, isLeader, goal } = claim;
    const node = scene.node(claim.node);
    scene.ensureSupport(claim, changesConnectivity);
    ensure(node.status === 'up', `the node is ${node.status}`);
    ensureEqual(isLeader, hasRole(node, 'leader'), 'is the leader');
    ensureElectorates(tally.electorates, ...electoratesFor(node, goal));
    ensureTally(tally, (m) => reaches(node.id, m, [goal], scene));
    ensure(isLeader === (goal !== 'election'), `a ${node.role} has no such goal`);
    ensureEqual(claim.repliesEarly === true, goal === 'write' && hasSwitch(scene.config, 'reply-early'), 'early replies');
    if (claim.isLogRead) ensure(goal === 'write' && isAboutLogRead(scene), 'the step is not about a read through the log');
    if (isQuorum(tally)) return ensure(claim.isProvisional !== true, 'the node has a quorum');
    if (claim.isProvisional) ensureOpenOutcome(scene);
    else if (goal === 'election') ensureNoElection(scene, node.id);
    else if (goal === 'write') ensureNoWriteCompletes(scene, node.id);
  },
  'no-quorum'(claim, scene) {
    const { tally } = claim;
    scene.ensureSupport(claim, changesConnectivity);
    ensureElectorates(tally.electorates, ...allElectorates(scene));
    ensureTally(tally, (m) => scene.node(m).status === 'up');
    ensureEqual(
      claim.hasLeader,
      scene.nodes.some((n) => n.status === 'up' && hasRole(n, 'leader')),
      'has a leader',
    );
    ensureEqual(claim.repliesEarly === true, claim.hasLeader && hasSwitch(scene.config, 'reply-early'), 'early replies');
    for (const node of scene.nodes.filter((n) => n.status === 'up' && !isWitness(n))) {
      const goals: QuorumPurpose[] = hasRole(node, 'leader') ? ['write'] : ['election', 'write'];
      const isMember = membersOf(electoratesOf(node, 'election')).includes(node.id);
      const succeeds = goals.every((goal) => reachesQuorum(node.id, electoratesFor(node, goal)[0]!, goal, scene));
      // A node with an outdated configuration cannot use the quorum that it reaches.
      const isCurrent = isEqual(membersOf(electoratesOf(node, 'election')), membersOf(tally.electorates));
      ensure(!succeeds || !(hasRole(node, 'leader') || (isMember && isCurrent)), `n${node.id} reaches the quorums that it needs`);
    }
    if (claim.isProvisional) return ensureOpenOutcome(scene);
    if (!isQuorum(tally) && tally.electorates[0]!.phase === 1) ensureNoElection(scene);
    ensureNoWriteCompletes(scene);
  },
  connected(claim, scene) {
    const { nodes, electorates } = claim.tally;
    scene.ensureSupport(claim, changesConnectivity);
    ensureElectorates(electorates, ...allElectorates(scene));
    ensureList(nodes, 'nodes');
    ensure(isQuorum(claim.tally) && nodes.every((m) => membersOf(electorates).includes(m)), 'the nodes are no quorum');
    for (const a of nodes) for (const b of nodes) ensure(reaches(a, b, ['election', 'write'], scene), `n${a} does not reach n${b}`);
  },
  'losses-end'(claim, scene) {
    const now = scene.eventOf(claim);
    ensure(now.world.network.standingLosses.length < now.previous.world.network.standingLosses.length, 'no standing loss ends');
  },
  'sent-while-blocked'(claim, scene) {
    const { world, event } = scene.eventOf(claim);
    ensure(['heal', 'mend', 'stop-dropping'].includes(event.input?.kind ?? ''), 'the event is no repair');
    ensure(claim.messages.length > 0, 'no message is named');
    for (const { id, from, to, message } of claim.messages.map((ref) => scene.message(ref))) {
      const fate = world.flights().find((flight) => flight.id === id)?.fate;
      ensure(fate === 'cut' || fate === 'standing-loss', `message ${id} was not blocked`);
      ensure(world.network.findBlockage(from, to, message) === null, `the link of message ${id} is still blocked`);
      ensure(!scene.undisturbedFuture.some(({ handled }) => handled?.id === id), `message ${id} arrives`);
    }
  },
  'leader-paused'(claim, scene) {
    const node = scene.node(claim.node);
    scene.ensureSupport(claim, ({ input }) => input?.kind === 'pause' && input.node === node.id);
    ensure(node.status === 'paused' && hasRole(node, 'leader'), `the node is a ${node.role} and is ${node.status}`);
  },
  'node-added'(claim, scene) {
    const now = scene.eventOf(claim, claim.node);
    ensure(now.event.input?.kind === 'add-node', 'the event adds no node');
    ensure(!membersOf(allElectorates(now).flat()).includes(claim.node), 'the node is a member');
  },
  behind(claim, scene) {
    const leader = scene.node(claim.leader);
    scene.ensureSupport(claim);
    ensure(leader.status === 'up' && hasRole(leader, 'leader'), `n${leader.id} is no running leader`);
    ensureEqual(claim.upTo, leader.appliedIndex, 'applied index of the leader');
    ensureList(claim.nodes, 'nodes');
    for (const node of claim.nodes.map((id) => scene.node(id)))
      ensure(node.status === 'up' && node.appliedIndex < claim.upTo, `n${node.id} is ${node.status} and has applied ${node.appliedIndex}`);
  },
  'quorum-fsync'(claim, scene) {
    const { tally, micros } = claim;
    const now = scene.eventOf(claim);
    const { config } = now;
    ensure(now.event.input?.kind === 'set' || now.event.input?.kind === 'set-node-sync', 'the event changes no setting');
    ensureElectorates(
      tally.electorates,
      ...now.nodes.flatMap((n) => [null, n.commitIndex + 1].map((s) => electoratesOf(n, 'proposal', s))),
    );
    ensureEqual(micros, quorumSyncMicros(tally.electorates, now), 'latency of the fastest quorum');
    ensureEqual(claim.before, quorumSyncMicros(tally.electorates, now.previous), 'previous latency');
    ensureList(tally.nodes, 'nodes');
    const isFast = (m: NodeId): boolean =>
      membersOf(tally.electorates).includes(m) && now.node(m).status === 'up' && syncMicrosOf(now, m) <= micros;
    ensure(isQuorum(tally) && tally.nodes.every(isFast), 'the nodes are not a quorum that syncs in this time');
    const skipsSync = repliesBeforeSync(config) || hasSwitch(config, 'vote-before-sync') || hasSwitch(config, 'reply-early');
    ensure(!skipsSync, '“a write waits”: replies do not wait for fsync in this run');
    ensure(!config.battery, 'the battery-backed cache decides the latency');
  },
  dropped({ messages, events }, scene) {
    const losses = messages.map((ref) => scene.message(ref).loss);
    ensure(
      losses.every((loss) => loss?.why === 'hand'),
      'the user did not drop the message',
    );
    ensureSameSet(
      losses.map((loss) => loss!.event),
      events,
      'drops',
    );
    ensure(new Set(events.map((n) => scene.run.events[n]!.at)).size === 1, 'the drops are not at one instant');
  },
  'delivery-changed'(claim, scene) {
    const { input } = scene.eventOf(claim).event;
    ensure(input !== null && 'flight' in input, 'the event changes no delivery');
    const actual = [input.kind, input.flight, input.kind === 'delay' ? input.byMicros : 0];
    const { id, copyOf, sentIn } = scene.message(claim.message);
    const original = sentIn === claim.events[0] ? copyOf : id;
    ensureEqual([claim.action, original, claim.micros], actual, 'action');
  },
  'was-queued'(claim, scene) {
    const { id, to } = scene.ensureHandled([claim.message]);
    const { happening, before } = scene.run.events[claim.events[0]!]!;
    scene.ensureSupport({ events: claim.events.slice(1) });
    const hasArrived = happening.kind === 'deliver' && happening.flight.id === id;
    ensure(hasArrived && before[to - 1]?.status === 'paused', 'the message does not arrive at a paused node in the first event');
  },
  'message-lost': (claim, scene) =>
    ensureEqual({ event: scene.eventOf(claim).event.number, why: claim.why }, scene.message(claim.message).loss, 'loss'),
  handled(claim, scene) {
    const now = scene.eventOf(claim);
    const handled = now.ensureHandled([claim.message]);
    const { to } = handled;
    ensure(claim.action === undefined || now.actionsOn(handled).includes(claim.action), 'the user did not do that to the message');
    ensure(to < USER_CLIENT_ID || claim.outcome === null, 'a client reports no outcome');
    ensure(hasOutcome(claim.outcome, now), `the outcome is not “${claim.outcome}”`);
    const isKnown = claim.outcome === 'voted' && votesWrittenIn(now.event).every(({ slot }) => knowsChosen(now.previous.node(to), slot));
    ensureEqual(claim.isKnown === true, isKnown, 'the receiver knew the slot to be chosen');
  },
};
