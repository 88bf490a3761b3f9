// Exports a run as a Mermaid sequence diagram. Delivered and lost messages are arrows; crashes, elections and chosen slots are notes.
// A whole run has every message but the heartbeats, and a range has the rows of its space-time figure. Output stops at Mermaid's size
// limit. Synod can read a Multi-Paxos diagram back.
import {
  formatAddress,
  pluralize,
  spellAddress,
  USER_CLIENT_ID,
  type EventNumber,
  type Lsn,
  type NodeId,
  type Slot,
  type Terms,
} from '../../../base/index.ts';
import { formatBallot } from '../../../consensus/index.ts';
import {
  initialMembers,
  isHeartbeat,
  nodeStateReaderOf,
  type AnyInFlightMessage,
  type AnyMessage,
  type NormalizedEventRecord,
  type RunHeader,
} from '../../sim/index.ts';
import { termsOf } from '../../sim/protocol/protocol-catalog.ts';
import { hasTerms } from '../../table/log-table.ts';
import type { ExportEvent, ExportWriter } from './replay-events.ts';
import { entryValue } from '../../sim/messages/content.ts';
import { formatMessageLabel, joinMessageLabel, listWordings } from '../../sim/messages/label.ts';
import type { DiagramRow, DiagramSelection, MessageRow } from '../../view/row-diagram/model.ts';
import { recoveredNodes } from '../../narration/recovery.ts';
import { OneValueMermaidWriter } from './mermaid-one-value.ts';
import { MermaidRange } from './mermaid-range.ts';
import {
  BACKGROUND_NOTE,
  escapeMermaid,
  listQuorumNotes,
  MAX_MERMAID_CHARACTERS,
  mermaidBand,
  mermaidNote,
  mermaidWideNote,
} from './mermaid-text.ts';
import { MessageRowMaker } from '../../steps/diagram/message-rows.ts';
import { isLaterCrashOfSender } from '../../view/row-diagram/row-order.ts';
import { nameMessageRow } from '../../view/row-diagram/rows.ts';

/** Writes a sequence diagram of the events starting at `from`, or only of those in `selection`. */
export function makeMermaidWriter(header: RunHeader, from: EventNumber = 0, selection?: DiagramSelection): ExportWriter {
  const range = selection === undefined ? null : new MermaidRange(selection, from);
  return new (header.config.oneValue ? OneValueMermaidWriter : LogMermaidWriter)(header, range?.firstEvent ?? from, range);
}

interface Arrow extends Pick<AnyInFlightMessage, 'from' | 'to'> {
  readonly label: string;
}

/** A Prepare or Accept that an acceptor has handled since its last crash. */
interface HandledRequest extends Arrow {
  /** The index of its arrow in the diagram's lines. */
  readonly lineIndex: number;
  readonly written: readonly Lsn[];
}

const ERASED_REMARK = ' (lost in the crash)';
/** An arrow is drawn where its message arrives, which can be below the crash of its sender. */
const SENT_EARLIER_REMARK = ' (sent before the crash)';

const isRequest = ({ message: { name } }: MessageRow): boolean => name === 'Prepare' || name === 'Accept';

/** Whether the row follows from the rest of its event. */
const isResult = ({ kind }: DiagramRow): boolean => kind === 'chosen' || kind === 'checkpoint' || kind === 'violation';

/** A later crash can change an earlier arrow, so the lines are written at the end. */
class LogMermaidWriter implements ExportWriter {
  private readonly header: RunHeader;
  private readonly from: EventNumber;
  private readonly range: MermaidRange | null;
  /** Whether an event before `from` would have had a line. */
  private omitsStart = false;
  private readonly lines: string[] = [];
  private handled: HandledRequest[] = [];
  /** The IDs of the Rejects that answer heartbeats. A whole run omits them with the heartbeats, and a range says what they answer. */
  private readonly heartbeatRejects = new Set<number>();
  private readonly messageRows = new MessageRowMaker([]);
  /** The last crash of each node, other than a power failure, which no message survives. */
  private readonly crashes = new Map<NodeId, DiagramRow>();
  private size = 0;
  private lastEvent: EventNumber = 0;

  constructor(header: RunHeader, from: EventNumber, range: MermaidRange | null) {
    this.header = header;
    this.from = from;
    this.range = range;
  }

