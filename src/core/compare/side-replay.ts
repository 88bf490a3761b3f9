// One side of a comparison. It executes its run once, and keeps what the stops need: keyframes, the time of each event, the user's commands
// and the lost messages.
import { partitionPoint, USER_CLIENT_ID, type EventNumber, type Micros } from '../../base/index.ts';
import { isSameCommand, type Command, type OperationResult } from '../../consensus/index.ts';
import { Moment } from '../history/moment.ts';
import { listEndedMessages, listNewCommands } from '../sim/event-facts.ts';
import { isHeartbeat, type AnyEventRecord, type AnyInFlightMessage, type InputJournalEntry, type WorldConfig } from '../sim/index.ts';
import { waitsForUser } from '../steps/stays-idle.ts';
import type { StepSource } from '../steps/step-index.ts';
import type { FlattenedRun } from '../trace/exports/replay-events.ts';

const MIN_KEYFRAME_INTERVAL = 1024;
/** Past this number, every second keyframe is dropped. */
const MAX_KEYFRAMES = 256;
const EVENTS_PER_YIELD = 512;

export interface UserCommand extends Command {
  /** The first state that has the command. */
  readonly event: EventNumber;
  readonly since: Micros;
  readonly reply: {
    readonly event: EventNumber;
    readonly result: OperationResult;
    readonly micros: Micros;
    readonly retries: number;
  } | null;
}

interface LostMessage {
  /** The first state without the message. */
  readonly event: EventNumber;
  readonly flight: AnyInFlightMessage;
}

/** Returns the number of events of a run, including those up to its last pending input. */
export const plannedEventsOf = ({ events, journal }: FlattenedRun): EventNumber => Math.max(events, (journal.at(-1)?.event ?? -1) + 1);

export class SideReplay implements StepSource {
  readonly journal: readonly InputJournalEntry[];
  readonly scenarioInputCount?: number;
  /** Set once no further event can follow: the cluster waits for the user, or the next event throws. */
  ending: 'idle' | 'error' | null = null;
  /** The state after the last executed event. It is unusable after an error. */
  private tip: Moment;
  /** `times[n]` is the virtual time of the state after `n` events. */
  private times: Micros[] = [0];
  private keyframes: Moment[];
  private keyframeInterval = MIN_KEYFRAME_INTERVAL;
  /** The state that was requested last, because the next request is usually just after it. */
  private latest: Moment;
  private commands: UserCommand[] = [];
  private losses: LostMessage[] = [];

  constructor(run: FlattenedRun) {
    this.journal = run.journal;
    if (run.scenarioInputCount !== undefined) this.scenarioInputCount = run.scenarioInputCount;
    this.tip = Moment.first(run.header);
    // A violation does not end a side. The input `go-on` would have the same effect, but would shift the later event numbers.
    this.tip.wentOn = true;
    this.latest = this.tip.clone();
    this.keyframes = [this.latest];
  }

  get events(): EventNumber {
    return this.times.length - 1;
  }

  get config(): WorldConfig {
    return this.tip.world.config;
  }

  /** Takes over the events that `other` has executed. Both runs must be the same up to there. */
  copyPast(other: SideReplay): void {
    this.tip = other.ending === 'error' ? other.momentAt(other.events) : other.tip.clone();
    this.times = [...other.times];
    this.keyframes = [...other.keyframes];
    this.keyframeInterval = other.keyframeInterval;
    this.commands = [...other.commands];
    this.losses = [...other.losses];
  }

  /** Executes events until there are `events` of them, or the next one is later than `at`. Returns false if `events` was the limit. */
  *advance(events: EventNumber, at: Micros = Infinity): Generator<void, boolean> {
    while (this.ending === null && (this.tip.nextAt(this.journal) ?? 0) <= at) {
      if (this.events >= events) return false;
      this.executeEvent();
      if (this.events % EVENTS_PER_YIELD === 0) yield;
    }
    return true;
  }

  timeOf(event: EventNumber): Micros {
    return this.times[event]!;
  }

  /** Returns the last state at or before a virtual time, or -1 for a time before the start. */
  lastEventAt(at: Micros): EventNumber {
    return partitionPoint(this.times.length, (event) => this.times[event]! <= at) - 1;
  }

  momentAt(wanted: EventNumber): Moment {
    const event = Math.min(wanted, this.events);
    const keyframe = this.keyframes[Math.floor(event / this.keyframeInterval)]!;
    const moment = (this.latest.event <= event && this.latest.event > keyframe.event ? this.latest : keyframe).clone();
    while (moment.event < event) moment.step(this.journal);
    this.latest = moment;
    return moment.clone();
  }

  keyframeStateAt(event: EventNumber): Moment | undefined {
    return event % this.keyframeInterval === 0 ? this.keyframes[event / this.keyframeInterval] : undefined;
  }

  /** Returns the user's commands as they stand after `event` events, oldest first. */
  listCommands(event: EventNumber): UserCommand[] {
    return this.commands
      .filter((command) => command.event <= event)
      .map((command) => (command.reply !== null && command.reply.event > event ? { ...command, reply: null } : command));
  }

  /** Returns the messages that are lost after the state `from`, up to the state `to`. */
  listLosses(from: EventNumber, to: EventNumber): AnyInFlightMessage[] {
    const countUpTo = (event: EventNumber): number => partitionPoint(this.losses.length, (i) => this.losses[i]!.event <= event);
    return this.losses.slice(countUpTo(from), countUpTo(to)).map(({ flight }) => flight);
  }

  private executeEvent(): void {
    const { tip, journal } = this;
    let record: AnyEventRecord | null;
    try {
      record = waitsForUser(tip, journal) ? null : tip.step(journal);
    } catch {
      this.ending = 'error';
      return;
    }
    if (record === null) {
      this.ending = 'idle';
      return;
    }
    this.times.push(tip.at);
    this.recordCommands(record);
    this.recordLosses(record);
    if (tip.event % this.keyframeInterval === 0 && this.keyframes.push(tip.clone()) > MAX_KEYFRAMES) {
      this.keyframes = this.keyframes.filter((_, i) => i % 2 === 0);
      this.keyframeInterval *= 2;
    }
  }

  private recordCommands(record: AnyEventRecord): void {
    const { event, at: since, world } = this.tip;
    for (const { client, session, sequence, operation } of listNewCommands(record))
      if (client === USER_CLIENT_ID) this.commands.push({ session, sequence, operation, event, since, reply: null });
    for (const note of record.worldNotes) {
      if (note.kind !== 'answered' || note.client !== USER_CLIENT_ID) continue;
      const index = this.commands.findLastIndex((command) => isSameCommand(command, note));
      const reply = { event, result: note.result, micros: note.afterMicros, retries: world.session(note.session)!.attempt - 1 };
      this.commands[index] = { ...this.commands[index]!, reply };
    }
  }

  // A message to a crashed node is left out, because the crash is the difference. A lost heartbeat counts only if the user has dropped it.
  private recordLosses(record: AnyEventRecord): void {
    const { happening } = record;
    if (happening.kind === 'deliver') return;
    if (happening.kind === 'lose' && happening.why !== 'hand' && (happening.why === 'down' || isHeartbeat(happening.flight.message)))
      return;
    for (const { flight } of listEndedMessages(record, [])) this.losses.push({ event: this.tip.event, flight });
  }
}
