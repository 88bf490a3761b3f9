// The recent past that steps need and the state does not have: what became of each message, earlier roles, and what has been
// explained.
import type { Address, EventNumber, Micros, NodeId, Slot } from '../../base/index.ts';
import type { Ballot, Configuration } from '../../consensus/index.ts';
import type { LossReason, SlotEntry } from '../claims/parts.ts';
import {
  isHeartbeat,
  nodeStateReaderOf,
  type AnyProtocol,
  type EventRecord,
  type Flight,
  type InFlightMessageAction,
  type NodeEvent,
  type World,
} from '../sim/index.ts';
import type { IdeaName } from '../claims/ideas.ts';
import { isOfKind, type FollowUp, type Milestone, type Topic } from './memory-keys.ts';
import { RecordMap } from './record-map.ts';
import { isHandled } from '../sim/event-facts.ts';

/** A topic that repeats by itself, such as a resend on a lossy network, is new again after this many events without it. */
export const TOPIC_INTERVAL_EVENTS = 1024;

export interface FinishedMessage<P extends AnyProtocol> {
  readonly flight: Flight<P>;
  readonly event: EventNumber;
  readonly fate: 'handled' | 'refused' | 'lease' | 'lost';
  readonly lossReason?: LossReason;
  /** The receiver's ballot, if it handled the message as a leader. */
  readonly leaderBallot?: Ballot;
}

/** Entries that a leader proposed in one event, and that the steps follow until they are applied. */
export interface FollowedProposal {
  readonly leader: NodeId;
  readonly ballot: Ballot;
  readonly entries: readonly SlotEntry[];
  /** Whether the first vote of a follower is still to be shown. */
  showsVote: boolean;
  isLearned: boolean;
  /** When the leader has counted a quorum for which slot, as far as no step has reported that. */
  readonly choices: { readonly slot: Slot; readonly event: EventNumber }[];
}

/** A message's wait for its sender's fsync. It begins in `event`. */
interface SyncWait {
  readonly event: EventNumber;
  readonly from: Micros;
  until: Micros | null;
}

interface CheckpointInstall {
  readonly from: NodeId;
  readonly slot: Slot;
  readonly event: EventNumber;
  savedAt: Micros | null;
}

interface IsolatedCampaign {
  readonly event: EventNumber;
  readonly ballot: Ballot;
  /** The nodes whose messages could not reach the candidate. */
  readonly cutFrom: readonly NodeId[];
  /** Whether the node's own timer started it, so that a pre-vote could have come first. */
  readonly isTimeout: boolean;
}

/** What the steps have shown of one node's attempts to become the leader. */
export interface ElectionRecord {
  /** The event of the node's last pre-vote, if it had no step. */
  unshownPreVote: EventNumber | null;
  /** Whether a step has shown a refusal of the node's last pre-vote. */
  wasPreVoteRefused: boolean;
  /** The event in which a lease kept the node from campaigning, until a step reports the node's next attempt. */
  blockedByLease: EventNumber | null;
  /** The ballots of the campaigns that had a step. */
  readonly shownBallots: Ballot[];
  /** The last campaign that the node began without a quorum in reach, until any node is elected in that ballot or a higher one. */
  isolatedCampaign: IsolatedCampaign | null;
  /** The ballot of a campaign that had a step, while its requests wait for fsync. */
  unsentBallot: Ballot | null;
  /** Whether the next refusal gets a step. The step of a pre-vote or a campaign sets this. */
  showsRefusal: boolean;
  /** Whether a step has shown the current campaign, and none has shown its end. */
  showsOutcome: boolean;
  /** The ballot in which the node has counted a promise for an earlier ballot, which only a rule switch allows. */
  ballotWithOldPromise: Ballot | null;
  /** For each rival, the event in which its ballot ended a campaign of this node. */
  readonly displacedBy: Map<NodeId, EventNumber>;
  /** Whether the node has stepped down for lack of a quorum, and follows no other leader yet. */
  awaitsSuccessor: boolean;
}

const makeElectionRecord = (): ElectionRecord => ({
  unshownPreVote: null,
  wasPreVoteRefused: false,
  blockedByLease: null,
  shownBallots: [],
  isolatedCampaign: null,
  unsentBallot: null,
  showsRefusal: false,
  showsOutcome: false,
  ballotWithOldPromise: null,
  displacedBy: new Map(),
  awaitsSuccessor: false,
});

