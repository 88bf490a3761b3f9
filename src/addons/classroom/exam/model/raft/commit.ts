// The Raft questions about commitment: a leader's commitIndex, and the entries that can still be lost.
import { majorityOf, maxOf, nodeName, randomBetween } from '../../../../../base/index.ts';
import { countItems, defineTemplate, firstItems, itemSetWhere, itemsIn, type ItemSet } from '../question-template.ts';
import type { QuestionDifficulty } from '../question.ts';
import { integersBetween } from '../sampling.ts';
import {
  canNextLeaderLack,
  countCopies,
  countLogsReaching,
  lastTermOf,
  logsConflict,
  serversWhere,
  toRaftTable,
  type RaftServer,
  type TermLog,
} from './logs.ts';
import { describeLogs, describeShare, explainCandidates, formatIndexRange, presentWithoutLeader } from './wording.ts';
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
    oldTermMajority: {
      belief: 'An old-term entry on a majority is committed',
      correction:
        'Copies on a majority commit an entry only in the entry’s own term. An older entry is committed together with an entry of the leader’s term.',
    },
    oldTermBlocks: {
      belief: 'commitIndex cannot pass an old-term entry',
      correction: 'An entry of an old term is committed as soon as a majority stores a later entry of the leader’s term.',
    },
    allServers: {
      belief: 'Every server must store the entry',
      correction: 'A majority is enough for an entry of the leader’s term, and for all entries before it.',
    },
    lengthsOnly: {
      belief: 'Any entry at the index counts as a copy',
      correction: 'An entry with the same index but another term is a different entry, and does not count as a copy.',
    },
    leaderAlone: {
      belief: 'An entry in the leader’s log is committed',
      correction: 'The leader’s own copy is not enough, because the leader may crash before a majority has the entry.',
    },
  },
} as const;

/** Applies the commit rule to one entry of the log of the leader of `term`. */
function explainCommitRule(logs: readonly TermLog[], log: TermLog, term: number, index: number): string {
  const isOnMajority = (at: number): boolean => countCopies(logs, log, at) >= majorityOf(logs.length);
  const entryTerm = log[index - 1]!;
  const holders = serversWhere(logs, (other) => other[index - 1] === entryTerm);
  const copies = `Stored on ${describeShare(holders, logs.length)}`;
  if (!isOnMajority(index)) return `${copies}, which is not a majority.`;
  if (entryTerm === term) return `${copies}, and from the leader’s own term.`;
  const firstOwn = log.indexOf(term) + 1;
  return isOnMajority(firstOwn)
    ? `From the old term ${entryTerm}, but committed together with index ${firstOwn}.`
    : `${copies}, but from the old term ${entryTerm}. No entry of term ${term} is on a majority.`;
}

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
  draft(random, difficulty) {
    const size = COMMIT_SIZES[difficulty];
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
      prompt: `${nodeName(node)} became the leader of term ${term} with commitIndex ${committedBefore}. Assume that it knows which of its entries each follower now stores. What is its commitIndex after it applies the commit rule?`,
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
  draft(random, difficulty) {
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
      prompt: `${nodeName(node)} is the leader of term ${term}, has commitIndex ${commitIndex}, and knows which of its entries each follower stores. It now replicates its log to ${nodeName(follower)} alone, one entry at a time, and applies the commit rule after each reply. What is the next value of its commitIndex?`,
      items: indexes.map((index) => ({
        label: `${nodeName(follower)} gets index ${index}`,
        isBeyondAnswer: index > firstOwn,
        table: toRaftTable(serversAt(index)),
        claim: { kind: 'chosen', node, slot: Math.min(index, firstOwn) },
        counterclaim: { kind: 'lost', node, slot: index },
        explain: () => explainCommitRule(logsAt(index), log, term, index),
      })),
      ranges: { positions: indexes, format: (first, last) => `${nodeName(follower)} gets ${formatIndexRange(first, last).toLowerCase()}` },
      mistakes: { oldTermMajority: firstItems(indexes.length) },
      formatAnswer: (answer) => `commitIndex ${indexes[0]! + 1 - countItems(answer)}`,
    };
  },
});

