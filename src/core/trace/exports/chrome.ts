// A run as Chrome trace events, which Perfetto and chrome://tracing open: a track for each node, disk and client, and one for the requests of each
// session; syncs and requests as spans, messages as arrows, landmarks as instants. Times are virtual microseconds.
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

/** No track has a process’s number, and none that of another: Perfetto names a track by its number alone. */
const NODES = 10_001;
const CLIENTS = 10_002;
const DISKS = 1_000;
const WORLD: Track = { pid: NODES, tid: NODES };

const trackOf = (a: Address): Track => (a === 0 ? WORLD : { pid: isClient(a) ? CLIENTS : NODES, tid: a });
const diskOf = (n: NodeId): Track => ({ pid: NODES, tid: DISKS + n });
const trackName = (tid: number): string => (tid > DISKS ? `${nameOf(tid - DISKS)} disk` : nameOf(tid));

/** Moments of the drawing in a microsecond, and how much of one a message takes. */
const MOMENTS = 100;
const MESSAGE_MICROS = 0.005;

/** The file's lines: together one JSON object. */
export class ChromeTrace implements Writer {
  private readonly named = new Set<number>();
  /** Messages whose arrow has begun. */
  private readonly flying = new Set<number>();
  /** Sessions that have a track, and those that wait for an answer. */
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
      // One that is delayed by hand is put back under its own number: its arrow has begun.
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

  // An arrow is bound to the span that is open on its track at its time. So no two of them begin at the same time.
  private moment(at: Micros): number {
    this.last = Math.max(at * MOMENTS, this.last + 1);
    return this.last / MOMENTS;
  }

  // A request that is redirected or sent again goes on. All of a session have one id, which makes them one track; its first event names it.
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
