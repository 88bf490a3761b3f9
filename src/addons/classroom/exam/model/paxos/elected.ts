// “Which is the lowest ballot that wins Phase 1?” Any Multi-Paxos node can be elected, so the question is about the ballot.
import {
  maxOf,
  formatNodeList,
  majorityOf,
  nodeName,
  notateProse,
  randomBetween,
  phrase,
  perNotation,
  articleAOr,
  explainSingleNumberBallots,
} from '../../../../../base/index.ts';
import { compareBallots, formatBallot, higherBallot, NO_BALLOT, type Ballot } from '../../../../../consensus/index.ts';
import { countItems, defineTemplate, firstItems, itemSetWhere, type ItemSet } from '../question-template.ts';
import { integersBetween } from '../sampling.ts';
import type { QuestionDifficulty } from '../question.ts';
import { drawPaxosTable, type PaxosTableSize } from './random-table.ts';

const SIZES: Readonly<Record<QuestionDifficulty, PaxosTableSize>> = {
  easy: { nodes: 3, slots: 2, ballots: 2 },
  medium: { nodes: 5, slots: 2, ballots: 2 },
  hard: { nodes: 7, slots: 2, ballots: 3 },
};

function describeBallotOrder(): string {
  const form = explainSingleNumberBallots();
  if (form !== null) return `${form} Each node uses only its own numbers: ${notateProse('n1 uses 1.n1, 2.n1, 3.n1, and so on.')}`;
  return `${articleAOr('Each')} ${phrase('ballot')} is a round and a node, compared in that order, so ${notateProse('2.n3 < 3.n1 < 3.n2')}.`;
}

function explainPromises(promises: readonly Ballot[], ballot: Ballot, wins: boolean): string {
  const nodes = promises.flatMap((promise, index) => (compareBallots(promise, ballot) < 0 ? [index + 1] : []));
  if (nodes.length === promises.length) return `All ${nodes.length} acceptors have lower promises.`;
  const have = nodes.length === 1 ? 'has a lower promise' : 'have lower promises';
  return `${wins ? '' : 'Only '}${formatNodeList(nodes)} ${have} (${nodes.length} of ${promises.length}).`;
}

export const electedTemplate = perNotation(() =>
  defineTemplate({
    form: 'prefix',
    rule: `An acceptor promises any ${phrase('ballot')} that is higher than its current promise, and a candidate needs promises from a majority. Unlike in Raft, the candidate’s own log does not matter. Phase 1 reports the ${phrase('votes')} that it lacks.`,
    verdicts: { yes: 'High enough', no: 'Too low' },
    misconceptions: {
      allPromises: {
        belief: `The ${phrase('ballot')} must exceed every promise`,
        correction: `Promises from a majority are enough, so a minority may reject the ${phrase('ballot')}.`,
      },
      votesOnly: {
        belief: `Only the ${phrase('ballots')} of ${phrase('votes')} matter`,
        correction: `An acceptor compares a Prepare with its promise, which can be higher than the ${phrase('ballots')} of its ${phrase('votes')}.`,
      },
      ownPromise: {
        belief: `The candidate’s next ${phrase('ballot')} is enough`,
        correction: `Exceeding its own promise is not enough for the candidate. Other acceptors reject a ${phrase('ballot')} below their promises.`,
      },
      roundsOnly: {
        belief: `Only the round of a ${phrase('ballot')} matters`,
        correction: `When two ${phrase('ballots')} have the same round, the node number decides which is higher.`,
      },
    },
    recipes: {
      easy: [
        ['allPromises', 'ownPromise', 'votesOnly'],
        ['ownPromise', 'allPromises', 'votesOnly'],
      ],
      medium: [
        ['allPromises', 'ownPromise', 'votesOnly'],
        ['votesOnly', 'allPromises', 'ownPromise'],
        ['roundsOnly', 'allPromises', 'ownPromise', 'votesOnly'],
      ],
      hard: [
        ['roundsOnly', 'allPromises', 'ownPromise', 'votesOnly'],
        ['votesOnly', 'allPromises', 'ownPromise', 'roundsOnly'],
        ['allPromises', 'ownPromise', 'roundsOnly', 'votesOnly'],
      ],
    },
    draft(random, difficulty) {
      const { nodes } = SIZES[difficulty];
      const table = drawPaxosTable(random, SIZES[difficulty], majorityOf(nodes));
      if (table === null) return null;
      const node = randomBetween(random, 1, nodes);
      const promises = table.rows.map((row) => row.promised!);
      const ownRound = promises[node - 1]!.round;
      const median = [...promises].sort(compareBallots)[majorityOf(nodes) - 1]!;
      // Implementations differ on whether a candidate may reuse the round of its own promise, so that round must not be the answer.
      if (median.round <= ownRound) return null;
      const lastRound = maxOf(promises.map((promise) => promise.round));
      // In descending order, the winning ballots are a prefix. The empty prefix stands for the round above the first item.
      const rounds = integersBetween(ownRound + 1, lastRound + 2).reverse();
      const roundsAbove = (ballot: Ballot): ItemSet => itemSetWhere(rounds, (round) => compareBallots({ round, node }, ballot) > 0);
      const voteBallots = table.rows.flatMap((row) => row.entries.flatMap((entry) => entry?.ballot ?? []));
      const ballotOf = (round: number): string => formatBallot({ round, node });
      return {
        setup: `A Multi-Paxos cluster has ${nodes} acceptors. The table shows their promises and their latest ${phrase('votes')}. ${describeBallotOrder()}`,
        table,
        prompt: `${nodeName(node)} sends Prepare to every acceptor, including itself, and no other election starts. Which is the lowest ${phrase('ballot')} with which ${nodeName(node)} can complete Phase 1?`,
        items: rounds.map((round) => ({
          label: `${phrase('Ballot')} ${ballotOf(round)}`,
          claim: { kind: 'elected', node, round },
          explain: (holds) => explainPromises(promises, { round, node }, holds),
        })),
        ranges: {
          positions: rounds,
          format(first, last) {
            if (last === rounds[0]) return `${ballotOf(first)} and higher`;
            return first === last ? ballotOf(first) : `${ballotOf(first)} to ${ballotOf(last)}`;
          },
        },
        mistakes: {
          allPromises: roundsAbove(promises.reduce(higherBallot)),
          votesOnly: roundsAbove(voteBallots.reduce(higherBallot, NO_BALLOT)),
          ownPromise: firstItems(rounds.length),
          roundsOnly: itemSetWhere(rounds, (round) => round > median.round),
        },
        formatAnswer: (answer) => ballotOf(rounds[0]! + 1 - countItems(answer)),
      };
    },
  }),
);
