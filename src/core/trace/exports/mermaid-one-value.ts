// Exports a run of Paxos for one value as a Mermaid sequence diagram that Synod can read back (docs/reference/diagrams.md).
// An arrow is drawn where its message arrives. A later crash or arrival can change an earlier line, so the lines are written at the end.
import {
  formatAddress,
  pluralize,
  capitalize,
  spellAddress,
  spellNode,
  type EventNumber,
  type Lsn,
  type NodeId,
} from '../../../base/index.ts';
import {
  formatBallot,
  initialNodeCount,
  isPlaceholderValue,
  oneValueRoleOf,
  valueOfEntry,
  type Ballot,
  type Entry,
} from '../../../consensus/index.ts';
import { recoveredNodes } from '../../narration/recovery.ts';
import {
  nodeStateReaderOf,
  type AnyInFlightMessage,
  type AnyMessage,
  type NormalizedEventRecord,
  type RunHeader,
} from '../../sim/index.ts';
import { entryValue } from '../../sim/messages/content.ts';
import { logEntryInMessage, messageBallotOf, messageContentOf } from '../../sim/messages/table.ts';
import type { MermaidRange } from './mermaid-range.ts';
import { escapeMermaid, listQuorumNotes, MAX_MERMAID_CHARACTERS, mermaidBand, mermaidNote } from './mermaid-text.ts';
import type { ExportEvent, ExportWriter } from './replay-events.ts';
import { isEventDeferred } from '../../sim/event-facts.ts';

/** A place in the diagram. It is omitted while its text is empty. */
interface Line {
  text: string;
}

/** A message and its duplicates. */
interface SentMessage {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly type: string;
  readonly label: string;
  /** The place at which the message was sent. */
  readonly departure: Line;
  /** True once the sender's state has changed so that it could not send the message now. The diagram must then show the departure. */
  isOutdated: boolean;
  /** The arrows of the copies that have arrived or were lost. */
  readonly arrows: Line[];
  /** True for a Reject that rests on a promise which a crash has erased. */
  isRetracted: boolean;
}

/** A request that an acceptor has handled since its last crash. */
interface HandledRequest {
  readonly message: SentMessage;
  readonly arrow: Line;
  readonly written: readonly Lsn[];
  readonly rejects: readonly SentMessage[];
}

/** Leaves room for the participants, and for the lines of the event that fills the diagram. */
const RESERVED_CHARACTERS = 2_000;

const isRequest = ({ type }: SentMessage): boolean => type === 'Prepare' || type === 'Accept';
const quoteValue = (value: string): string => (value.includes('"') ? `'${value}'` : `"${value}"`);
const quoteEntry = (entry: Entry): string => quoteValue(valueOfEntry(entry) ?? '');
const voteKey = (ballot: Ballot, shortValue: string): string => `${formatBallot(ballot)} ${shortValue}`;

const printArrow = ({ from, to, label }: SentMessage, arrow: string, remark = ''): string =>
  `${spellAddress(from)}${arrow}${spellAddress(to)}: ${escapeMermaid(remark === '' ? label : `${label} (${remark})`)}`;

