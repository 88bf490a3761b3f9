// The recent past that step detection needs: finished messages, the proposals that are being followed, and the topics already explained.
import type { EventNumber } from '../../base/units.ts';
import type { EventRecord, Flight } from '../sim/events.ts';
import { isHeartbeat } from '../sim/messages/table.ts';
import type { AnyProtocol } from '../sim/protocol.ts';

/** A repeated topic, such as a resend on a lossy network, gets a step at most once in this many events. */
export const TOPIC_INTERVAL_EVENTS = 1024;
const MAX_MESSAGES = 512;

export interface FinishedMessage<P extends AnyProtocol> {
  readonly flight: Flight<P>;
  /** `down` means that the receiver was not running. */
  readonly fate: 'arrived' | 'lost' | 'down';
}

export class StepMemory<P extends AnyProtocol> {
  private finished: FinishedMessage<P>[] = [];
  private readonly explained = new Map<string, EventNumber>();
  private readonly expected = new Set<string>();
  private event: EventNumber = 0;

  /** Call for every event, before its steps are detected. */
  observe({ number, happening, worldNotes }: EventRecord<P>): void {
    this.event = number;
    // The consequences of an input are explained even if the same topic came up just before.
    if (happening.kind === 'input') this.explained.clear();
    if (happening.kind === 'lose') this.add(happening.flight, happening.why === 'down' ? 'down' : 'lost');
    else if (happening.kind === 'deliver' && !worldNotes.some((n) => n.kind === 'busy' || n.kind === 'deferred'))
      this.add(happening.flight, 'arrived');
    for (const note of worldNotes) if (note.kind === 'dropped') this.add(note.flight, 'lost');
  }

  private add(flight: Flight<P>, fate: FinishedMessage<P>['fate']): void {
    if (isHeartbeat(flight.message)) return;
    if (this.finished.push({ flight, fate }) >= 2 * MAX_MESSAGES) this.finished = this.finished.slice(MAX_MESSAGES);
  }

  /** Returns the recent messages with this fate that match, oldest first. Heartbeats are not kept. */
  messages(fate: FinishedMessage<P>['fate'], matches: (flight: Flight<P>) => boolean): Flight<P>[] {
    return this.finished.filter((m) => m.fate === fate && matches(m.flight)).map((m) => m.flight);
  }

  /** Returns true, and marks the topic as explained, unless it was explained recently. */
  isNewTopic(topic: string): boolean {
    if (this.event - (this.explained.get(topic) ?? -Infinity) < TOPIC_INTERVAL_EVENTS) return false;
    this.explained.set(topic, this.event);
    return true;
  }

  forgetTopic(topic: string): void {
    this.explained.delete(topic);
  }

  /** Announces a follow-up to the current step, such as the reply to a request. */
  expect(followUp: string): void {
    this.expected.add(followUp);
  }

  /** Returns true once for each announced follow-up. */
  wasExpected(followUp: string): boolean {
    return this.expected.delete(followUp);
  }
}
