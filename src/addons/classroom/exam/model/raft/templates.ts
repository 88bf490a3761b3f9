// The Raft question templates.
import { maxOf, formatNodeList, majorityOf, nodeName, randomBetween, type NodeId } from '../../../../../base/index.ts';
import {
  countItems,
  defineTemplate,
  firstItems,
  itemSetWhere,
  itemsIn,
  type ItemSet,
  type QuestionTemplate,
} from '../question-template.ts';
import { countWhere, integersBetween } from '../sampling.ts';
import type { QuestionDifficulty, ByTopic } from '../question.ts';
import { RAFT_COMMIT_TEMPLATES, RAFT_LOST } from './commit.ts';
import { compareLogs, countCopies, countSharedEntries, lastTermOf, serversWhere, type TermLog } from './logs.ts';
import { BEST_LOG_ONLY, explainCandidates, explainElection, formatIndexRange, presentWithoutLeader } from './wording.ts';
import { RAFT_POSSIBLE } from './possible.ts';
import { drawRaftCluster, RAFT_SIZES, type RaftClusterSize } from './random-cluster.ts';

const KEPT_SIZES: Readonly<Record<QuestionDifficulty, RaftClusterSize>> = {
  easy: { nodes: 5, length: 6, leaders: 3 },
  medium: { nodes: 5, length: 7, leaders: 4 },
  hard: { nodes: 7, length: 8, leaders: 4 },
};

/** A question about an election needs five servers to have enough different answers. */
const ELECTION_SIZES: Readonly<Record<QuestionDifficulty, RaftClusterSize>> = {
  easy: { nodes: 5, length: 5, leaders: 2 },
  medium: RAFT_SIZES.medium,
  hard: { nodes: 7, length: 7, leaders: 4 },
};

/** The nodes that could win an election if voters compared logs with `compare` and a candidate needed `votes` votes. */
const winnersBy = (logs: readonly TermLog[], compare: (a: TermLog, b: TermLog) => number, votes = majorityOf(logs.length)): ItemSet =>
  itemSetWhere(logs, (log) => countWhere(logs, (voter) => compare(log, voter) >= 0) >= votes);

/** Returns the answers of the `ELECTION_MISCONCEPTIONS`. `toAnswer` derives an answer from the servers that can win. */
const electionMistakes = (
  logs: readonly TermLog[],
  toAnswer: (winners: ItemSet) => ItemSet,
): Readonly<Record<'longestLog' | 'bestLogOnly' | 'anyServer', number>> => ({
  longestLog: toAnswer(winnersBy(logs, (a, b) => a.length - b.length)),
  bestLogOnly: toAnswer(winnersBy(logs, compareLogs, logs.length)),
  anyServer: toAnswer(firstItems(logs.length)),
});

const ELECTION_MISCONCEPTIONS = {
  longestLog: {
    belief: 'The longest log wins',
    correction: 'A voter first compares the terms of the last entries. Length matters only if these terms are equal.',
  },
  bestLogOnly: BEST_LOG_ONLY,
  anyServer: {
    belief: 'Any server can be elected',
    correction: 'A higher term does not earn a vote. A server refuses a candidate whose log is less up to date than its own.',
  },
};

/** If any of the servers can be elected, this one can. */
const mostUpToDate = (logs: readonly TermLog[], nodes: readonly NodeId[]): NodeId =>
  [...nodes].sort((a, b) => compareLogs(logs[b - 1]!, logs[a - 1]!))[0]!;

