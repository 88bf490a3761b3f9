// The checker's own record of a whole run: its events, messages, client commands and choices, and the state after any event.
import type { EventNumber, NodeId, Slot } from '../../../src/base/units.ts';
import type { ClientCommand, SlotEntry } from '../../../src/core/claims/parts.ts';
import { Moment } from '../../../src/core/history/moment.ts';
import type { AnyEventRecord, AnyInFlightMessage, Violation } from '../../../src/core/sim/events.ts';
import type { InputJournalEntry, RunHeader, SimulationInput } from '../../../src/core/sim/inputs.ts';
import type { AnyWorld } from '../../../src/core/sim/world.ts';
import type { CommandId, OperationResult } from '../../../src/consensus/entry.ts';
import { BEFORE_START, Choices, voteInRecord } from './choices.ts';
import { range } from './ensure.ts';
import { hasRole, knownEntryOf, summarize, viewNode, type NodeSummary } from './nodes.ts';
import { Executions } from './executions.ts';
import { RuleCodeError, type RuleFailure } from '../../../src/consensus/rule-code.ts';

export interface Message extends Pick<AnyInFlightMessage, 'id' | 'from' | 'to' | 'message' | 'fate' | 'copyOf'> {
  readonly sentIn: EventNumber;
  /** The first schedule, and one for each input that has changed it. */
  readonly schedules: Pick<AnyInFlightMessage, 'arrivesAt' | 'fate'>[];
  /** The event in which its receiver handles it, which can be later than its arrival. */
  handledIn: EventNumber | null;
  loss: { readonly event: EventNumber; readonly why: 'loss' | 'cut' | 'standing-loss' | 'down' | 'hand' } | null;
}

export interface RunEvent extends AnyEventRecord {
  /** The message that the actor handles, the timer that it handles, or the input that the simulator accepts. */
  readonly handled: Message | null;
  readonly timer: string | null;
  readonly input: SimulationInput | null;
  /** The messages that are new in this event. `sent` also has those that an input delays, holds or delivers. */
  readonly messages: readonly Message[];
  /** All nodes, by ID minus 1. */
  readonly before: readonly NodeSummary[];
  readonly after: readonly NodeSummary[];
  /** The entries that the actor, as the leader, now treats as chosen because of the replies that it has counted. */
  readonly decided: readonly SlotEntry[];
}

export interface CommandRecord extends ClientCommand {
  readonly requests: Message[];
  readonly timeouts: EventNumber[];
  answer: { readonly reply: Message; readonly result: OperationResult; readonly event: EventNumber } | null;
}

const KEPT_STATE_INTERVAL = 256;
const commandKey = ({ session, sequence }: CommandId): string => `${session} ${sequence}`;

export class RunRecord {
  readonly header: RunHeader;
  readonly journal: readonly InputJournalEntry[];
  readonly events: RunEvent[] = [];
  readonly messages = new Map<number, Message>();
  readonly commands = new Map<string, CommandRecord>();
  readonly choices: Choices;
  readonly executions = new Executions();
  readonly violation: Violation | null;
  /** The failure of rule code that has ended the run. */
  failure: RuleFailure | null = null;
  private readonly links = new Map<string, Message[]>();
  private readonly states = new Map<EventNumber, AnyWorld>();
  /** The slots in which each Multi-Paxos node had an open proposal after its last event. */
  private readonly openSlots = new Map<NodeId, readonly Slot[]>();

  /** Replays up to `maxEvents` events. Claims about what cannot happen are also checked against the events after them. */
  constructor(header: RunHeader, journal: readonly InputJournalEntry[], maxEvents: EventNumber) {
    this.header = header;
    this.journal = journal;
    const moment = Moment.first(header);
    const { world } = moment;
    this.choices = new Choices(world);
    let nodes: readonly NodeSummary[] = world.nodes.map(summarize);
    this.states.set(0, world.clone());
    for (const flight of world.flights())
      this.addMessage(flight, BEFORE_START).schedules.push({ arrivesAt: flight.arrivesAt, fate: flight.fate });
    while (moment.event < maxEvents && !moment.stops(journal)) {
      const record = this.step(moment);
      if (record === null) break;
      nodes = this.observe(record, world, nodes).after;
      if (world.events % KEPT_STATE_INTERVAL === 0) this.states.set(world.events, world.clone());
    }
    this.violation = moment.violation;
  }

  /** The world after `events` events. The caller must not change it. */
  stateAfter(events: EventNumber): AnyWorld {
    let start = events;
    while (!this.states.has(start)) start--;
    if (start === events) return this.states.get(start)!;
    const world = this.states.get(start)!.clone();
    for (const { happening, at } of this.events.slice(start, events))
      if (happening.kind === 'input') world.apply(happening.input, at);
      else world.step();
    this.states.set(events, world);
    return world;
  }

