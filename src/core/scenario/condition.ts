// Predicates that scenarios, lessons and users wait for, evaluated after each event (docs/reference/scenarios.md, Conditions). A state
// condition holds as long as it is true; an occurrence holds only right after the event that caused it. Conditions are outside the protocol
// and can inspect everything, including every node's disk.
import { assertNever, type Address, type EventNumber, type NodeId, type Slot } from '../../base/index.ts';
import { spellOperation, sameBallot, type Entry, type Vote, type Ballot } from '../../consensus/index.ts';
import type { Violation, AnyEventRecord, AnyProtocol, AnySimNode, AnyWorld } from '../sim/types.ts';
import { isConfiguredWitness } from '../sim/config/quorums.ts';
import { holdsLease, nodeStateReaderOf, type MembershipStatus, type NodeStateReader } from '../sim/protocol/reader.ts';
import { syncedVotes } from '../sim/cluster/disk.ts';
import { matchesEventCondition, type EventCondition } from './occurrences.ts';
import { matchesMessagePattern, type MessagePattern } from './message-pattern.ts';
import { NO_OP_KEYWORD } from '../syntax/token-reader.ts';
import type { ChosenValueLookup } from '../sim/invariant-checks.ts';
import { isUnsafeConfig } from '../sim/config/config.ts';

export {
  formatCondition,
  parseCondition,
  printCondition,
  formatConditionText,
  toDefaultCondition,
  asDefaultCondition,
} from './condition-syntax.ts';

/** The nodes that must satisfy a condition: any live node, all live nodes, or a specific node. */
export type ConditionNodeSelector = 'somewhere' | 'everywhere' | NodeId;

/** Required slot content: a printed command (`x=4`), alone or in a batch, or `NO_OP_KEYWORD`. Null matches any entry. */
interface ContentFilter {
  readonly content: string | null;
}

export type ScenarioCondition =
  | { readonly kind: 'leader'; readonly node: NodeId | null; readonly ballot: Ballot | null }
  | { readonly kind: 'no-leader' }
  | { readonly kind: 'candidate'; readonly node: NodeId | null }
  | { readonly kind: 'promised'; readonly ballot: Ballot; readonly where: ConditionNodeSelector }
  /** A node has voted in the slot. `synced` requires the vote to be on disk. A null `ballot` matches any ballot. */
  | (ContentFilter & {
      readonly kind: 'voted';
      readonly slot: Slot;
      readonly where: ConditionNodeSelector;
      readonly synced: boolean;
      readonly ballot: Ballot | null;
    })
  /** The node's whole log has exactly these terms (ballot rounds), starting at slot 1. */
  | { readonly kind: 'log'; readonly terms: readonly number[]; readonly where: ConditionNodeSelector }
  /** A node knows that the slot is chosen. */
  | (ContentFilter & { readonly kind: 'chosen'; readonly slot: Slot; readonly where: ConditionNodeSelector })
  /** The votes on disk make the slot chosen, even if no node knows it. */
  | (ContentFilter & { readonly kind: 'chosen-in-fact'; readonly slot: Slot })
  | { readonly kind: 'applied'; readonly slot: Slot; readonly where: ConditionNodeSelector }
  | { readonly kind: 'no-op'; readonly slot: Slot }
  | { readonly kind: 'gap'; readonly slot: Slot | null; readonly where: ConditionNodeSelector }
  /** A leader has proposed at least this many slots that it does not yet know to be chosen. */
  | { readonly kind: 'open'; readonly slots: number }
  | { readonly kind: 'in-flight'; readonly count: number; readonly pattern: MessagePattern }
  | { readonly kind: 'unsynced'; readonly node: NodeId | null }
  | { readonly kind: 'all-synced'; readonly node: NodeId | null }
  /** The last row on the node's disk is torn. */
  | { readonly kind: 'torn'; readonly node: NodeId }
  | { readonly kind: 'status'; readonly node: NodeId; readonly status: AnySimNode['status'] }
  /** Clients have received at least `count` replies, or the reply to a specific operation. */
  | { readonly kind: 'acknowledged'; readonly count: number }
  | { readonly kind: 'acknowledged-operation'; readonly operation: string }
  | { readonly kind: 'unknown-outcome'; readonly client: Address | null }
  /** The node's newest durable checkpoint is at this index or later. */
  | { readonly kind: 'checkpoint'; readonly slot: Slot; readonly where: ConditionNodeSelector }
  /** The node's log prefix has been truncated up to this slot. */
  | { readonly kind: 'truncated'; readonly slot: Slot; readonly where: ConditionNodeSelector }
  /** The node's newest membership configuration has exactly these members and is in effect for the node's next slot. */
  | { readonly kind: 'governs'; readonly members: readonly NodeId[]; readonly where: ConditionNodeSelector }
  /** The node's own view of its membership: member of an active configuration, learner, or removed. */
  | { readonly kind: 'membership'; readonly node: NodeId; readonly is: MembershipStatus }
  /** The node holds a lease and may serve reads locally. */
  | { readonly kind: 'lease'; readonly node: NodeId | null }
  | { readonly kind: 'disk-is-full'; readonly node: NodeId }
  | { readonly kind: 'violation'; readonly invariant: string | null }
  /** At least this many events have been executed. */
  | { readonly kind: 'events'; readonly events: EventNumber }
  | { readonly kind: 'moment'; readonly moment: EventCondition }
  | { readonly kind: 'all'; readonly of: readonly ScenarioCondition[] }
  | { readonly kind: 'any'; readonly of: readonly ScenarioCondition[] };

