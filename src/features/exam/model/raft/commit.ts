// The Raft questions about a leader's commitIndex.
import { majorityOf } from '../../../../base/index.ts';
import { countItems, defineTemplate, firstItems, type ItemSet } from '../question-template.ts';
import type { QuestionDifficulty } from '../question.ts';
import { integersBetween } from '../sampling.ts';
import { canNextLeaderLack, countCopies, countLogsReaching, toRaftTable, type RaftServer, type TermLog } from './logs.ts';
import { ALL_SERVERS, describeLogs, explainCommitRule, formatIndexRange, LENGTHS_ONLY, OLD_TERM_MAJORITY } from './wording.ts';
import { drawOldTermCluster, drawRaftCluster, RAFT_SIZES, type RaftClusterSize } from './random-cluster.ts';

/** The last leader needs several entries for a question to have three possible answers on one side of a misconception's answer. */
const COMMIT_SIZES: Readonly<Record<QuestionDifficulty, RaftClusterSize>> = {
  easy: { nodes: 5, length: 6, leaders: 2 },
  medium: { nodes: 5, length: 8, leaders: 3 },
  hard: { nodes: 7, length: 8, leaders: 3 },
};

const COMMIT_TOPIC = {
  form: 'prefix',
  rule: 'A leader advances commitIndex to the highest entry of its own term that a majority stores. That also commits all earlier entries.',
  verdicts: { yes: 'Committed', no: 'Not committed' },
  misconceptions: {
    oldTermMajority: OLD_TERM_MAJORITY,
    oldTermBlocks: {
      belief: 'commitIndex cannot pass an old-term entry',
      correction: 'An entry of an old term is committed as soon as a majority stores a later entry of the leader’s term.',
    },
    allServers: ALL_SERVERS,
    lengthsOnly: LENGTHS_ONLY,
    leaderAlone: {
      belief: 'An entry in the leader’s log is committed',
      correction: 'The leader’s own copy is not enough, because the leader may crash before a majority has the entry.',
    },
  },
} as const;

const COMMITTED = defineTemplate({
  ...COMMIT_TOPIC,
  recipes: {
    easy: [['allServers', 'leaderAlone'], ['leaderAlone']],
    medium: [
      ['allServers', 'leaderAlone'],
      ['oldTermBlocks', 'allServers', 'leaderAlone'],
      ['lengthsOnly', 'allServers', 'leaderAlone'],
      ['leaderAlone', 'allServers'],
    ],
    hard: [
      ['oldTermBlocks', 'allServers', 'leaderAlone'],
      ['allServers', 'leaderAlone', 'oldTermBlocks'],
    ],
  },
  firstEditionTargets: {
    easy: ['allServers', 'leaderAlone'],
    medium: ['oldTermMajority', 'lengthsOnly', 'allServers'],
    hard: ['oldTermMajority', 'lengthsOnly', 'allServers'],
  },
  // Wherever `oldTermMajority` gives a wrong answer, the correct answer is the unchanged commitIndex.
  opposites: { oldTermMajority: 'oldTermBlocks' },
  draft(random, { edition, difficulty }) {
    const size = (edition === 1 ? RAFT_SIZES : COMMIT_SIZES)[difficulty];
    const cluster = drawRaftCluster(random, size);
    if (cluster === null) return null;
    const { node, term, log, committedBefore } = cluster.leaderships.at(-1)!;
    const hasOldEntry = log[committedBefore] !== term;
    if (difficulty === 'hard' && !hasOldEntry) return null;
    const { logs } = cluster;
    const majority = majorityOf(size.nodes);
    const indexes = integersBetween(committedBefore + 1, log.length);
    const upToLast = (test: (index: number) => boolean): ItemSet =>
      firstItems(Math.max(committedBefore, ...indexes.filter(test)) - committedBefore);
    const nextIndex = (answer: ItemSet): number => committedBefore + countItems(answer) + 1;
    return {
      setup: describeLogs(size.nodes),
      table: toRaftTable(cluster.servers),
      prompt: `n${node} became the leader of term ${term} with commitIndex ${committedBefore}. Assume that it knows which of its entries each follower now stores. What is its commitIndex after it applies the commit rule?`,
      items: indexes.map((index) => ({
        label: `Index ${index}`,
        claim: { kind: 'chosen', node, slot: index },
        counterclaim: { kind: 'lost', node, slot: index },
        explain: () => explainCommitRule(logs, log, term, index),
      })),
      ranges: { positions: indexes, format: formatIndexRange },
      mistakes: {
        oldTermMajority: upToLast((index) => countCopies(logs, log, index) >= majority),
        ...(hasOldEntry ? { oldTermBlocks: 0 } : {}),
        allServers: upToLast((index) => log[index - 1] === term && countCopies(logs, log, index) === size.nodes),
        lengthsOnly: upToLast((index) => log[index - 1] === term && countLogsReaching(logs, index) >= majority),
        leaderAlone: firstItems(indexes.length),
      },
      formatAnswer: (answer) => `commitIndex ${nextIndex(answer) - 1}`,
      // If the next entry can be lost, no other definition of "committed" gives a higher index.
      isUnambiguous: (answer, decide) =>
        (answer === 0 || log[nextIndex(answer) - 2] === term) &&
        (nextIndex(answer) > log.length || canNextLeaderLack(logs, node, nextIndex(answer), decide)),
    };
  },
});

/**
 * The case of Figure 8 in the Raft paper. The answer to the question above would always be the unchanged commitIndex, so this question asks
 * when commitIndex advances.
 */
const NEXT_COMMIT = defineTemplate({
  ...COMMIT_TOPIC,
  verdicts: { yes: 'Advances', no: 'Stays' },
  recipes: {
    medium: [['oldTermMajority']],
    hard: [['oldTermMajority']],
  },
  draft(random, { difficulty }) {
    const size = COMMIT_SIZES[difficulty];
    const { servers, leader: node, follower, commitIndex } = drawOldTermCluster(random, size.nodes);
    const { term, log } = servers[node - 1]!;
    const firstOwn = log.indexOf(term) + 1;
    // In descending order, the indexes at which commitIndex has advanced are a prefix.
    const indexes = integersBetween(commitIndex + 1, commitIndex + 4).reverse();
    const serversAt = (index: number): RaftServer[] =>
      servers.map((server, i) => (i + 1 === follower ? { term, log: log.slice(0, index) } : server));
    const logsAt = (index: number): TermLog[] => serversAt(index).map((server) => server.log);
    return {
      setup: describeLogs(size.nodes),
      table: toRaftTable(servers),
      prompt: `n${node} is the leader of term ${term}, has commitIndex ${commitIndex}, and knows which of its entries each follower stores. It now replicates its log to n${follower} alone, one entry at a time, and applies the commit rule after each reply. What is the next value of its commitIndex?`,
      items: indexes.map((index) => ({
        label: `Index ${index}`,
        table: toRaftTable(serversAt(index)),
        claim: { kind: 'chosen', node, slot: Math.min(index, firstOwn) },
        counterclaim: { kind: 'lost', node, slot: index },
        explain: () => explainCommitRule(logsAt(index), log, term, Math.min(index, firstOwn)),
      })),
      ranges: { positions: indexes, format: (first, last) => `n${follower} gets ${formatIndexRange(first, last).toLowerCase()}` },
      mistakes: { oldTermMajority: firstItems(indexes.length) },
      formatAnswer: (answer) => `commitIndex ${indexes[0]! + 1 - countItems(answer)}`,
    };
  },
});

export const RAFT_COMMIT_TEMPLATES = [NEXT_COMMIT, COMMITTED];
