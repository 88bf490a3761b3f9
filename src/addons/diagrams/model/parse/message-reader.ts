// Reads the ballot, the value and the reported vote of each message. A part that a label omits comes from the messages before it.
import { quote, refuse } from '../../../../core/syntax/source-line.ts';
import type { ActorIndex, ReportedVote, SequenceMessage } from '../sequence.ts';
import { isNumberedBallot, type BallotId, type BallotList } from './ballots.ts';
import type { MessageArrow } from './classify.ts';
import { isVariableName, mentionsEarlierVote, type Field } from './fields.ts';
import { ballotText, EXAMPLES, isPositional, listFields, logUnreadFields, mayBeBallot, take, type Label } from './label-fields.ts';
import { CONDITIONAL, withoutQuoted } from './message-words.ts';
import type { ReadingLog } from './reading-log.ts';
import {
  isNoVote,
  isPlaceholder,
  isVariable,
  judgeUnproposedValue,
  leavesValueOpen,
  mayBeChineseValue,
  resemblesValue,
  startsExpression,
  type ValueNames,
} from './values.ts';

interface Request {
  readonly type: 'Prepare' | 'Accept';
  readonly from: ActorIndex;
  readonly to: ActorIndex;
  readonly ballot: BallotId;
  readonly value: string | null;
}

