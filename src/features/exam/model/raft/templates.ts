// The Raft question templates.
import { maxOf } from '../../../../base/arrays.ts';
import { formatNodeList } from '../../../../base/format.ts';
import { randomBetween } from '../../../../base/prng.ts';
import type { NodeId } from '../../../../base/units.ts';
import {
  countItems,
  defineTemplate,
  firstItems,
  itemSetWhere,
  itemsIn,
  type ClaimDecider,
  type ItemSet,
  type QuestionTemplate,
} from '../question-template.ts';
import type { QuestionDifficulty, QuestionTopic } from '../question.ts';
import { countWhere, formatAlternatives, integersBetween, mostCommon } from '../sampling.ts';
import { compareLogs, countCopies, lastTermOf, toRaftTable, type TermLog } from './logs.ts';
import { ALL_SERVERS, ANY_SERVER, BEST_LOG_ONLY, LENGTHS_ONLY, LONGEST_LOG, OLD_TERM_MAJORITY } from './misconceptions.ts';
import { RAFT_POSSIBLE } from './possible.ts';
import { drawRaftCluster, type RaftClusterSize } from './random-cluster.ts';
import { majorityOf } from '../../../../base/majority.ts';

const SIZES: Readonly<Record<QuestionDifficulty, RaftClusterSize>> = {
  easy: { nodes: 3, length: 6, leaders: 2 },
  medium: { nodes: 5, length: 7, leaders: 3 },
  hard: { nodes: 5, length: 8, leaders: 4 },
};

/** A question about an election needs five servers to have enough different answers. */
const ELECTION_SIZES: Readonly<Record<QuestionDifficulty, RaftClusterSize>> = {
  easy: { nodes: 5, length: 5, leaders: 2 },
  medium: SIZES.medium,
  hard: { nodes: 7, length: 7, leaders: 4 },
};

const describeLogs = ({ nodes }: RaftClusterSize): string =>
  `The table shows the current term and the log of each of ${nodes} Raft servers. A cell shows the term of its entry.`;

const NO_LEADER = 'All servers have just restarted, and no messages are in flight.';

/** The nodes that could win an election if voters compared logs with `compare` and a candidate needed `votes` votes. */
const winnersBy = (logs: readonly TermLog[], compare: (a: TermLog, b: TermLog) => number, votes = majorityOf(logs.length)): ItemSet =>
  itemSetWhere(logs, (log) => countWhere(logs, (voter) => compare(log, voter) >= 0) >= votes);

const compareLengths = (a: TermLog, b: TermLog): number => a.length - b.length;

const countLogsReaching = (logs: readonly TermLog[], index: number): number => countWhere(logs, (log) => log.length >= index);

/** Whether one election is enough to lose the entry. Questions avoid entries that can be lost only after several elections. */
const canNextLeaderLack = (logs: readonly TermLog[], node: NodeId, index: number, decide: ClaimDecider): boolean =>
  logs.some((log, i) => log[index - 1] !== logs[node - 1]![index - 1] && decide({ kind: 'elected', node: i + 1 }).verdict === 'yes');

/** Applies the commit rule to one entry of the leader's log. */
function explainCommitRule(logs: readonly TermLog[], log: TermLog, term: number, index: number): string {
  const isOnMajority = (at: number): boolean => countCopies(logs, log, at) >= majorityOf(logs.length);
  const describeCopies = (at: number): string => {
    const holders = logs.flatMap((other, i) => (other[at - 1] === log[at - 1] ? [i + 1] : []));
    return `on ${formatNodeList(holders)} (${holders.length} of ${logs.length} servers)`;
  };
  const copies = `The entry of term ${log[index - 1]!} at index ${index} is ${describeCopies(index)}`;
  if (!isOnMajority(index)) return `${copies}, which is not a majority.`;
  if (log[index - 1] === term) return `${copies} and has the leader’s term, so the leader commits it and all earlier entries.`;
  const first = log.indexOf(term) + 1;
  const oldTerm = `${copies}, but the leader counts copies only for entries of its own term`;
  if (first === 0) return `${oldTerm}, and has no such entry yet.`;
  const outcome = isOnMajority(first) ? `That entry is committed, and index ${index} with it` : 'That is not a majority';
  return `${oldTerm}. Its first entry of term ${term}, at index ${first}, is ${describeCopies(first)}. ${outcome}.`;
}

