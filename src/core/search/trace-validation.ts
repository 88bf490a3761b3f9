// Checks a run of the random search against its protocol's specification (docs/reference/specifications.md). It gives the validator the
// event lines of the export that affect an action, without writing or parsing JSON.
import { formatEventNumber, formatAddress, type EventNumber } from '../../base/index.ts';
import { protocolPresentationOf } from '../trace/protocol-presentation.ts';
import type { AnyEventRecord, AnyProtocol, AnyWorld } from '../sim/types.ts';
import { makeValidator, type Validator } from '../specification/validator.ts';
import { eventToExportLines, toExternalJson, type ProtocolEventLines } from '../trace/exports/event-line-data.ts';
import { headerLine } from '../trace/exports/event-lines.ts';
import { isEventDeferred } from '../trace/exports/replay-events.ts';

export interface IllegalAction {
  readonly event: EventNumber;
  /** The name of the violated precondition. */
  readonly precondition: string;
  readonly says: string;
}

/** Returns an empty string for a run without an illegal action. */
export const describeIllegalAction = (action: IllegalAction | null): string =>
  action === null
    ? ''
    : `The first illegal action violates the precondition ${action.precondition} at event ${formatEventNumber(action.event)}: ${action.says}`;

/** At this interval of events, the validator forgets all but the latest `KEPT_SLOTS` chosen slots. */
const FORGET_INTERVAL = 16_384;
const KEPT_SLOTS = 1_024;
/** These notes are frequent, and are no actions. */
const STATE_MACHINE_NOTES = ['apply', 'checkpoint', 'truncate'];

export class TraceValidation {
  private readonly validator: Validator;
  private readonly eventLines: ProtocolEventLines<AnyProtocol>;

  constructor({ header }: AnyWorld) {
    this.validator = makeValidator(headerLine(header));
    this.eventLines = protocolPresentationOf(header.config).eventLines;
  }

  clone(): TraceValidation {
    return cloneState(this);
  }

  get firstIllegalAction(): IllegalAction | null {
    const found = this.validator.findings.firstIllegalAction;
    return found && { event: found.event, precondition: found.precondition.name, says: found.says };
  }

  observe(record: AnyEventRecord, world: AnyWorld): void {
    const { validator } = this;
    if (validator.findings.firstIllegalAction !== null || isEventDeferred(record)) return;
    const { number: event, happening: h } = record;
    if (h.kind === 'deliver' && validator.messageTypes.includes(h.flight.message.type))
      validator.take({ event, kind: 'deliver', id: h.flight.id });
    if (h.kind === 'sync') validator.take({ event, kind: 'sync', node: formatAddress(h.node), lsn: h.upTo });
    const notes = record.noteActors === null ? record.notes.filter(({ kind }) => !STATE_MACHINE_NOTES.includes(kind)) : record.notes;
    const worldNotes = record.worldNotes.filter(({ kind }) => kind === 'crashed' || kind === 'disk-full');
    if (notes.length + worldNotes.length + record.written.length > 0)
      for (const line of eventToExportLines({ record: { ...record, notes, worldNotes }, world, violation: null }, this.eventLines))
        validator.take(Object.assign(line, { event }));
    // A duplicate counts as another send, which changes no verdict.
    for (const { id, from, to, message } of record.sent) {
      if (!validator.messageTypes.includes(message.type)) continue;
      validator.take({ event, kind: 'send', id, from: formatAddress(from), to: formatAddress(to), message: toExternalJson(message) });
    }
    if (event % FORGET_INTERVAL === FORGET_INTERVAL - 1) validator.forgetHistory(KEPT_SLOTS);
  }
}

/** Copies maps, sets and class instances. A validator's plain objects and arrays are immutable, and stay shared. */
function cloneState<T>(value: T): T {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return value;
  const prototype = Object.getPrototypeOf(value) as object;
  if (prototype === Object.prototype) return value;
  if (value instanceof Set) return new Set(value) as T;
  if (value instanceof Map) {
    const copy = new Map<unknown, unknown>();
    for (const [key, part] of value as Map<unknown, unknown>) copy.set(key, cloneState(part));
    return copy as T;
  }
  const copy = Object.create(prototype) as T;
  for (const key in value) copy[key] = cloneState(value[key]);
  return copy;
}
