// Predicates that scenarios, lessons and users wait for, evaluated after each event (docs/reference/scenarios.md, Conditions). A state
// condition holds as long as it is true; an occurrence holds only right after the event that caused it. Conditions are outside the protocol
// and can inspect everything, including every node's disk.
import { assertNever } from '../../base/assert.ts';
import type { Address, EventNumber, NodeId, Slot } from '../../base/units.ts';
import { sameBallot, type Ballot } from '../../protocols/paxos/algorithm/ballot.ts';
import { printOperation, type Entry } from '../../protocols/common/entry.ts';
import type { Vote } from '../../protocols/paxos/algorithm/log.ts';
import type { Violation, AnyRecord } from '../sim/events.ts';
import type { AnyProtocol } from '../sim/protocol.ts';
import { isWitnessIn } from '../sim/quorums.ts';
import { readerOf, type Membership, type Reader } from '../sim/reader.ts';
import type { AnyNode } from '../sim/sim-node.ts';
import type { AnyWorld } from '../sim/world.ts';
import { chosenInFact, holdsLease, syncedVotes } from './facts.ts';
import { occurs, type Occurrence } from './occurrences.ts';
import { fits, type Pattern } from './pattern.ts';
import { NO_OP } from './words.ts';

export { parseCondition, printCondition } from './condition-words.ts';

/** The nodes that must satisfy a condition: any live node, all live nodes, or a specific node. */
export type Where = 'somewhere' | 'everywhere' | NodeId;

/** Required slot content: a printed command (`x=4`), alone or in a batch, or `NO_OP`. Null matches any entry. */
interface Held {
  readonly content: string | null;
}

export type Condition =
  | { readonly kind: 'leader'; readonly node: NodeId | null; readonly ballot: Ballot | null }
  | { readonly kind: 'no-leader' }
  | { readonly kind: 'candidate'; readonly node: NodeId | null }
  | { readonly kind: 'promised'; readonly ballot: Ballot; readonly where: Where }
  /** A node has voted in the slot. `synced` requires the vote to be on disk. A null `ballot` matches any ballot. */
  | (Held & {
      readonly kind: 'voted';
      readonly slot: Slot;
      readonly where: Where;
      readonly synced: boolean;
      readonly ballot: Ballot | null;
    })
  /** A node knows that the slot is chosen. */
  | (Held & { readonly kind: 'chosen'; readonly slot: Slot; readonly where: Where })
  /** The votes on disk make the slot chosen, even if no node knows it. */
  | (Held & { readonly kind: 'chosen-in-fact'; readonly slot: Slot })
  | { readonly kind: 'applied'; readonly slot: Slot; readonly where: Where }
  | { readonly kind: 'no-op'; readonly slot: Slot }
  | { readonly kind: 'gap'; readonly slot: Slot | null; readonly where: Where }
  /** A leader has at least this many open slots. */
  | { readonly kind: 'open'; readonly slots: number }
  | { readonly kind: 'in-flight'; readonly count: number; readonly pattern: Pattern }
  | { readonly kind: 'unsynced'; readonly node: NodeId | null }
  | { readonly kind: 'all-synced'; readonly node: NodeId | null }
  /** The last row on the node's disk is torn. */
  | { readonly kind: 'torn'; readonly node: NodeId }
  | { readonly kind: 'status'; readonly node: NodeId; readonly status: AnyNode['status'] }
  /** Clients have received at least `count` replies, or the reply to a specific operation. */
  | { readonly kind: 'acknowledged'; readonly count: number }
  | { readonly kind: 'acknowledged-operation'; readonly operation: string }
  | { readonly kind: 'unknown-outcome'; readonly client: Address | null }
  /** The node's newest durable checkpoint is at this index or later. */
  | { readonly kind: 'checkpoint'; readonly slot: Slot; readonly where: Where }
  /** The node's log is truncated up to this slot. */
  | { readonly kind: 'truncated'; readonly slot: Slot; readonly where: Where }
  /** The node's newest configuration has exactly these members and governs its next slot. */
  | { readonly kind: 'governs'; readonly members: readonly NodeId[]; readonly where: Where }
  /** The node's own view of its membership: member of an active configuration, learner, or removed. */
  | { readonly kind: 'membership'; readonly node: NodeId; readonly is: Membership }
  /** The node holds a lease and may serve reads locally. */
  | { readonly kind: 'lease'; readonly node: NodeId | null }
  | { readonly kind: 'disk-is-full'; readonly node: NodeId }
  | { readonly kind: 'violation'; readonly invariant: string | null }
  /** At least this many events have been executed. */
  | { readonly kind: 'events'; readonly events: EventNumber }
  | { readonly kind: 'moment'; readonly moment: Occurrence }
  | { readonly kind: 'all'; readonly of: readonly Condition[] }
  | { readonly kind: 'any'; readonly of: readonly Condition[] };

