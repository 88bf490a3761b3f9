// Answers the questions about rows of received messages: whether they are possible, what is chosen, and what a proposer may propose.
import { formatNodeList, formatWordList, majorityOf, nodeName, phrase, byVocabulary } from '../../../../base/index.ts';
import { dependsOnHistory, formatNodesWithVerb, no, undecided, yes, type TableDecision } from '../../../../core/table/table-solver.ts';
import { answerPossible, type MessageAnswer, type MessageFinding } from '../solve/message-answer.ts';
import { describeChoiceRule, describeProposalRule } from '../solve/wording.ts';
import {
  candidateValues,
  chosenRanks,
  deliveriesOf,
  findQuorum,
  freeValueOf,
  nodesOf,
  rankOfFreeValue,
  scheduleDeliveries,
  selectByOutcome,
  type Delivery,
  type History,
  type Values,
} from './message-history.ts';
import { findSwitchOffersForRows, playRows } from './play-rows.ts';
import { NO_RANK, splitBallot, type MessageRows, type RowEvent, type Rank } from './message-rows.ts';

/** Bounds the combinations of omitted values, each of which is tried. */
const MAX_COMBINATIONS = 6_000;

/** Returns only the first answer unless the rows are possible. */
export const answerMessageRows = (messages: MessageRows): readonly MessageAnswer[] => new MessageSolver(messages).answer();

class MessageSolver {
  private readonly messages: MessageRows;
  private readonly deliveries: readonly Delivery[];
  private readonly majority: number;
  /** The values that each ballot could have, by rank. */
  private readonly candidates: readonly (readonly (string | null)[])[];

  constructor(messages: MessageRows) {
    this.messages = messages;
    this.deliveries = deliveriesOf(messages);
    this.majority = majorityOf(messages.rows.length);
    this.candidates = candidateValues(messages, this.deliveries);
  }

  answer(): MessageAnswer[] {
    const { messages, deliveries, candidates } = this;
    const brokenRule = this.checkMarks() ?? this.checkReportedVotes() ?? this.checkBallots();
    if (brokenRule !== null) return [this.answerImpossible(brokenRule)];
    if (candidates.reduce((product, values) => product * values.length, 1) > MAX_COMBINATIONS)
      return [answerPossible(undecided('The rows omit too many values. State the values of more Accepts.'))];
    const combinations = candidates.reduce<Values[]>((all, values) => all.flatMap((head) => values.map((v) => [...head, v])), [[]]);
    const attempts = combinations.map((values) => scheduleDeliveries(messages, deliveries, values));
    const histories = this.preferWantedValues(attempts.filter(({ blocked }) => blocked.length === 0));
    const [history] = histories;
    if (history === undefined) return [this.answerImpossible(this.explainFailure(attempts))];
    const run = playRows(messages, history);
    const sentences = [
      ...[...history.quorums.keys()].sort((a, b) => a - b).map((rank) => this.describeProposal(history, rank)),
      ...this.describeRejections(deliveries),
    ];
    const open = [...candidates.keys()].filter((rank) => candidates[rank]!.includes(freeValueOf(rank)));
    return [
      answerPossible(yes(sentences.join(' ') || 'A proposer may send a Prepare at any time.'), run),
      this.answerChosen(histories, run.scenario),
      ...open.map((rank) => this.answerProposed(`Which value does ${this.name(rank)} propose?`, rank, histories)),
      this.answerNextProposal(histories),
    ];
  }

  /** A proposer that adopts no vote proposes its wanted value, unless the rows need another one. */
  private preferWantedValues(histories: readonly History[]): readonly History[] {
    return this.messages.wantedValues.reduce((remaining, wanted, rank) => {
      if (wanted === null || this.candidates[rank]!.length === 1) return remaining;
      const preferred = remaining.filter(({ values, quorums }) => values[rank] === wanted || quorums.get(rank)![0]!.voted !== NO_RANK);
      return preferred.length > 0 ? preferred : remaining;
    }, histories);
  }

  private answerImpossible(decision: TableDecision): MessageAnswer {
    return answerPossible(decision, { switchOffers: findSwitchOffersForRows(this.messages) });
  }

