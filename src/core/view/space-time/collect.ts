// Builds space-time diagram data while a time range is replayed. If there are too many messages to draw, keeps those nearest to the focus
// time and marks the range as truncated.
import { appendAt, isClient, type EventNumber, type Micros, type NodeId, type SessionId } from '../../../base/index.ts';
import { formatCommandId, formatEntry, type Ballot } from '../../../consensus/index.ts';
import type { ClientCommand } from '../../claims/parts.ts';
import type { Moment } from '../../history/moment.ts';
import { causingEventOf } from '../../narration/described-event.ts';
import { timelineMarkersOf } from '../../narration/timeline-markers.ts';
import {
  messageKindOf,
  nodeStateReaderOf,
  type AnyEventRecord,
  type AnyInFlightMessage,
  type AnySimNode,
  type AnyWorld,
  type NodeEvent,
} from '../../sim/index.ts';
import { operationValue } from '../../sim/messages/content.ts';
import { toBallotViewModel } from '../labels.ts';
import { toMessageAppearance } from '../project-flight.ts';
import { DiskSyncCollector } from './collect-disks.ts';
import {
  clipMessage,
  isSameNodeState,
  MAX_DIAGRAM_MESSAGES,
  type DiagramEvent,
  type DiagramMessage,
  type DiagramOperation,
  type LearnedSlot,
  type MessageOutcome,
  type NodeStateSpan,
  type SpaceTimeData,
} from './model.ts';
import { modeOf } from '../../sim/protocol/protocol-catalog.ts';
import type { Mode } from '../../sim/protocol/mode.ts';
import { listNewCommands } from '../../sim/event-facts.ts';

/** Maximum number of quorums whose responses are tracked. The oldest is evicted first. */
const MAX_TRACKED_QUORUMS = 2000;

/** Collects events with their causes. When a quorum chooses a slot or elects a leader, every counted response is a cause, not only the last. */
class DiagramEventCollector {
  readonly events: DiagramEvent[] = [];
  /** Events at which a response was counted toward a quorum, keyed by node, ballot and slot. */
  private readonly quorumReplyEvents = new Map<string, EventNumber[]>();

  /** Records an event, given the simulation state just after it. */
  add(record: AnyEventRecord, moment: Moment): void {
    const { number: event, at, actor, happening: h, notes } = nodeStateReaderOf(moment.world).common(record);
    const actorNotes = record.noteActors === null ? notes : [];
    this.count(actorNotes, record);
    const learned = learnedOf(actorNotes, modeOf(moment.world.config));
    const marks = collectMarkers(record, moment);
    const roleNote = actorNotes.findLast((n) => n.kind === 'campaigned' || n.kind === 'elected');
    const ballot = roleNote && toBallotViewModel(roleNote.ballot);
    const command = commandAt(record);
    const quiet = learned.length === 0 && marks.length === 0 && roleNote === undefined;
    this.events.push({
      event,
      at,
      actor,
      kind: h.kind,
      because: this.listCauses(record, actorNotes),
      ...((h.kind === 'deliver' || h.kind === 'lose') && h.flight.from !== h.flight.to ? { flight: h.flight.id } : {}),
      ...(quiet && isRoutine(record) ? { faint: true } : {}),
      ...(learned.length === 0 ? {} : { learned }),
      ...(marks.length === 0 ? {} : { marks }),
      ...(ballot && { becomes: roleNote.kind === 'elected' ? 'leader' : 'candidate', ballot }),
      ...(command === '' ? {} : { command }),
    });
  }

  private count(notes: readonly NodeEvent[], { number, actor }: AnyEventRecord): void {
    for (const n of notes) {
      if (n.kind !== 'count') continue;
      appendAt(this.quorumReplyEvents, quorumKey(actor, n.ballot, n.slot ?? 0), number);
      if (this.quorumReplyEvents.size > MAX_TRACKED_QUORUMS) this.quorumReplyEvents.delete(this.quorumReplyEvents.keys().next().value!);
    }
  }

  private listCauses(record: AnyEventRecord, notes: readonly NodeEvent[]): EventNumber[] {
    const cause = causingEventOf(record);
    const found = new Set<EventNumber>(cause === null ? [] : [cause]);
    for (const n of notes) {
      if (!(n.kind === 'elected' || (n.kind === 'chosen' && n.how === 'quorum')) || n.ballot === null) continue;
      const slot = n.kind === 'elected' ? 0 : n.slot;
      for (const e of this.quorumReplyEvents.get(quorumKey(record.actor, n.ballot, slot)) ?? []) if (e !== record.number) found.add(e);
    }
    return [...found];
  }
}

const quorumKey = (actor: number, ballot: Ballot, slot: number): string => `${actor} ${ballot.round}.${ballot.node} ${slot}`;