export class OneValueMermaidWriter implements ExportWriter {
  private readonly header: RunHeader;
  private readonly from: EventNumber;
  private readonly range: MermaidRange | null;
  private lines: Line[] = [];
  /** By the ID of each copy. */
  private readonly messages = new Map<number, SentMessage>();
  /** The messages that have no arrow yet. */
  private readonly undrawn = new Set<SentMessage>();
  private handled: HandledRequest[] = [];
  /** The proposed entries by `voteKey`, because a Promise's label has only a shortened value. */
  private readonly proposals = new Map<string, Entry>();
  /** The label of each node's latest Accept. */
  private readonly acceptLabels = new Map<NodeId, string>();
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
    for (let node = 1; node <= initialNodeCount(config); node++)
      yield `  participant ${spellNode(node)} as ${capitalize(oneValueRoleOf(config, node))} ${formatAddress(node)}`;
    yield `  Note over n1,${spellNode(config.nodes)}: ${pluralize(config.nodes, 'acceptor')}`;
    yield* listQuorumNotes(config);
    if (this.from > 0) yield `  Note over n1: The diagram omits the first ${pluralize(this.from, 'event')}.`;
  }

  take({ record, endedMessages }: ExportEvent): Iterable<string> {
    this.lastEvent = record.number;
    for (const row of this.range?.rowsAt(record.number) ?? []) if ('text' in row) this.addLine(mermaidBand(this.header.config, row));
    const event = nodeStateReaderOf(this.header).common(record);
    for (const { flight, fate } of endedMessages) if (fate === 'lost') this.drawLoss(this.messageOf(flight, event));
    if (!isEventDeferred(record)) this.addEvent(event);
    if (record.number < this.from) [this.lines, this.size] = [[], 0];
    return [];
  }

  isFull(): boolean {
    return this.size > MAX_MERMAID_CHARACTERS - RESERVED_CHARACTERS;
  }

  *end(): Iterable<string> {
    for (const { message } of this.range?.rowsInFlight ?? []) {
      const sent = this.messages.get(message.id);
      if (sent !== undefined && this.undrawn.has(sent) && !sent.isRetracted && sent.from !== sent.to) this.drawDeparture(sent);
    }
    for (const { text } of this.lines) if (text !== '') yield `  ${text}`;
    if (this.isFull()) yield `  Note over n1: The run goes on after event ${this.lastEvent}.`;
  }

  private addLine(text: string): Line {
    const line = { text: '' };
    this.lines.push(line);
    this.setText(line, text);
    return line;
  }

  private setText(line: Line, text: string): void {
    const sizeOf = ({ length }: string): number => (length === 0 ? 0 : length + 3);
    this.size += sizeOf(text) - sizeOf(line.text);
    line.text = text;
  }

  private addEvent(record: NormalizedEventRecord): void {
    const { happening, worldNotes } = record;
    const arrived = happening.kind === 'deliver' ? this.messageOf(happening.flight, record) : null;
    // An acceptor whose disk is lost or damaged ignores every request.
    if (arrived !== null && isRequest(arrived) && record.notes.some(({ kind }) => kind === 'ignore'))
      return this.drawLoss(arrived, 'dropped by the acceptor');
    if (arrived !== null) this.drawArrival(arrived);
    if (happening.kind === 'deliver' && messageContentOf(happening.flight.message).detail?.kind === 'value' && arrived?.type === 'Promise')
      this.markOutdated(arrived.to, ({ type }) => type === 'Accept');
    if (
      happening.kind === 'input' &&
      happening.input.kind === 'propose' &&
      !isPlaceholderValue(happening.input.value) &&
      !worldNotes.some(({ kind }) => kind === 'refused')
    )
      this.addLine(mermaidNote(happening.input.node, `wants ${quoteValue(happening.input.value)}`));
    const request = this.addDecisions(record, arrived) ?? arrived;
    const sent = record.sent.map((flight) => this.messageOf(flight, record));
    if (request !== null && isRequest(request)) {
      const rejects = sent.filter(({ type }) => type === 'Reject');
      this.handled.push({ message: request, arrow: request.arrows.at(-1)!, written: record.written.map(({ lsn }) => lsn), rejects });
    }
    for (const note of worldNotes) if (note.kind === 'crashed') this.drawCrash(note.node, note.lost.slice(note.lostSyncedRows ?? 0));
    for (const node of recoveredNodes(record)) this.addLine(mermaidNote(node, 'restarts'));
  }

  /** An acceptor that proposes handles its own requests without a message. Draws such a request, and returns it. */
  private addDecisions({ notes, actor }: NormalizedEventRecord, arrived: SentMessage | null): SentMessage | null {
    let own: SentMessage | null = null;
    for (const note of notes) {
      if (
        note.kind === 'campaigned' ||
        note.kind === 'stepped-down' ||
        note.kind === 'supported' ||
        (note.kind === 'vote' && arrived?.type === 'Accept')
      )
        this.markOutdated(actor, isRequest);
      if (note.kind === 'campaigned' && actor <= this.header.config.nodes)
        own = this.depart(actor, actor, 'Prepare', `Prepare(${formatBallot(note.ballot)})`);
      if (note.kind === 'propose') {
        this.proposals.set(voteKey(note.ballot, entryValue(note.entry)), note.entry);
        this.acceptLabels.set(actor, `Accept(${formatBallot(note.ballot)}, ${quoteEntry(note.entry)})`);
      }
      if (note.kind === 'vote' && arrived?.type !== 'Accept') own = this.depart(actor, actor, 'Accept', this.acceptLabels.get(actor)!);
      if (note.kind === 'chosen' && note.how === 'quorum') this.addLine(mermaidNote(actor, `${quoteEntry(note.entry)} is chosen`));
    }
    if (own === null) return null;
    own.isOutdated = false;
    this.drawArrival(own);
    return own;
  }

  private depart(from: NodeId, to: NodeId, type: string, label: string): SentMessage {
    // One fsync can release the Prepares of two attempts. The diagram must show that they were sent in order.
    if (type === 'Prepare') this.markOutdated(from, (other) => other.type === 'Prepare' && other.label !== label);
    const message: SentMessage = { from, to, type, label, departure: this.addLine(''), isOutdated: false, arrows: [], isRetracted: false };
    this.undrawn.add(message);
    return message;
  }

  private messageOf({ id, copyOf = id, from, to, message }: AnyInFlightMessage, record: NormalizedEventRecord): SentMessage {
    const sent = this.messages.get(copyOf) ?? this.depart(from, to, message.type, this.labelOf(message, record));
    this.messages.set(id, sent).set(copyOf, sent);
    return sent;
  }

  /** `happening` is that of the event which sends the message. */
  private labelOf(message: AnyMessage, { happening }: NormalizedEventRecord): string {
    const { detail } = messageContentOf(message);
    if (detail?.kind === 'promised' && happening.kind === 'deliver') {
      const request = happening.flight.message;
      return `Reject ${request.type}(${formatBallot(messageBallotOf(request)!)}, promised ${formatBallot(detail.ballot)})`;
    }
    const ballot = formatBallot(messageBallotOf(message)!);
    if (message.type === 'Promise') {
      if (detail?.kind !== 'value' || detail.ballot === undefined) return `Promise(${ballot}, none)`;
      const voted = this.proposals.get(voteKey(detail.ballot, detail.value));
      return `Promise(${ballot}, accepted=(${formatBallot(detail.ballot)}, ${voted === undefined ? detail.value : quoteEntry(voted)}))`;
    }
    const entry = logEntryInMessage(message);
    return entry === undefined ? `${message.type}(${ballot})` : `${message.type}(${ballot}, ${quoteEntry(entry)})`;
  }

  private markOutdated(sender: NodeId, test: (message: SentMessage) => boolean): void {
    for (const message of this.undrawn) if (message.from === sender && test(message)) message.isOutdated = true;
  }

  private drawDeparture({ departure, from, to, label }: SentMessage): void {
    this.setText(departure, mermaidNote(from, `sends ${label} to ${formatAddress(to)} (in flight)`));
  }

  private drawArrival(message: SentMessage): void {
    if (message.isRetracted) return;
    const isFirst = this.undrawn.delete(message);
    if (isFirst && message.isOutdated) this.drawDeparture(message);
    const remark = !isFirst ? 'duplicate' : message.isOutdated ? 'arrives' : '';
    message.arrows.push(this.addLine(printArrow(message, isRequest(message) || message.type === 'Decided' ? '->>' : '-->>', remark)));
  }

  /** The loss of a duplicate, or of a node's message to itself, is not drawn. */
  private drawLoss(message: SentMessage, remark = 'lost'): void {
    if (message.isRetracted || !this.undrawn.delete(message) || message.from === message.to) return;
    const line = message.isOutdated ? message.departure : this.addLine('');
    this.setText(line, printArrow(message, '-x', remark));
    message.arrows.push(line);
  }

  /** A diagram has no disks, so a request whose record was not synced is drawn as lost, with the requests after it. */
  private drawCrash(node: NodeId, lost: readonly Lsn[]): void {
    const requests = this.handled.filter(({ message }) => message.to === node);
    const first = requests.findIndex(({ written }) => written.some((lsn) => lost.includes(lsn)));
    for (const { message, arrow, rejects } of first < 0 ? [] : requests.slice(first)) {
      const isFirstLine = arrow === message.arrows[0] && message.departure.text === '';
      const text = printArrow(message, '-x', isFirstLine ? 'lost in the crash' : 'arrives, but is lost in the crash');
      this.setText(arrow, message.from === node ? '' : text);
      for (const reject of rejects) {
        reject.isRetracted = true;
        for (const line of reject.arrows) this.setText(line, '');
        this.setText(reject.departure, mermaidNote(node, `rejects ${message.label} because of an unsynced promise`));
      }
    }
    this.handled = this.handled.filter(({ message }) => message.to !== node);
    this.markOutdated(node, () => true);
    this.addLine(mermaidNote(node, 'crashes'));
  }
}