/** Evaluates the condition on the world right after the event `record`. If `record` is null, no occurrence condition holds. */
export function holds(c: Condition, record: AnyRecord | null, world: AnyWorld, violation: Violation | null = null): boolean {
  const read = readerOf(world);
  switch (c.kind) {
    case 'leader':
      return live(world).some(
        (n) => leads(n) && (c.node ?? n.id) === n.id && (c.ballot === null || sameBallot(c.ballot, read.ballot(n.node))),
      );
    case 'no-leader':
      return !live(world).some(leads);
    case 'events':
      return world.events >= c.events;
    case 'candidate':
      return live(world).some((n) => n.node.role === 'candidate' && (c.node ?? n.id) === n.id);
    case 'promised':
      return at(world, c.where, (n) => sameBallot(read.promised(n.node), c.ballot));
    case 'voted':
      return at(world, c.where, (n) =>
        votesOf(read, n, c).some((v) => holdsContent(v.entry, c) && sameBallot(v.ballot, c.ballot ?? v.ballot)),
      );
    case 'chosen':
      return at(world, c.where, (n) => isKnownChosen(read, n, c));
    case 'chosen-in-fact': {
      const chosen = chosenInFact(world, c.slot);
      return chosen !== null && holdsContent(chosen.entry, c);
    }
    case 'applied':
      return at(world, c.where, (n) => (isWitnessIn(world.config, n.id) ? c.where === 'everywhere' : n.node.appliedIndex >= c.slot));
    case 'no-op':
      return live(world).some((n) => read.chosen(n.node, c.slot)?.type === 'noop');
    case 'gap':
      return at(world, c.where, (n) => hasGap(read, n, c.slot));
    case 'open':
      return live(world).some((n) => read.open(n.node) >= c.slots);
    case 'in-flight':
      return world.flights().filter((f) => fits(c.pattern, f)).length >= c.count;
    case 'unsynced':
      return world.nodes.some((n) => (c.node ?? n.id) === n.id && n.disk.durable < n.disk.rows.length);
    case 'all-synced':
      return world.nodes.every((n) => (c.node ?? n.id) !== n.id || n.disk.durable === n.disk.rows.length);
    case 'status':
      return world.nodes.some((n) => n.id === c.node && n.status === c.status);
    case 'torn':
      return world.nodes.some((n) => n.id === c.node && n.disk.rows.get(n.disk.rows.length - 1)?.flaw === 'torn');
    case 'acknowledged':
      return world.sessions.reduce((sum, s) => sum + s.acknowledged, 0) >= c.count;
    case 'acknowledged-operation':
      // Match by word prefix: `x=4` also matches `x=4 if v2`.
      return world.sessions.some((s) => s.last !== null && `${printOperation(s.last.operation)} `.startsWith(`${c.operation} `));
    case 'unknown-outcome':
      return world.sessions.some((s) => s.state === 'unknown' && (c.client ?? s.client) === s.client);
    case 'checkpoint':
      return at(world, c.where, (n) => (read.checkpoint(n.node)?.index ?? 0) >= c.slot);
    case 'truncated':
      return at(world, c.where, (n) => n.node.log.floor >= c.slot);
    case 'governs':
      return at(world, c.where, (n) => sameNodes(read.members(n.node), c.members));
    case 'membership':
      return live(world).some((n) => n.id === c.node && read.membership(n.node) === c.is);
    case 'lease':
      return live(world).some((n) => (c.node ?? n.id) === n.id && holdsLease(world, n));
    case 'disk-is-full':
      return world.nodes.some((n) => n.id === c.node && n.disk.full);
    case 'violation':
      return violation !== null && (c.invariant ?? violation.invariant) === violation.invariant;
    case 'moment':
      return record !== null && occurs(c.moment, read.common(record));
    case 'all':
      return c.of.every((part) => holds(part, record, world, violation));
    case 'any':
      return c.of.some((part) => holds(part, record, world, violation));
    default:
      return assertNever(c);
  }
}

const live = (world: AnyWorld): readonly AnyNode[] => world.nodes.filter((n) => n.status === 'up' || n.status === 'paused');
const sameNodes = (a: readonly NodeId[], b: readonly NodeId[]): boolean => a.length === b.length && a.every((id) => b.includes(id));
const leads = (n: AnyNode): boolean => n.node.role === 'leader';

function at(world: AnyWorld, where: Where, is: (n: AnyNode) => boolean): boolean {
  const nodes = live(world);
  if (where === 'somewhere') return nodes.some(is);
  return where === 'everywhere' ? nodes.length > 0 && nodes.every(is) : nodes.some((n) => n.id === where && is(n));
}

function votesOf(
  read: Reader<AnyProtocol>,
  n: AnyNode,
  { slot, synced }: { readonly slot: Slot; readonly synced: boolean },
): readonly Vote[] {
  if (synced) return syncedVotes(n, slot, read);
  const vote = read.vote(n.node, slot);
  return vote === undefined ? [] : [vote];
}

// Slots covered by a checkpoint are chosen, but their content is no longer known.
function isKnownChosen(read: Reader<AnyProtocol>, { node }: AnyNode, c: Held & { readonly slot: Slot }): boolean {
  const entry = read.chosen(node, c.slot);
  return entry === undefined ? c.content === null && c.slot <= node.commitIndex : holdsContent(entry, c);
}

function holdsContent(entry: Entry, { content }: Held): boolean {
  if (content === null) return true;
  if (entry.type === 'commands') return entry.commands.some((c) => printOperation(c.operation) === content);
  return entry.type === 'noop' && content === NO_OP;
}

// A gap is a slot that the node does not know to be chosen, below a slot that it knows to be chosen.
function hasGap(read: Reader<AnyProtocol>, n: AnyNode, slot: Slot | null): boolean {
  const { log, commitIndex } = n.node;
  const first = slot ?? commitIndex + 1;
  if (first <= commitIndex || read.chosen(n.node, first) !== undefined) return false;
  for (let above = first + 1; above <= log.last(); above++) if (read.chosen(n.node, above) !== undefined) return true;
  return false;
}
