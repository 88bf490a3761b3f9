// Draws a Raft state by playing terms in order: an election, new entries on the leader, and replication that stops at a random point.
import { maxOf, majorityOf, randomBetween, shuffled, type RandomStream, type NodeId } from '../../../../../base/index.ts';
import type { QuestionDifficulty } from '../question.ts';
import { countWhere, integersBetween, percentChance } from '../sampling.ts';
import { compareLogs, countCopies, isPrefixOf, type RaftServer, type TermLog } from './logs.ts';

export interface RaftClusterSize {
  readonly nodes: number;
  /** The length of the longest log. */
  readonly length: number;
  /** The number of leaders. Each has left at least one entry in some log. */
  readonly leaders: number;
}

export const RAFT_SIZES: Readonly<Record<QuestionDifficulty, RaftClusterSize>> = {
  easy: { nodes: 3, length: 6, leaders: 2 },
  medium: { nodes: 5, length: 7, leaders: 3 },
  hard: { nodes: 5, length: 8, leaders: 4 },
};

interface RaftLeadership {
  readonly node: NodeId;
  readonly term: number;
  /** The leader's log at the end of its term. */
  readonly log: TermLog;
  /** The highest index that earlier leaders had committed. */
  readonly committedBefore: number;
}

export interface RaftCluster {
  readonly servers: readonly RaftServer[];
  readonly logs: readonly TermLog[];
  readonly leaderships: readonly RaftLeadership[];
}

export function drawRaftCluster(random: RandomStream, size: RaftClusterSize): RaftCluster | null {
  const servers = integersBetween(1, size.nodes).map((): { term: number; log: TermLog } => ({ term: 0, log: [] }));
  const majority = majorityOf(size.nodes);
  const leaderships: RaftLeadership[] = [];
  const maxNewEntries = Math.ceil(size.length / size.leaders) + 1;
  let term = 0;
  let committed = 0;
  for (let i = 0; i < size.leaders; i++) {
    term += i > 0 && percentChance(random, 25) ? 2 : 1;
    const order = shuffled(random, servers);
    const leader = order.find(({ log }) => countWhere(servers, (voter) => compareLogs(log, voter.log) >= 0) >= majority)!;
    const followers = order.filter((server) => server !== leader);
    const voters = followers.filter((voter) => compareLogs(leader.log, voter.log) >= 0).slice(0, majority - 1);
    for (const voter of [leader, ...voters]) voter.term = term;
    const log = [...leader.log, ...integersBetween(1, randomBetween(random, 1, maxNewEntries)).map(() => term)];
    if (log.length > size.length) return null;
    leader.log = log;
    // The first leader reaches every server, so that no log is empty.
    const reached = i === 0 ? followers : shuffled(random, followers).slice(0, randomBetween(random, 0, followers.length));
    for (const follower of reached) {
      const sent = log.slice(0, randomBetween(random, Math.max(1, committed), log.length));
      follower.term = term;
      if (!isPrefixOf(sent, follower.log)) follower.log = sent;
    }
    leaderships.push({ node: servers.indexOf(leader) + 1, term, log, committedBefore: committed });
    const logs = servers.map((server) => server.log);
    for (const [index, entryTerm] of log.entries())
      if (entryTerm === term && countCopies(logs, log, index + 1) >= majority) committed = index + 1;
  }
  const logs = servers.map((server) => server.log);
  const isVisible = (leadership: RaftLeadership): boolean => logs.some((log) => log.includes(leadership.term));
  return maxOf(logs.map((log) => log.length)) === size.length && leaderships.every(isVisible) ? { servers, logs, leaderships } : null;
}

interface OldTermCluster {
  readonly servers: readonly RaftServer[];
  readonly leader: NodeId;
  /** A server that stores only the committed entries. With it, a majority would store the leader's next entries. */
  readonly follower: NodeId;
  readonly commitIndex: number;
}

/**
 * Draws the state of Figure 8 in the Raft paper, which `drawRaftCluster` rarely reaches. The leader has one to three uncommitted entries of
 * an old term, and a rival has entries of a later term in their place. The leader has at least four entries after its commitIndex.
 * `follower` stores only the committed entries. With it, a majority would store the leader's next entries.
 */
export function drawOldTermCluster(random: RandomStream, nodes: number): OldTermCluster {
  const between = (low: number, high: number): number => randomBetween(random, low, high);
  const append = (log: TermLog, count: number, term: number): TermLog => [...log, ...integersBetween(1, count).map(() => term)];
  const committed = append([], between(1, 3), 1);
  const oldTerm = between(1, 2);
  const rivalTerm = oldTerm + between(1, 2);
  const term = rivalTerm + between(1, 2);
  const old = append(committed, between(1, 3), oldTerm);
  const log = append(old, committed.length + between(4, 5) - old.length, term);
  const rivalLog = append(committed, between(1, 4), rivalTerm);
  const majority = majorityOf(nodes);
  const prefixes = (count: number, of: TermLog, minLength: number, currentTerm: number): RaftServer[] =>
    integersBetween(1, count).map(() => ({ term: currentTerm, log: of.slice(0, between(minLength, of.length)) }));
  const [leader, follower] = [log, committed].map((each) => ({ term, log: each }));
  const servers = shuffled(random, [
    leader!,
    follower!,
    { term: rivalTerm, log: rivalLog },
    ...prefixes(majority - 2, log, old.length + 1, term),
    ...prefixes(majority - 2, rivalLog, committed.length, rivalTerm),
  ]);
  return { servers, leader: servers.indexOf(leader!) + 1, follower: servers.indexOf(follower!) + 1, commitIndex: committed.length };
}
