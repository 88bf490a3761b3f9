// Turns the statements of a diagram into events, and decides which messages are lost or delayed and which actors are down.
import { formatWordList } from '../../../../base/index.ts';
import { VALUE_PATTERN } from '../../../../consensus/index.ts';
import { quote, refuse, type SourceLine } from '../../../../core/syntax/source-line.ts';
import type { Actor, ActorIndex, MessageEvent, SequenceEvent, SequenceMessage } from '../sequence.ts';
import type { ActorList } from './actors.ts';
import type { BallotList } from './ballots.ts';
import { isRequest, type ClassifiedStatement, type MessageArrow, type OtherArrow } from './classify.ts';
import { MAX_SEQUENCE_MESSAGES, type Lifeline, type Note } from './diagram.ts';
import { MessageReader } from './message-reader.ts';
import { ARRIVAL, CONDITIONAL, CRASH, DELAY, LOSS, SILENCE, statesRejection, withoutQuoted } from './message-words.ts';
import {
  findNamedLifelines,
  isPhaseHeading,
  mayBeOtherValue,
  readChosenValue,
  readFaults,
  readMajorityValue,
  readRequestedValue,
  readWantedValue,
  noteStatesOnlyFacts,
  type NoteFact,
} from './notes.ts';
import { findOutcomeHint } from './outcome-hints.ts';
import type { ReadingLog } from './reading-log.ts';
import { splitArguments } from './slot-fields.ts';
import { resemblesValue, ValueNames } from './values.ts';

const FACT_NAMES: Readonly<Record<NoteFact, string>> = {
  chosen: 'the chosen value',
  fault: 'a crash or restart',
  loss: 'a lost request',
  want: 'the wanted value',
  count: 'the number of acceptors',
};

/** A message's arguments, with any pair such as `(1, X)` among them. */
const ARGUMENTS = /^!?\((?!lost\))(?:[^()]|\([^(),]*,[^()]*\))*\)/;

const isSameMessage = (a: SequenceMessage, b: SequenceMessage): boolean => JSON.stringify(a) === JSON.stringify(b);

function isReplyTo(reply: SequenceMessage, request: SequenceMessage): boolean {
  if (reply.type === 'Decided' || request.type === 'Decided' || reply.ballot !== request.ballot) return false;
  return (
    request.type ===
    (reply.type === 'Reject' ? reply.request : reply.type === 'Promise' ? 'Prepare' : reply.type === 'Accepted' ? 'Accept' : null)
  );
}

export class EventList {
  private readonly statements: readonly ClassifiedStatement[];
  private readonly actors: ActorList;
  private readonly log: ReadingLog;
  private readonly values: ValueNames;
  private readonly reader: MessageReader;
  private readonly events: SequenceEvent[] = [];
  private readonly down = new Set<ActorIndex>();
  /** The indexes of the delayed messages that have not arrived. */
  private readonly inFlight = new Set<number>();
  /** The indexes of the messages whose delivery is inferred from a cross or a remark, and which a reply shows to have arrived. */
  private readonly uncertainDeliveries = new Set<number>();
  /** The index of the statement that is being read. */
  private position = 0;
  /** True once a crash has been read from a note that says more, such as when it happens. */
  private hasVagueFault = false;
  private messageCount = 0;

  constructor(statements: readonly ClassifiedStatement[], actors: ActorList, ballots: BallotList, log: ReadingLog, slot?: string) {
    this.statements = statements;
    this.actors = actors;
    this.log = log;
    this.values = new ValueNames(log);
    const arrows = statements.filter((each) => each.kind === 'message');
    this.reader = new MessageReader(splitArguments(arrows, slot), ballots, this.values, log);
  }

  /** The returned ballots are `BallotId`s, which are not sorted yet. */
  build(): SequenceEvent[] {
    this.addInitialCrashes();
    for (const [position, statement] of this.statements.entries()) {
      this.position = position;
      if (statement.kind === 'message') this.addArrow(statement);
      else if (statement.kind === 'note') this.logUnreadParts(statement, this.addNote(statement));
      else if (!this.addOtherArrow(statement) && statement.source !== this.actors.countSource) this.log.ignore(statement.source);
    }
    for (const index of this.inFlight)
      if (this.uncertainDeliveries.has(index)) this.log.assume('A delayed request without a reply never arrives', this.events[index]);
    return this.events;
  }

