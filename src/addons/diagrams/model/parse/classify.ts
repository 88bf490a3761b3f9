// Decides which Paxos message each arrow is, from its label, its direction and the arrows before it.
import { quote, refuse } from '../../../../core/syntax/source-line.ts';
import type { SequenceMessage } from '../sequence.ts';
import { isNumberedBallot } from './ballots.ts';
import { isComponent } from './components.ts';
import { EXPECTED_ARROW_SYNTAX_HINT, type Arrow, type Lifeline, type Note, type Statement } from './diagram.ts';
import { splitFields, statesNoVote } from './fields.ts';
import { lifelineNameStemOf, isGroup, namedRoleOf } from './lifeline-names.ts';
import { CRASH, DELAY, findMessageWord, LOSS, SILENCE, statesRejection, withoutQuoted, type FoundWord } from './message-words.ts';
import type { ReadingLog } from './reading-log.ts';

type MessageType = SequenceMessage['type'];

export interface MessageArrow extends Omit<Arrow, 'kind'> {
  readonly kind: 'message';
  readonly type: MessageType;
  /** The label before and after the message's name. */
  readonly prefix: string;
  readonly rest: string;
}

/** An arrow from a client, or one such as “no response”. */
export interface OtherArrow extends Omit<Arrow, 'kind'> {
  readonly kind: 'client' | 'silence';
}

export type ClassifiedStatement = MessageArrow | OtherArrow | Note;

export const isRequest = (type: MessageType): type is 'Prepare' | 'Accept' => type === 'Prepare' || type === 'Accept';

export function classifyStatements(statements: readonly Statement[], log: ReadingLog): ClassifiedStatement[] {
  const classifier = new ArrowClassifier(
    statements.filter((statement) => statement.kind === 'arrow'),
    log,
  );
  return statements.map((statement) => (statement.kind === 'note' ? statement : classifier.classify(statement)));
}

class ArrowClassifier {
  private readonly log: ReadingLog;
  private readonly arrows: readonly Arrow[];
  private readonly words: ReadonlyMap<Arrow, FoundWord | null>;
  /** Clients and other lifelines that take no part in Paxos. */
  private readonly outsiders: ReadonlySet<Lifeline>;
  private readonly learners: ReadonlySet<Lifeline>;
  private readonly groups: ReadonlySet<Lifeline>;
  /** The requests and decisions so far. */
  private readonly sent: MessageArrow[] = [];

  constructor(arrows: readonly Arrow[], log: ReadingLog) {
    this.log = log;
    this.arrows = arrows;
    this.words = new Map(arrows.map((arrow) => [arrow, findMessageWord(arrow.label)]));
    const lifelines = [...new Set(arrows.flatMap(({ from, to }) => [from, to]))];
    this.outsiders = new Set(lifelines.filter((lifeline) => this.isOutsider(lifeline)));
    this.learners = new Set(lifelines.filter((lifeline) => this.isLearner(lifeline)));
    this.groups = new Set(lifelines.filter(isGroup));
  }

  private uses(end: 'from' | 'to', lifeline: Lifeline, ...words: FoundWord['word'][]): boolean {
    return this.arrows.some((arrow) => arrow[end] === lifeline && words.some((word) => word === this.words.get(arrow)?.word));
  }

  private isLearner(lifeline: Lifeline): boolean {
    const takesPart =
      this.uses('from', lifeline, 'prepare', 'promise', 'accept', 'propose') ||
      this.uses('to', lifeline, 'promise') ||
      (this.uses('to', lifeline, 'prepare') &&
        (namedRoleOf(lifeline) !== 'learner' || this.uses('from', lifeline, 'ok', 'accepted', 'reject')));
    return !takesPart && (namedRoleOf(lifeline) === 'learner' || /^L\d?$/.test(lifeline.label));
  }

  private isOutsider(lifeline: Lifeline): boolean {
    if (isComponent(lifeline, this.arrows)) return true;
    const role = namedRoleOf(lifeline);
    if (this.uses('from', lifeline, 'prepare', 'promise') || this.uses('to', lifeline, 'prepare', 'promise')) return false;
    if (role !== null) return role === 'client';
    if (this.uses('from', lifeline, 'accept', 'accepted', 'reject') || this.uses('to', lifeline, 'accept', 'propose', 'reject'))
      return false;
    const first = this.arrows.find(({ from, to }) => from === lifeline || to === lifeline)!;
    if (first.to === lifeline)
      return !this.uses('to', lifeline, 'accepted', 'decided') && !this.uses('from', first.from, 'prepare', 'accept');
    // A client talks to a proposer. An unreadable arrow to any other node must be refused.
    return this.uses('from', first.to, 'prepare') || namedRoleOf(first.to) === 'proposer';
  }