  /** All messages of the run on one link, in the order of sending. */
  link(from: number, to: number): readonly Message[] {
    return this.links.get(`${from} ${to}`) ?? [];
  }

  command(id: CommandId): CommandRecord | undefined {
    return this.commands.get(commandKey(id));
  }

  private step(moment: Moment): AnyEventRecord | null {
    try {
      return moment.step(this.journal);
    } catch (error) {
      if (!(error instanceof RuleCodeError)) throw error;
      this.failure = error.failure;
      return null;
    }
  }

  private observe(record: AnyEventRecord, world: AnyWorld, before: readonly NodeSummary[]): RunEvent {
    const { happening, worldNotes, number, actor } = record;
    const isPostponed = worldNotes.some((note) => note.kind === 'deferred' || note.kind === 'busy');
    const handled = happening.kind === 'deliver' && !isPostponed ? this.messages.get(happening.flight.id)! : null;
    const timer = happening.kind === 'timer' && !isPostponed ? happening.timer : null;
    const input = happening.kind === 'input' && !worldNotes.some((note) => note.kind === 'refused') ? happening.input : null;
    if (handled !== null) handled.handledIn = number;
    if (happening.kind === 'lose') this.messages.get(happening.flight.id)!.loss = { event: number, why: happening.why };
    if (input?.kind === 'drop') this.messages.get(input.flight)!.loss = { event: number, why: 'hand' };
    const messages = record.sent.filter((flight) => !this.messages.has(flight.id)).map((flight) => this.addMessage(flight, number));
    for (const { id, arrivesAt, fate } of record.sent) this.messages.get(id)!.schedules.push({ arrivesAt, fate });
    const after = world.nodes.map((n, i) => (n.id === actor || input !== null ? summarize(n) : before[i]!));
    const isNode = actor >= 1 && actor <= world.nodes.length;
    if (isNode) this.choices.observe(actor, record.written, number);
    this.executions.observe(record, world);
    const decided = isNode ? this.findDecided(record, world, before[actor - 1]) : [];
    const event = {
      ...record,
      handled,
      timer: input?.kind === 'election-timer' ? 'election' : timer,
      input,
      messages,
      before,
      after,
      decided,
    };
    this.events.push(event);
    this.observeClients(event);
    return event;
  }

  private addMessage({ id, from, to, message, fate, copyOf }: AnyInFlightMessage, sentIn: EventNumber): Message {
    const added: Message = {
      id,
      from,
      to,
      message,
      fate,
      ...(copyOf !== undefined && { copyOf }),
      sentIn,
      schedules: [],
      handledIn: null,
      loss: null,
    };
    this.messages.set(id, added);
    const link = this.links.get(`${from} ${to}`) ?? [];
    link.push(added);
    this.links.set(`${from} ${to}`, link);
    return added;
  }

  private findDecided({ actor, happening, written }: AnyEventRecord, world: AnyWorld, before: NodeSummary | undefined): SlotEntry[] {
    const node = viewNode(world, actor);
    const open = this.openSlots.get(actor) ?? [];
    this.openSlots.set(actor, [...(node.paxos?.leadership?.proposals.keys() ?? [])]);
    if (before === undefined || !hasRole(before, 'leader')) return [];
    const type = happening.kind === 'deliver' ? happening.flight.message.type : null;
    if (['CatchUpReply', 'InstallCheckpoint', 'Heartbeat', 'Accept', 'AppendEntries', 'InstallSnapshot'].includes(type ?? '')) return [];
    const slots = node.raft === null ? open : range(before.commitIndex + 1, node.commitIndex);
    return slots.flatMap((slot) => {
      // A checkpoint in the same event can already have replaced the entry.
      const own = (): SlotEntry | null | undefined =>
        written.map((row) => voteInRecord(row.record)).find((v) => v?.slot === slot) ??
        this.choices.inSlot(slot).findLast((p) => p.ballot.round <= before.ballot.round);
      const entry = knownEntryOf(node, slot) ?? (slot <= node.commitIndex ? own()?.entry : undefined);
      return entry === undefined ? [] : [{ slot, entry }];
    });
  }

  private observeClients({ messages, handled, happening, number }: RunEvent): void {
    for (const request of messages) {
      if (request.message.type !== 'Request') continue;
      const { session, sequence, operation } = request.message;
      const first = { client: request.from, session, sequence, operation, requests: [], timeouts: [], answer: null };
      const command: CommandRecord = this.command(request.message) ?? first;
      this.commands.set(commandKey(command), command);
      command.requests.push(request);
      if (happening.kind === 'client' && happening.what === 'timeout' && request.copyOf === undefined) command.timeouts.push(number);
    }
    if (handled?.message.type !== 'Reply') return;
    const command = this.command(handled.message);
    if (command !== undefined) command.answer ??= { reply: handled, result: handled.message.result, event: number };
  }
}
