// Exports a run in the Chrome Trace Event Format, for Perfetto and chrome://tracing. Each node, disk, client and session has a track. Syncs
// and requests are spans, messages are flow arrows, and notable events are instant events. Times are virtual microseconds.
import { isClient, formatAddress, type Address, type Micros, type NodeId, type SessionId } from '../../../base/index.ts';
import { formatOperation, formatSession } from '../../../consensus/index.ts';
import { isHeartbeat, type AnyEventRecord, type AnyInFlightMessage } from '../../sim/index.ts';
import type { ExportEvent, ExportWriter } from './replay-events.ts';
import { formatMessageLabel } from '../../sim/messages/label.ts';
import { isEventDeferred } from '../../sim/event-facts.ts';

interface TraceEvent extends Track {
  readonly name: string;
  readonly ph: 'M' | 'X' | 's' | 'f' | 'i' | 'n' | 'b' | 'e';
  readonly ts?: number;
  readonly [field: string]: unknown;
}

interface Track {
  readonly pid: number;
  readonly tid: number;
}

/** Process and track IDs must all be distinct, because Perfetto identifies a track by its number alone. */
const NODES_PID = 10_001;
const CLIENTS_PID = 10_002;
const DISK_TID_BASE = 1_000;
const WORLD: Track = { pid: NODES_PID, tid: NODES_PID };

const trackOf = (a: Address): Track => (a === 0 ? WORLD : { pid: isClient(a) ? CLIENTS_PID : NODES_PID, tid: a });
const diskOf = (n: NodeId): Track => ({ pid: NODES_PID, tid: DISK_TID_BASE + n });
const trackName = (tid: number): string => (tid > DISK_TID_BASE ? `${formatAddress(tid - DISK_TID_BASE)} disk` : formatAddress(tid));

/** Distinct trace timestamps (ticks) per microsecond. The span of a message lasts half a tick. */
const TICKS_PER_MICRO = 100;
const MESSAGE_MICROS = 0.005;

/** Writes a Chrome trace. The lines together form one JSON object. */
export class ChromeTraceWriter implements ExportWriter {
  private readonly named = new Set<number>();
  /** IDs of messages whose flow arrow has started. */
  private readonly inFlight = new Set<number>();
  /** Sessions that already have a track. `waiting` holds those with an outstanding request. */
  private readonly sessions = new Set<SessionId>();
  private readonly waiting = new Set<SessionId>();
  private last = -1;

  begin(): readonly string[] {
    const processes = [meta('process_name', WORLD, 'nodes'), meta('process_name', { pid: CLIENTS_PID, tid: CLIENTS_PID }, 'clients')];
    return ['{"displayTimeUnit":"ms","traceEvents":[', processes.map((e) => JSON.stringify(e)).join(',\n')];
  }

  *take(event: ExportEvent): Generator<string> {
    for (const e of this.eventsOf(event)) {
      if (e.tid !== e.pid && !this.named.has(e.tid)) {
        this.named.add(e.tid);
        yield `,${JSON.stringify(meta('thread_name', e, trackName(e.tid)))}`;
      }
      yield `,${JSON.stringify(e)}`;
    }
  }

  end(): readonly string[] {
    return [']}'];
  }

  private *eventsOf({ record, getDescription }: ExportEvent): Generator<TraceEvent> {
    const { happening: h, at, actor } = record;
    if (h.kind === 'sync' && h.rows > 0) {
      const args = { upTo: h.upTo, rows: h.rows };
      yield { name: 'sync', cat: 'disk', ph: 'X', ...diskOf(h.node), ts: h.began, dur: at - h.began, args };
    }
    yield* this.messages(record);
    yield* this.requests(record);
    const { text, interest, rules } = getDescription();
    if (interest !== 'landmark') return;
    const scope = actor === 0 ? 'g' : 't';
    yield { name: text, cat: 'landmark', ph: 'i', s: scope, ...trackOf(actor), ts: this.uniqueTimestamp(at), args: { rules } };
  }

  private *messages({ happening: h, worldNotes, sent, at }: AnyEventRecord): Generator<TraceEvent> {
    if (h.kind === 'deliver' && !isEventDeferred({ worldNotes }) && this.inFlight.delete(h.flight.id)) yield* this.arrow(h.flight, at, 'f');
    if (h.kind === 'lose') this.inFlight.delete(h.flight.id);
    for (const n of worldNotes) if (n.kind === 'dropped') this.inFlight.delete(n.flight.id);
    for (const flight of sent) {
      const { id, from, to, message, fate } = flight;
      // A manually delayed message is requeued with the same ID, so its arrow has already started.
      if (from === to || isHeartbeat(message) || fate !== 'arrive' || this.inFlight.has(id)) continue;
      this.inFlight.add(id);
      yield* this.arrow(flight, at, 's');
    }
  }

  private arrow({ id, from, to, message }: AnyInFlightMessage, at: Micros, end: 's' | 'f'): readonly TraceEvent[] {
    const name = formatMessageLabel(message);
    const position = { ...trackOf(end === 's' ? from : to), ts: this.uniqueTimestamp(at) };
    const verb = end === 's' ? `send ${name} to ${formatAddress(to)}` : `${name} from ${formatAddress(from)}`;
    return [
      { name: verb, cat: 'message', ph: 'X', ...position, dur: MESSAGE_MICROS, args: { id } },
      { name, cat: 'message', ph: end, id, ...position, ...(end === 'f' ? { bp: 'e' } : {}) },
    ];
  }

  // Returns a unique timestamp, because an arrow binds to whichever span is open on its track at that time.
  private uniqueTimestamp(at: Micros): number {
    this.last = Math.max(at * TICKS_PER_MICRO, this.last + 1);
    return this.last / TICKS_PER_MICRO;
  }

  // A redirected or retried request continues its span. Requests of a session share one ID and therefore one track, named by its first
  // event.
  private *requests({ worldNotes, at }: AnyEventRecord): Generator<TraceEvent> {
    for (const n of worldNotes) {
      if (n.kind !== 'answered' && n.kind !== 'invoke') continue;
      const { session } = n;
      const id = formatSession(session);
      const position = { cat: 'request', id, ...trackOf(n.client), ts: at };
      const name = formatOperation(n.operation);
      if (n.kind === 'answered') {
        if (this.waiting.delete(session)) yield { name, ph: 'e', ...position, args: { result: n.result } };
        continue;
      }
      if (!this.sessions.has(session)) yield { name: `requests of ${id}`, ph: 'n', ...position };
      this.sessions.add(session);
      if (!this.waiting.has(session)) yield { name, ph: 'b', ...position };
      this.waiting.add(session);
    }
  }
}

const meta = (name: string, { pid, tid }: Track, label: string): TraceEvent => ({ name, ph: 'M', pid, tid, args: { name: label } });
