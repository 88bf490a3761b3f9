// Exports a run in the Chrome Trace Event Format, for Perfetto and chrome://tracing. Each node, disk, client and session has a track. Syncs
// and requests are spans, messages are flow arrows, and landmarks are instant events. Times are virtual microseconds.
import { isClient, nameOf, type Address, type Micros, type NodeId, type SessionId } from '../../../base/units.ts';
import { printOperation, printSession } from '../../../protocols/common/entry.ts';
import type { AnyFlight, AnyRecord } from '../../sim/events.ts';
import { isHeartbeat } from '../../sim/messages/table.ts';
import type { Told } from './executed.ts';
import { labelOf } from './labels.ts';
import type { Writer } from './writer.ts';

interface TraceEvent {
  readonly name: string;
  readonly ph: 'M' | 'X' | 's' | 'f' | 'i' | 'n' | 'b' | 'e';
  readonly pid: number;
  readonly tid: number;
  readonly ts?: number;
  readonly [field: string]: unknown;
}

interface Track {
  readonly pid: number;
  readonly tid: number;
}

/** Process and track IDs must all be distinct, because Perfetto identifies a track by its number alone. */
const NODES = 10_001;
const CLIENTS = 10_002;
const DISKS = 1_000;
const WORLD: Track = { pid: NODES, tid: NODES };

const trackOf = (a: Address): Track => (a === 0 ? WORLD : { pid: isClient(a) ? CLIENTS : NODES, tid: a });
const diskOf = (n: NodeId): Track => ({ pid: NODES, tid: DISKS + n });
const trackName = (tid: number): string => (tid > DISKS ? `${nameOf(tid - DISKS)} disk` : nameOf(tid));

/** Number of distinct timestamps per microsecond. A message span lasts half of such a tick. */
const MOMENTS = 100;
const MESSAGE_MICROS = 0.005;

/** Writes a Chrome trace. The lines together form one JSON object. */
export class ChromeTrace implements Writer {
  private readonly named = new Set<number>();
  /** IDs of messages whose flow arrow has started. */
  private readonly flying = new Set<number>();
  /** Sessions that already have a track. `waiting` holds those with an outstanding request. */
  private readonly sessions = new Set<SessionId>();
  private readonly waiting = new Set<SessionId>();
  private last = -1;

  begin(): readonly string[] {
    const processes = [
      meta('process_name', { pid: NODES, tid: NODES }, 'nodes'),
      meta('process_name', { pid: CLIENTS, tid: CLIENTS }, 'clients'),
    ];
    return ['{"displayTimeUnit":"ms","traceEvents":[', processes.map((e) => JSON.stringify(e)).join(',\n')];
  }

  *take(told: Told): Generator<string> {
    for (const e of this.eventsOf(told)) {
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

  private *eventsOf({ record, said }: Told): Generator<TraceEvent> {
    const { happening: h, at, actor } = record;
    if (h.kind === 'sync' && h.rows > 0) {
      const args = { upTo: h.upTo, rows: h.rows };
      yield { name: 'sync', cat: 'disk', ph: 'X', ...diskOf(h.node), ts: h.began, dur: at - h.began, args };
    }
    yield* this.messages(record);
    yield* this.requests(record);
    const { text, interest, rules } = said();
    if (interest !== 'landmark') return;
    yield { name: text, cat: 'landmark', ph: 'i', s: actor === 0 ? 'g' : 't', ...trackOf(actor), ts: this.moment(at), args: { rules } };
  }

  private *messages({ happening: h, worldNotes, sent, at }: AnyRecord): Generator<TraceEvent> {
    const waits = worldNotes.some((n) => n.kind === 'deferred' || n.kind === 'busy');
    if (h.kind === 'deliver' && !waits && this.flying.delete(h.flight.id)) yield* this.arrow(h.flight, at, 'f');
    if (h.kind === 'lose') this.flying.delete(h.flight.id);
    for (const n of worldNotes) if (n.kind === 'dropped') this.flying.delete(n.flight.id);
    for (const flight of sent) {
      const { id, from, to, message, fate } = flight;
      // A manually delayed message is requeued with the same ID, so its arrow has already started.
      if (from === to || isHeartbeat(message) || fate !== 'arrive' || this.flying.has(id)) continue;
      this.flying.add(id);
      yield* this.arrow(flight, at, 's');
    }
  }

  private arrow({ id, from, to, message }: AnyFlight, at: Micros, end: 's' | 'f'): readonly TraceEvent[] {
    const name = labelOf(message);
    const where = { ...trackOf(end === 's' ? from : to), ts: this.moment(at) };
    const verb = end === 's' ? `send ${name} to ${nameOf(to)}` : `${name} from ${nameOf(from)}`;
    return [
      { name: verb, cat: 'message', ph: 'X', ...where, dur: MESSAGE_MICROS, args: { id } },
      { name, cat: 'message', ph: end, id, ...where, ...(end === 'f' ? { bp: 'e' } : {}) },
    ];
  }

  // Returns a unique timestamp, because an arrow binds to whichever span is open on its track at that time.
  private moment(at: Micros): number {
    this.last = Math.max(at * MOMENTS, this.last + 1);
    return this.last / MOMENTS;
  }

  // A redirected or retried request continues its span. Requests of a session share one ID and therefore one track, named by its first
  // event.
  private *requests({ worldNotes, at }: AnyRecord): Generator<TraceEvent> {
    for (const n of worldNotes) {
      if (n.kind !== 'answered' && n.kind !== 'invoke') continue;
      const { session } = n;
      const id = printSession(session);
      const where = { cat: 'request', id, ...trackOf(n.client), ts: at };
      const name = printOperation(n.operation);
      if (n.kind === 'answered') {
        if (this.waiting.delete(session)) yield { name, ph: 'e', ...where, args: { result: n.result } };
        continue;
      }
      if (!this.sessions.has(session)) yield { name: `requests of ${id}`, ph: 'n', ...where };
      this.sessions.add(session);
      if (!this.waiting.has(session)) yield { name, ph: 'b', ...where };
      this.waiting.add(session);
    }
  }
}

const meta = (name: string, { pid, tid }: Track, is: string): TraceEvent => ({ name, ph: 'M', pid, tid, args: { name: is } });
