// Decides what is chosen and when, from the records that reach the disks. It reads no decision of a node.
import type { EventNumber, NodeId, Slot } from '../../../src/base/units.ts';
import type { SlotVote } from '../../../src/core/claims/parts.ts';
import { isUnsafeConfig } from '../../../src/core/sim/index.ts';
import type { DiskRow } from '../../../src/core/sim/inputs.ts';
import type { AnyWorld } from '../../../src/core/sim/world.ts';
import type { Ballot } from '../../../src/consensus/ballot.ts';
import { ensure, range } from './ensure.ts';
import { knownEntryOf, memberListsOf, quorumSizeOf, syncedRecordsOf, termBallot, viewNode, voteOf, type NodeView } from './nodes.ts';

/** The event number of whatever the disks held when the run began. */
export const BEFORE_START = -1;

/** One entry in one slot and ballot. */
export interface Proposal extends SlotVote {
  /** The event in which a node first wrote it. */
  readonly proposedIn: EventNumber;
  /** The event in which each node's vote became durable. A Raft server counts only if it wrote the entry in the entry's own term. */
  readonly syncedIn: Map<NodeId, EventNumber>;
  chosenIn: EventNumber | null;
  /** Raft: the entry before this one in its leader's log. */
  readonly previous: Proposal | undefined;
  /** Raft: the member lists of each configuration that its leader has used since it appended the entry. */
  readonly configurations: (readonly (readonly NodeId[])[])[];
}

export function voteInRecord(record: DiskRow['record']): SlotVote | null {
  if (record.type === 'vote') return { slot: record.slot, ballot: record.ballot, entry: record.entry };
  return record.type === 'append' ? { slot: record.index, ballot: termBallot(record.term), entry: record.entry } : null;
}

const keyOf = ({ slot, ballot, entry }: SlotVote): string => `${slot} ${ballot.round} ${ballot.node} ${JSON.stringify(entry)}`;

/** Whether a Raft server's disk shows that it wrote the entry after it had left the entry's term. */
function isLateCopy(node: NodeView, { slot, ballot }: SlotVote): boolean {
  const records = syncedRecordsOf(node);
  const position = records.findLastIndex((record) => voteInRecord(record)?.slot === slot);
  return records.slice(0, position).some((record) => record.type === 'term' && record.term > ballot.round);
}

export class Choices {
  private readonly proposals = new Map<string, Proposal>();
  private readonly bySlot = new Map<Slot, Proposal[]>();
  /** Each node's votes that are written but not durable, by LSN. */
  private readonly unsynced = new Map<NodeId, Map<number, Proposal>>();
  /** Multi-Paxos: the initial and the chosen configurations. */
  private readonly configurations: { readonly from: Slot; readonly members: readonly NodeId[]; readonly since: EventNumber }[];
  private readonly world: AnyWorld;

  /** `world` is the state before the first event. It runs on while `observe` is called. */
  constructor(world: AnyWorld) {
    this.world = world;
    this.configurations = [{ from: 1, members: range(1, world.config.nodes), since: BEFORE_START }];
    if (world.header.disks !== undefined) for (const { id } of world.nodes) this.readInitialDisk(viewNode(world, id));
  }

  find(vote: SlotVote): Proposal | undefined {
    return this.proposals.get(keyOf(vote));
  }

  inSlot(slot: Slot): readonly Proposal[] {
    return this.bySlot.get(slot) ?? [];
  }

  all(): Proposal[] {
    return [...this.proposals.values()];
  }

  /** The proposals that are chosen in the slot after `events` events. Only a broken rule lets their entries differ. */
  chosen(slot: Slot, events: EventNumber): Proposal[] {
    return this.inSlot(slot).filter((p) => p.chosenIn !== null && p.chosenIn < events);
  }

  /** Multi-Paxos: the members that decide the slot, by the configurations that are chosen after `events` events. */
  membersFor(slot: Slot, events: EventNumber): readonly NodeId[] {
    const known = this.configurations.filter((c) => c.from <= slot && c.since < events);
    ensure(known.length > 0, `no configuration decides slot ${slot}`);
    return known.reduce((a, b) => (b.from >= a.from ? b : a)).members;
  }