function learnedOf(notes: readonly NodeEvent[], { hasLog }: Mode): LearnedSlot[] {
  const found = new Map<number, LearnedSlot>();
  for (const n of notes) {
    if (n.kind === 'chosen')
      found.set(n.slot, {
        slot: n.slot,
        ballot: n.ballot && toBallotViewModel(n.ballot),
        applied: false,
        noop: n.entry.type === 'noop',
        ...(!hasLog && { value: formatEntry(n.entry) }),
      });
    if (n.kind === 'apply')
      found.set(n.slot, { slot: n.slot, ballot: found.get(n.slot)?.ballot ?? null, applied: true, noop: n.entry.type === 'noop' });
  }
  return [...found.values()];
}

function collectMarkers(record: AnyEventRecord, { world, violation }: Moment): NonNullable<DiagramEvent['marks']> {
  const marks = timelineMarkersOf(record, world).map(({ kind, text }) => ({ kind, text }));
  if (violation !== null && violation.event === record.number)
    marks.unshift({ kind: 'violation', text: `Invariant violated: ${violation.says}` });
  return marks;
}

function isRoutine({ happening: h, worldNotes }: AnyEventRecord): boolean {
  if (h.kind === 'timer' || h.kind === 'group') return true;
  if (h.kind !== 'deliver' && h.kind !== 'lose') return false;
  if (worldNotes.some((n) => n.kind === 'sync-begins')) return false;
  const kind = messageKindOf(h.flight.message);
  return kind === 'heartbeat' || kind === 'lease';
}

function commandAt({ happening: h, worldNotes }: AnyEventRecord): string {
  if ((h.kind === 'deliver' || h.kind === 'lose') && 'session' in h.flight.message)
    return formatCommandId(h.flight.message.session, h.flight.message.sequence);
  const clientNote = worldNotes.find((n) => n.kind === 'invoke' || n.kind === 'answered');
  return clientNote === undefined ? '' : formatCommandId(clientNote.session, clientNote.sequence);
}

/** When the diagram is truncated, the fraction of retained messages that were sent before `focusTime`. */
const SHARE_BEFORE = 0.6;

const END_BY_LOSS_REASON = { loss: 'lost', cut: 'cut', 'standing-loss': 'standing-loss', down: 'down', hand: 'dropped' } as const;

/** Accumulates the diagram data for one time range. Mutable; do not share. */
export class SpaceTimeCollector {
  private readonly start: Pick<SpaceTimeData, 'first' | 'from' | 'heartbeats'>;
  private readonly disks: DiskSyncCollector;
  private readonly events = new DiagramEventCollector();
  /** By ID, in send order. */
  private readonly messages = new Map<number, DiagramMessage>();
  private readonly openSpans = new Map<NodeId, NodeStateSpan>();
  private readonly closedSpans: NodeStateSpan[] = [];
  private readonly openOperations = new Map<SessionId, DiagramOperation>();
  private readonly answeredOperations: DiagramOperation[] = [];

  /** Takes the simulation state at the start of the time range. */
  constructor({ world, event }: Moment, heartbeats: boolean) {
    this.start = { first: event, from: world.now, heartbeats };
    this.disks = new DiskSyncCollector(world);
    for (const flight of world.flights()) this.startMessage(flight, world);
    for (const node of world.nodes) this.observeNode(world, node, world.now);
    for (const { id: session, client, sequence, operation, since } of world.sessions)
      if (operation !== null) this.startOperation({ client, session, sequence, operation }, since);
  }

  /** Records an event, given the simulation state just after it. */
  add(record: AnyEventRecord, moment: Moment): void {
    const { at, actor, happening: h, sent, worldNotes, noteActors } = record;
    const { world } = moment;
    if (h.kind === 'deliver') this.endMessage(h.flight.id, record, 'arrived');
    if (h.kind === 'lose') this.endMessage(h.flight.id, record, END_BY_LOSS_REASON[h.why]);
    if (h.kind === 'input' && h.input.kind === 'power-failure')
      for (const id of this.messages.keys()) this.endMessage(id, record, 'dropped');
    for (const note of worldNotes) {
      if (note.kind === 'dropped') this.endMessage(note.flight.id, record, 'dropped');
      if (note.kind === 'answered') this.endOperation(note.session, record);
    }
    for (const command of listNewCommands(record)) this.startOperation(command, at);
    for (const flight of sent) this.startMessage(flight, world);
    for (const node of world.nodes) if (node.id === actor || h.kind === 'input' || noteActors !== null) this.observeNode(world, node, at);
    this.disks.add(record);
    this.events.add(record, moment);
  }