  private checkMarks(): TableDecision | null {
    const wrong = this.deliveries.find(
      (d) => d.mark !== undefined && d.outcome !== 'repeated' && (d.mark === 'rejected') !== (d.outcome === 'rejected'),
    );
    if (wrong === undefined) return null;
    const { node, text, outcome, promised } = wrong;
    const cause =
      outcome === 'rejected'
        ? `must reject ${text}, because it has promised ${this.name(promised)}`
        : `cannot reject ${text}, because it has promised no higher ${phrase('ballot')}`;
    return no(`${nodeName(node)} ${cause}.`, [node]);
  }

  // A promise must report the acceptor's last vote (rule A1).
  private checkReportedVotes(): TableDecision | null {
    for (const { node, rank, voted, reportedVote } of this.deliveries) {
      if (reportedVote === undefined) continue;
      const promise = `${nodeName(node)}’s promise for ${this.name(rank)}`;
      if (voted === NO_RANK) {
        if (reportedVote === null) continue;
        return no(`${promise} reports ${phrase('a vote')}, but ${nodeName(node)} has not ${phrase('voted')} before it.`, [node]);
      }
      const [ballot, values] = [this.messages.ballots[voted]!, this.candidates[voted]!];
      if (reportedVote !== null && (reportedVote.ballot ?? ballot) === ballot && values.includes(reportedVote.value ?? values[0]!))
        continue;
      const value = values.length === 1 ? this.nameValue(values[0]!) : 'the value';
      return no(`${promise} must report its latest ${phrase('vote')}: ${value} ${phrase('in:ballot')} ${this.name(voted)}.`, [node]);
    }
    return null;
  }

  // A ballot proposes only one value (rule L5), and only after a quorum has promised it (rule L1).
  private checkBallots(): TableDecision | null {
    for (const [rank, [value]] of this.candidates.entries()) {
      const accepts = this.deliveries.filter((d) => d.kind === 'accept' && d.rank === rank);
      const [first, second] = [accepts.find((d) => d.value === value), accepts.find((d) => d.value !== null && d.value !== value)];
      if (second !== undefined)
        return no(
          `${nodeName(first!.node)} receives ${first!.text} and ${nodeName(second.node)} receives ${second.text}. A ${phrase('ballot')} has one proposer, which proposes only one value.`,
          nodesOf([first!, second]),
        );
      const promisers = nodesOf(selectByOutcome(this.deliveries, 'promised', rank));
      if (accepts.length === 0 || promisers.length >= this.majority) continue;
      const who = promisers.length === 0 ? 'no acceptor promises' : `only ${formatNodesWithVerb(promisers, 'promises', 'promise')}`;
      const prepares = this.deliveries.filter((d) => d.kind === 'prepare' && d.rank === rank && !promisers.includes(d.node));
      const late = prepares.flatMap((d) =>
        d.outcome === 'repeated' ? `${nodeName(d.node)} receives ${d.text} only after the Accept.` : [],
      );
      const sentences = [
        `${nodeName(accepts[0]!.node)} receives ${accepts[0]!.text}, but ${who} ${this.name(rank)}.`,
        ...this.describeRejections(prepares),
        ...new Set(late),
        `A proposer needs promises from a majority (${this.majority} of ${this.messages.rows.length}) before it sends an Accept.`,
      ];
      return no(sentences.join(' '), promisers);
    }
    return null;
  }

