// Who counts toward a quorum: the sides of a partition, old and new members, and the voters before a takeover. No node knows this.
import type { NodeId } from '../../base/index.ts';
import { compareBallots, sameEntry, type Vote } from '../../consensus/index.ts';
import { isQuorum, makeTally, type Electorate } from '../claims/parts.ts';
import {
  findChosenByQuorum,
  nodeStateReaderOf,
  syncedVotes,
  type AnySimNode,
  type AnyWorld,
  type ChosenValueLookup,
} from '../sim/index.ts';
import type { EarlierQuorum } from './board/board-frame.ts';
import type { LogViewModel, NodeViewModel, QuorumStatus, SideViewModel } from './frame.ts';
import { toBallotViewModel } from './labels.ts';
import { frameBuilderOf } from './protocol-view.ts';

/** Returns the node whose configuration counts among `nodes`: a running one if possible, then the latest leader, then the best informed. */
function findReference(world: AnyWorld, nodes: readonly AnySimNode[]): AnySimNode {
  const compare = (a: AnySimNode, b: AnySimNode): number =>
    Number(a.status === 'up') - Number(b.status === 'up') ||
    world.rules.reign(a.node) - world.rules.reign(b.node) ||
    a.node.commitIndex - b.node.commitIndex ||
    a.node.log.last() - b.node.log.last();
  return nodes.reduce((best, n) => (compare(n, best) > 0 ? n : best));
}

export function markConfigurations(world: AnyWorld, nodes: readonly NodeViewModel[]): readonly NodeViewModel[] {
  const [old, ...later] = frameBuilderOf(world).electorates(findReference(world, world.nodes), 'phase1');
  if (later.length === 0) return nodes;
  return nodes.map((node) => {
    const [isOld, isNew] = [old!.members.includes(node.id), later.some((e) => e.members.includes(node.id))];
    return isOld || isNew ? { ...node, configuration: !isNew ? 'old' : isOld ? 'old and new' : 'new' } : node;
  });
}

/**
 * Returns the last slot of `log` that was chosen before `leader` was elected, and the nodes that had stored its value by then. Returns null
 * if they are no longer a quorum, as after the loss of a disk. It reads the disks, because the leader's cell already shows its new vote.
 */
export function findEarlierQuorum(
  world: AnyWorld,
  leader: NodeId,
  log: LogViewModel,
  checks: ChosenValueLookup | null,
): EarlierQuorum | null {
  const [reader, elected] = [nodeStateReaderOf(world), world.nodes[leader - 1]!];
  const isEarlier = ({ ballot }: Vote): boolean => compareBallots(ballot, reader.ballot(elected.node)) < 0;
  for (let slot = log.first + log.count - 1; slot >= log.first; slot--) {
    const chosen = findChosenByQuorum(world, slot, checks);
    if (chosen === null || !isEarlier(chosen)) continue;
    const isForChosen = (vote: Vote): boolean =>
      isEarlier(vote) && sameEntry(vote.entry, chosen.entry) && compareBallots(vote.ballot, chosen.ballot) >= 0;
    const nodes = world.nodes
      .filter(({ node, disk }) => slot <= (reader.checkpoint(node)?.index ?? 0) || syncedVotes(disk, slot, reader).some(isForChosen))
      .map(({ id }) => id);
    const electorates = frameBuilderOf(world).electorates(elected, 'phase2');
    return isQuorum({ nodes, electorates }) ? { slot, ballot: toBallotViewModel(chosen.ballot), nodes } : null;
  }
  return null;
}

/** Returns the groups of nodes between which no message passes in either direction. */
export function projectSides(world: AnyWorld): SideViewModel[] {
  const remaining = new Set(world.nodes);
  const sides: SideViewModel[] = [];
  for (const first of remaining) {
    const side = new Set([first]);
    for (const a of side) {
      remaining.delete(a);
      for (const b of remaining) if (!world.isCut(a.id, b.id) || !world.isCut(b.id, a.id)) side.add(b);
    }
    const nodes = world.nodes.filter((n) => side.has(n));
    sides.push(judgeSide(world, nodes));
  }
  return sides;
}

function judgeSide(world: AnyWorld, side: readonly AnySimNode[]): SideViewModel {
  const running = side.filter((n) => n.status === 'up').map((n) => n.id);
  const reference = findReference(world, side);
  const election = frameBuilderOf(world).electorates(reference, 'phase1');
  const write = frameBuilderOf(world).electorates(reference, 'phase2');
  const isLinked = (a: NodeId, b: NodeId): boolean => a === b || (running.includes(b) && !world.isCut(a, b) && !world.isCut(b, a));
  const statusOf = (electorates: readonly Electorate[]): QuorumStatus => {
    if (running.some((node) => isQuorum(makeTally(electorates, (member) => isLinked(node, member))))) return 'reached';
    return isQuorum(makeTally(electorates, (member) => running.includes(member))) ? 'too-few-links' : 'too-few-nodes';
  };
  const isJoint = election.length > 1;
  const noun = election[0]!.members.length === world.nodes.length && !isJoint ? 'nodes' : 'members';
  const count = ({ members }: Electorate, i: number): string =>
    `${members.filter((member) => running.includes(member)).length} of ${members.length}${isJoint ? (i === 0 ? ' old' : ' new') : ''}`;
  return {
    nodes: side.map((n) => n.id),
    size: `${election.map(count).join(', ')} ${running.length < side.length ? 'running here' : noun}`,
    quorums: world.config.rules === undefined ? { election: statusOf(election), write: statusOf(write) } : null,
  };
}