  /** A lifeline such as “A3 (down)” that never sends is down from the start. */
  private addInitialCrashes(): void {
    for (const [lifeline, actors] of this.actors.byLifeline) {
      const isCalledDown = CRASH.test(lifeline.label) || /\bfailed\b/i.test(lifeline.label);
      if (!isCalledDown || actors.length > 1 || this.statements.some((each) => each.kind === 'message' && each.from === lifeline)) continue;
      this.log.assume(`${quote(lifeline.label)} is down from the start`);
      this.setDown(actors[0]!, true, this.statements[0]!.source);
    }
  }

  private actorsOf(lifeline: Lifeline): readonly ActorIndex[] {
    return this.actors.byLifeline.get(lifeline) ?? [];
  }

  private nameOf(actor: ActorIndex): string {
    return this.actors.actors[actor]!.name;
  }

  /** A label may restrict a group to some of its members, as in “Promise from A1, A2” or “Accepted (2 of 3)”. */
  private membersOf(lifeline: Lifeline, { label, source }: MessageArrow): readonly ActorIndex[] {
    const members = this.actorsOf(lifeline);
    if (members.length === 1) return members;
    const words = withoutQuoted(label).split(/[^\p{L}\d.]+/u);
    const isNamed = ({ name, idName = name }: Actor): boolean => [name, idName].some((each) => each.length > 1 && words.includes(each));
    const named = members.filter((actor) => isNamed(this.actors.actors[actor]!));
    const count = /\b([1-9])(?:\/| of )[2-9]\b/.exec(label)?.[1];
    if (named.length === 0 && count === undefined) {
      if (/\b(only|some|minority|partial)|少数|部分/i.test(label))
        refuse(source.line, quote(label), 'the names of the acceptors, as in “P1 -> A1, A2: Prepare(3)”');
      return members;
    }
    const meant = named.length > 0 ? named : members.slice(0, Number(count));
    this.log.assume(`The message involves only ${meant.map((actor) => this.nameOf(actor)).join(', ')}`, source);
    return meant;
  }

  private addArrow(arrow: MessageArrow): void {
    const { source } = arrow;
    const senders = this.membersOf(arrow.from, arrow);
    const running = senders.filter((actor) => !this.down.has(actor));
    for (const from of running.length > 0 ? running : senders) {
      for (const to of this.membersOf(arrow.to, arrow)) {
        if (++this.messageCount > MAX_SEQUENCE_MESSAGES) refuse(source.line, 'more messages', `at most ${MAX_SEQUENCE_MESSAGES}`);
        const { message, wanted } = this.reader.read(arrow, from, to);
        if (wanted !== null) this.events.push({ ...source, kind: 'want', actor: from, value: wanted });
        this.addMessage(arrow, { ...source, kind: 'message', from, to, message, delivery: 'immediate' });
      }
    }
  }

  private addMessage(arrow: MessageArrow, event: MessageEvent): void {
    const { from, to, message } = event;
    const { source } = arrow;
    // The arguments may hold a value such as “down”.
    const remark = withoutQuoted(`${arrow.prefix} ${arrow.rest.replace(ARGUMENTS, '')}`);
    const isRejected = isRequest(message.type) && statesRejection(arrow.rest);
    const isCalledLost = this.statesLoss(arrow, remark);
    const hasCross = arrow.hasCross || (isRequest(message.type) && /[✗✘❌]/u.test(remark));
    const isLost = isCalledLost || (hasCross && !isRejected && message.type !== 'Reject');
    const isInFlight = remark.includes('(in flight)');
    if (this.down.has(to) && !isLost && !isInFlight && this.repliesNext(arrow)) this.assumeRestart(to, source);
    const isUnreachable = this.down.has(to) && !isInFlight;
    if (isUnreachable && !isLost) this.log.assume(`A message to ${this.nameOf(to)} is lost while it is down`, source);
    if (isUnreachable && !isLost && this.hasVagueFault) this.log.guessLoss(source);
    const original = isInFlight ? null : this.findOriginal(event, ARRIVAL.test(remark));
    if (original !== null) {
      if (!isLost && !isUnreachable) this.addArrival(original, source);
      else this.loseCopy(original, source);
    } else {
      if (this.down.has(from)) this.assumeRestart(from, source);
      this.deliverRequestOf(event);
      const isDelayed = isInFlight || (isRequest(message.type) && DELAY.test(remark) && !ARRIVAL.test(remark) && !isRejected);
      const delivery = isLost || isUnreachable ? 'lost' : isDelayed ? 'delayed' : 'immediate';
      const index = this.events.push({ ...event, delivery }) - 1;
      if (delivery === 'delayed') this.inFlight.add(index);
      if (delivery !== 'immediate' && !isCalledLost && !isInFlight && !isUnreachable) this.uncertainDeliveries.add(index);
      if (hasCross && !arrow.hasCross && !isCalledLost && !isRejected)
        this.log.assume('A request with a cross is lost, unless it gets a reply', source);
    }
    if (isRejected && !isLost && !isUnreachable && (message.type === 'Prepare' || message.type === 'Accept'))
      this.events.push({
        ...event,
        from: to,
        to: from,
        message: { type: 'Reject', ballot: message.ballot, request: message.type, promised: null },
      });
  }