  // Explains the combination of values that breaks rule L3 last, or not at all.
  private explainFailure(attempts: readonly History[]): TableDecision {
    const failures = attempts.map((attempt) => {
      const isForbidden = (value: string | null, rank: Rank): boolean =>
        value !== null && findQuorum(selectByOutcome(this.deliveries, 'promised', rank), this.majority, value, attempt.values) === null;
      return { ...attempt, rank: [...attempt.values.map(isForbidden), true].indexOf(true) };
    });
    const { rank, values, blocked } = failures.sort((a, b) => b.rank - a.rank || b.order.length - a.order.length)[0]!;
    const anyValues = attempts.length > 1 ? ' No other choice of the omitted values makes the rows possible.' : '';
    if (rank === values.length) {
      const { node, text, value } = blocked.find(({ kind }) => kind === 'decided')!;
      const isChosen = chosenRanks(this.messages, this.deliveries).some((chosen) => values[chosen] === value);
      const cause = isChosen
        ? `before a majority can have ${phrase('voted for')} ${value!}`
        : `but no majority ${phrase('votes for')} ${value!} ${phrase('in:ballot')} one ${phrase('ballot')}`;
      return no(`${nodeName(node)} receives ${text}${isChosen ? '' : ','} ${cause}. Only a chosen value is announced.${anyValues}`, [node]);
    }
    const promises = selectByOutcome(this.deliveries, 'promised', rank);
    const rejected = this.deliveries.filter((d) => d.rank <= rank && (d.kind === 'accept' || d.rank === rank));
    const sentences = [
      `The proposer of ${this.name(rank)} cannot propose ${this.nameValue(values[rank]!)}.`,
      `In the promises for that ${phrase('ballot')}, ${this.describeReports(promises, values)}.`,
      ...this.describeRejections(rejected),
      describeProposalRule(),
    ];
    return no(sentences.join(' ') + anyValues, nodesOf(promises));
  }

  private answerChosen(histories: readonly History[], scenario: string | null): MessageAnswer {
    const rule = describeChoiceRule();
    const findings = [...histories[0]!.quorums.keys()]
      .sort((a, b) => a - b)
      .map((rank): MessageFinding => {
        const voters = nodesOf(selectByOutcome(this.deliveries, 'voted', rank));
        const values = [...new Set(histories.map((history) => history.values[rank]!))];
        const isOpen = values.length > 1 || rankOfFreeValue(values[0]!) !== undefined;
        const subject = isOpen ? `the value of ${this.name(rank)}` : `${values[0]!} ${phrase('in:ballot')} ${this.name(rank)}`;
        const claim = { kind: 'chosen', node: voters[0] ?? 0, slot: 1 } as const;
        const who = voters.length === 0 ? 'No acceptor' : `Only ${formatNodeList(voters)}`;
        if (voters.length < this.majority)
          return {
            ...no(`${who} ${byVocabulary('voted in', 'accepted the value with')} ${this.name(rank)}. ${rule}`, voters),
            claim,
            subject,
            outcome: 'Not chosen',
          };
        const reason = `A majority (${formatNodeList(voters)}) ${byVocabulary('voted in', 'accepted the value with')} ${this.name(rank)}.`;
        return isOpen
          ? { ...dependsOnHistory(`${reason} The rows do not determine its value.`, voters), claim, subject, outcome: 'Chosen' }
          : { ...yes(reason, voters), claim, subject, outcome: 'Chosen', scenario };
      });
    const first = findings.find(({ outcome }) => outcome === 'Chosen');
    return { question: 'chosen', title: 'Which value is chosen?', summary: first ? `Chosen: ${first.subject}.` : 'None.', findings };
  }

  private answerProposed(title: string, rank: Rank, histories: readonly History[], messages = this.messages): MessageAnswer {
    const isFree = histories.some(({ values }) => values[rank] === freeValueOf(rank));
    const examples = new Map<string, History>();
    for (const history of histories) {
      const value = history.values[rank]!;
      // If any value is allowed, a particular one is listed only if some promises force it.
      const isListed = !isFree || value === freeValueOf(rank) || history.quorums.get(rank)![0]!.voted !== NO_RANK;
      if (isListed && !examples.has(value)) examples.set(value, history);
    }
    const outcome = examples.size === 1 && !isFree ? 'Must propose' : 'May propose';
    const findings = Array.from(examples, ([value, history]): MessageFinding => {
      const quorum = history.quorums.get(rank)!;
      const claim = { kind: 'proposed', node: quorum[0]!.voted === NO_RANK ? null : quorum[0]!.node, slot: 1 } as const;
      const subject = value === freeValueOf(rank) ? 'any value' : this.nameValue(value);
      const cause = value === messages.wantedValues[rank] ? 'The proposer wants' : 'The later messages of the rows need';
      const needed = claim.node === null && !isFree ? ` ${cause} this value.` : '';
      const reason = `With the promises of ${formatNodeList(nodesOf(quorum))}, ${this.describeReports(quorum, history.values)}.${needed}`;
      return { ...yes(reason, nodesOf(quorum)), claim, subject, outcome, scenario: playRows(messages, history).scenario };
    });
    return { question: 'proposed', title, summary: `${outcome}: ${findings.map(({ subject }) => subject).join(', ')}.`, findings };
  }

