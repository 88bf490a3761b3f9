// Answers the questions about rows of received messages: whether they are possible, what is chosen, and what a proposer may propose.
import { formatNodeList, formatWordList, majorityOf } from '../../../../base/index.ts';
import type { TableAnswer, TableFinding } from '../../../../core/table/table-answers.ts';
import { dependsOnHistory, formatNodesWithVerb, no, undecided, yes, type TableDecision } from '../../../../core/table/table-solver.ts';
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
import { MAX_RUN_NODES, NO_RANK, splitBallot, type MessageRows, type Rank, type RowEvent } from './message-rows.ts';
import { messageScenario } from './message-scenario.ts';

/** The solver tries every way to fill in the omitted values. It gives up if there are more ways than this. */
const MAX_COMBINATIONS = 6_000;
const PROPOSAL_RULE = 'A proposer must propose the value with the highest ballot among the votes that its promises report.';

/** Returns only the first answer unless the rows are possible. */
export function answerMessageRows(messages: MessageRows): readonly TableAnswer[] {
  const deliveries = deliveriesOf(messages);
  const majority = majorityOf(messages.rows.length);
  const candidates = candidateValues(messages, deliveries);

  function checkMarks(): TableDecision | null {
    const wrong = deliveries.find(
      (d) => d.mark !== undefined && d.outcome !== 'repeated' && (d.mark === 'rejected') !== (d.outcome === 'rejected'),
    );
    if (wrong === undefined) return null;
    const { node, text, outcome, promised } = wrong;
    const cause =
      outcome === 'rejected'
        ? `must reject ${text}, because it has promised ${nameBallot(promised)}`
        : `cannot reject ${text}, because it has promised no higher ballot`;
    return no(`n${node} ${cause}.`, [node]);
  }

  // A ballot has one value (rule L5), and its Accept needs promises from a majority (rule L1).
  function checkBallots(): TableDecision | null {
    for (const [rank, [value]] of candidates.entries()) {
      const accepts = deliveries.filter((d) => d.kind === 'accept' && d.rank === rank);
      const [first, second] = [accepts.find((d) => d.value === value), accepts.find((d) => d.value !== null && d.value !== value)];
      if (second !== undefined)
        return no(
          `n${first!.node} receives ${first!.text} and n${second.node} receives ${second.text}. A ballot has one proposer, which proposes only one value.`,
          nodesOf([first!, second]),
        );
      const promisers = nodesOf(selectByOutcome(deliveries, 'promised', rank));
      if (accepts.length === 0 || promisers.length >= majority) continue;
      const who = promisers.length === 0 ? 'no acceptor promises' : `only ${formatNodesWithVerb(promisers, 'promises', 'promise')}`;
      const prepares = deliveries.filter((d) => d.kind === 'prepare' && d.rank === rank && !promisers.includes(d.node));
      const late = prepares.flatMap((d) => (d.outcome === 'repeated' ? `n${d.node} receives ${d.text} only after the Accept.` : []));
      const sentences = [
        `n${accepts[0]!.node} receives ${accepts[0]!.text}, but ${who} ${nameBallot(rank)}.`,
        ...describeRejections(prepares),
        ...new Set(late),
        `A proposer needs promises from a majority (${majority} of ${messages.rows.length}) before it sends an Accept.`,
      ];
      return no(sentences.join(' '), promisers);
    }
    return null;
  }

  // Of the failed attempts, explains the one that came closest: its first Accept with a forbidden value (rule L3) has the highest ballot.
  function explainFailure(attempts: readonly History[]): TableDecision {
    const failures = attempts.map((attempt) => {
      const isForbidden = (value: string | null, rank: Rank): boolean =>
        value !== null && findQuorum(selectByOutcome(deliveries, 'promised', rank), majority, value, attempt.values) === null;
      return { ...attempt, rank: [...attempt.values.map(isForbidden), true].indexOf(true) };
    });
    const { rank, values, blocked } = failures.sort((a, b) => b.rank - a.rank || b.order.length - a.order.length)[0]!;
    const anyValues = attempts.length > 1 ? ' No other choice of the omitted values makes the rows possible.' : '';
    if (rank === values.length) {
      const { node, text, value } = blocked.find(({ kind }) => kind === 'decided')!;
      const isChosen = chosenRanks(messages, deliveries).some((chosen) => values[chosen] === value);
      const cause = isChosen ? `before a majority can have voted for ${value!}` : `but no majority votes for ${value!} in one ballot`;
      return no(`n${node} receives ${text}${isChosen ? '' : ','} ${cause}. Only a chosen value is announced.${anyValues}`, [node]);
    }
    const promises = selectByOutcome(deliveries, 'promised', rank);
    const rejected = deliveries.filter((d) => d.rank <= rank && (d.kind === 'accept' || d.rank === rank));
    const sentences = [
      `The proposer of ${nameBallot(rank)} cannot propose ${nameValue(values[rank]!)}.`,
      `In the promises for that ballot, ${describeReports(promises, values)}.`,
      ...describeRejections(rejected),
      PROPOSAL_RULE,
    ];
    return no(sentences.join(' ') + anyValues, nodesOf(promises));
  }

  function answerChosen(histories: readonly History[], scenario: string | null): TableAnswer {
    const rule = 'A value is chosen when a majority votes for it in one ballot.';
    const findings = [...histories[0]!.quorums.keys()]
      .sort((a, b) => a - b)
      .map((rank): TableFinding => {
        const voters = nodesOf(selectByOutcome(deliveries, 'voted', rank));
        const values = [...new Set(histories.map((history) => history.values[rank]!))];
        const isOpen = values.length > 1 || rankOfFreeValue(values[0]!) !== undefined;
        const subject = isOpen ? `the value of ${nameBallot(rank)}` : `${values[0]!} in ${nameBallot(rank)}`;
        const claim = { kind: 'chosen', node: voters[0] ?? 0, slot: 1 } as const;
        const who = voters.length === 0 ? 'No acceptor' : `Only ${formatNodeList(voters)}`;
        if (voters.length < majority)
          return { ...no(`${who} voted in ${nameBallot(rank)}. ${rule}`, voters), claim, subject, outcome: 'Not chosen' };
        const reason = `A majority (${formatNodeList(voters)}) voted in ${nameBallot(rank)}.`;
        return isOpen
          ? { ...dependsOnHistory(`${reason} The rows do not determine its value.`, voters), claim, subject, outcome: 'Chosen' }
          : { ...yes(reason, voters), claim, subject, outcome: 'Chosen', scenario };
      });
    const first = findings.find(({ outcome }) => outcome === 'Chosen');
    return { question: 'chosen', title: 'Which value is chosen?', summary: first ? `Chosen: ${first.subject}.` : 'None.', findings };
  }

  function answerProposed(title: string, rank: Rank, histories: readonly History[], played = messages): TableAnswer {
    const isFree = histories.some(({ values }) => values[rank] === freeValueOf(rank));
    const examples = new Map<string, History>();
    for (const history of histories) {
      const value = history.values[rank]!;
      // If any value is allowed, a particular one is listed only if some promises force it.
      const isListed = !isFree || value === freeValueOf(rank) || history.quorums.get(rank)![0]!.voted !== NO_RANK;
      if (isListed && !examples.has(value)) examples.set(value, history);
    }
    const outcome = examples.size === 1 && !isFree ? 'Must propose' : 'May propose';
    const findings = Array.from(examples, ([value, history]): TableFinding => {
      const quorum = history.quorums.get(rank)!;
      const claim = { kind: 'proposed', node: quorum[0]!.voted === NO_RANK ? null : quorum[0]!.node, slot: 1 } as const;
      const subject = value === freeValueOf(rank) ? 'any value' : nameValue(value);
      const needed = claim.node === null && !isFree ? ' The later messages of the rows need this value.' : '';
      const reason = `With the promises of ${formatNodeList(nodesOf(quorum))}, ${describeReports(quorum, history.values)}.${needed}`;
      return { ...yes(reason, nodesOf(quorum)), claim, subject, outcome, scenario: messageScenario(played, history) };
    });
    return { question: 'proposed', title, summary: `${outcome}: ${findings.map(({ subject }) => subject).join(', ')}.`, findings };
  }

  // Appends a higher ballot that reaches every acceptor, and asks what that ballot proposes.
  function answerNextProposal(histories: readonly History[]): TableAnswer {
    const { rows, ballots } = messages;
    const [rank, ballot] = [ballots.length, String(splitBallot(ballots.at(-1)!)[0] + 1)];
    const end = Math.max(...deliveries.map(({ column }) => column));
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
    const extended = { ...messages, rows: rows.map(extend), ballots: [...ballots, ballot] };
    const allDeliveries = deliveriesOf(extended);
    const promises = selectByOutcome(allDeliveries, 'promised', rank);
    const examples = new Map<string, History>();
    for (const { values } of histories)
      for (const value of promises.map(({ voted }) => values[voted] ?? freeValueOf(rank)))
        if (!examples.has(value) && findQuorum(promises, majority, value, values) !== null)
          examples.set(value, scheduleDeliveries(extended, allDeliveries, [...values, value]));
    return answerProposed('Which value may a new proposer propose now?', rank, [...examples.values()], extended);
  }

  function describeProposal({ quorums, values }: History, rank: Rank): string {
    const quorum = quorums.get(rank)!;
    const [value, promisers, { node, voted }] = [values[rank]!, formatNodeList(nodesOf(quorum)), quorum[0]!];
    const proposal = value === freeValueOf(rank) ? 'any value' : nameValue(value);
    const cause = voted === NO_RANK ? 'no vote is reported' : `the highest reported vote is that of n${node} in ${nameBallot(voted)}`;
    return `With the promises of ${promisers}, ${nameBallot(rank)} can propose ${proposal}, because ${cause}.`;
  }

  /** Returns, for example, `n1 reports A in ballot 1 and n2 and n3 report no vote`. */
  function describeReports(promises: readonly Delivery[], values: Values): string {
    const ranks = [...new Set(promises.map(({ voted }) => voted))].sort((a, b) => b - a);
    return formatWordList(
      ranks.map((rank) => {
        const subject = formatNodesWithVerb(nodesOf(promises.filter(({ voted }) => voted === rank)), 'reports', 'report');
        return `${subject} ${rank === NO_RANK ? 'no vote' : `${nameValue(values[rank]!)} in ${nameBallot(rank)}`}`;
      }),
    );
  }

  function describeRejections(among: readonly Delivery[]): string[] {
    const rejected = among.filter(({ outcome }) => outcome === 'rejected');
    const isAlike = (a: Delivery, b: Delivery): boolean => a.kind === b.kind && a.rank === b.rank && a.promised === b.promised;
    const sentences = rejected.map((delivery) => {
      const alike = rejected.filter((other) => isAlike(other, delivery));
      return `${formatNodesWithVerb(nodesOf(alike), 'rejects', 'reject')} ${alike[0]!.text} after promising ${nameBallot(delivery.promised)}.`;
    });
    return [...new Set(sentences)];
  }

  function nameBallot(rank: Rank): string {
    return `ballot ${messages.ballots[rank]!}`;
  }

  function nameValue(value: string): string {
    const origin = rankOfFreeValue(value);
    return origin === undefined ? value : `the value of ${nameBallot(origin)}`;
  }

  const brokenRule = checkMarks() ?? checkBallots();
  if (brokenRule !== null) return [answerPossible(brokenRule)];
  if (candidates.reduce((product, values) => product * values.length, 1) > MAX_COMBINATIONS)
    return [answerPossible(undecided('The rows omit too many values. State the values of more Accepts.'))];
  const combinations = candidates.reduce<Values[]>((all, values) => all.flatMap((head) => values.map((v) => [...head, v])), [[]]);
  const attempts = combinations.map((values) => scheduleDeliveries(messages, deliveries, values));
  const histories = attempts.filter(({ blocked }) => blocked.length === 0);
  const [history] = histories;
  if (history === undefined) return [answerPossible(explainFailure(attempts))];
  const scenario = messageScenario(messages, history);
  const sentences = [
    ...[...history.quorums.keys()].sort((a, b) => a - b).map((rank) => describeProposal(history, rank)),
    ...describeRejections(deliveries),
    ...(scenario === null ? [`A run would need more than ${MAX_RUN_NODES} nodes, because each ballot has its own proposer.`] : []),
  ];
  const open = [...candidates.keys()].filter((rank) => candidates[rank]!.includes(freeValueOf(rank)));
  return [
    answerPossible(yes(sentences.join(' ') || 'A proposer may send a Prepare at any time.'), scenario),
    answerChosen(histories, scenario),
    ...open.map((rank) => answerProposed(`Which value does ${nameBallot(rank)} propose?`, rank, histories)),
    answerNextProposal(histories),
  ];
}

function answerPossible(decision: TableDecision, scenario: string | null = null): TableAnswer {
  const [summary, outcome] = { yes: ['Yes.', 'Possible'], no: ['No.', 'Impossible'], undecided: ['Undecided.', 'Undecided'] }[
    decision.verdict
  ];
  const finding = { ...decision, claim: { kind: 'possible' }, subject: 'this sequence', outcome: outcome!, scenario } as const;
  return { question: 'possible', title: 'Is this sequence possible?', summary: summary!, findings: [finding] };
}