  /** A timeout or a crash in a remark may also be the reason for the message, or follow it. */
  private statesLoss(arrow: MessageArrow, remark: string): boolean {
    const mentionsFailure = (text: string): boolean => [LOSS, SILENCE, CRASH].some((pattern) => pattern.test(text));
    if (!mentionsFailure(remark) || /\b(after|retry|then|if|will|lower|not (lost|dropped))\b|重试/i.test(remark)) return false;
    if (/(?:lost|dropped)(?! \p{L})|丢[失包]/iu.test(remark)) return true;
    const named = findNamedLifelines(remark, [...this.actors.byLifeline.keys()]);
    const isAboutOthers = named.length > 0 && !named.includes(arrow.to) && !named.includes(arrow.from);
    if (isAboutOthers || (isRequest(arrow.type) && (mentionsFailure(arrow.prefix) || this.repliesNext(arrow)))) return false;
    this.log.assume('A message with a remark about a failure is lost', arrow.source);
    this.log.guessLoss(arrow.source);
    return true;
  }

  private findLastMessage(test: (event: MessageEvent, index: number) => boolean): readonly [number, MessageEvent] | null {
    const index = this.events.findLastIndex((event, i) => event.kind === 'message' && test(event, i));
    return index < 0 ? null : [index, this.events[index] as MessageEvent];
  }

  /** Finds the earlier message whose arrival an arrow shows. */
  private findOriginal({ from, to, message }: MessageEvent, isCalledArrival: boolean): number | null {
    const isSame = (other: MessageEvent): boolean => other.from === from && other.to === to && isSameMessage(other.message, message);
    const found =
      this.findLastMessage((other, index) => this.inFlight.has(index) && isSame(other)) ??
      (isCalledArrival ? this.findLastMessage(isSame) : null);
    return found?.[0] ?? null;
  }

  private addArrival(sent: number, { line, text }: SourceLine): void {
    const original = this.events[sent] as MessageEvent;
    if (original.delivery === 'lost') this.events[sent] = { ...original, delivery: 'delayed' };
    this.inFlight.delete(sent);
    this.uncertainDeliveries.delete(sent);
    this.events.push({ line, text, kind: 'arrival', sent });
  }

  private loseCopy(sent: number, source: SourceLine): void {
    this.inFlight.delete(sent);
    this.log.assume(`Line ${source.line} means that a copy of the message on line ${this.events[sent]!.line} is lost`);
  }

  private deliverRequestOf(reply: MessageEvent): void {
    const request = this.findLastMessage(({ to, message }) => to === reply.from && isReplyTo(reply.message, message));
    if (request === null || !this.uncertainDeliveries.has(request[0])) return;
    // A Promise or a vote in reply to a lost request is a contradiction, which the solver reports.
    if (request[1].delivery === 'lost' && reply.message.type !== 'Reject') return;
    this.log.assume('A request that is delayed or has a cross arrives just before its reply', request[1]);
    this.addArrival(request[0], reply);
  }

  private repliesNext({ to }: MessageArrow): boolean {
    const next = this.statements
      .slice(this.position + 1)
      .find((other) => (other.kind === 'note' ? this.isRestartOf(to, other) : other.from === to || other.to === to));
    return next?.kind === 'message' && next.from === to && !isRequest(next.type) && this.actorsOf(to).length === 1;
  }