export const RAFT_COMMIT_TEMPLATES = [NEXT_COMMIT, COMMITTED];

export const RAFT_LOST = defineTemplate({
  form: 'prefix',
  rule: 'An entry can be lost if a server without it can still win an election. That leader then overwrites the entry and all later entries.',
  verdicts: { yes: 'Can be lost', no: 'Safe' },
  misconceptions: {
    oldTermMajority: {
      ...COMMIT_TOPIC.misconceptions.oldTermMajority,
      correction:
        'An entry of an old term is not safe just because a majority stores it. A server whose last entry has a higher term can still get their votes.',
    },
    allServers: COMMIT_TOPIC.misconceptions.allServers,
    lengthsOnly: COMMIT_TOPIC.misconceptions.lengthsOnly,
    oldTermsSafe: {
      belief: 'Old entries are safe, and entries of the latest term are not',
      correction: 'An entry of any term is safe exactly if every server that can win an election has it.',
    },
  },
  recipes: {
    easy: [
      ['allServers', 'oldTermsSafe'],
      ['oldTermsSafe', 'allServers'],
    ],
    medium: [
      ['oldTermMajority', 'lengthsOnly', 'oldTermsSafe'],
      ['lengthsOnly', 'allServers'],
      ['allServers', 'oldTermsSafe'],
      ['oldTermsSafe', 'allServers'],
    ],
    hard: [
      ['oldTermMajority', 'lengthsOnly', 'oldTermsSafe'],
      ['lengthsOnly', 'allServers', 'oldTermsSafe'],
    ],
  },
  draft(random, difficulty) {
    const size = RAFT_SIZES[difficulty];
    const cluster = drawRaftCluster(random, size);
    if (cluster === null) return null;
    const { logs } = cluster;
    const node = randomBetween(random, 1, size.nodes);
    const log = logs[node - 1]!;
    if (log.length < size.length - 1) return null;
    if (difficulty === 'hard' && !logs.some((other) => logsConflict(log, other))) return null;
    const majority = majorityOf(size.nodes);
    // In descending order, the entries that can be lost are a prefix.
    const indexes = integersBetween(1, log.length).reverse();
    const lostUnless = (isSafe: (index: number) => boolean): ItemSet => itemSetWhere(indexes, (index) => !isSafe(index));
    const latestTerm = maxOf(logs.map(lastTermOf));
    return {
      ...presentWithoutLeader(cluster),
      prompt: `Which entries in the log of ${nodeName(node)} can still be overwritten?`,
      listOf: 'entries',
      items: indexes.map((index) => ({
        label: `Index ${index}`,
        claim: { kind: 'lost', node, slot: index },
        explain() {
          const lacking = serversWhere(logs, (other) => other[index - 1] !== log[index - 1]);
          return lacking.length === 0 ? `Stored on all ${size.nodes} servers.` : explainCandidates(logs, lacking, 'lacksEntry');
        },
      })),
      ranges: { positions: indexes, format: formatIndexRange },
      mistakes: {
        oldTermMajority: lostUnless((index) => countCopies(logs, log, index) >= majority),
        allServers: lostUnless((index) => countCopies(logs, log, index) === size.nodes),
        lengthsOnly: lostUnless((index) => countLogsReaching(logs, index) >= majority),
        oldTermsSafe: lostUnless((index) => log[index - 1]! < latestTerm),
      },
      formatAnswer(answer) {
        const count = countItems(answer);
        if (count === 0) return 'None';
        return `${formatIndexRange(log.length - count + 1, log.length)}${count === 1 ? ' only' : ''}`;
      },
      isUnambiguous: (answer, decide) => itemsIn(indexes, answer).every((index) => canNextLeaderLack(logs, node, index, decide)),
    };
  },
});
