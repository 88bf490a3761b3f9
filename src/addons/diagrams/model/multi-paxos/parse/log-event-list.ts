// Turns the statements of a Multi-Paxos diagram into events, and decides which messages are lost and which actors are down.
import { quote, refuse } from '../../../../../core/syntax/source-line.ts';
import type { ActorList } from '../../parse/actors.ts';
import { isRequest, type ClassifiedStatement, type MessageArrow } from '../../parse/classify.ts';
import { MAX_SEQUENCE_MESSAGES, type Lifeline, type Note } from '../../parse/diagram.ts';
import { ARRIVAL, CRASH, DELAY, LOSS, statesRejection } from '../../parse/message-words.ts';
import { isPhaseHeading, readFaults, noteStatesOnlyFacts } from '../../parse/notes.ts';
import { findOutcomeHint } from '../../parse/outcome-hints.ts';
import { isCommonWord } from '../../parse/values.ts';
import type { ActorIndex } from '../../sequence.ts';
import { isMessage, isSameExchange, listMessages, type LogMessage, type LogMessageEvent } from '../log-sequence.ts';
import { splitBatchedReply } from './batched-replies.ts';
import { readPromise } from './read-promise.ts';
import { readAccepted, readDecided, readReject } from './read-replies.ts';
import type { ActorArrow, ReadingContext } from './reading-context.ts';
import { RequestReader } from './request-reader.ts';
import { listSlotNames } from '../../parse/slots.ts';
import { splitLabel } from '../../parse/tokens.ts';

/** The notes of Synod's Mermaid export. */
const CHOSEN_SLOT_NOTE = /^slot (?<slot>\d+) (?:is )?chosen(?:: (?<value>.{1,40}))?$/i;
const ELECTED_NOTE = /^leads \w+ \S+$/;
const FAULT_NOTE = /^(?:crashes, \d+ records? lost|restarts with promise \S+)$/;

const CHOSEN_VALUE_NOTE = /^(?<value>\S{1,40}) is chosen(?: in slot (?<slot>\d+))?$/i;
const DELIVERY_REMARK = /\((lost|dropped|in flight|arrives|duplicate)(?: in the crash| by the acceptor)?\)$/i;
const HEADING = /phase ?[12][ab]?|^\W*\d+[ab]?[.):]|\b(?:sends?|broadcasts?|for)\b|发送|广播/gi;

export class LogEventList {
  private readonly statements: readonly ClassifiedStatement[];
  private readonly actors: ActorList;
  private readonly context: ReadingContext;
  private readonly requests: RequestReader;
  private readonly down = new Set<ActorIndex>();

  constructor(statements: readonly ClassifiedStatement[], actors: ActorList, context: ReadingContext) {
    const arrows = statements.filter((statement) => statement.kind === 'message');
    this.statements = statements;
    this.actors = actors;
    this.context = context;
    this.requests = new RequestReader(arrows, context);
  }

  /** Adds the events to the context. */
  build(): void {
    for (const statement of this.statements) {
      if (statement.kind === 'message') this.addArrow(statement);
      else if (statement.kind === 'note') this.addNote(statement);
      else this.context.log.ignore(statement.source);
    }
  }

  private actorsOf(lifeline: Lifeline): readonly ActorIndex[] {
    return this.actors.byLifeline.get(lifeline) ?? [];
  }

  private addArrow(arrow: MessageArrow): void {
    const { type, source } = arrow;
    const { log } = this.context;
    const label = splitLabel({ ...arrow, rest: arrow.rest.replace(DELIVERY_REMARK, '').trimEnd() });
    const [senders, receivers] = [this.actorsOf(arrow.from), this.actorsOf(arrow.to)];
    const hasGroup = senders.length > 1 || receivers.length > 1;
    if (hasGroup) log.guess('An arrow of a group may involve only some of its members', source);
    if (hasGroup && /\b(?:only \w*\d|only one|some|minority|partial|1(?:\/| of )\d)|少数|部分/i.test(arrow.label))
      log.doubt('The arrow involves only some members of a group', source);
    if (type !== 'Reject') this.context.skipWords([label.remark.replace(HEADING, '')], source, type === 'Promise');
    const isRejected = isRequest(type) && statesRejection(arrow.rest);
    const delivery = isRejected ? 'immediate' : this.deliveryOf(arrow, label.remark);
    for (const from of senders.filter((actor) => senders.length === 1 || !this.down.has(actor)))
      for (const to of receivers.filter((actor) => !hasGroup || actor !== from))
        for (const message of this.readMessages({ ...label, type, source, from, to })) {
          const event = { ...source, kind: 'message', from, to, message, delivery } as const;
          this.addMessage(event);
          if (isRejected && 'ballot' in message)
            this.addMessage({
              ...event,
              from: to,
              to: from,
              message: { type: 'Reject', ballot: message.ballot, ...('slot' in message && { slots: [message.slot] }) },
            });
        }
  }

  private deliveryOf({ hasCross, rest, source }: MessageArrow, remark: string): LogMessageEvent['delivery'] {
    const stated = DELIVERY_REMARK.exec(rest)?.[1]!.toLowerCase();
    if (hasCross || stated === 'lost' || stated === 'dropped') return 'lost';
    if (stated === 'in flight' || (DELAY.test(remark) && !ARRIVAL.test(remark))) return 'delayed';
    if ([LOSS, CRASH, /[✗✘❌]/u].some((pattern) => pattern.test(remark)))
      this.context.log.doubt(`${quote(remark)} may mean that the message does not arrive. Draw a lost message with “-x”`, source);
    return 'immediate';
  }