  /** Takes note of the rows that the node wrote in this event, and of those that have become durable. */
  observe(id: NodeId, written: readonly DiskRow[], event: EventNumber): void {
    const unsynced = this.unsynced.get(id) ?? new Map<number, Proposal>();
    this.unsynced.set(id, unsynced);
    for (const { lsn, record } of written) {
      const vote = voteInRecord(record);
      if (vote === null) continue;
      const node = viewNode(this.world, id);
      // Nodes that reply before fsync can use a configuration that no quorum has on disk. It still decides the votes cast under it.
      if (isUnsafeConfig(this.world.config)) this.adoptConfigurations(node, event);
      const proposal = this.find(vote) ?? this.add(vote, node, event);
      if (node.raft === null || node.raft.term === vote.ballot.round) unsynced.set(lsn, proposal);
    }
    if (unsynced.size === 0) return;
    const { rows, durable } = this.world.node(id).disk;
    const oldest = Math.min(...unsynced.keys());
    let first = durable;
    while (first > 0 && rows.get(first - 1)!.lsn >= oldest) first--;
    // One sync can choose a configuration and a slot that it decides, so the older record counts first.
    for (let i = first; i < durable; i++) {
      const { lsn, flaw } = rows.get(i)!;
      const proposal = unsynced.get(lsn);
      if (proposal !== undefined && flaw === undefined) this.count(proposal, id, event);
    }
    const firstUnsynced = durable < rows.length ? rows.get(durable)!.lsn : Infinity;
    for (const lsn of unsynced.keys()) if (lsn < firstUnsynced) unsynced.delete(lsn);
  }

  private adoptConfigurations(node: NodeView, since: EventNumber): void {
    for (const { from, members } of node.paxos?.configurations ?? [])
      if (!this.configurations.some((known) => known.from === from)) this.configurations.push({ from, members, since });
  }

  private readInitialDisk(node: NodeView): void {
    this.adoptConfigurations(node, BEFORE_START);
    for (const slot of range(node.state.log.floor + 1, node.state.log.last())) {
      const vote = voteOf(node, slot);
      const known = knownEntryOf(node, slot);
      const proposalOf = (v: SlotVote): Proposal => this.find(v) ?? this.add(v, node, BEFORE_START);
      const proposal = vote && proposalOf({ slot, ...vote });
      if (proposal !== undefined && !isLateCopy(node, proposal)) this.count(proposal, node.id, BEFORE_START);
      const ballot: Ballot = vote?.ballot ?? termBallot(0);
      if (known !== undefined) this.choose(proposalOf({ slot, ballot, entry: known }), BEFORE_START);
    }
  }

  private add(vote: SlotVote, node: NodeView, event: EventNumber): Proposal {
    const before = node.raft === null ? undefined : voteOf(node, vote.slot - 1);
    const previous = before && this.find({ slot: vote.slot - 1, ...before });
    const lists = memberListsOf(node);
    const proposal: Proposal = { ...vote, proposedIn: event, syncedIn: new Map(), chosenIn: null, previous, configurations: [lists] };
    this.proposals.set(keyOf(vote), proposal);
    this.bySlot.set(vote.slot, [...this.inSlot(vote.slot), proposal]);
    if (vote.entry.type === 'configuration')
      for (let p = previous; p?.chosenIn === null && p.ballot.round === vote.ballot.round; p = p.previous) {
        p.configurations.push(lists);
        this.chooseIfQuorum(p, event);
      }
    return proposal;
  }

  private count(proposal: Proposal, voter: NodeId, event: EventNumber): void {
    if (!proposal.syncedIn.has(voter)) proposal.syncedIn.set(voter, event);
    this.chooseIfQuorum(proposal, event);
  }

  private chooseIfQuorum(proposal: Proposal, event: EventNumber): void {
    const { config } = this.world;
    const hasQuorum = (members: readonly NodeId[]): boolean =>
      members.filter((m) => proposal.syncedIn.has(m)).length >= quorumSizeOf(config, members.length, 'proposal');
    const configurations = config.protocol === 'raft' ? proposal.configurations : [[this.membersFor(proposal.slot, Infinity)]];
    if (configurations.some((lists) => lists.every(hasQuorum))) this.choose(proposal, event);
  }

  private choose(proposal: Proposal, event: EventNumber): void {
    for (let p: Proposal | undefined = proposal; p?.chosenIn === null; p = p.previous) {
      p.chosenIn = event;
      if (p.entry.type === 'configuration')
        this.configurations.push({ from: p.slot + p.entry.after, members: p.entry.members, since: event });
    }
  }
}
