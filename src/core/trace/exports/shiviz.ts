// Exports a run as a ShiViz log: the parsing regex, an empty run delimiter, then two lines per event (description, then host and vector
// clock). Hosts are nodes and clients. Events without a host, such as power failures and link cuts, are omitted.
import { formatAddress, type Address } from '../../../base/index.ts';
import type { AnyEventRecord } from '../../sim/types.ts';
import type { ExportWriter } from './replay-events.ts';
import { isEventDeferred } from '../../sim/event-facts.ts';

type VectorClock = ReadonlyMap<Address, number>;

/** This is also ShiViz's default regex for pasted logs. */
const EXPRESSION = String.raw`(?<event>.*)\n(?<host>\S*) (?<clock>{.*})`;

export function makeShivizWriter(): ExportWriter {
  const clocks = new Map<Address, VectorClock>();
  /** The vector clock carried by each in-flight message. */
  const sent = new Map<number, VectorClock>();

  function tick({ actor, happening: h }: AnyEventRecord): VectorClock {
    const before = clocks.get(actor);
    const clock = new Map(before);
    if (h.kind === 'deliver') for (const [host, n] of sent.get(h.flight.id) ?? []) clock.set(host, Math.max(n, clock.get(host) ?? 0));
    clock.set(actor, (before?.get(actor) ?? 0) + 1);
    clocks.set(actor, clock);
    return clock;
  }

  return {
    begin: () => [EXPRESSION, ''],
    take({ record, getDescription }) {
      const { actor, happening: h } = record;
      const clock = actor !== 0 && shouldLog(record) ? tick(record) : undefined;
      // If the sending event is omitted from the ShiViz log, the message carries the sender's previous vector clock.
      for (const f of record.sent) sent.set(f.id, sent.get(f.copyOf ?? f.id) ?? clock ?? clocks.get(f.from) ?? new Map());
      // A paused or busy node will receive the message again, so the message's vector clock is kept.
      if ((h.kind === 'deliver' || h.kind === 'lose') && !isEventDeferred(record)) sent.delete(h.flight.id);
      if (clock === undefined) return [];
      const printed = JSON.stringify(Object.fromEntries([...clock].map(([host, n]) => [formatAddress(host), n])));
      return [getDescription().text.replaceAll(/\s+/g, ' '), `${formatAddress(actor)} ${printed}`];
    },
  };
}

// True if the event is a delivery or an input, or had any effect. Message losses are not logged.
const shouldLog = (r: AnyEventRecord): boolean =>
  r.happening.kind !== 'lose' &&
  (r.happening.kind === 'deliver' ||
    r.sent.length + r.notes.length + r.written.length + r.worldNotes.length > 0 ||
    r.happening.kind === 'input');