  /**
   * Takes the simulation state after the last event. `to` is the end of the range. If the data must be truncated, messages nearest to
   * `focusTime` are kept.
   */
  finish({ world, event }: Moment, to: Micros, focusTime: Micros, leftOut: SpaceTimeData['leftOut']): SpaceTimeData {
    const operations = [...this.answeredOperations, ...this.openOperations.values()];
    const events = this.events.events;
    // A heartbeat that has changed something is shown even if heartbeats are hidden.
    const effective = new Set<EventNumber | null>(events.flatMap((e) => (e.faint === true ? [] : e.event)));
    const flights = [...this.messages.values()].filter((f) => this.start.heartbeats || f.shape !== 'heartbeat' || effective.has(f.endedBy));
    const clients = new Set([...operations.map((o) => o.client), ...flights.flatMap((f) => [f.from, f.to].filter(isClient))]);
    const data: SpaceTimeData = {
      ...this.start,
      ...(!modeOf(world.config).hasLeader && { isLeaderless: true }),
      to,
      end: event,
      nodes: world.nodes.map((n) => n.id),
      clients: [...clients].sort((a, b) => a - b),
      flights,
      events,
      stretches: [...this.closedSpans, ...[...this.openSpans.values()].map((span) => ({ ...span, to }))],
      syncs: this.disks.finish(to),
      operations,
      leftOut,
    };
    return truncateDiagramData(data, focusTime, MAX_DIAGRAM_MESSAGES);
  }

  private startMessage(f: AnyInFlightMessage, world: AnyWorld): void {
    if (f.from === f.to) return; // Messages to self do not use the network.
    this.messages.set(f.id, { ...toMessageAppearance(world, f), endsAt: f.endsAt, end: 'under way', sentBy: f.sentBy, endedBy: null });
  }

  // A message queued for a busy processor or a paused node is delivered twice. Only the first delivery counts as its arrival.
  private endMessage(id: number, { at, number }: AnyEventRecord, end: MessageOutcome): void {
    const message = this.messages.get(id);
    if (message?.end !== 'under way') return;
    this.messages.set(id, { ...message, end, endsAt: at, endedBy: number, ...(end === 'arrived' && { arrivesAt: at }) });
  }

  private observeNode(world: AnyWorld, n: AnySimNode, at: Micros): void {
    const [before, after] = [this.openSpans.get(n.id), nodeSpanOf(world, n, at)];
    if (before !== undefined && isSameNodeState(before, after)) return;
    if (before !== undefined && before.from < at) this.closedSpans.push({ ...before, to: at });
    this.openSpans.set(n.id, after);
  }

  private startOperation({ client, session, sequence, operation }: ClientCommand, from: Micros): void {
    const [command, label] = [formatCommandId(session, sequence), operationValue(operation)];
    this.openOperations.set(session, { client, command, label, from, to: null, answeredBy: null });
  }

  private endOperation(session: SessionId, { at, number }: AnyEventRecord): void {
    const operation = this.openOperations.get(session);
    if (operation !== undefined) this.answeredOperations.push({ ...operation, to: at, answeredBy: number });
    this.openOperations.delete(session);
  }
}

/** Narrows the diagram's time range so that it contains at most `maxFlights` messages around `focusTime`. */
export function truncateDiagramData(s: SpaceTimeData, focusTime: Micros, maxFlights: number): SpaceTimeData {
  const { flights } = s;
  if (flights.length <= maxFlights) return s;
  const before = flights.findIndex((f) => f.sentAt > focusTime);
  const focusIndex = before === -1 ? flights.length : before;
  const start = Math.max(0, Math.min(focusIndex - Math.floor(maxFlights * SHARE_BEFORE), flights.length - maxFlights));
  const from = start === 0 ? s.from : flights[start - 1]!.sentAt + 1;
  const next = flights[start + maxFlights];
  const to = next === undefined ? s.to : Math.max(from, next.sentAt - 1);
  const events = s.events.filter((e) => e.at >= from && e.at <= to);
  return {
    ...s,
    from,
    to,
    first: events[0]?.event ?? s.first,
    end: events.length === 0 ? s.end : events.at(-1)!.event + 1,
    events,
    flights: flights.slice(start, start + maxFlights).map((f) => clipMessage(f, to)),
    stretches: s.stretches.filter((x) => x.to >= from && x.from <= to),
    syncs: s.syncs.filter((x) => x.endsAt >= from && x.writtenAt <= to),
    operations: s.operations.filter((o) => (o.to ?? to) >= from && o.from <= to),
    leftOut: { earlier: s.leftOut.earlier || start > 0, later: s.leftOut.later || next !== undefined },
  };
}

function nodeSpanOf(world: AnyWorld, n: AnySimNode, at: Micros): NodeStateSpan {
  const { node, status, id } = n;
  const base = { node: id, from: at, to: at, status };
  if (status === 'crashed') return { ...base, role: 'follower', leader: 0, ballot: null };
  const ballot = toBallotViewModel(nodeStateReaderOf(world).ballot(node));
  return { ...base, role: node.role, leader: node.leader, ballot };
}
