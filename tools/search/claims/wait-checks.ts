// The conditions under which a node waits for each reason.
import type { NodeId } from '../../../src/base/units.ts';
import type { Electorate } from '../../../src/core/claims/parts.ts';
import type { Wait } from '../../../src/core/claims/wait-claims.ts';
import { isEqual, sortedSet } from './ensure.ts';
import { reaches } from './fault-checks.ts';
import {
  clockOf,
  electoratesOf,
  hasRole,
  isBoundByLease,
  isQuorum,
  isWitness,
  knowsChosen,
  memberListsOf,
  voteOf,
  type NodeView,
} from './nodes.ts';
import { leaseHoldersOf } from './proposal-checks.ts';
import { countedReplies, isRunning } from './rounds.ts';
import { entriesIn, slotOf, typeOf, type Scene } from './scene.ts';

type Condition = (wait: Required<Wait>, node: NodeView, scene: Scene) => boolean;

const isSameSet = (a: readonly NodeId[], b: readonly NodeId[] | undefined): boolean =>
  b !== undefined && isEqual(sortedSet(a), sortedSet(b));

const shortfallOf = (electorates: readonly Electorate[], counts: (member: NodeId) => boolean): number =>
  Math.max(...electorates.map((e) => e.needed - e.members.filter(counts).length));

const promisersOf = ({ id, ballot }: NodeView, scene: Scene): NodeId[] => [
  ...countedReplies({ node: id, ballot, slot: null }, scene).keys(),
];

/** Whether the leader has an open proposal in the slot, and has not counted a quorum for it. */
function lacksQuorum(node: NodeView, slot: number, scene: Scene): boolean {
  const round = { node: node.id, ballot: node.ballot, slot };
  if (!isRunning(round, scene)) return false;
  return !isQuorum({ nodes: [...countedReplies(round, scene).keys()], electorates: electoratesOf(node, 'proposal', slot) });
}

const hasCheckpointRow = (node: NodeView, slot: number, firstRow: number): boolean =>
  Array.from({ length: node.sim.disk.rows.length - firstRow }, (_, i) => node.sim.disk.rows.get(firstRow + i)!.record).some(
    (r) => (r.type === 'checkpoint' && r.checkpoint.index === slot) || (r.type === 'snapshot' && r.snapshot.index === slot),
  );

const isTransferring: Condition = ({ nodes }, { state }) => isEqual(nodes, [state.leadership?.transfer?.to]);

/** The leader has not yet proposed the change, and the condition holds. */
const beforeChange =
  (holds: Condition): Condition =>
  (wait, node, scene) =>
    isSameSet(wait.nodes, node.state.leadership?.change?.members) && holds(wait, node, scene);

/** The node is a follower that knows no leader, and the condition holds. */
const withoutLeader =
  (holds: Condition): Condition =>
  (wait, node, scene) =>
    node.role === 'follower' && node.state.leader === 0 && holds(wait, node, scene);

const isMember = (node: NodeView): boolean => memberListsOf(node).some((members) => members.includes(node.id));
const queueOf = ({ paxos, raft }: NodeView): readonly unknown[] => paxos?.queue ?? raft?.leadership?.queue ?? [];