export class StepMemory<P extends AnyProtocol> {
  /** Oldest first, without heartbeats. */
  readonly messages: FinishedMessage<P>[] = [];
  /** Sorted by their first slot. */
  readonly configurations: Configuration[];
  followedProposals: FollowedProposal[] = [];
  /** The messages in flight whose delivery the user has changed, by ID. */
  readonly changedDeliveries = new Map<number, InFlightMessageAction['kind']>();
  /** Whether a step has reported that the last membership change is complete. */
  isChangeReported = false;
  /** Whether this event or an earlier one has violated an invariant. */
  isPastViolation = false;
  /**
   * The last event that discarded messages without a record, or -1: a power failure, or the crash of a busy or paused node for which
   * messages waited. `messages` can then lack later attempts of earlier ones.
   */
  lastUnrecordedLoss: EventNumber = -1;
  /** The last checkpoint that each node has lost in a crash. */
  readonly lostCheckpoints = new Map<NodeId, { readonly slot: Slot; readonly event: EventNumber }>();
  /** The last checkpoint that each node has installed, and the time at which the node had finished saving it. */
  readonly installs = new Map<NodeId, CheckpointInstall>();
  /** The event of each node's last restart. */
  readonly restarts = new Map<NodeId, EventNumber>();
  /** The last message with a commit index that each node has handled, which can be a heartbeat. */
  readonly commitAnnouncements = new Map<NodeId, FinishedMessage<P>>();
  /** The last such message that each node has missed, unless it has handled one since. */
  readonly lostAnnouncements = new Map<NodeId, FinishedMessage<P>>();
  /** For each node that resumed behind the leader and has not caught up, the leader's applied index at that event. */
  readonly lagsAtResume = new Map<NodeId, { readonly slot: Slot; readonly event: EventNumber }>();
  /** Each node's role before the current event, with the ballot of a candidate or leader. */
  private readonly roles = new Map<NodeId, { readonly role: 'candidate' | 'leader'; readonly ballot: Ballot }>();
  private readonly checkpointsInProgress = new Map<NodeId, Slot | undefined>();
  /** For each node, the waits of its messages. A pause would lengthen the wait, so it clears the node's entry. */
  private readonly syncWaits = new Map<NodeId, WeakMap<P['message'], SyncWait>>();
  private readonly elections = new Map<NodeId, ElectionRecord>();
  private readonly topics = new RecordMap<Topic, EventNumber>();
  private readonly milestones = new RecordMap<Milestone, true>();
  private readonly ideas = new Set<IdeaName>();
  private readonly expectedFollowUps = new RecordMap<FollowUp, EventNumber>();
  /** The nodes whose inbox was not empty before this event, or for which a message waited during a pause. */
  private readonly busyNodes = new Set<NodeId>();
  private readonly world: World<P>;

  /** `world` must be the object on which the later events are executed. */
  constructor(world: World<P>, configurations: readonly Configuration[]) {
    this.world = world;
    this.configurations = [...configurations];
    for (const { id } of world.nodes) this.rereadNode(id);
    this.rereadInboxes();
  }

  /** Call for every event, before its steps are found. `events` are those of the acting node. */
  observe(record: EventRecord<P>, events: readonly NodeEvent[]): void {
    const { number: event, actor, happening, worldNotes } = record;
    // The consequences of an input are explained even if the same topic came up just before.
    if (happening.kind === 'input' && happening.input.kind === 'command')
      this.forgetTopics(isOfKind('resend', 'gap', 'lease-wait', 'rejection'));
    else if (happening.kind === 'input') this.topics.clear();
    if (events.some(({ kind }) => kind === 'recovered')) this.restarts.set(actor, event);
    if (happening.kind === 'input' && happening.input.kind === 'power-failure') {
      this.lastUnrecordedLoss = event;
      for (const { id } of this.world.nodes) this.restarts.set(id, event);
    }
    if (happening.kind === 'input' && happening.input.kind === 'pause') this.syncWaits.delete(happening.input.node);
    if (happening.kind === 'sync')
      for (const wait of record.sent.flatMap((flight) => this.syncWaitOf(flight) ?? [])) wait.until = record.at;
    if (record.held > 0 && record.noteActors === null) this.addSyncWaits(record);
    const stops = worldNotes.some((n) => n.kind === 'disk-full');
    const isIgnored = happening.kind === 'deliver' && this.isStopped(actor) && !stops;
    // A message to a stopped node has no effect, whatever else happens to it.
    if (happening.kind === 'lose' || isIgnored) {
      const lossReason = happening.kind === 'lose' && !this.isStopped(happening.flight.to) ? happening.why : 'down';
      this.addMessage({ flight: happening.flight, event, fate: 'lost', lossReason });
    } else if (happening.kind === 'deliver' && isHandled(record)) {
      // A node that stops on a full disk sends no refusal.
      const refusal = stops ? undefined : events.find((e) => e.kind === 'rejected' || e.kind === 'lease-refused');
      const fate = refusal === undefined ? 'handled' : refusal.kind === 'rejected' ? 'refused' : 'lease';
      const before = this.roleBefore(actor);
      this.addMessage({ flight: happening.flight, event, fate, ...(before?.role === 'leader' && { leaderBallot: before.ballot }) });
    }
    for (const n of worldNotes) {
      if (n.kind === 'deferred' && happening.kind === 'deliver') this.expect({ kind: 'queued-message', messageId: happening.flight.id });
      if (n.kind === 'crashed' && this.busyNodes.has(n.node)) this.lastUnrecordedLoss = event;
      if (n.kind === 'dropped')
        this.addMessage({ flight: n.flight, event, fate: 'lost', lossReason: this.isStopped(n.flight.to) ? 'down' : 'hand' });
    }
    for (const e of events)
      if (e.kind === 'configured' && this.configurations.every((known) => known.from < e.from)) this.configurations.push(e);
  }