const COMMITTED = defineTemplate({
  form: 'prefix',
  rule: 'A leader advances commitIndex to the highest entry of its own term that a majority stores. That also commits all earlier entries.',
  misconceptions: {
    oldTermMajority: OLD_TERM_MAJORITY,
    allServers: ALL_SERVERS,
    lengthsOnly: LENGTHS_ONLY,
    leaderAlone: {
      name: 'An entry in the leader’s log is committed',
      correction: 'The leader’s own copy is not enough, because the leader may crash before a majority has the entry.',
    },
  },
  targets: {
    easy: ['allServers', 'leaderAlone'],
    medium: ['oldTermMajority', 'lengthsOnly', 'allServers'],
    hard: ['oldTermMajority', 'lengthsOnly', 'allServers'],
  },
  draft(random, difficulty) {
    const size = SIZES[difficulty];
    const cluster = drawRaftCluster(random, size);
    if (cluster === null) return null;
    const { node, term, log, committedBefore } = cluster.leaderships.at(-1)!;
    const logs = cluster.servers.map((server) => server.log);
    const majority = majorityOf(size.nodes);
    const indexes = integersBetween(committedBefore + 1, log.length);
    const upToLast = (test: (index: number) => boolean): ItemSet =>
      firstItems(Math.max(committedBefore, ...indexes.filter(test)) - committedBefore);
    const nextIndex = (answer: ItemSet): number => committedBefore + countItems(answer) + 1;
    return {
      setup: describeLogs(size),
      table: toRaftTable(cluster.servers),
      prompt: `n${node} became the leader of term ${term} with commitIndex ${committedBefore}. It now knows which of its entries each follower stores. What is its commitIndex after it applies the commit rule?`,
      items: indexes.map((index) => ({
        label: `Index ${index}`,
        claim: { kind: 'chosen', node, slot: index },
        counterclaim: { kind: 'lost', node, slot: index },
        explanation: explainCommitRule(logs, log, term, index),
      })),
      mistakes: {
        oldTermMajority: upToLast((index) => countCopies(logs, log, index) >= majority),
        allServers: upToLast((index) => log[index - 1] === term && countCopies(logs, log, index) === size.nodes),
        lengthsOnly: upToLast((index) => log[index - 1] === term && countLogsReaching(logs, index) >= majority),
        leaderAlone: firstItems(indexes.length),
      },
      formatAnswer: (answer) => `commitIndex ${nextIndex(answer) - 1}`,
      // If the next entry can be lost, no other definition of "committed" gives a higher index.
      isClear: (answer, decide) =>
        (answer === 0 || log[nextIndex(answer) - 2] === term) &&
        (nextIndex(answer) > log.length || canNextLeaderLack(logs, node, nextIndex(answer), decide)),
    };
  },
});

const ELECTED = defineTemplate({
  form: 'subset',
  rule: 'A candidate needs the votes of a majority, including its own. A server votes only if the candidate’s last entry has a higher term than its own last entry, or the same term and at least the same index.',
  misconceptions: {
    longestLog: LONGEST_LOG,
    bestLogOnly: BEST_LOG_ONLY,
    anyServer: ANY_SERVER,
    lastTermOnly: {
      name: 'Only the term of the last entry matters',
      correction: 'If the last entries have the same term, a voter refuses a candidate whose log is shorter than its own.',
    },
    currentTerm: {
      name: 'The highest current term wins',
      correction: 'The current term does not decide an election, because a candidate raises its term at each timeout. Voters compare logs.',
    },
  },
  targets: {
    easy: ['bestLogOnly', 'anyServer', 'longestLog'],
    medium: ['longestLog', 'lastTermOnly', 'bestLogOnly'],
    hard: ['longestLog', 'currentTerm'],
  },
  draft(random, difficulty) {
    const size = ELECTION_SIZES[difficulty];
    const cluster = drawRaftCluster(random, size);
    if (cluster === null) return null;
    const logs = cluster.servers.map((server) => server.log);
    const nodes = integersBetween(1, size.nodes);
    return {
      setup: `${describeLogs(size)} ${NO_LEADER}`,
      table: toRaftTable(cluster.servers),
      prompt: 'Which option lists all servers that can become the next leader? A candidate may time out several times.',
      items: nodes.map((node) => ({ label: `n${node}`, claim: { kind: 'elected', node } })),
      mistakes: {
        longestLog: winnersBy(logs, compareLengths),
        bestLogOnly: winnersBy(logs, compareLogs, size.nodes),
        anyServer: firstItems(size.nodes),
        lastTermOnly: winnersBy(logs, (a, b) => lastTermOf(a) - lastTermOf(b)),
        currentTerm: itemSetWhere(cluster.servers, ({ term }) => term === cluster.leaderships.at(-1)!.term),
      },
      formatAnswer: (answer) => formatNodeList(itemsIn(nodes, answer)),
    };
  },
});