const WHILE_UP: Readonly<Record<Exclude<Wait['reason'], 'down' | 'paused' | 'damaged'>, Condition>> = {
  replay: (_, { sim }, { world }) => world.now < sim.readyAt,
  cpu: ({ count }, { sim }, { world }) => count === sim.inbox.length && (count > 0 || sim.busyUntil > world.now),
  'blocking-fsync': ({ count }, { sim }, { config }) => config.blockingSync && sim.disk.sync !== null && count === sim.inbox.length,
  fsync({ text, slot }, { id, sim }) {
    const m = sim.disk.held.flatMap((h) => h.sends).find((s) => s.to !== id)?.message;
    return m !== undefined && (m.type === text || typeOf(m) === text) && (slot === 0 || slot === slotOf(m));
  },
  election({ count }, node, scene) {
    const promisers = node.role === 'candidate' ? promisersOf(node, scene) : null;
    return promisers !== null && count > 0 && count === shortfallOf(electoratesOf(node, 'election'), (m) => promisers.includes(m));
  },
  'rule-code': ({ text }, { paxos }) =>
    text === 'isElected'
      ? paxos?.candidacy?.replies !== undefined && paxos.candidacy.isElectedByCode !== true
      : text === 'isChosen' && [...(paxos?.leadership?.proposals.values() ?? [])].some((p) => p.replies !== undefined && !p.chosen),
  'pre-votes': ({ count }, node) =>
    node.raft?.candidacy?.pre === true &&
    count === shortfallOf(electoratesOf(node, 'election'), (m) => (node.raft!.candidacy!.votes & (1 << m)) !== 0),
  quorum: ({ slot }, node, scene) => lacksQuorum(node, slot, scene),
  'own-term': ({ slot }, node) =>
    node.raft?.leadership?.first === slot && isEqual(voteOf(node, slot)?.ballot, node.ballot) && node.commitIndex < slot - 1,
  'lease-holders'({ slot, nodes }, node, scene) {
    const isOpen = node.paxos?.leadership?.proposals.has(slot) === true;
    return isOpen && !lacksQuorum(node, slot, scene) && isSameSet(nodes, leaseHoldersOf(node.id, slot, scene));
  },
  entries({ slot, nodes }, { paxos, commitIndex }) {
    const isLeaders = paxos?.leadership?.chosenUpTo === slot && isEqual(nodes, [paxos.leadership.learnFrom]);
    return (
      slot > commitIndex && (isLeaders || (paxos?.behind?.upTo === slot && (nodes.length === 0 || isEqual(nodes, [paxos.behind.peer]))))
    );
  },
  'commit-index': ({ slot }, node, scene) =>
    node.role !== 'leader' && !knowsChosen(node, slot) && scene.run.choices.chosen(slot, scene.count).length > 0,
  delivery: ({ text, slot, nodes }, { id }, { world }) =>
    world
      .flights()
      .some((f) => isEqual([[f.from], f.to, f.message.type], [nodes, id, text]) && entriesIn(f.message).some((e) => e.slot === slot)),
  unreached({ nodes: [id = 0, ...others] }, node, scene) {
    const leader = scene.node(id);
    return others.length === 0 && leader.status === 'up' && hasRole(leader, 'leader') && !reaches(id, node.id, ['write'], scene);
  },
  gap: ({ slot }, node) =>
    slot === node.appliedIndex + 1 &&
    !knowsChosen(node, slot) &&
    Array.from({ length: Math.max(0, node.state.log.last() - slot) }).some((_, i) => knowsChosen(node, slot + 1 + i)),
  transfer: isTransferring,
  successor: (wait, node, scene) => isTransferring(wait, node, scene) && node.paxos?.leadership?.transfer?.draining === false,
  'transfer-drain': (wait, node, scene) => isTransferring(wait, node, scene) && node.paxos?.leadership?.transfer?.draining === true,
  'change-drain': beforeChange(
    (_, { paxos }) => paxos?.leadership?.change?.policy === 'stop-the-world' && paxos.leadership.proposals.size > 0,
  ),
  'change-catch-up': beforeChange(
    (_, { paxos, raft }) => paxos?.leadership?.change?.caughtUp === false || (raft?.leadership?.change?.round ?? null) !== null,
  ),
  'change-replies': beforeChange(({ nodes }, node, scene) => {
    // The leader needs answers to heartbeats that it sent after the request, so only this timeout's are certain to count.
    const since = scene.past.findLastIndex((e) => e.input?.kind === 'reconfigure' && e.actor === node.id);
    const asked = scene.run.events[since]!.at;
    const heard = scene.past.slice(since).flatMap(({ handled: m, at }) => {
      const isNew = m?.to === node.id && 'round' in m.message && 'sentAt' in m.message && m.message.sentAt > clockOf(node, asked);
      return isNew && scene.world.now - at < scene.config.electionTimeoutMicros ? [m.from] : [];
    });
    // Rule RM6: a Raft server counts only once it has acknowledged an entry.
    return nodes.some((m) => m !== node.id && (!heard.includes(m) || node.raft?.leadership?.followers.get(m)?.match === 0));
  }),
  'change-window': beforeChange(
    (_, { paxos, state, commitIndex }) => (paxos?.leadership?.nextSlot ?? state.log.last() + 1) > commitIndex + 1,
  ),
  'change-own-term': beforeChange((_, { raft, commitIndex }) => commitIndex < (raft?.leadership?.first ?? 0)),
  'change-commit'({ text }, { raft, role, commitIndex }) {
    if (raft === null || role !== 'leader') return false;
    const { old, index } = raft.log.configuration();
    return text === (old === null ? 'new' : 'joint') && index > commitIndex;
  },
  'change-effect': (_, node) => node.role === 'leader' && node.paxos !== null && node.paxos.leadership!.resumeSlot !== null,
  'change-promises'({ nodes, slot }, node, scene) {
    const newest = node.paxos?.configurations.at(-1);
    if (node.role !== 'leader' || newest?.from !== slot || !isSameSet(nodes, newest.members)) return false;
    return !isQuorum({ nodes: promisersOf(node, scene), electorates: electoratesOf(node, 'election', slot) });
  },
  batch: ({ count, text }, node) =>
    node.paxos?.leadership?.batchWaits === true && count === queueOf(node).length && text === String(node.config.batchSize),
  queue: ({ count }, node) => node.role === 'leader' && count > 0 && count === queueOf(node).length,
  'read-quorum': ({ count }, { state }) => count > 0 && count === [...(state.leadership?.reads ?? [])].filter((r) => !r.confirmed).length,
  'read-lease': ({ count }, { paxos }) => count === paxos?.reads.length && paxos.reads.some((r) => r.index < 0),
  'read-apply': ({ count, slot }, { paxos, appliedIndex }) =>
    count === paxos?.reads.length && slot > appliedIndex && paxos.reads.at(-1)?.index === slot,
  'checkpoint-round': ({ slot }, { paxos }) => paxos?.leadership?.checkpointRound?.index === slot,
  serialize: ({ slot }, node) => node.state.taking?.index === slot && !hasCheckpointRow(node, slot, node.sim.disk.durable),
  'checkpoint-fsync': ({ slot, nodes }, node) =>
    hasCheckpointRow(node, slot, node.sim.disk.durable) &&
    (nodes.length === 0 ? node.state.taking?.index === slot : isEqual(nodes, [node.paxos?.installing?.from])),
  learner: withoutLeader(({ nodes }, node, scene) => {
    const isAdding = ({ status, state }: NodeView): boolean =>
      status === 'up' && state.leadership?.change?.members.includes(node.id) === true;
    return !isMember(node) && (nodes.length === 0 ? !scene.nodes.some(isAdding) : nodes.every((id) => isAdding(scene.node(id))));
  }),
  leader: withoutLeader(() => true),
  timeout: withoutLeader((_, node) => node.sim.timers.has('election') && !isWitness(node) && (node.raft !== null || isMember(node))),
  witness: withoutLeader((_, node) => isWitness(node)),
  lease: withoutLeader((_, node, { world }) => isBoundByLease(node, node.id, world.now)),
  probe: withoutLeader(({ text }, { paxos }) => text === `${paxos?.ble?.ballot.round}.n${paxos?.ble?.ballot.node}`),
  'back-off': withoutLeader((_, { paxos }) => (paxos?.attempts ?? 0) > 0),
};

export function isTrueWait(wait: Wait, node: NodeView, scene: Scene): boolean {
  const { reason, slot = 0, count = 0, nodes = [], text = '' } = wait;
  if (reason === 'down') return node.status === 'crashed';
  if (reason === 'paused') return node.status === 'paused' && count === node.sim.deferred.length;
  if (reason === 'damaged') return node.status === 'damaged' && text === node.state.damage;
  return node.status === 'up' && WHILE_UP[reason]({ reason, slot, count, nodes, text }, node, scene);
}