  private readMessages(arrow: ActorArrow): LogMessage[] {
    switch (arrow.type) {
      case 'Prepare':
        return [this.requests.readPrepare(arrow)];
      case 'Promise':
        return readPromise(arrow, this.context);
      case 'Accept':
        return this.requests.readAccepts(arrow);
      case 'Accepted':
        return splitBatchedReply(arrow, this.context).flatMap((part) => readAccepted(part, this.context));
      case 'Reject':
        return readReject(arrow, this.context);
      case 'Decided':
        return splitBatchedReply(arrow, this.context).flatMap((part) => readDecided(part, this.context));
    }
  }

  private addMessage(event: LogMessageEvent): void {
    const { events, log } = this.context;
    const nameOf = (actor: ActorIndex): string => this.actors.actors[actor]!.name;
    if (events.length >= MAX_SEQUENCE_MESSAGES) refuse(event.line, 'more messages', `at most ${MAX_SEQUENCE_MESSAGES}`);
    if (this.down.has(event.from) && !this.mayBeInFlight(event))
      log.doubt(`${quote(nameOf(event.from))} has crashed, and the text shows no restart`, event);
    const isUnreachable = this.down.has(event.to) && event.delivery === 'immediate';
    if (isUnreachable) log.assume(`A message to ${nameOf(event.to)} is lost while it is down`, event);
    events.push(isUnreachable ? { ...event, delivery: 'lost' } : event);
  }

  /** A message can arrive after its sender has crashed, if the sender had reached that exchange. */
  private mayBeInFlight(event: LogMessageEvent): boolean {
    if (!isMessage(event, 'Prepare', 'Promise', 'Accept', 'Accepted')) return true;
    return listMessages(this.context.events, 'Prepare', 'Accept').some(
      (other) => isSameExchange(other, event) && (other.from === event.from || (other.to === event.from && other.delivery === 'immediate')),
    );
  }

  private addNote(note: Note): void {
    const { label, source } = note;
    const { log } = this.context;
    if (this.addChosen(note) || this.addFaults(note)) return;
    const [slot, secondSlot] = listSlotNames(label);
    const hint = findOutcomeHint(label);
    if (slot !== undefined && secondSlot === undefined && hint === null) this.requests.announcedSlot = slot;
    if (source === this.actors.countSource) return;
    log.ignore(source);
    if (!isPhaseHeading(label) && !ELECTED_NOTE.test(label)) log.markUnread(note, this.actors, hint);
  }

  private addChosen({ label, source }: Note): boolean {
    const { context } = this;
    const stated = (CHOSEN_SLOT_NOTE.exec(label) ?? CHOSEN_VALUE_NOTE.exec(label))?.groups;
    const text = stated?.['value']?.replace(/^"(.+)"$/, '$1');
    const known = text === undefined ? null : context.findValue(text);
    if (stated === undefined || (known === undefined && isCommonWord(text!))) return false;
    const accepts = context.listAccepts().map(({ message }) => message);
    const slot = Number(stated['slot'] ?? (accepts.findLast(({ value }) => value === known) ?? accepts.at(-1))?.slot);
    if (accepts.every((accept) => accept.slot !== slot)) return false;
    if (known === undefined) context.log.guess(`No Accept has the value on line ${source.line}`, source);
    const value = text === undefined ? null : context.readValue({ text, isQuoted: true }, source);
    context.events.push({ ...source, kind: 'chosen', slot, value });
    return true;
  }

  /** A note is about a later crash if its node sends the next request, and either has not acted yet or crashes in a later note. */
  private announcesCrash(note: Note, subject: Lifeline): boolean {
    const position = this.statements.indexOf(note);
    const later = this.statements.slice(position + 1);
    const next = later.find((each) => each.kind === 'message');
    if (next?.from !== subject || !isRequest(next.type)) return false;
    const lifelines = [...this.actors.byLifeline.keys()];
    const nextFault = later
      .map((each) => (each.kind === 'note' ? readFaults(each, lifelines) : null))
      .find((faults) => faults?.subjects.includes(subject));
    if (nextFault) return nextFault.kinds[0] === 'crash';
    return !this.statements.slice(0, position).some((each) => each.kind === 'message' && [each.from, each.to].includes(subject));
  }

  private addFaults(note: Note): boolean {
    const { label, source } = note;
    const { events, log } = this.context;
    const faults = readFaults(note, [...this.actors.byLifeline.keys()]);
    if (faults === null || faults.subjects.some((subject) => this.actorsOf(subject).length !== 1)) return false;
    const names = faults.subjects.flatMap((subject) => [subject.id, subject.label]);
    const saysMore = !FAULT_NOTE.test(label) && !noteStatesOnlyFacts(label, ['fault'], names);
    if (saysMore && !faults.kinds.includes('restart') && faults.subjects.every((subject) => this.announcesCrash(note, subject))) {
      log.assume('A note is not read as a crash, because its node sends the next request', source);
      log.guess(`The note on line ${source.line} may state a crash`, source);
      return false;
    }
    const before = events.length;
    for (const actor of faults.subjects.flatMap((subject) => this.actorsOf(subject)))
      for (const kind of faults.kinds) {
        if (this.down.has(actor) === (kind === 'crash')) continue;
        if (!this.down.delete(actor)) this.down.add(actor);
        events.push({ ...source, kind, actor });
      }
    // A running leader that “recovers” does not restart.
    if (events.length === before) return false;
    if (saysMore) {
      log.assume('A note is read only for a crash or restart', source);
      log.markUnread(note, this.actors);
      log.guess(`The note on line ${source.line} says more than that a node crashes or restarts`, source);
    }
    return true;
  }
}
