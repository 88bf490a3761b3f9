// The texts that the Raft topics share: misconceptions, descriptions of the table, and the one-line reasons of solutions.
import { formatNodeList, majorityOf, maxOf, minOf, type NodeId } from '../../../../../base/index.ts';
import type { Misconception } from '../question.ts';
import { lastTermOf, votersFor, toRaftTable, type TermLog } from './logs.ts';
import type { QuestionDraft } from '../question-template.ts';
import type { RaftCluster } from './random-cluster.ts';

export const BEST_LOG_ONLY: Misconception = {
  belief: 'Only the most up-to-date log can win',
  correction: 'A candidate’s log must be at least as up to date as the logs of a majority, not of every server.',
};

export const CELL_LEGEND_MESSAGE = 'A cell has the term of a log entry.';

export const describeLogs = (nodes: number): string =>
  `A Raft cluster has ${nodes} servers. The table shows their current terms and their logs. ${CELL_LEGEND_MESSAGE}`;

export const presentWithoutLeader = ({ servers }: RaftCluster): Pick<QuestionDraft, 'setup' | 'table'> => ({
  setup: `${describeLogs(servers.length)} All servers have just restarted, and no messages are in flight. A server may time out any number of times.`,
  table: toRaftTable(servers),
});

export const formatIndexRange = (first: number, last: number): string =>
  first === last ? `Index ${first}` : `Indexes ${first} ${last === first + 1 ? 'and' : 'to'} ${last}`;

/** Returns a text such as `n1 and n4 (2 of 5)` or `all 5 servers`, with `only` in front of a minority. */
export function describeShare(nodes: readonly NodeId[], total: number): string {
  if (nodes.length === total) return `all ${total} servers`;
  return `${nodes.length < majorityOf(total) ? 'only ' : ''}${formatNodeList(nodes)} (${nodes.length} of ${total})`;
}

export const explainElection = (logs: readonly TermLog[], log: TermLog): string =>
  `Its log ends with term ${lastTermOf(log)} at index ${log.length}, so ${describeShare(votersFor(logs, log), logs.length)} can vote for it.`;

/** The singular and plural phrase for each property that a group of servers can share. */
const PROPERTIES = {
  hasEntry: ['has this entry', 'have this entry'],
  lacksEntry: ['lacks this entry', 'lack this entry'],
} as const;

/** Explains whether a server with the property can become the next leader. `nodes` lists these servers, and must not be empty. */
export function explainCandidates(logs: readonly TermLog[], nodes: readonly NodeId[], property: keyof typeof PROPERTIES): string {
  const countVotes = (node: NodeId): number => votersFor(logs, logs[node - 1]!).length;
  const describe = (subjects: readonly NodeId[]): string =>
    `${formatNodeList(subjects)} ${PROPERTIES[property][subjects.length === 1 ? 0 : 1]}`;
  const winners = nodes.filter((node) => countVotes(node) >= majorityOf(logs.length));
  if (winners.length === 0)
    return `Only ${describe(nodes)}, and ${nodes.length > 1 ? 'each' : 'it'} can get at most ${maxOf(nodes.map(countVotes))} of ${logs.length} votes.`;
  const votes = winners.map(countVotes);
  return `${describe(winners)} and can win, with ${new Set(votes).size > 1 ? 'at least ' : ''}${minOf(votes)} of ${logs.length} votes.`;
}
