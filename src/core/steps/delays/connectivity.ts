// Which nodes can currently form a quorum. This is the observer's knowledge; no node has it.
import type { NodeId } from '../../../base/index.ts';
import { compareBallots, type QuorumPhase } from '../../../consensus/index.ts';
import type { Outlook, QuorumPurpose } from '../../claims/fault-claims.ts';
import { isQuorum, makeTally, membersOf, type Tally } from '../../claims/parts.ts';
import { nodeStateReaderOf, type AnyWorld, type AnySimNode } from '../../sim/index.ts';
import { claim, ballotOf, type Claims, type StepContext } from '../step-context.ts';
import { claimUnlearnedChange, findMostAdvancedNode, mayMembersChange } from './changing-members.ts';
import { dropsAllMessagesOfType, messageTypesOf, tallyOpenRound, withExpectedReplies } from './waits.ts';

/** Returns the leaders that are up, highest ballot first. */
export const runningLeaders = (world: AnyWorld): NodeId[] =>
  world.nodes
    .filter((n) => n.status === 'up' && n.node.role === 'leader')
    .map((n) => n.id)
    .sort((a, b) => compareBallots(ballotOf(world, b), ballotOf(world, a)));

/** Whether `node` can exchange the messages of that goal with `other`. */
export function canExchangeMessages(world: AnyWorld, node: NodeId, other: NodeId, goal: QuorumPurpose = 'write'): boolean {
  const { request, reply } = messageTypesOf(world, goal === 'election' ? 'election' : 'replication');
  const isDropped =
    goal !== 'read' && (dropsAllMessagesOfType(world, node, other, request) || dropsAllMessagesOfType(world, other, node, reply));
  return world.node(other).status === 'up' && !world.isCut(node, other) && !world.isCut(other, node) && !isDropped;
}

const isLeader = (c: StepContext, node: NodeId): boolean => c.world.node(node).node.role === 'leader';

/** Returns the members that a running node reaches, in the configuration that it has. */
export const tallyReachableMembers = (
  c: StepContext,
  node: NodeId,
  goal: QuorumPurpose = isLeader(c, node) ? 'write' : 'election',
): Tally =>
  makeTally(c.protocol.electorates(c, node, goal === 'election' ? 'phase1' : 'phase2'), (member) =>
    canExchangeMessages(c.world, node, member, goal),
  );

const markEarlyReplies = ({ config }: AnyWorld): { repliesEarly?: true } =>
  config.switches.includes('reply-early') ? { repliesEarly: true } : {};

const markProvisional = (isProvisional: boolean): Outlook => (isProvisional ? { isProvisional } : {});

const claimOutdatedMembers = (c: StepContext, node: NodeId): Claims =>
  claimUnlearnedChange(c, node, (member) => canExchangeMessages(c.world, node, member));

export function claimReach(c: StepContext, node: NodeId, goal: QuorumPurpose = isLeader(c, node) ? 'write' : 'election'): Claims {
  const tally = tallyReachableMembers(c, node, goal);
  const fields = { node, isLeader: isLeader(c, node), goal, tally, ...(goal === 'write' && markEarlyReplies(c.world)) };
  if (isQuorum(tally)) return [claim(c, 'reach', fields)];
  return [
    claim(c, 'reach', { ...fields, ...markProvisional(mayMembersChange(c)) }),
    ...(goal === 'election' ? claimOutdatedMembers(c, node) : []),
  ];
}

/** Says that the node, which leads, has been replaced. */
export function claimOutranked(c: StepContext, node: NodeId): Claims {
  const [leader = node] = runningLeaders(c.world);
  const ballot = ballotOf(c.world, leader);
  const isOutranked = isLeader(c, node) && compareBallots(ballot, ballotOf(c.world, node)) > 0;
  return isOutranked ? [claim(c, 'outranked', { node, leader, ballot })] : [];
}

/** Says that so many members are bound to a higher ballot that the leader `old` has no quorum left. `isSafe` adds why that is safe. */
export function claimFenced(c: StepContext, old: NodeId, isSafe: boolean): Claims {
  const reader = nodeStateReaderOf(c.world);
  const electorates = c.protocol.electorates(c, old, 'phase2');
  const isBound = (id: NodeId): boolean => compareBallots(reader.promised(c.world.node(id).node), ballotOf(c.world, old)) > 0;
  const tally = makeTally(electorates, isBound);
  // During a membership change, a new entry can belong to the new members.
  const forNewEntry = c.protocol.electorates(c, old, 'phase2', c.world.node(old).node.log.last() + 1);
  return [electorates, forNewEntry].some((voters) => isQuorum(makeTally(voters, (id) => !tally.nodes.includes(id))))
    ? []
    : [claim(c, 'fenced', { old, tally, isSafe })];
}

