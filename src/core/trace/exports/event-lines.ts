// Exports a run as JSON lines for external tools (docs/reference/event-lines.md): a header, then one object per state change or message.
// Output is streamed while the run executes.
import { formatAddress, type EventNumber } from '../../../base/index.ts';
import { initialMembers, type AnyProtocol, type EventTrigger, type Flight, type RunHeader } from '../../sim/index.ts';
import { protocolPresentationOf } from '../protocol-presentation.ts';
import {
  eventToExportLines,
  inputToExportLines,
  timeoutToExportLines,
  toExternalJson,
  type EventLineData,
  type ProtocolEventLines,
} from './event-line-data.ts';
import type { ExecutedEvent, ExportWriter } from './replay-events.ts';
import { causingEventOf } from '../../narration/described-event.ts';
import { initialNodeCount } from '../../../consensus/index.ts';
import { isEventDeferred } from '../../sim/event-facts.ts';

const EVENTS_FORMAT = 'synod-events';
const EVENTS_VERSION = 1;

export function makeEventLinesWriter(header: RunHeader): ExportWriter<ExecutedEvent<AnyProtocol>> {
  const numbering = new FactNumbering(protocolPresentationOf(header.config).eventLines);
  return {
    begin: () => [JSON.stringify(headerLine(header))],
    take: (executed) => numbering.take(executed).map((line) => JSON.stringify(line)),
  };
}

export function headerLine({ config, disks }: RunHeader): object {
  const nodes = initialMembers(Math.max(initialNodeCount(config), disks?.length ?? 0)).map(formatAddress);
  const members = initialMembers(config.nodes).map(formatAddress);
  const rows = disks === undefined ? {} : { disks: disks.map((d) => d.map((row) => ({ ...row, record: toExternalJson(row.record) }))) };
  const own = protocolPresentationOf(config).eventLines.headerFields(config);
  return { format: EVENTS_FORMAT, version: EVENTS_VERSION, seed: config.seed, configuration: config, nodes, members, ...own, ...rows };
}

/** Numbers the exported lines and links each to its cause. Stateful; use one instance per run. */
class FactNumbering {
  private next = 1;
  /** For each simulation event, the number of its first exported line, or of its cause's line if it exported none. */
  private readonly lineOf: (number | null)[] = [];
  /** In-flight messages by ID: the exported line that records the send and, for a duplicate, the original message's ID. */
  private readonly open = new Map<number, { readonly line: number; readonly id: number; readonly own: boolean }>();
  /** IDs of the messages waiting at each paused or busy node. */
  private readonly waiting = new Map<number, Set<number>>();
  private readonly protocol: ProtocolEventLines<AnyProtocol>;

  constructor(protocol: ProtocolEventLines<AnyProtocol>) {
    this.protocol = protocol;
  }

  take(executed: ExecutedEvent<AnyProtocol>): readonly object[] {
    const { record } = executed;
    const cause = this.causeLine(executed);
    const first = this.next;
    const lines: object[] = [];
    const put = ({ kind, node, ...fields }: EventLineData): void => {
      const event = this.next++;
      lines.push({ event, step: record.number, at: record.at, node, kind, cause: lines.length === 0 ? cause : first, ...fields });
    };
    const facts = [...this.triggerFacts(executed), ...this.lostMessageFacts(executed), ...eventToExportLines(executed, this.protocol)];
    for (const fact of facts) put(fact);
    for (const flight of record.sent) this.launch(flight, record.happening, put);
    this.lineOf.push(lines.length > 0 ? first : cause);
    return lines;
  }

  private causeLine({ record }: ExecutedEvent<AnyProtocol>): number | null {
    const { happening: h } = record;
    if (h.kind === 'deliver' || h.kind === 'lose') {
      const sent = this.open.get(h.flight.id);
      if (sent !== undefined) return sent.line;
    }
    const cause: EventNumber | null = causingEventOf(record);
    return cause === null ? null : (this.lineOf[cause] ?? null);
  }

  private triggerFacts(executed: ExecutedEvent<AnyProtocol>): readonly EventLineData[] {
    const { record } = executed;
    const { happening: h } = record;
    switch (h.kind) {
      case 'deliver':
        return this.delivered(h.flight, executed);
      case 'lose':
        return [this.dropFact(h.flight.id, formatAddress(h.flight.to), h.why)];
      case 'sync':
        return record.worldNotes.some((n) => n.kind === 'deferred' || n.kind === 'crashed')
          ? []
          : [{ kind: 'sync', node: formatAddress(h.node), lsn: h.upTo }];
      case 'input':
        return inputToExportLines(h.input, record);
      case 'client':
        return timeoutToExportLines(record);
      default:
        return [];
    }
  }

  // A message queued at a paused or busy node counts as delivered only when it is handled.
  private delivered(flight: Flight<AnyProtocol>, { record }: ExecutedEvent<AnyProtocol>): readonly EventLineData[] {
    const { id, to } = flight;
    const waits = this.waiting.get(to) ?? new Set();
    this.waiting.set(to, waits);
    if (isEventDeferred(record)) {
      waits.add(id);
      return [];
    }
    waits.delete(id);
    return [{ kind: 'deliver', node: formatAddress(to), ...this.close(id) }];
  }

  // Reports a message as dropped if the user dropped it, its recipient crashed while it was queued, or power failed.
  private lostMessageFacts({ record, world }: ExecutedEvent<AnyProtocol>): readonly EventLineData[] {
    const facts: EventLineData[] = [];
    const power = record.happening.kind === 'input' && record.happening.input.kind === 'power-failure';
    const inFlight = power ? new Set(world.flights().map((f) => f.id)) : null;
    if (inFlight !== null)
      for (const [id, { own }] of [...this.open]) if (!own && !inFlight.has(id)) facts.push(this.dropFact(id, null, 'power'));
    for (const n of record.worldNotes) {
      if (n.kind === 'dropped') facts.push(this.dropFact(n.flight.id, formatAddress(n.flight.to), 'hand'));
      if (n.kind !== 'crashed') continue;
      // Resuming a node schedules its waiting messages again. Those outlive the crash, and a later event delivers or drops them.
      const scheduled = new Set([...world.flights(), ...world.agenda.localMessages()].map((f) => f.id));
      for (const id of this.waiting.get(n.node) ?? [])
        if (this.open.has(id) && !scheduled.has(id)) facts.push(this.dropFact(id, formatAddress(n.node), 'down'));
      this.waiting.delete(n.node);
    }
    return facts;
  }

  private dropFact(id: number, node: string | null, why: string): EventLineData {
    return { kind: 'drop', node, ...this.close(id), why };
  }

  private close(id: number): { readonly id: number; readonly copy?: number } {
    const sent = this.open.get(id)?.id ?? id;
    this.open.delete(id);
    return sent === id ? { id } : { id: sent, copy: id };
  }

  // A manually delayed or duplicated message is requeued with its existing ID and must not be reported as sent again.
  private launch(flight: Flight<AnyProtocol>, happening: EventTrigger<AnyProtocol>, put: (fact: EventLineData) => void): void {
    const { id, from, to, message, copyOf } = flight;
    if (this.open.has(id)) return;
    const line = this.next;
    const sent = copyOf === undefined ? id : (this.open.get(copyOf)?.id ?? copyOf);
    const node = formatAddress(from);
    if (copyOf === undefined) put({ kind: 'send', node, id, from: node, to: formatAddress(to), message: toExternalJson(message) });
    else put({ kind: 'duplicate', node: happening.kind === 'input' ? null : node, id: sent, copy: id });
    this.open.set(id, { line, id: sent, own: from === to });
  }
}