  private isRestartOf(lifeline: Lifeline, note: Note): boolean {
    const faults = readFaults(note, [...this.actors.byLifeline.keys()]);
    return faults !== null && faults.kinds.includes('restart') && faults.subjects.includes(lifeline);
  }

  private assumeRestart(actor: ActorIndex, source: SourceLine): void {
    const statement = this.statements[this.position]!;
    if (statement.kind === 'message' && statement.type === 'Accept' && this.actorsOf(statement.from).includes(actor))
      refuse(
        source.line,
        `an Accept from ${this.nameOf(actor)}, which has crashed`,
        `the crash after this line, or “${this.nameOf(actor)} restarts” before it`,
      );
    this.log.assume(`${this.nameOf(actor)} has restarted, because it takes part again`, source);
    this.setDown(actor, false, source);
  }

  private setDown(actor: ActorIndex, isDown: boolean, source: SourceLine): void {
    if (this.down.has(actor) === isDown) return;
    if (isDown) this.down.add(actor);
    else this.down.delete(actor);
    this.events.push({ ...source, kind: isDown ? 'crash' : 'restart', actor });
  }

  /** Returns false if the arrow has no effect. */
  private addOtherArrow({ kind, from, to, label, source }: OtherArrow): boolean {
    return kind === 'client' ? this.addWant([to], readRequestedValue(label), source) : this.loseRequest([from, to], source);
  }

  private logUnreadParts(note: Note, facts: readonly NoteFact[]): void {
    const { label, source } = note;
    const hint = findOutcomeHint(label);
    if (facts.length === 0) {
      this.log.ignore(source);
      if (!isPhaseHeading(label)) this.log.markUnread(note, this.actors, hint);
      return;
    }
    const names = [...this.actors.byLifeline.keys()].flatMap((lifeline) => [lifeline.id, lifeline.label]);
    if (noteStatesOnlyFacts(label, facts, [...names, ...this.values.listTexts()])) return;
    this.hasVagueFault ||= facts.includes('fault');
    this.log.assume(
      `A note is read only for ${formatWordList(facts.map((fact) => FACT_NAMES[fact]))}, and the rest is not checked`,
      source,
    );
    this.log.markUnread(note, this.actors, hint);
  }

  /** Returns the kinds of fact that are read from the note. */
  private addNote(note: Note): NoteFact[] {
    const { label, source } = note;
    const lifelines = [...this.actors.byLifeline.keys()];
    const subjectsIn = (text: string): readonly Lifeline[] => {
      const named = findNamedLifelines(withoutQuoted(text), lifelines);
      return named.length > 0 || note.over.length > 1 ? named : note.over;
    };
    const prose = withoutQuoted(label);
    const isAboutLoss =
      LOSS.test(prose) && !CONDITIONAL.test(prose) && !/repl|respon|\back|promise|accepted|time|state|disk|响应|回复|超时/i.test(prose);
    const facts: NoteFact[] = source === this.actors.countSource ? ['count'] : [];
    if (this.addChosen(note)) facts.push('chosen');
    if (this.addFaults(note, lifelines)) facts.push('fault');
    else if (isAboutLoss && this.loseRequest(subjectsIn(label), source)) facts.push('loss');
    if (this.addWant(subjectsIn(label.split(/wants/i)[0]!), readWantedValue(label), source)) facts.push('want');
    return facts;
  }

  private addFaults(note: Note, lifelines: readonly Lifeline[]): boolean {
    const { subjects = [], kinds = [] } = readFaults(note, lifelines) ?? {};
    const count = this.events.length;
    for (const [actor, ...others] of subjects.map((lifeline) => this.actorsOf(lifeline))) {
      if (actor === undefined || others.length > 0) continue;
      // “is down” describes a state, which explains why an earlier request has no reply.
      if (kinds[0] === 'crash' && /down|offline|dead|crashed|宕机|故障|离线/i.test(note.label) && !/after|后/i.test(note.label))
        this.loseRequest(subjects, note.source);
      // A proposer that “restarts” may only begin another attempt.
      const isReboot = /reboot|重启/i.test(note.label) || (/restart/i.test(note.label) && this.actors.actors[actor]!.role === 'acceptor');
      if (kinds[0] === 'crash' || isReboot) this.setDown(actor, true, note.source);
      if (kinds.includes('restart')) this.setDown(actor, false, note.source);
    }
    return this.events.length > count;
  }