/** True for `n` and `proposal_id`, but not for `5`, `n2` or `n'`, which tell one ballot from another. */
const isGenericBallot = (label: string | null): boolean => label === null || !/[\d']/.test(label);

export class MessageReader {
  private readonly fields: ReadonlyMap<MessageArrow, readonly Field[]>;
  private readonly ballots: BallotList;
  private readonly values: ValueNames;
  private readonly log: ReadingLog;
  private readonly requests: Request[] = [];
  /** The ballot of each proposer's latest attempt. */
  private readonly attempts = new Map<ActorIndex, BallotId>();
  /** The values that the promises for each ballot report. */
  private readonly reported = new Map<BallotId, string[]>();
  /** The ballots that an acceptor has rejected. */
  private readonly rejected = new Set<BallotId>();
  /** True once a Promise has repeated the ballot of its Prepare. */
  private promisesNameBallot = false;
  /** The fields of all Accepts, including later ones. */
  private readonly acceptFields: ReadonlySet<string>;

  constructor(fields: ReadonlyMap<MessageArrow, readonly Field[]>, ballots: BallotList, values: ValueNames, log: ReadingLog) {
    this.fields = fields;
    this.acceptFields = new Set([...fields].flatMap(([{ type }, own]) => (type === 'Accept' ? own.map(({ text }) => text) : [])));
    this.ballots = ballots;
    this.values = values;
    this.log = log;
  }

  /** The returned ballots are `BallotId`s, which are not sorted yet. `wanted` is a value that a Prepare carries. */
  read(arrow: MessageArrow, from: ActorIndex, to: ActorIndex): { readonly message: SequenceMessage; readonly wanted: string | null } {
    const label = { arrow, from, to, fields: listFields(arrow, this.fields.get(arrow)!, this.values) };
    const message = this.readFields(label);
    const wanted = message.type === 'Prepare' ? this.takeWantedValue(label) : null;
    if (message.type === 'Prepare' || message.type === 'Accept') {
      this.requests.push({ value: wanted, ...message, from, to });
      if (message.type === 'Prepare' || !this.ballots.isBorrowed(message.ballot, from)) this.ballots.recordSender(message.ballot, from);
    }
    if (message.type === 'Reject') this.rejected.add(message.ballot);
    logUnreadFields(arrow, label.fields, this.log);
    return { message, wanted };
  }

  private readFields(label: Label): SequenceMessage {
    const { type } = label.arrow;
    switch (type) {
      case 'Prepare':
        return { type, ballot: this.readPreparedBallot(label) };
      case 'Promise':
        return this.readPromise(label);
      case 'Accept':
        return this.readAccept(label);
      case 'Accepted':
        return this.readAccepted(label);
      case 'Reject':
        return this.readReject(label);
      case 'Decided':
        this.takeBallotBeforeValue(label);
        return { type, value: this.takeRepeatedValue(label) };
    }
  }

  private readPreparedBallot(label: Label): BallotId {
    const { arrow, from, to } = label;
    const field =
      take(label, (each) => each.key === 'ballot' && each.place !== 'remark' && mayBeBallot(each)) ??
      take(label, (each) => isPositional(each) && mayBeBallot(each) && (each.place === 'argument' || !/^\p{L}{3}/u.test(each.text))) ??
      take(label, (each) => each.key === 'ballot' && mayBeBallot(each));
    if (field === undefined && label.fields.some(({ text, key }) => key !== 'value' && /\d/.test(text) && !/phase/i.test(text)))
      refuse(arrow.source.line, quote(arrow.label), `a ballot such as 3, 3.1 or n, as in ${EXAMPLES.Prepare}`);
    const text = field === undefined ? null : ballotText(field);
    const known = text === null ? (this.attempts.get(from) ?? null) : this.ballots.find(text, from);
    const mayBeNew = text === null || (isGenericBallot(text) && known !== null && this.rejected.has(known));
    const isRetry =
      mayBeNew && this.requests.some((request) => request.ballot === known && (request.to === to || request.type === 'Accept'));
    const isAnothersSymbol = known !== null && isGenericBallot(text) && (this.ballots.proposerOf(known) ?? from) !== from;
    if (isAnothersSymbol) this.log.assume(`Each proposer has its own ballot ${quote(text ?? '')}`, arrow.source);
    const ballot = known === null || isRetry || isAnothersSymbol ? this.ballots.add(text, arrow.source) : known;
    if (!this.requests.some((request) => request.from === from && request.ballot === ballot)) this.attempts.set(from, ballot);
    return ballot;
  }

  private takeWantedValue(label: Label): string | null {
    const isValue = (field: Field): boolean =>
      field.key === 'value' || (field.key === null && (field.isQuoted || /^(v\d*|\p{L}|\d+)$/iu.test(field.text)));
    const field = take(
      label,
      (each) => isValue(each) && each.place !== 'remark' && !isNoVote(each) && !isPlaceholder(each) && each.text !== label.arrow.from.id,
    );
    if (field === undefined) return null;
    this.log.assume(`${quote(field.text)} in a Prepare is the value that its proposer wants`, label.arrow.source);
    return this.values.add(field, label.arrow.source);
  }

  /** Returns the ballot that a field names, or else `implied`, or else the proposer's latest ballot. */
  private resolveBallot({ arrow }: Label, field: Field | undefined, proposer: ActorIndex, implied?: BallotId): BallotId {
    const current = implied ?? this.attempts.get(proposer);
    const text = field === undefined ? null : ballotText(field);
    const known = text === null ? current : this.ballots.find(text, proposer);
    if (known !== null && known !== undefined) return known;
    if (current !== undefined && text !== null) {
      const currentLabel = this.ballots.labelOf(current);
      if (currentLabel === null || (isGenericBallot(currentLabel) && isNumberedBallot(text))) this.ballots.setLabel(current, text);
      if (isGenericBallot(text) || this.ballots.labelOf(current) === text) {
        if (currentLabel !== null) this.log.assume(`${quote(text)} is the ballot ${quote(currentLabel)}`, arrow.source);
        return current;
      }
    }
    const added = this.ballots.add(text, arrow.source);
    if (current === undefined) this.attempts.set(proposer, added);
    return added;
  }

  private isKnownBallot(field: Field): boolean {
    return mayBeBallot(field) && this.ballots.find(ballotText(field)) !== null;
  }

  /** Reads the ballot of `(5, X)`, `(X, 5)` or `(5)`, but not of `(X)`. */
  private takeBallotBeforeValue(label: Label): Field | undefined {
    const keyed = take(
      label,
      (field) =>
        field.key === 'ballot' &&
        mayBeBallot(field) &&
        (field.place !== 'remark' || label.fields.every((other) => other === field || !this.isKnownBallot(other))),
    );
    if (keyed !== undefined) return keyed;
    const [first, second] = label.fields.filter(isPositional);
    if (first === undefined) return undefined;
    const hasValue =
      (second !== undefined && (first.place === 'argument' || /\d/.test(first.text))) || label.fields.some(({ key }) => key === 'value');
    const isValue = this.values.find(first.text) !== undefined;
    if (!hasValue && isValue && label.arrow.type === 'Decided') return undefined;
    if (second !== undefined && !this.isKnownBallot(first) && !isNumberedBallot(first.text) && this.isKnownBallot(second))
      return take(label, (field) => field === second);
    const isLoneBallot =
      !isValue &&
      (/^(n\d*|ballot|proposal_?(id|n\w*))$/i.test(first.text) ||
        (isNumberedBallot(first.text) && (label.arrow.type === 'Accepted' || this.requests.length === 0)));
    const isBallot = this.isKnownBallot(first) || (mayBeBallot(first) && (hasValue || isLoneBallot));
    return isBallot ? take(label, (field) => field === first) : undefined;
  }

  /** Leaves a placeholder among the unread fields. */
  private findValue({ fields, arrow }: Label): Field | undefined {
    const isWord = (field: Field): boolean =>
      field.place === 'argument' ||
      field.isQuoted ||
      /^[\p{sc=Latin}\d_'=.-]+$/u.test(field.text) ||
      this.values.find(field.text) !== undefined;
    const candidates = fields.filter((field) => isPositional(field) && isWord(field));
    const field =
      fields.find(({ key, place }) => key === 'value' && place !== 'remark') ??
      candidates.find(({ isQuoted }) => isQuoted) ??
      candidates[0] ??
      fields.find(({ key, isQuoted, text }) => key === 'value' || (isQuoted && !/[ \p{sc=Han}]/u.test(text)));
    // A number or a range before another field names slots.
    const mayHaveSlot = /^\d+(?:-\d+)?$/.test(candidates[0]?.text ?? '');
    const words = candidates.filter(
      (each) => each.place === 'argument' && (mayHaveSlot || /^\w+$/.test(each.text)) && !isPlaceholder(each),
    );
    if (arrow.type === 'Accept' && field?.key === null && words.length > 1)
      refuse(arrow.source.line, quote(arrow.label), `one ballot and one value, as in ${EXAMPLES.Accept}`);
    return field === undefined || leavesValueOpen(field) || startsExpression(field, arrow.rest) ? undefined : field;
  }

  private takeValue(label: Label, field: Field): string {
    take(label, (each) => each === field);
    // Without brackets, nothing ends the value in `v=X arrives late`.
    const continuesValue =
      field.place === 'inline' && !field.isQuoted && this.values.listTexts().some((text) => field.text.startsWith(`${text} `));
    return this.values.add({ ...field, isLeftover: field.isLeftover || continuesValue }, label.arrow.source);
  }

  private readAccept(label: Label): SequenceMessage {
    const ballot = this.resolveBallot(label, this.takeBallotBeforeValue(label), label.from);
    const field = this.findValue(label);
    const reported = this.reported.get(ballot) ?? [];
    // After a promise has reported X, “v” means whichever value the rules require.
    const isOpen =
      field === undefined ||
      this.isProse(field) ||
      (isVariable(field) && !reported.includes(field.text) && reported.some((value) => !isVariableName(value) || !this.isProposed(value)));
    return { type: 'Accept', ballot, value: isOpen ? null : this.takeValue(label, field) };
  }

  /** In “Accept broadcast”, nothing shows that the word is a value. */
  private isProse({ place, key, isQuoted, text }: Field): boolean {
    const isBareWord = place === 'inline' && key === null && !isQuoted && /^\p{L}\p{Ll}{2,}$/u.test(text);
    return isBareWord && this.acceptFields.size === 1 && this.values.find(text) === undefined;
  }

  private isProposed(text: string): boolean {
    return this.requests.some(({ type, value }) => type === 'Accept' && value === (this.values.find(text) ?? text));
  }

  /** Reads the value of Accepted or Decided, where a word that no Accept has is more often a remark than a value. */
  private takeRepeatedValue(label: Label): string | null {
    const field = this.findValue(label);
    if (field === undefined) return null;
    if (this.isProposed(field.text)) return this.takeValue(label, field);
    const { rest, source } = label.arrow;
    const reading = judgeUnproposedValue(field, rest, this.requests.findLast(({ type }) => type === 'Accept')?.value ?? null);
    if (reading === 'uncertain') this.log.guess(`${quote(field.text)} may not be a value`, source);
    return reading === 'remark' ? null : this.takeValue(label, field);
  }

  private readAccepted(label: Label): SequenceMessage {
    const field = this.takeBallotBeforeValue(label);
    const value = this.takeRepeatedValue(label);
    const isToProposer = this.attempts.has(label.to);
    const accepts = this.requests.filter(({ type, from }) => type === 'Accept' && (from === label.to || !isToProposer));
    const received = accepts.filter(({ to }) => to === label.from);
    const request =
      received.findLast((each) => value !== null && each.value === value) ??
      received.at(-1) ??
      accepts.at(-1) ??
      (isToProposer ? undefined : this.requests.at(-1));
    return { type: 'Accepted', ballot: this.resolveBallot(label, field, request?.from ?? label.to, request?.ballot), value };
  }

  private readPromise(label: Label): SequenceMessage {
    const request = this.requests.findLast(({ type, from, to }) => type === 'Prepare' && from === label.to && to === label.from);
    const field = this.takePromisedBallot(label, request?.ballot ?? this.attempts.get(label.to));
    const ballot = this.resolveBallot(label, field, label.to, request?.ballot);
    const vote = this.readVote(label, ballot);
    if (vote === null || vote === 'none') return { type: 'Promise', ballot, vote };
    if (vote.value !== null) this.reported.set(ballot, [...(this.reported.get(ballot) ?? []), vote.value]);
    if (vote.ballot !== null && vote.ballot !== ballot) this.ballots.recordReport(vote.ballot, label.to);
    return { type: 'Promise', ballot, vote };
  }

  /** Some texts omit the promised ballot, so that `Promise(1, X)` in reply to `Prepare(2)` is only a vote. */
  private takePromisedBallot(label: Label, requested: BallotId | undefined): Field | undefined {
    const [first, ...others] = label.fields.filter(({ place }) => place !== 'remark');
    const isOwn = (field: Field): boolean =>
      !field.isPrior && field.key !== 'value' && mayBeBallot(field) && !mentionsEarlierVote(field.text);
    const isRequested = (field: Field): boolean => isOwn(field) && this.ballots.find(ballotText(field), label.to) === requested;
    if (first === undefined || !isOwn(first)) return take(label, (field) => field.key !== null && isRequested(field));
    this.promisesNameBallot ||= isRequested(first);
    if (isRequested(first)) return label.fields.shift();
    const isPair = others.length === 1 && (isNoVote(others[0]!) ? first.text === '0' : !mentionsEarlierVote(others[0]!.written));
    if (/^(n|b|ballot|round|id|proposal_?(id|n\w*)?)$/i.test(first.text) && !this.isKnownBallot(first)) return label.fields.shift();
    const isEarlier =
      requested !== undefined &&
      others.length === 0 &&
      (first.text === '0' || (first.key === null && !this.promisesNameBallot)) &&
      !this.isKnownBallot(first) &&
      this.ballots.isHigher(this.ballots.labelOf(requested), first.text);
    if (isEarlier && first.text !== '0') this.log.assume(`${quote(first.text)} is the ballot of an earlier vote`, label.arrow.source);
    if (requested !== undefined && (isPair || isEarlier || /^ ?\(?accepted\b/i.test(label.arrow.rest))) return undefined;
    return isNumberedBallot(first.text) || this.isKnownBallot(first) || requested === undefined ? label.fields.shift() : undefined;
  }

  private readVote(label: Label, promised: BallotId): ReportedVote | 'none' | null {
    const { source, rest } = label.arrow;
    const isHypothetical = (text: string): boolean => CONDITIONAL.test(withoutQuoted(text).replace(/\bwill\b/gi, ''));
    const hasVoteRemark =
      label.fields.every(({ place }) => place !== 'argument') &&
      (mentionsEarlierVote(rest) || label.fields.some(({ text }) => this.isProposed(text)) || /.[([]\d+, ?\S+[)\]]$/.test(rest));
    const fields = label.fields.filter(
      (field) =>
        field.key !== 'promised' &&
        field.written !== '' &&
        (field.text !== '' || field.isQuoted) &&
        (field.place !== 'remark' || hasVoteRemark || /^(none|null|nil|no value)$/i.test(field.text)),
    );
    if (isHypothetical(fields.map(({ text, written }) => (this.isProposed(text) ? '' : written)).join(' '))) return null;
    const isBallot = (field: Field): boolean =>
      field.key !== 'value' &&
      mayBeBallot(field) &&
      (isNumberedBallot(field.text) || this.isKnownBallot(field) || /^[nb]_?(\d+|-\d)$/i.test(field.text));
    const numbers = fields.filter((field) => isBallot(field) && (field.place !== 'remark' || this.ballots.find(field.text) !== promised));
    const isTooHighForBallot = ({ key, text }: Field): boolean =>
      key === null && isNumberedBallot(text) && this.ballots.isHigher(text, this.ballots.labelOf(promised));
    const isLoneValue =
      fields.length === 1 && fields[0]!.key !== 'ballot' && (this.isProposed(fields[0]!.text) || isTooHighForBallot(fields[0]!));
    const ballot = isLoneValue ? undefined : (numbers.find(({ key }) => key === 'ballot') ?? numbers[0]);
    // A proposed value such as -1 can also mean “no vote”. Only the ballot of a vote tells which.
    const isAmbiguous = (field: Field): boolean =>
      isNoVote(field) && !leavesValueOpen(field) && (this.acceptFields.has(field.text) || this.isProposed(field.text));
    if (fields.length === 1 && isAmbiguous(fields[0]!)) return null;
    const isValue = (field: Field): boolean =>
      !isNoVote(field) || (ballot !== undefined && ballot.text !== '0' && (isAmbiguous(field) || mayBeChineseValue(field)));
    const named = fields.filter((field) => field !== ballot && field.key !== 'ballot' && isValue(field) && !isPlaceholder(field));
    const reportable = named.filter((field) => this.isReportedValue(field, ballot, promised));
    const value =
      named.find((field) => field.isQuoted || this.isProposed(field.text)) ??
      reportable.find(({ key }) => key === 'value') ??
      reportable[0];
    const isZero = ballot?.text === '0' && !this.isKnownBallot(ballot);
    if ((value === undefined && (isZero || fields.some(isNoVote))) || (isZero && value?.text === '0')) {
      if (ballot !== undefined && !isZero)
        this.log.assume(`A promise with the ballot ${quote(ballot.text)} but no value reports no vote`, source);
      for (const field of fields) take(label, (each) => each === field && (isNoVote(each) || each === ballot || each === value));
      return 'none';
    }
    // A lone ballot that has only had Prepares is the acceptor's previous promise.
    const earlier = this.requests.filter((request) => ballot !== undefined && request.ballot === this.ballots.find(ballot.text));
    if (value === undefined && earlier.length > 0 && earlier.every(({ type }) => type === 'Prepare') && !/accept|vot|\?/i.test(rest)) {
      take(label, (field) => field === ballot);
      this.log.assume(`${quote(ballot!.text)} is an earlier promise, not a vote`, source);
      return null;
    }
    // Some texts repeat the value of the Prepare in its reply.
    const isEcho =
      value !== undefined &&
      ballot === undefined &&
      !this.isProposed(value.text) &&
      this.requests.some((request) => request.ballot === promised && request.value === this.values.find(value.text));
    if (isEcho) take(label, (field) => field === value);
    if (isEcho || (value === undefined && (ballot === undefined || !(isNumberedBallot(ballot.text) || this.isKnownBallot(ballot)))))
      return null;
    if (ballot === undefined && value !== undefined && !value.isQuoted && !value.isPrior && !this.isProposed(value.text))
      this.log.guess(`${quote(value.text)} on line ${source.line} may not be an earlier vote`, source, Infinity);
    take(label, (field) => field === ballot);
    if (ballot !== undefined && !this.isKnownBallot(ballot))
      this.ballots.recordComparison(this.ballots.labelOf(promised) ?? '', ballotText(ballot));
    return {
      ballot: ballot === undefined ? null : (this.ballots.find(ballotText(ballot)) ?? this.ballots.add(ballotText(ballot), source)),
      value: value === undefined ? null : this.takeValue(label, value),
    };
  }

  /** Decides whether a word that no earlier Accept has is a value. A general diagram, with ballots such as `n`, has placeholders there. */
  private isReportedValue(field: Field, ballot: Field | undefined, promised: BallotId): boolean {
    if (ballot !== undefined && isNumberedBallot(ballot.text)) return !field.text.includes(' ') || field.place === 'argument';
    if (isVariable(field) || /^v_?[a-z]$/i.test(field.text) || (field.key === null && field.place !== 'argument')) return false;
    const proposed = [...this.values.listTexts(), ...[...this.acceptFields].filter((text) => !isNumberedBallot(text))];
    if (this.acceptFields.has(field.text) || resemblesValue(field.text, proposed)) return true;
    if (!/^[\p{sc=Latin}\d_'.-]+$/u.test(field.text)) return false;
    if (ballot !== undefined || /^\p{Lu}$/u.test(field.text)) return true;
    // Another word may mean “none” in some language.
    return (
      !isGenericBallot(this.ballots.labelOf(promised)) && ((field.key === 'value' && !field.isPrior) || /^\p{L}?\d*$/u.test(field.text))
    );
  }

  /** A Reject may name the rejected ballot, the promised ballot, both or neither. */
  private readReject(label: Label): SequenceMessage {
    const { arrow, from, to } = label;
    const named = /^(?:\w+ )?(prepare|accept)\b/i.exec(arrow.label)?.[1]?.toLowerCase();
    const sent = this.requests.filter((request) => request.from === to && (named === undefined || request.type.toLowerCase() === named));
    const received = sent.some((request) => request.to === from) ? sent.filter((request) => request.to === from) : sent;
    const fields = label.fields.filter((field) => field.key !== 'value' && !field.isQuoted);
    const mentioned = fields.flatMap((field) =>
      field.text.split(/ ?[<>≤≥]=? ?/).map((text) => ({ field, text, ballot: this.ballots.find(text, to) })),
    );
    const own = mentioned.find(({ field, ballot }) => field.key !== 'promised' && sent.some((request) => request.ballot === ballot));
    const request = own === undefined ? received.at(-1) : [...sent, ...received].findLast(({ ballot }) => ballot === own.ballot);
    const ballot = request?.ballot ?? this.resolveBallot(label, undefined, to);
    const other = mentioned.find((each) => {
      if (each === own || (each.ballot === null && !/\d/.test(each.text))) return false;
      const isStated = each.field.key === 'promised' && each.field.text === each.text && isNumberedBallot(each.text);
      return isStated || (!this.isProposed(each.text) && this.ballots.isHigher(each.text, this.ballots.labelOf(ballot)));
    });
    for (const used of [own, other]) take(label, (field) => field === used?.field);
    const promised = other === undefined ? null : (other.ballot ?? this.ballots.add(other.text, arrow.source));
    return { type: 'Reject', ballot, request: request?.type ?? (named === 'accept' ? 'Accept' : 'Prepare'), promised };
  }
}