/** Returns a running node that reaches a quorum, preferably a leader, or null. */
export function findNodeWithQuorum(c: StepContext): NodeId | null {
  const leaders = runningLeaders(c.world);
  const others = c.world.nodes.filter((n) => n.status === 'up' && !leaders.includes(n.id)).map((n) => n.id);
  const hasQuorum = (node: NodeId): boolean => {
    const tally = tallyReachableMembers(c, node);
    const canBeElected = (): boolean => membersOf(tally.electorates).includes(node) && isQuorum(tallyReachableMembers(c, node, 'write'));
    return isQuorum(tally) && (leaders.includes(node) || canBeElected());
  };
  // A node that still hears a leader does not time out, so the others come first.
  const hearsLeader = (node: NodeId): number => Number(leaders.some((leader) => !c.world.isCut(leader, node)));
  return [...leaders, ...others.sort((a, b) => hearsLeader(a) - hearsLeader(b))].find(hasQuorum) ?? null;
}

// A node that does not lead is not special, so the step names its whole group if it can.
function claimQuorumAround(c: StepContext, node: NodeId): Claims {
  const tally = tallyReachableMembers(c, node);
  const isLinked = (a: NodeId, b: NodeId): boolean =>
    canExchangeMessages(c.world, a, b, 'election') && canExchangeMessages(c.world, a, b, 'write');
  const isGroup = tally.nodes.length > 1 && tally.nodes.every((a) => tally.nodes.every((b) => isLinked(a, b)));
  const fenced = isLeader(c, node) ? claimFenced(c, node, false) : [];
  if (fenced.length > 0) return fenced;
  return isGroup && !isLeader(c, node) ? [claim(c, 'connected', { tally })] : claimReach(c, node);
}

/** A candidate can win with replies that it has counted or that are under way, from nodes that it no longer reaches. */
function mayWinOpenElection(c: StepContext, node: NodeId): boolean {
  const round = { node, ballot: ballotOf(c.world, node), slot: null };
  const counted = tallyOpenRound(c, round);
  if (counted === null) return false;
  const { nodes, electorates } = withExpectedReplies(c, round, counted);
  return isQuorum(makeTally(electorates, (id) => nodes.includes(id) || canExchangeMessages(c.world, node, id, 'election')));
}

/** Says whether the leader reaches a quorum and, if not, whether another node does. */
export function explainConnectivity(c: StepContext): Claims {
  const { world } = c;
  const [leader] = runningLeaders(world);
  const best = findNodeWithQuorum(c);
  if (best !== null) return [...(leader === undefined || leader === best ? [] : claimReach(c, leader)), ...claimQuorumAround(c, best)];
  const newest = findMostAdvancedNode(world);
  const isUp = (node: NodeId): boolean => world.node(node).status === 'up';
  const tallyFor = (phase: QuorumPhase): Tally => makeTally(c.protocol.electorates(c, leader ?? newest.id, phase), isUp);
  const tally = tallyFor('phase2');
  const running = world.nodes.filter(({ id }) => isUp(id));
  const mayElectLeader = isQuorum(tally) && running.some(({ id }) => mayWinOpenElection(c, id));
  return [
    claim(c, 'no-quorum', {
      tally: isQuorum(tally) && leader === undefined ? tallyFor('phase1') : tally,
      hasLeader: leader !== undefined,
      ...(leader !== undefined && markEarlyReplies(world)),
      ...markProvisional(mayElectLeader || mayMembersChange(c)),
    }),
    ...running.flatMap(({ id }) => claimOutdatedMembers(c, id)).slice(0, 1),
  ];
}

/** Says that the node takes itself for a member, although the leader's members exclude it. */
export function claimUnawareOfRemoval(c: StepContext, node: NodeId): Claims {
  const [leader] = runningLeaders(c.world);
  if (leader === undefined || c.world.node(leader).node.commitIndex <= c.world.node(node).node.commitIndex) return [];
  const [own, members] = [node, leader].map((id) => membersOf(c.protocol.electorates(c, id, 'phase1')));
  return own!.includes(node) && !members!.includes(node) ? [claim(c, 'unaware-of-removal', { node, leader, members: members! })] : [];
}

/** Names the running nodes that are behind the leader, if it reaches them. */
export function explainLag(c: StepContext, only?: NodeId): Claims {
  const { world } = c;
  const [leader] = runningLeaders(world);
  if (leader === undefined) return [];
  const { appliedIndex: upTo } = world.node(leader).node;
  // A follower that has the entries, and has merely not heard the latest commit index, is not worth naming.
  // An installed checkpoint advances the state before it replaces the log.
  const lacksEntries = ({ node }: AnySimNode): boolean => Math.max(node.log.last(), node.appliedIndex) < upTo;
  const nodes = tallyReachableMembers(c, leader).nodes.filter((id) => (only ?? id) === id && lacksEntries(world.node(id)));
  return nodes.length === 0 ? [] : [claim(c, 'behind', { nodes, leader, upTo })];
}