const ELECTED = defineTemplate({
  form: 'subset',
  rule: 'A candidate needs the votes of a majority, including its own. A server votes only if the candidate’s last entry has a higher term than its own last entry, or the same term and at least the same index.',
  verdicts: { yes: 'Can win', no: 'Cannot win' },
  misconceptions: {
    ...ELECTION_MISCONCEPTIONS,
    lastTermOnly: {
      belief: 'Only the term of the last entry matters',
      correction: 'If the last entries have the same term, a voter refuses a candidate whose log is shorter than its own.',
    },
    currentTerm: {
      belief: 'The highest current term wins',
      correction: 'The current term does not decide an election, because a candidate raises its term at each timeout. Voters compare logs.',
    },
  },
  recipes: {
    easy: [
      ['bestLogOnly', 'anyServer', 'currentTerm'],
      ['anyServer', 'bestLogOnly', 'currentTerm'],
    ],
    medium: [
      ['longestLog', 'anyServer', 'bestLogOnly', 'currentTerm'],
      ['lastTermOnly', 'anyServer', 'bestLogOnly', 'currentTerm'],
      ['bestLogOnly', 'anyServer', 'currentTerm', 'lastTermOnly'],
      ['currentTerm', 'anyServer', 'bestLogOnly', 'lastTermOnly'],
    ],
    hard: [
      ['longestLog', 'anyServer', 'bestLogOnly', 'currentTerm'],
      ['currentTerm', 'anyServer', 'bestLogOnly', 'longestLog'],
    ],
  },
  draft(random, difficulty) {
    const size = ELECTION_SIZES[difficulty];
    const cluster = drawRaftCluster(random, size);
    if (cluster === null) return null;
    const { logs } = cluster;
    const nodes = integersBetween(1, size.nodes);
    return {
      ...presentWithoutLeader(cluster),
      prompt: 'Which servers can become the next leader?',
      listOf: 'servers',
      items: nodes.map((node) => ({
        label: nodeName(node),
        claim: { kind: 'elected', node },
        explain: () => explainElection(logs, logs[node - 1]!),
      })),
      equivalentItems: logs.map((log) => itemSetWhere(logs, (other) => compareLogs(log, other) === 0)),
      mistakes: {
        ...electionMistakes(logs, (winners) => winners),
        lastTermOnly: winnersBy(logs, (a, b) => lastTermOf(a) - lastTermOf(b)),
        currentTerm: itemSetWhere(cluster.servers, ({ term }) => term === cluster.leaderships.at(-1)!.term),
      },
      formatAnswer: (answer) => formatNodeList(itemsIn(nodes, answer)),
    };
  },
});

/** Asks about a whole log, because a single index has too few patterns of entries to hide the answer. */
const KEPT = defineTemplate({
  form: 'prefix',
  rule: 'A Raft leader keeps its own log and adopts nothing from its voters. The possible entries are therefore those of the servers that can win the election.',
  verdicts: { yes: 'Possible', no: 'Impossible' },
  misconceptions: {
    ...ELECTION_MISCONCEPTIONS,
    mostCommon: {
      belief: 'The most common entry wins',
      correction: 'The winner of the election keeps its own log, however many copies another entry has.',
    },
  },
  recipes: {
    easy: [
      ['anyServer', 'longestLog', 'mostCommon'],
      ['mostCommon', 'anyServer', 'longestLog'],
    ],
    medium: [['longestLog', 'anyServer'], ['mostCommon', 'anyServer', 'longestLog'], ['anyServer']],
    hard: [['longestLog', 'anyServer']],
  },
  draft(random, difficulty) {
    const size = KEPT_SIZES[difficulty];
    const cluster = drawRaftCluster(random, size);
    if (cluster === null) return null;
    const { logs } = cluster;
    const node = randomBetween(random, 1, size.nodes);
    const log = logs[node - 1]!;
    if (log.length < 4) return null;
    const indexes = integersBetween(1, log.length);
    const sharedWith = (winners: ItemSet): ItemSet =>
      firstItems(maxOf(itemsIn(logs, winners).map((other) => countSharedEntries(log, other))));
    const isMostCommon = (index: number): boolean =>
      logs.every((other) => other.length < index || countCopies(logs, other, index) <= countCopies(logs, log, index));
    return {
      ...presentWithoutLeader(cluster),
      prompt: `What is the highest index at which the next leader can have the same entry as ${nodeName(node)}, at the moment of its election?`,
      items: indexes.map((index) => {
        const holders = serversWhere(logs, (other) => other[index - 1] === log[index - 1]);
        return {
          label: `Index ${index}`,
          claim: { kind: 'proposed', node: mostUpToDate(logs, holders), slot: index },
          explain: () => explainCandidates(logs, holders, 'hasEntry'),
        };
      }),
      ranges: { positions: indexes, format: formatIndexRange },
      mistakes: { ...electionMistakes(logs, sharedWith), mostCommon: firstItems(maxOf(indexes.filter(isMostCommon))) },
      formatAnswer: (answer) => `Index ${countItems(answer)}`,
    };
  },
});

export const RAFT_TEMPLATES: ByTopic<readonly QuestionTemplate[]> = {
  possible: [RAFT_POSSIBLE],
  chosen: RAFT_COMMIT_TEMPLATES,
  elected: [ELECTED],
  proposed: [KEPT],
  lost: [RAFT_LOST],
};