  // Appends a higher ballot that reaches every acceptor, and asks what that ballot proposes.
  private answerNextProposal(histories: readonly History[]): MessageAnswer {
    const { rows, ballots } = this.messages;
    const [rank, ballot] = [ballots.length, String(splitBallot(ballots.at(-1)!)[0] + 1)];
    const end = Math.max(...this.deliveries.map(({ column }) => column));
    const event = (kind: RowEvent['kind'], step: number): RowEvent => ({
      kind,
      text: '',
      column: end + step,
      ballot,
      value: null,
      rank: kind === 'restart' ? NO_RANK : rank,
    });
    const extend = (row: readonly RowEvent[]): RowEvent[] => [
      ...row,
      ...(row.at(-1)?.kind === 'crash' ? [event('restart', 1)] : []),
      event('prepare', 2),
      event('accept', 3),
    ];
    const messages = { ...this.messages, rows: rows.map(extend), ballots: [...ballots, ballot] };
    const deliveries = deliveriesOf(messages);
    const promises = selectByOutcome(deliveries, 'promised', rank);
    const examples = new Map<string, History>();
    for (const { values } of histories)
      for (const value of promises.map(({ voted }) => values[voted] ?? freeValueOf(rank)))
        if (!examples.has(value) && findQuorum(promises, this.majority, value, values) !== null)
          examples.set(value, scheduleDeliveries(messages, deliveries, [...values, value]));
    return this.answerProposed('Which value may a new proposer propose now?', rank, [...examples.values()], messages);
  }

  private describeProposal({ quorums, values }: History, rank: Rank): string {
    const quorum = quorums.get(rank)!;
    const [value, promisers, { node, voted }] = [values[rank]!, formatNodeList(nodesOf(quorum)), quorum[0]!];
    const proposal = value === freeValueOf(rank) ? 'any value' : this.nameValue(value);
    const cause =
      voted === NO_RANK
        ? `no ${phrase('vote')} is reported`
        : `the ${byVocabulary('highest reported vote', 'highest-numbered proposal')} is that of ${nodeName(node)} ${phrase('in:ballot')} ${this.name(voted)}`;
    return `With the promises of ${promisers}, ${this.name(rank)} can propose ${proposal}, because ${cause}.`;
  }

  /** Returns, for example, `n1 reports A in ballot 1 and n2 and n3 report no vote`. */
  private describeReports(promises: readonly Delivery[], values: Values): string {
    const ranks = [...new Set(promises.map(({ voted }) => voted))].sort((a, b) => b - a);
    return formatWordList(
      ranks.map((rank) => {
        const subject = formatNodesWithVerb(nodesOf(promises.filter(({ voted }) => voted === rank)), 'reports', 'report');
        return `${subject} ${rank === NO_RANK ? `no ${phrase('vote')}` : `${this.nameValue(values[rank]!)} ${phrase('in:ballot')} ${this.name(rank)}`}`;
      }),
    );
  }

  private describeRejections(deliveries: readonly Delivery[]): string[] {
    const rejected = deliveries.filter(({ outcome }) => outcome === 'rejected');
    const isAlike = (a: Delivery, b: Delivery): boolean => a.kind === b.kind && a.rank === b.rank && a.promised === b.promised;
    const sentences = rejected.map((delivery) => {
      const alike = rejected.filter((other) => isAlike(other, delivery));
      return `${formatNodesWithVerb(nodesOf(alike), 'rejects', 'reject')} ${alike[0]!.text} after promising ${this.name(delivery.promised)}.`;
    });
    return [...new Set(sentences)];
  }

  private name(rank: Rank): string {
    return `${phrase('ballot')} ${this.messages.ballots[rank]!}`;
  }

  private nameValue(value: string): string {
    const origin = rankOfFreeValue(value);
    return origin === undefined ? value : `the value of ${this.name(origin)}`;
  }
}
