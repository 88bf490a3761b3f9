// Collects the ballots of a sequence, which may be numbers, symbols or unnamed, and puts them in order.
import { quote, refuse, type SourceLine } from '../../../../core/syntax/source-line.ts';
import type { Actor, ActorIndex, SequenceBallot } from '../sequence.ts';
import { CONDITIONAL } from './message-words.ts';
import type { ReadingLog } from './reading-log.ts';

/** The position of a ballot in order of appearance. `BallotList.sort` maps it to a `BallotIndex`. */
export type BallotId = number;

interface WrittenBallot {
  readonly source: SourceLine;
  label: string | null;
  proposer: ActorIndex | null;
  /** The proposers that have learned of it from a Promise. */
  readonly reportedTo: Set<ActorIndex>;
}

const MAX_BALLOTS = 60;
const NUMBERED = /^(\d{1,15})(?:(?:[.:_-]|(?=[A-Za-z]\d?$))(\p{L}[\p{L}\d]*)|[.:_-](\d{1,9}))?$/u;
const SYMBOL = /^([\p{sc=Latin}\p{sc=Greek}_]+?)_?(\d{0,9})('*)([+-]\d{1,9})?$/u;

export const isNumberedBallot = (text: string): boolean => NUMBERED.test(text);
/** True for `5`, `n` and `b2`, which are ballots more often than values. */
export const isUsualBallot = (text: string): boolean => NUMBERED.test(text) || /^(?:n\d*|b\d+)'*$/.test(text);
export const isBallotLabel = (text: string): boolean => NUMBERED.test(text) || SYMBOL.test(text);
const keyOf = (label: string): string => label.toLowerCase().replace(/^0+(?=\d)|_(?=\d+$)/g, '');

export class BallotList {
  private readonly actors: readonly Actor[];
  private readonly ballots: WrittenBallot[] = [];
  /** The comparisons that the text states or implies, such as `m>n`. */
  private readonly comparisons = new Set<string>();

  constructor(actors: readonly Actor[]) {
    this.actors = actors;
  }

  labelOf(id: BallotId): string | null {
    return this.ballots[id]!.label;
  }

  /** Prefers the ballot of `proposer`, because two proposers may both call theirs `n`. */
  find(label: string, proposer: ActorIndex | null = null): BallotId | null {
    const matches = this.ballots.flatMap((ballot, id) => (ballot.label !== null && keyOf(ballot.label) === keyOf(label) ? id : []));
    return matches.findLast((id) => this.ballots[id]!.proposer === proposer) ?? matches.at(-1) ?? null;
  }

  proposerOf(id: BallotId): ActorIndex | null {
    return this.ballots[id]!.proposer;
  }

  add(label: string | null, source: SourceLine): BallotId {
    if (this.ballots.length === MAX_BALLOTS) refuse(source.line, 'another ballot', `at most ${MAX_BALLOTS}`);
    return this.ballots.push({ source, label, proposer: null, reportedTo: new Set() }) - 1;
  }

  setLabel(id: BallotId, label: string): void {
    this.ballots[id]!.label = label;
  }

  recordSender(id: BallotId, proposer: ActorIndex): void {
    this.ballots[id]!.proposer ??= proposer;
  }

  recordReport(id: BallotId, proposer: ActorIndex): void {
    this.ballots[id]!.reportedTo.add(proposer);
  }

  /** True if the proposer knows another proposer's ballot from a Promise. Its Accept does not make it the ballot's proposer. */
  isBorrowed(id: BallotId, sender: ActorIndex): boolean {
    const { proposer, reportedTo } = this.ballots[id]!;
    return proposer !== sender && reportedTo.has(sender);
  }

  readComparisons(label: string): void {
    if (CONDITIONAL.test(label)) return;
    for (const [, a, sign, b] of label.matchAll(/(?<![\w'+])([\w'+]+) ?([<>]) ?([\w'+]+)/g))
      this.recordComparison(sign === '>' ? a! : b!, sign === '>' ? b! : a!);
  }

  recordComparison(higher: string, lower: string): void {
    this.comparisons.add(`${keyOf(higher)}>${keyOf(lower)}`);
  }

  /** Whether ballot `a` is known to be higher than `b`. False if their order is unknown, as for `m` and `n`. */
  isHigher(a: string | null, b: string | null): boolean {
    if (a === null || b === null) return false;
    const [numberA, numberB] = [NUMBERED.exec(a), NUMBERED.exec(b)];
    if (numberA !== null && numberB !== null) return (Number(numberA[1]) - Number(numberB[1]) || this.compareOwners(numberA, numberB)) > 0;
    if (this.comparisons.has(`${keyOf(a)}>${keyOf(b)}`)) return true;
    if (this.comparisons.has(`${keyOf(b)}>${keyOf(a)}`)) return false;
    const [symbolA, symbolB] = [SYMBOL.exec(keyOf(a)), SYMBOL.exec(keyOf(b))];
    if (symbolA === null || symbolB === null || symbolA[1] !== symbolB[1]) return false;
    return (
      (Number(symbolA[2]) - Number(symbolB[2]) ||
        symbolA[3]!.length - symbolB[3]!.length ||
        Number(symbolA[4] ?? 0) - Number(symbolB[4] ?? 0)) > 0
    );
  }

  private compareOwners(a: RegExpExecArray, b: RegExpExecArray): number {
    if (a[2] === undefined || b[2] === undefined) return Number(a[3] ?? 0) - Number(b[3] ?? 0);
    const [nameA, nameB] = [a[2], b[2]].map((name) => name.replace(/\d+$/, (digits) => digits.padStart(9, '0'))) as [string, string];
    const [indexA, indexB] = [a[2], b[2]].map((owner) =>
      this.actors.findIndex(({ name, idName }) => name === owner || idName === owner),
    ) as [number, number];
    const isSameSeries = nameA.slice(0, -1) === nameB.slice(0, -1);
    return isSameSeries || indexA < 0 || indexB < 0 ? Number(nameA > nameB) - Number(nameA < nameB) : indexA - indexB;
  }

  /** A ballot is higher than the earlier ones, unless the labels show otherwise. `order` lists the IDs, lowest ballot first. */
  sort(log: ReadingLog): { readonly ballots: SequenceBallot[]; readonly order: BallotId[] } {
    const order: BallotId[] = [];
    this.ballots.forEach(({ label, source }, id) => {
      const isOrdered = (other: BallotId): boolean =>
        this.isHigher(label, this.labelOf(other)) || this.isHigher(this.labelOf(other), label);
      if (!order.every(isOrdered)) log.guess('The text does not state the order of its ballots', source, Infinity);
      const above = order.findIndex((other) => this.isHigher(this.labelOf(other), label));
      order.splice(above < 0 ? order.length : above, 0, id);
    });
    const ballots: SequenceBallot[] = [];
    for (const { label, proposer } of order.map((id) => this.ballots[id]!)) {
      const previous = ballots.at(-1)?.round ?? 0;
      const round = Math.max(previous, Number(NUMBERED.exec(label ?? '')?.[1] ?? previous + 1));
      let unique = label ?? String(round);
      while (ballots.some((other) => other.label === unique)) unique += '′';
      ballots.push({ label: unique, round, proposer });
    }
    const hasNamedTie = ballots.some(({ round, label }, i) => round === ballots[i - 1]?.round && /\p{L}/u.test(label));
    if (this.ballots.some(({ label }) => label === null)) log.assume('An attempt without a ballot gets the next higher number');
    if (ballots.length > 1 && (hasNamedTie || ballots.some(({ label }) => !NUMBERED.test(label))))
      log.assume(`The order of the ballots is ${ballots.map(({ label }) => quote(label)).join(' < ')}`);
    return { ballots, order };
  }
}