const PROPOSED = defineTemplate({
  form: 'subset',
  rule: 'A Raft leader keeps its own log and adopts nothing from its voters. The possible entries are therefore those of the servers that can win the election.',
  misconceptions: {
    longestLog: LONGEST_LOG,
    bestLogOnly: BEST_LOG_ONLY,
    anyServer: ANY_SERVER,
    mostCommon: {
      name: 'The most common entry wins',
      correction: 'The number of copies does not decide which entry survives. The winner of the election keeps its own log.',
    },
  },
  targets: { easy: ['bestLogOnly', 'anyServer'], medium: ['longestLog', 'mostCommon', 'anyServer'], hard: ['longestLog', 'mostCommon'] },
  draft(random, difficulty) {
    const size = ELECTION_SIZES[difficulty];
    const cluster = drawRaftCluster(random, size);
    if (cluster === null) return null;
    const logs = cluster.servers.map((server) => server.log);
    const index = randomBetween(random, 2, size.length);
    const column = logs.map((log) => log[index - 1]);
    const terms = [...new Set(column)].filter((term) => term !== undefined).sort((a, b) => a - b);
    if (terms.length < 2) return null;
    const outcomes = [...terms, undefined];
    const outcomesOf = (winners: ItemSet): ItemSet => itemSetWhere(outcomes, (term) => itemsIn(column, winners).includes(term));
    const commonTerm = mostCommon(column.filter((term) => term !== undefined));
    const noEntry = 1 << terms.length;
    // Among the servers with an entry, the server with the most up-to-date log is the first that can be elected.
    const holderOf = (term: number): NodeId =>
      logs.indexOf(logs.filter((log) => log[index - 1] === term).sort((a, b) => compareLogs(b, a))[0]!) + 1;
    return {
      setup: `${describeLogs(size)} ${NO_LEADER}`,
      table: toRaftTable(cluster.servers),
      prompt: `Which option lists everything that the next leader can have at index ${index} at the moment of its election?`,
      items: [
        ...terms.map((term) => ({ label: `Term ${term}`, claim: { kind: 'proposed', node: holderOf(term), slot: index } as const })),
        { label: 'No entry', claim: { kind: 'proposed', node: null, slot: index } },
      ],
      mistakes: {
        longestLog: outcomesOf(winnersBy(logs, compareLengths)),
        bestLogOnly: outcomesOf(winnersBy(logs, compareLogs, size.nodes)),
        anyServer: outcomesOf(firstItems(size.nodes)),
        mostCommon: itemSetWhere(terms, (term) => term === commonTerm),
      },
      formatAnswer(answer) {
        const entries = `An entry of term ${formatAlternatives(itemsIn(terms, answer).map(String))}`;
        return answer === noEntry ? 'No entry' : answer < noEntry ? entries : `${entries}, or no entry`;
      },
    };
  },
});

const LOST = defineTemplate({
  form: 'prefix',
  rule: 'An entry can be lost if a server without it can still win an election. That leader then overwrites the entry and all later entries.',
  misconceptions: {
    oldTermMajority: {
      ...OLD_TERM_MAJORITY,
      correction:
        'An entry of an old term is not safe just because a majority stores it. A server whose last entry has a higher term can still get their votes.',
    },
    allServers: ALL_SERVERS,
    lengthsOnly: LENGTHS_ONLY,
    oldTermsSafe: {
      name: 'Exactly the entries of the latest term can be lost',
      correction: 'The age of an entry does not decide whether it is safe. The logs of the servers that can win an election decide it.',
    },
  },
  targets: {
    easy: ['allServers', 'oldTermsSafe'],
    medium: ['oldTermMajority', 'lengthsOnly', 'allServers'],
    hard: ['oldTermMajority', 'allServers'],
  },
  draft(random, difficulty) {
    const size = SIZES[difficulty];
    const cluster = drawRaftCluster(random, size);
    if (cluster === null) return null;
    const logs = cluster.servers.map((server) => server.log);
    const node = randomBetween(random, 1, size.nodes);
    const log = logs[node - 1]!;
    if (log.length < size.length - 1) return null;
    const majority = majorityOf(size.nodes);
    // In descending order, the entries that can be lost are a prefix.
    const indexes = integersBetween(1, log.length).reverse();
    const lostUnless = (isSafe: (index: number) => boolean): ItemSet => itemSetWhere(indexes, (index) => !isSafe(index));
    const latestTerm = maxOf(logs.map(lastTermOf));
    return {
      setup: `${describeLogs(size)} ${NO_LEADER}`,
      table: toRaftTable(cluster.servers),
      prompt: `Which option lists all entries in the log of n${node} that can still be overwritten?`,
      items: indexes.map((index) => ({ label: `Index ${index}`, claim: { kind: 'lost', node, slot: index } })),
      mistakes: {
        oldTermMajority: lostUnless((index) => countCopies(logs, log, index) >= majority),
        allServers: lostUnless((index) => countCopies(logs, log, index) === size.nodes),
        lengthsOnly: lostUnless((index) => countLogsReaching(logs, index) >= majority),
        oldTermsSafe: lostUnless((index) => log[index - 1]! < latestTerm),
      },
      formatAnswer(answer) {
        const count = countItems(answer);
        return count === 0
          ? 'None'
          : count === 1
            ? `Index ${log.length} only`
            : `Indexes ${log.length - count + 1} ${count === 2 ? 'and' : 'to'} ${log.length}`;
      },
      isClear: (answer, decide) => itemsIn(indexes, answer).every((index) => canNextLeaderLack(logs, node, index, decide)),
    };
  },
});

export const RAFT_TEMPLATES: Readonly<Record<QuestionTopic, QuestionTemplate>> = {
  possible: RAFT_POSSIBLE,
  chosen: COMMITTED,
  elected: ELECTED,
  proposed: PROPOSED,
  lost: LOST,
};
