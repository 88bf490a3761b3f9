// Validates a Raft run like a file of event lines. It passes on only the lines that affect an action, without writing or parsing JSON.
import { spellAddress } from '../../../../base/index.ts';
import type { RunHeader } from '../../../../core/sim/inputs.ts';
import type { AnyEventRecord, AnyProtocol, AnyWorld } from '../../../../core/sim/types.ts';
import { Findings } from '../specification/findings.ts';
import type { RaftEventHeader, RaftEventLine } from '../specification/raft-event-file.ts';
import { RaftValidator } from '../specification/raft-validator.ts';
import { eventToExportLines, toExternalJson, type ProtocolEventLines } from '../../../../core/trace/exports/event-line-data.ts';
import { headerLine } from '../../../../core/trace/exports/event-lines.ts';
import { protocolPresentationOf } from '../../../../core/trace/protocol-presentation.ts';
import type { IllegalAction, RunValidator } from '../search/protocol-search.ts';

/** These notes are frequent, and correspond to no action of the specification. */
const STATE_MACHINE_NOTES = ['apply', 'checkpoint', 'truncate'];

export class RaftRunValidator implements RunValidator {
  private readonly validator: RaftValidator;
  private readonly eventLines: ProtocolEventLines<AnyProtocol>;

  constructor(header: RunHeader) {
    this.validator = new RaftValidator(headerLine(header) as RaftEventHeader, new Findings(), true);
    this.eventLines = protocolPresentationOf(header.config).eventLines;
  }

  get firstIllegalAction(): IllegalAction | null {
    const found = this.validator.findings.firstIllegalAction;
    return found && { event: found.event, precondition: found.precondition.name, says: found.says };
  }

  observe(record: AnyEventRecord, world: AnyWorld): void {
    const { number: event, happening: h } = record;
    if (h.kind === 'deliver' && h.flight.message.type === 'Vote') this.take({ event, kind: 'deliver', id: h.flight.id });
    if (h.kind === 'sync') this.take({ event, kind: 'sync', node: spellAddress(h.node), lsn: h.upTo });
    const notes = record.noteActors === null ? record.notes.filter(({ kind }) => !STATE_MACHINE_NOTES.includes(kind)) : record.notes;
    const worldNotes = record.worldNotes.filter(({ kind }) => kind === 'crashed' || kind === 'disk-full');
    if (notes.length + worldNotes.length + record.written.length > 0)
      for (const line of eventToExportLines({ record: { ...record, notes, worldNotes }, world, violation: null }, this.eventLines))
        this.take(Object.assign(line, { event }));
    // A duplicate counts as another send, which changes no verdict.
    for (const { id, from, to, message } of record.sent) {
      if (message.type !== 'Vote') continue;
      this.take({ event, kind: 'send', id, from: spellAddress(from), to: spellAddress(to), message: toExternalJson(message) });
    }
  }

  forgetHistory(keptSlots: number): void {
    this.validator.forgetHistory(keptSlots);
  }

  /** The simulator's own lines are well-formed, so they need no parsing. */
  private take(line: object): void {
    this.validator.take(line as RaftEventLine);
  }
}