  *begin(): Iterable<string> {
    const { config } = this.header;
    yield 'sequenceDiagram';
    for (const node of initialMembers(config.nodes)) yield `  ${participant(node)}`;
    // A range can have the reply to a client without its request. A reader would then take that client for a node.
    for (const id of this.range?.clients.filter((client) => client !== USER_CLIENT_ID).map(formatAddress) ?? [])
      yield `  participant ${id} as Client ${id}`;
    if (!hasTerms(config)) yield* listQuorumNotes(config);
  }

  take({ record, endedMessages }: ExportEvent): Iterable<string> {
    this.lastEvent = record.number;
    for (const note of record.worldNotes) if (note.kind === 'added') this.addLine(participant(note.node));
    this.noteHeartbeatRejects(record);
    const event = nodeStateReaderOf(this.header).common(record);
    const drawn = endedMessages.filter(({ flight }) => this.isDrawn(flight));
    if (this.range === null) this.messageRows.observe(record);
    if (record.number < this.from) this.omitsStart ||= drawn.length > 0 || record.worldNotes.some(({ kind }) => kind === 'crashed');
    else this.addEvent(event, this.range?.rowsAt(record.number) ?? drawn.map((ended) => this.messageRows.makeRow(record.number, ended)));
    this.noteCrashes(event);
    return [];
  }

  isFull(): boolean {
    return this.size > MAX_MERMAID_CHARACTERS;
  }

  *end(): Iterable<string> {
    if (this.omitsStart) yield `  Note over n1: ${this.from} events of the run lie before.`;
    if (this.range?.omitsBackground === true) yield `  ${mermaidWideNote(this.header.config, BACKGROUND_NOTE)}`;
    for (const row of this.range?.rowsInFlight ?? []) this.addLine(`${printArrow(this.arrowOf(row), '->>')} (in flight)`);
    for (const line of this.lines) yield `  ${line}`;
    if (this.isFull()) yield `  Note over n1: The run goes on after event ${this.lastEvent}.`;
  }

  private addLine(line: string): void {
    this.size += line.length + 3;
    if (!this.isFull()) this.lines.push(line);
  }

  private noteHeartbeatRejects({ happening, sent }: ExportEvent['record']): void {
    const isAnswer = happening.kind === 'deliver' && isHeartbeat(happening.flight.message);
    for (const { id, copyOf = id, message } of sent)
      if (message.type === 'Reject' && (isAnswer || this.heartbeatRejects.has(copyOf))) this.heartbeatRejects.add(id);
  }

  private noteCrashes(record: NormalizedEventRecord): void {
    for (const note of record.worldNotes)
      if (note.kind === 'crashed' && !recoveredNodes(record).includes(note.node))
        this.crashes.set(note.node, { event: record.number, kind: 'crash', node: note.node });
  }

  private addEvent(record: NormalizedEventRecord, rows: readonly DiagramRow[]): void {
    const { range, header } = this;
    for (const row of rows) if (!isResult(row)) this.drawRow(row, record);
    for (const note of record.worldNotes)
      if (note.kind === 'crashed') this.eraseRequests(note.node, note.lost.slice(note.lostSyncedRows ?? 0));
    for (const note of listNotes(record, termsOf(header.config), range === null)) this.addLine(note);
    this.drawOwnRequests(record);
    for (const row of rows) if (isResult(row)) this.drawRow(row, record);
  }

  /** The notes of crashes, restarts and elections come from the record, which has their details. */
  private drawRow(row: DiagramRow, record: NormalizedEventRecord): void {
    const { config } = this.header;
    if ('text' in row) this.addLine(mermaidBand(config, row));
    if (row.kind === 'chosen') this.addLine(mermaidWideNote(config, describeChoice(row.slot!, row.value, termsOf(config))));
    if (row.kind === 'message') this.drawMessage(row, record);
  }

  private drawMessage(row: MessageRow, { notes, written }: NormalizedEventRecord): void {
    const arrow = this.arrowOf(row);
    if (row.message.fate === 'lost') this.addLine(printArrow(arrow, '-x'));
    else if (!isRequest(row)) this.addLine(printArrow(arrow, '->>'));
    // An acceptor ignores a request if its disk is lost or damaged, or because of a lease.
    else if (notes.some(({ kind }) => kind === 'ignore')) this.addLine(`${printArrow(arrow, '-x')} (dropped by the acceptor)`);
    else this.drawHandledRequest(arrow, written);
  }