  /** Call for every event, after its steps are found. */
  finishEvent({ actor, happening, notes, worldNotes }: EventRecord<P>): void {
    if (this.busyNodes.size > 0 || worldNotes.some((n) => n.kind === 'busy' || n.kind === 'deferred')) this.rereadInboxes();
    if (happening.kind === 'input') for (const { id } of this.world.nodes) this.rereadNode(id);
    else if (notes.length > 0 || this.roles.has(actor) || this.checkpointInProgressBefore(actor) !== undefined) this.rereadNode(actor);
  }

  roleBefore(node: NodeId): { readonly role: 'candidate' | 'leader'; readonly ballot: Ballot } | undefined {
    return this.roles.get(node);
  }

  /** Returns the slot of the checkpoint that the node was taking before the current event. */
  checkpointInProgressBefore(node: NodeId): Slot | undefined {
    return this.checkpointsInProgress.get(node);
  }

  syncWaitOf({ from, message }: Flight<P>): SyncWait | undefined {
    return this.syncWaits.get(from)?.get(message);
  }

  electionOf(node: NodeId): ElectionRecord {
    if (!this.elections.has(node)) this.elections.set(node, makeElectionRecord());
    return this.elections.get(node)!;
  }

  /** Marks the topic as current. Returns whether it was not. */
  takeTopic(topic: Topic): boolean {
    const { events } = this.world;
    return events - (this.topics.swap(topic, events) ?? -Infinity) >= TOPIC_INTERVAL_EVENTS;
  }

  forgetTopics(matches: (topic: Topic) => boolean): void {
    this.topics.deleteWhere(matches);
  }

  /** Marks the milestone as reached. Returns whether it was not. */
  takeMilestone(milestone: Milestone): boolean {
    return this.milestones.swap(milestone, true) === undefined;
  }

  /** Marks the idea as explained. Returns whether it was not. */
  takeIdea(name: IdeaName): boolean {
    const isNew = !this.ideas.has(name);
    this.ideas.add(name);
    return isNew;
  }

  /** Leaves an idea that was taken for a later step. */
  returnIdea(name: IdeaName): void {
    this.ideas.delete(name);
  }

  /** Announces a follow-up to the current step, such as the reply to a request. */
  expect(followUp: FollowUp): void {
    this.expectedFollowUps.swap(followUp, this.world.events - 1);
  }

  /** Removes an announced follow-up. Returns the event that announced it, or null if there is none. */
  takeExpected(followUp: FollowUp): EventNumber | null {
    return this.expectedFollowUps.take(followUp) ?? null;
  }

  private isStopped(address: Address): boolean {
    const status = this.world.nodes[address - 1]?.status;
    return status === 'crashed' || status === 'damaged';
  }

  private addSyncWaits({ actor, number: event, at }: EventRecord<P>): void {
    const waits = this.syncWaits.get(actor) ?? new WeakMap<P['message'], SyncWait>();
    this.syncWaits.set(actor, waits);
    for (const { message } of this.world.node(actor).disk.held.at(-1)?.sends ?? []) waits.set(message, { event, from: at, until: null });
  }

  private addMessage(message: FinishedMessage<P>): void {
    if (!isHeartbeat(message.flight.message)) this.messages.push(message);
    if (!('commitIndex' in message.flight.message)) return;
    const { to } = message.flight;
    if (message.fate === 'handled') this.commitAnnouncements.set(to, message);
    if (message.fate === 'lost') this.lostAnnouncements.set(to, message);
    else this.lostAnnouncements.delete(to);
  }

  private rereadInboxes(): void {
    this.busyNodes.clear();
    for (const { id, inbox, deferred } of this.world.nodes)
      if (inbox.length > 0 || deferred.some(({ what }) => what.kind === 'deliver')) this.busyNodes.add(id);
  }

  private rereadNode(id: NodeId): void {
    const { node } = this.world.node(id);
    const isStopped = this.isStopped(id);
    this.checkpointsInProgress.set(id, isStopped ? undefined : node.taking?.index);
    if (node.role === 'follower' || isStopped) this.roles.delete(id);
    else this.roles.set(id, { role: node.role, ballot: nodeStateReaderOf(this.world).ballot(node) });
  }
}