  /** Marks the latest request to each of the acceptors as lost, unless it has a reply. */
  private loseRequest(lifelines: readonly Lifeline[], source: SourceLine): boolean {
    const latest = this.findLastMessage(({ message }) => isRequest(message.type))?.[1].message;
    const lost = lifelines.filter((lifeline) => {
      const [actor, ...others] = this.actorsOf(lifeline);
      const [index, event] = this.findLastMessage(({ from, to }) => from === actor || to === actor) ?? [];
      if (
        event === undefined ||
        others.length > 0 ||
        event.to !== actor ||
        event.delivery !== 'immediate' ||
        latest === undefined ||
        !isSameMessage(event.message, latest)
      )
        return false;
      const next = this.statements
        .slice(this.position)
        .find((other) => other.kind === 'message' && (other.from === lifeline || other.to === lifeline));
      if (next?.kind === 'message' && next.from === lifeline && !isRequest(next.type)) return false;
      this.events[index!] = { ...event, delivery: 'lost' };
      this.log.guessLoss(event);
      this.log.assume(`Line ${source.line} means that the request on line ${event.line} does not reach ${this.nameOf(event.to)}`);
      return true;
    });
    return lost.length > 0;
  }

  private addWant(subjects: readonly Lifeline[], text: string | null, source: SourceLine): boolean {
    const [actor, ...others] = subjects.flatMap((lifeline) => this.actorsOf(lifeline));
    if (!text?.trim() || actor === undefined || others.length > 0 || this.actors.actors[actor]!.role === 'learner') return false;
    this.events.push({ ...source, kind: 'want', actor, value: this.values.add({ text, isQuoted: false }, source) });
    return true;
  }

  /** Votes in different ballots choose nothing, so “a majority accepts X” states a choice only if X has a single ballot. */
  private findMajorityValue(label: string): string | null {
    const text = readMajorityValue(label);
    const value = text === null ? undefined : this.values.find(text);
    if (value === undefined) return text !== null && mayBeOtherValue(text, this.values.listTexts()) ? text : null;
    const ballots = this.events.flatMap((event) => {
      if (event.kind !== 'message') return [];
      const { message } = event;
      const vote = message.type === 'Accept' || message.type === 'Accepted' ? message : message.type === 'Promise' ? message.vote : null;
      return vote !== null && vote !== 'none' && (vote.value ?? value) === value ? [vote.ballot] : [];
    });
    return new Set(ballots).size === 1 && ballots[0] !== null ? text : null;
  }

  private addChosen({ label, source }: Note): boolean {
    // Between the phases, “X is chosen” may describe the proposer's choice.
    const next = this.statements.slice(this.position).find((other) => other.kind === 'message');
    const previous = this.findLastMessage(() => true)?.[1].message.type;
    if (previous === undefined || (['Prepare', 'Promise', 'Reject'].includes(previous) && next?.type === 'Accept')) return false;
    const text = readChosenValue(label, this.values.listTexts()) ?? this.findMajorityValue(label);
    if (text === null || (this.values.find(text) === undefined && !this.admitNewValue(text, label, source))) return false;
    this.events.push({ ...source, kind: 'chosen', value: this.values.add({ text, isQuoted: false }, source) });
    return true;
  }

  /** Decides whether a word that a note calls chosen is a value, although no earlier line has it. Records a guess if that is uncertain. */
  private admitNewValue(text: string, label: string, source: SourceLine): boolean {
    const isWholeNote = noteStatesOnlyFacts(label, ['chosen'], [text]);
    if (label.includes(`"${text}"`) || (isWholeNote && /^(\p{L}\d?|\d+)$/u.test(text) && / is /i.test(label))) return true;
    if (!VALUE_PATTERN.test(text) || findNamedLifelines(text, [...this.actors.byLifeline.keys()]).length > 0) return false;
    const isSimilar = resemblesValue(text, this.values.listTexts());
    const isSubject = label.replace(/^(the )?value /i, '').startsWith(`${text} is `);
    const evidence = [isWholeNote, isSimilar, isSubject || text.length === 1].filter(Boolean).length;
    if (!isSimilar && evidence < 2) return false;
    if (evidence < 2) this.log.guess(`${quote(text)} may not be a value`, source);
    return true;
  }
}