  classify(arrow: Arrow): ClassifiedStatement {
    const { from, to, label, source } = arrow;
    const found = this.words.get(arrow) ?? null;
    const note: Note = { kind: 'note', source, label, over: from === to ? [from] : [], isMessage: from !== to };
    if (this.outsiders.has(from) || this.isRequestToLeader(arrow)) return { ...arrow, kind: 'client' };
    if (this.outsiders.has(to) || (from === to && !this.isMessageToSelf(arrow, found))) return note;
    if (this.isSideExchange(arrow)) return note;
    const name = found === null ? label : found.prefix;
    if (SILENCE.test(name) || (found === null && isAboutFailure(arrow))) return { ...arrow, kind: 'silence' };
    const type = this.typeOf(arrow, found);
    if (type === null || isUnsent(type, label, found)) return note;
    if (type === 'Prepare' && /^ ?(?:[/+&]|and) ?accept/i.test(found?.rest ?? ''))
      refuse(source.line, 'both phases in one arrow', EXPECTED_ARROW_SYNTAX_HINT);
    if (found === null || (found.word === 'decided') !== (type === 'Decided'))
      this.log.guess(`${quote(label)} may not mean ${type}`, source);
    if (found !== null && found.word !== 'reject' && statesRejection(found.rest) && !/false|\) ?\W*\p{L}+\W*$/u.test(found.rest))
      this.log.guess(`The remark on line ${source.line} may not state a rejection`, source, Infinity);
    const written = found?.written ?? label;
    if (!written.toLowerCase().startsWith(type.toLowerCase()) && !/^nack|^decide$/i.test(written))
      this.log.assume(`${quote(written)} means ${type}`, source);
    const message: MessageArrow = {
      ...arrow,
      kind: 'message',
      type,
      prefix: found?.prefix ?? '',
      rest: found?.rest ?? (isRequest(type) ? label.replace(/^[^\d([]*(?=[([])/, '') : label),
    };
    if (isRequest(type) || type === 'Decided') this.sent.push(message);
    return message;
  }

  /** Whether this “Propose” forwards a command to the leader, instead of being a message of Phase 1 or Phase 2. */
  private isRequestToLeader(arrow: Arrow): boolean {
    const { from, to } = arrow;
    const isProposal = (other: Arrow): boolean => other.from === from && this.words.get(other)?.word === 'propose';
    const namesOnePhase = this.uses('from', from, 'prepare') !== this.uses('from', from, 'accept');
    if (from === to || !isProposal(arrow) || namesOnePhase) return false;
    if (this.uses('from', to, 'prepare')) return this.uses('from', to, 'accept');
    // An acceptor may also send “Accept”, but only to a proposer or a learner.
    const isAcceptRequest = (other: Arrow): boolean =>
      this.words.get(other)?.word === 'accept' && !this.learners.has(other.to) && !this.uses('from', other.to, 'prepare', 'propose');
    const hasOneReceiver = this.arrows.filter(isProposal).every((other) => other.to === to);
    return hasOneReceiver && this.arrows.some((other) => other.from === to && isAcceptRequest(other));
  }

  /** A read changes no acceptor, and neither does its reply. In a text without Prepare, it may be the name of Phase 1. */
  private isSideExchange(arrow: Arrow): boolean {
    const isSideRequest = (other: Arrow): boolean => this.words.get(other) === null && /^\P{L}*read\b/iu.test(other.label);
    const hasPrepare =
      this.sent.some(({ type }) => type === 'Prepare') || [...this.words.values()].some((found) => found?.word === 'prepare');
    if ((this.words.get(arrow)?.word ?? 'ok') !== 'ok' || !hasPrepare) return false;
    const request = this.arrows.slice(0, this.arrows.indexOf(arrow)).findLast(({ from, to }) => from === arrow.to && to === arrow.from);
    return isSideRequest(arrow) || (request !== undefined && isSideRequest(request));
  }

  /** An arrow to its own sender usually describes a local action, such as “count the promises”. */
  private isMessageToSelf({ from }: Arrow, found: FoundWord | null): boolean {
    if (found === null || /\p{L}/u.test(found.prefix) || !/^!? ?($|[([\d]|\w+ ?=)/.test(found.rest)) return false;
    if (found.word === 'prepare') return true;
    const isProposing = this.sent.some((request) => request.from === from && isRequest(request.type));
    return isProposing && ['promise', 'accept', 'accepted'].includes(found.word);
  }

  /** Returns null for an arrow without effect, such as the acknowledgement of a decision. */
  private typeOf(arrow: Arrow, found: FoundWord | null): MessageType | null {
    const { from, to } = arrow;
    const received = this.sent.filter((other) => other.to === from || (this.groups.has(other.to) && other.from !== from));
    const answered = received.findLast((other) => other.from === to)?.type;
    const ownRequests = this.sent.filter((other) => other.from === from && isRequest(other.type));
    const isProposer = ownRequests.length > 0 || namedRoleOf(from) === 'proposer';
    const word = found?.word;
    const isRejected =
      found !== null && (/^[✗✘❌]/u.test(arrow.label) || statesRejection(found.rest) || (answered === 'Accept' && this.deniesVote(found)));
    const isToOwnAcceptor = from !== to && received.length === 0 && ownRequests.some((request) => request.to === to);
    if (isToOwnAcceptor && word === 'accepted' && ownRequests.at(-1)?.type === 'Accept' && this.uses('to', from, 'accepted', 'ok'))
      return 'Decided';
    if (isToOwnAcceptor && (word === 'promise' || word === 'reject' || word === 'accepted') && !this.uses('from', to, 'prepare'))
      refuseLabel(arrow);
    const reply = isRejected ? 'Reject' : answered === 'Prepare' ? 'Promise' : 'Accepted';
    if (this.learners.has(from)) return word === 'decided' && answered === undefined && this.learners.has(to) ? 'Decided' : null;
    if (this.learners.has(to) && word !== 'reject') {
      const isBeforePhase2 = this.sent.length > 0 && this.sent.every(({ type }) => type === 'Prepare');
      if (word === 'prepare' || word === 'promise' || (word === undefined && isBeforePhase2)) return null;
      if (word === 'accepted' && (received.length > 0 || namedRoleOf(from) === 'acceptor')) return 'Accepted';
      return isProposer || received.at(-1)?.type === 'Decided' ? 'Decided' : 'Accepted';
    }
    switch (word) {
      case 'prepare':
        return !isProposer && answered === 'Prepare' && /\b(ok|ack|reply|respon)|响应|回复/i.test(arrow.label) ? reply : 'Prepare';
      case 'promise':
        return isRejected ? 'Reject' : 'Promise';
      case 'reject':
        return 'Reject';
      case 'accepted': {
        if (answered === 'Prepare' && /already|previous|prior|last/i.test(found!.prefix)) return reply;
        // Some texts answer both requests with “Accepted”.
        const hasPromises = [...this.words.values()].some((other) => other?.word === 'promise');
        const isBeforeAccept =
          !this.sent.some((other) => other.from === to && other.type === 'Accept') && this.uses('from', to, 'accept', 'propose');
        return isRejected || (!hasPromises && isBeforeAccept) ? reply : 'Accepted';
      }
      case 'accept':
        if (answered !== undefined && !isProposer && this.startsOwnBallot(arrow, found!)) return 'Accept';
        if (answered !== undefined && (!isProposer || (answered === 'Accept' && this.uses('from', to, 'propose')))) return reply;
        return !isProposer && namedRoleOf(from) === 'acceptor' && namedRoleOf(to) === 'proposer' ? 'Accepted' : 'Accept';
      case 'propose':
        return !isProposer && answered !== undefined ? refuseLabel(arrow) : this.typeOfProposal(arrow);
      case 'ok':
        if (answered !== undefined) return answered === 'Decided' ? null : reply;
        return ownRequests.at(-1)?.type === 'Accept' ? 'Decided' : refuseLabel(arrow);
      case 'decided':
        if (!isProposer && answered !== undefined) return answered === 'Decided' ? null : 'Accepted';
        if (!isProposer) return received.at(-1)?.type === 'Accept' ? 'Accepted' : 'Decided';
        return /commit|提交/i.test(found!.written) && ownRequests.at(-1) !== undefined && !this.namesAccept(from) ? 'Accept' : 'Decided';
      case undefined:
        if (!/\d/.test(arrow.label) && (answered === 'Decided' || [from, to].every((end) => this.onlyProposes(end)))) return null;
        if (answered === undefined) return this.inferRequest(arrow) ?? refuseLabel(arrow);
        return answered === 'Prepare' && statesNoVote(arrow.label) ? 'Promise' : refuseLabel(arrow);
    }
  }

  /** A server's “Accept” to an earlier proposer is a request if it has a new highest ballot, and the text does not call votes “Accept”. */
  private startsOwnBallot(arrow: Arrow, { rest }: FoundWord): boolean {
    const { from, to, source } = arrow;
    const arePeers =
      namedRoleOf(from) === null &&
      namedRoleOf(to) === null &&
      !/^[PQ]$/.test(to.label) &&
      lifelineNameStemOf(from) === lifelineNameStemOf(to);
    const round = roundOf(rest);
    const isHighest = round !== null && this.sent.every((other) => !isRequest(other.type) || (roundOf(other.rest) ?? Infinity) < round);
    if (!arePeers || !isHighest || splitFields(rest).length < 2 || this.uses('from', to, 'propose')) return false;
    const hasOtherVoteWord = [...this.words.values()].some((other) => other?.word === 'accepted');
    const isBroadcast = this.arrows.some(
      (other) => other.from === from && other.label === arrow.label && other.to !== to && !this.learners.has(other.to),
    );
    if (hasOtherVoteWord || isBroadcast) return true;
    this.log.guess(`The Accept on line ${source.line} may be a request instead of a reply`, source, Infinity);
    return false;
  }

  /** True for the replies “Accept ❌” and `Accepted(1, false)`, unless `false` is a proposed value. */
  private deniesVote({ word, prefix, rest }: FoundWord): boolean {
    if (/(?:\b(?:nicht|non|pas|não|không)|не|未|不能?|无法|没有?) ?$/i.test(prefix)) return true;
    if (word === 'accept' && /[✗✘❌]/u.test(rest)) return true;
    return /(?:, ?|accepted ?[=:] ?)false\b/i.test(rest) && !this.sent.some(({ label }) => /false/i.test(label));
  }

  private onlyProposes(lifeline: Lifeline): boolean {
    return this.uses('from', lifeline, 'prepare') && !this.uses('to', lifeline, 'prepare', 'accept');
  }

  /** A request with an unknown name is identified by its reply. */
  private inferRequest(arrow: Arrow): 'Prepare' | 'Accept' | null {
    const { from, to, label } = arrow;
    const alike = this.sent.findLast((other) => other.from === from && other.label === label)?.type;
    if (alike !== undefined && isRequest(alike)) return alike;
    const next = this.arrows.slice(this.arrows.indexOf(arrow) + 1).find((other) => (other.from === to) !== (other.to === to));
    const reply = next?.from === to ? this.words.get(next)?.word : undefined;
    if (reply === 'promise') return this.uses('from', from, 'prepare') ? null : 'Prepare';
    const isVote = reply === 'accepted' || reply === 'accept' || reply === 'decided';
    return isVote && this.sent.some((other) => other.from === from) && !this.namesAccept(from) ? 'Accept' : null;
  }

  private namesAccept(proposer: Lifeline): boolean {
    return this.uses('from', proposer, 'accept') || (this.uses('from', proposer, 'propose') && this.uses('from', proposer, 'prepare'));
  }

  /** “Propose” is the name of Prepare in some texts, and of Accept in others. */
  private typeOfProposal(arrow: Arrow): 'Prepare' | 'Accept' {
    const { from } = arrow;
    if (this.uses('from', from, 'prepare')) return 'Accept';
    const reply = this.arrows.slice(this.arrows.indexOf(arrow)).find((other) => other.to === from && other.from !== from);
    const commits = this.arrows.some((other) => other.from === from && other.to === arrow.to && /^commit/i.test(other.label));
    if (commits || this.uses('from', from, 'accept') || (reply !== undefined && this.words.get(reply)?.word === 'promise'))
      return 'Prepare';
    // `Propose(5)` and `Propose(5, X)` are the two phases.
    const hasValue = ({ label }: Arrow): boolean => label.includes(',');
    const own = this.arrows.filter((other) => other.from === from && this.words.get(other)?.word === 'propose');
    if (own.some(hasValue) && !hasValue(own[0]!)) return hasValue(arrow) ? 'Accept' : 'Prepare';
    return this.sent.findLast((other) => /propos/i.test(other.label) && other.from !== from)?.type === 'Prepare' ? 'Prepare' : 'Accept';
  }
}

/** Returns null unless the first field is a numbered ballot. */
function roundOf(rest: string): number | null {
  const [first] = splitFields(rest);
  return first !== undefined && (first.key ?? 'ballot') === 'ballot' && isNumberedBallot(first.text)
    ? Number.parseInt(first.text, 10)
    : null;
}

/** True for “never sends Accept”, and for a Reject that is only an alternative, as in “Nack if n is too low”. */
function isUnsent(type: MessageType, label: string, found: FoundWord | null): boolean {
  if (type === 'Reject') return /\b(?:if|otherwise|else)\b|^\W*or\b|如果|否则|若/i.test(withoutQuoted(label));
  return /(?:\b(?:never|not|cannot|\w+n't) sends?|\bskips?|不发送|跳过) ?$/i.test(found?.prefix ?? '');
}

const isAboutFailure = ({ label, hasCross }: Arrow): boolean =>
  (!/\(\d/.test(label) && [LOSS, CRASH, DELAY].some((pattern) => pattern.test(label))) || (hasCross && !/\d|\p{L}{2}/u.test(label));

const refuseLabel = ({ source, label }: Arrow): never =>
  refuse(
    source.line,
    `${quote(label)}, which Synod cannot read as Prepare, Promise, Accept, Accepted, Reject or Decided`,
    EXPECTED_ARROW_SYNTAX_HINT,
  );