  private arrowOf(row: MessageRow): Arrow {
    const { id, from, to, ballot, detail } = row.message;
    const details = listWordings(detail, termsOf(this.header.config), { state: true })[0]!;
    const prefix = this.heartbeatRejects.has(id) ? 'Heartbeat reply: ' : '';
    const crash = this.crashes.get(from);
    const remark = crash !== undefined && isLaterCrashOfSender(row, crash) ? SENT_EARLIER_REMARK : '';
    return { from, to, label: prefix + joinMessageLabel(nameMessageRow(row), ballot?.text, details) + remark };
  }

  private isDrawn({ id, from, to, message }: AnyInFlightMessage): boolean {
    return from !== to && !isHeartbeat(message) && !this.heartbeatRejects.has(id);
  }

  private drawHandledRequest(arrow: Arrow, written: NormalizedEventRecord['written']): void {
    this.handled.push({ ...arrow, lineIndex: this.lines.length, written: written.map(({ lsn }) => lsn) });
    this.addLine(printArrow(arrow, '->>'));
  }

  /** A leader promises and votes without a message. Its arrow to itself also shows when it sends the request to the others. */
  private drawOwnRequests({ number: event, notes, worldNotes, actor, written }: NormalizedEventRecord): void {
    // A node that stops on a full disk has stored neither its promise nor its vote.
    if (hasTerms(this.header.config) || worldNotes.some(({ kind }) => kind === 'disk-full')) return;
    const draw = (message: AnyMessage, rows: typeof written): void =>
      this.drawHandledRequest({ from: actor, to: actor, label: formatMessageLabel(message) }, rows);
    for (const note of notes) {
      if (note.kind === 'campaigned') draw({ type: 'Prepare', ballot: note.ballot, firstSlot: 1 }, written);
      if (note.kind !== 'propose' || this.range?.showsOwnAccept(event, note.ballot, note.slot) === false) continue;
      const { ballot, slot, entry } = note;
      const votes = written.filter(({ record }) => 'slot' in record && record.type === 'vote' && record.slot === slot);
      draw({ type: 'Accept', ballot, slot, entry, commitIndex: 0 }, votes);
    }
  }

  /** A diagram has no disks, so a request whose record was not synced is drawn as lost, with the requests after it. */
  private eraseRequests(node: NodeId, lost: readonly Lsn[]): void {
    const requests = this.handled.filter(({ to }) => to === node);
    const first = requests.findIndex(({ written }) => written.some((lsn) => lost.includes(lsn)));
    for (const request of first < 0 ? [] : requests.slice(first)) {
      this.size += ERASED_REMARK.length;
      if (!this.isFull()) this.lines[request.lineIndex] = printArrow(request, '-x') + ERASED_REMARK;
    }
    this.handled = this.handled.filter(({ to }) => to !== node);
  }
}

/** A node's ID in the diagram is its default name, because a course's name can be a keyword of Mermaid. */
function participant(node: number): string {
  const [id, name] = [spellAddress(node), formatAddress(node)];
  return `participant ${id}${name === id ? '' : ` as ${name}`}`;
}

const describeChoice = (slot: Slot, value: string, t: Terms): string => `${t.slot.singular} ${slot} ${t.choose.participle}: ${value}`;

/** `marksChoices` adds a note where a leader learns that an entry is chosen. */
function listNotes(r: NormalizedEventRecord, t: Terms, marksChoices: boolean): readonly string[] {
  const lines: string[] = [];
  for (const n of r.worldNotes)
    if (n.kind === 'crashed') lines.push(mermaidNote(n.node, `crashes, ${pluralize(n.lost.length, 'record')} lost`));
  for (const n of r.worldNotes) if (n.kind === 'added') lines.push(mermaidNote(n.node, 'is added, with an empty disk'));
  const restarted = recoveredNodes(r);
  r.notes.forEach((n, i) => {
    const by = r.noteActors?.[i] ?? r.actor;
    if (n.kind === 'recovered' && restarted.includes(by)) lines.push(mermaidNote(by, `${t.promised.restart} ${formatBallot(n.ballot)}`));
    else if (n.kind === 'elected') lines.push(mermaidNote(by, `leads ${t.ballotPreposition} ${formatBallot(n.ballot)}`));
    else if (n.kind === 'chosen' && n.how === 'quorum' && marksChoices)
      lines.push(mermaidNote(by, describeChoice(n.slot, entryValue(n.entry), t)));
  });
  return lines;
}

const printArrow = ({ from, to, label }: Arrow, line: '->>' | '-x'): string =>
  `${spellAddress(from)}${line}${spellAddress(to)}: ${escapeMermaid(label)}`;