/**
 * Evaluates the condition on the world right after the event `record`. If `record` is null, event-based conditions are false. `checks` must
 * have observed every event so far, or `in fact` conditions may be false.
 */
export function conditionHolds(
  c: ScenarioCondition,
  record: AnyEventRecord | null,
  world: AnyWorld,
  violation: Violation | null = null,
  checks: ChosenValueLookup | null = null,
): boolean {
  const reader = nodeStateReaderOf(world);
  switch (c.kind) {
    case 'leader':
      return liveNodes(world).some(
        (n) => isLeader(n) && (c.node ?? n.id) === n.id && (c.ballot === null || sameBallot(c.ballot, reader.ballot(n.node))),
      );
    case 'no-leader':
      return !liveNodes(world).some(isLeader);
    case 'events':
      return world.events >= c.events;
    case 'candidate':
      return liveNodes(world).some((n) => n.node.role === 'candidate' && (c.node ?? n.id) === n.id);
    case 'promised':
      return holdsInScope(world, c.where, (n) => sameBallot(reader.promised(n.node), c.ballot));
    case 'voted':
      return holdsInScope(world, c.where, (n) =>
        votesOf(reader, n, c.slot, c.synced).some((v) => matchesContent(v.entry, c) && sameBallot(v.ballot, c.ballot ?? v.ballot)),
      );
    case 'log':
      return holdsInScope(
        world,
        c.where,
        ({ node }) => node.log.last() === c.terms.length && c.terms.every((term, i) => reader.vote(node, i + 1)?.ballot.round === term),
      );
    case 'chosen':
      return holdsInScope(world, c.where, (n) => isKnownChosen(reader, n, c));
    case 'chosen-in-fact':
      return isChosenInFact(world, c, checks);
    case 'applied':
      return holdsInScope(world, c.where, (n) =>
        isConfiguredWitness(world.config, n.id) ? c.where === 'everywhere' : n.node.appliedIndex >= c.slot,
      );
    case 'no-op':
      return liveNodes(world).some((n) => reader.chosen(n.node, c.slot)?.type === 'noop');
    case 'gap':
      return holdsInScope(world, c.where, (n) => hasGap(reader, n, c.slot));
    case 'open':
      return liveNodes(world).some((n) => reader.openSlotCount(n.node) >= c.slots);
    case 'in-flight':
      return world.flights().filter((f) => matchesMessagePattern(c.pattern, f)).length >= c.count;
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
      return world.sessions.some((s) => s.last !== null && `${spellOperation(s.last.operation)} `.startsWith(`${c.operation} `));
    case 'unknown-outcome':
      return world.sessions.some((s) => s.state === 'unknown' && (c.client ?? s.client) === s.client);
    case 'checkpoint':
      return holdsInScope(world, c.where, (n) => (reader.checkpoint(n.node)?.index ?? 0) >= c.slot);
    case 'truncated':
      return holdsInScope(world, c.where, (n) => n.node.log.floor >= c.slot);
    case 'governs':
      return holdsInScope(world, c.where, (n) => sameNodes(reader.members(n.node), c.members));
    case 'membership':
      return liveNodes(world).some((n) => n.id === c.node && reader.membership(n.node) === c.is);
    case 'lease':
      return liveNodes(world).some((n) => (c.node ?? n.id) === n.id && holdsLease(world, n));
    case 'disk-is-full':
      return world.nodes.some((n) => n.id === c.node && n.disk.full);
    case 'violation':
      return violation !== null && (c.invariant ?? violation.invariant) === violation.invariant;
    case 'moment':
      return record !== null && matchesEventCondition(c.moment, reader.common(record));
    case 'all':
      return c.of.every((part) => conditionHolds(part, record, world, violation, checks));
    case 'any':
      return c.of.some((part) => conditionHolds(part, record, world, violation, checks));
    default:
      return assertNever(c);
  }
}

const liveNodes = (world: AnyWorld): readonly AnySimNode[] => world.nodes.filter((n) => n.status === 'up' || n.status === 'paused');
const sameNodes = (a: readonly NodeId[], b: readonly NodeId[]): boolean => a.length === b.length && a.every((id) => b.includes(id));
const isLeader = (n: AnySimNode): boolean => n.node.role === 'leader';

function holdsInScope(world: AnyWorld, where: ConditionNodeSelector, predicate: (n: AnySimNode) => boolean): boolean {
  const nodes = liveNodes(world);
  if (where === 'somewhere') return nodes.some(predicate);
  return where === 'everywhere' ? nodes.length > 0 && nodes.every(predicate) : nodes.some((n) => n.id === where && predicate(n));
}

function votesOf(reader: NodeStateReader<AnyProtocol>, n: AnySimNode, slot: Slot, synced: boolean): readonly Vote[] {
  if (synced) return syncedVotes(n.disk, slot, reader);
  const vote = reader.vote(n.node, slot);
  return vote === undefined ? [] : [vote];
}

// Slots covered by a checkpoint are chosen, but their content is no longer known.
function isKnownChosen(reader: NodeStateReader<AnyProtocol>, { node }: AnySimNode, c: ContentFilter & { readonly slot: Slot }): boolean {
  const entry = reader.chosen(node, c.slot);
  return entry === undefined ? c.content === null && c.slot <= node.commitIndex : matchesContent(entry, c);
}

function isChosenInFact(world: AnyWorld, c: ContentFilter & { readonly slot: Slot }, checks: ChosenValueLookup | null): boolean {
  const reader = nodeStateReaderOf(world);
  const chosen = reader.findChosen(world, c.slot, checks);
  if (chosen !== null) return matchesContent(chosen.entry, c);
  if (c.content !== null || isUnsafeConfig(world.config)) return false;
  // A checkpoint covers only chosen slots, but their content is no longer known.
  return world.nodes.some((n) => (reader.checkpoint(n.node)?.index ?? 0) >= c.slot);
}

function matchesContent(entry: Entry, { content }: ContentFilter): boolean {
  if (content === null) return true;
  if (entry.type === 'commands') return entry.commands.some((c) => spellOperation(c.operation) === content);
  return entry.type === 'noop' && content === NO_OP_KEYWORD;
}

// The condition looks for a gap among the entries that the node knows to be chosen, and ignores its votes.
function hasGap(reader: NodeStateReader<AnyProtocol>, n: AnySimNode, slot: Slot | null): boolean {
  const { log, commitIndex } = n.node;
  const first = slot ?? commitIndex + 1;
  if (first <= commitIndex || reader.chosen(n.node, first) !== undefined) return false;
  for (let above = first + 1; above <= log.last(); above++) if (reader.chosen(n.node, above) !== undefined) return true;
  return false;
}
