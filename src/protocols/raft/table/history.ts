// Executes a sequence of leaders under the rules of Raft, and accepts it only if it produces the table. Every "possible" verdict
// rests on this check, so the search that proposes the sequence cannot cause a wrong "yes".
import { maxOf, majorityOf, type NodeId } from '../../../base/index.ts';
import {
  commonPrefix,
  compareLogs,
  EMPTY_LOG,
  idsOf,
  mayHaveReached,
  prefixBeforeTerm,
  startsWith,
  voteInTerm,
  type TableServer,
  type TermLog,
} from './table-logs.ts';

/**
 * In textbook Raft, a server stores its state before it sends a message. Synod's engine sends some messages before the fsync, so a leader
 * can lose entries that it has sent (rule RL1), and a candidate can lose a term that it has revealed in a rejection.
 */
export type RaftVariant = 'textbook' | 'send-before-sync';

/** One term with a leader. */
export interface Leadership {
  readonly term: number;
  readonly leader: NodeId;
  /** The leader's log with all entries of its term. */
  readonly log: TermLog;
  /** The part of `log` that the leader keeps if it crashes before the fsync. Never set in textbook Raft. */
  readonly logAfterCrash?: TermLog;
  /** The prefixes of the leader's log that followers receive. */
  readonly copies: readonly { readonly id: NodeId; readonly log: TermLog }[];
}

/** A leadership that was executed. Each of its copies changes the follower's log (rule RL3). */
export interface ElectedLeadership extends Leadership {
  /** Includes the leader. */
  readonly voters: readonly NodeId[];
}

interface TermAndVote {
  readonly term: number;
  readonly votedFor: NodeId | null;
}

/** A run that reaches a table. */
export interface History {
  readonly leaderships: readonly ElectedLeadership[];
  /** Each server's term and vote at the end of the run, in node order. */
  readonly states: readonly TermAndVote[];
}

export const finalTermOf = ({ states }: History): number => maxOf(states.map((state) => state.term));

/** Returns null if the leaderships break a rule or end in another state. Votes without a current term are ignored. */
export function executeHistory(servers: readonly TableServer[], plan: readonly Leadership[], variant: RaftVariant): History | null {
  const logs = servers.map(() => EMPTY_LOG);
  const states = servers.map((): TermAndVote => ({ term: 0, votedFor: null }));
  const leaderships: ElectedLeadership[] = [];
  const terms = new Set([...plan.map((l) => l.term), ...servers.map((s) => s.term ?? 0)]);
  for (const term of [...terms].filter((t) => t > 0).toSorted((a, b) => a - b)) {
    const leadership = plan.find((l) => l.term === term);
    const votes = holdElection(servers, logs, term, leadership, variant);
    if (votes === null) return null;
    if (leadership !== undefined) {
      const copies = leadership.copies.filter(({ id, log }) => !startsWith(logs[id - 1]!, log));
      leaderships.push({ ...leadership, copies, voters: idsOf(servers).filter((id) => votes.get(id) === leadership.leader) });
      logs[leadership.leader - 1] = leadership.logAfterCrash ?? leadership.log;
      for (const { id, log } of copies) {
        if (!mayHaveReached(servers[id - 1]!, term) || !startsWith(leadership.log, log)) return null;
        logs[id - 1] = log;
        if (!votes.has(id)) votes.set(id, null);
      }
    }
    for (const { id } of servers.filter((s) => s.term === term || votes.has(s.id)))
      states[id - 1] = { term, votedFor: votes.get(id) ?? null };
  }
  return servers.every((s, i) => compareLogs(s.log, logs[i]!) === 0) ? { leaderships, states } : null;
}

/**
 * Returns an equivalent run in which followers receive each entry as early as the later elections allow. The search copies entries as late
 * as possible, which is correct but unlike any real run.
 */
export function replicateEarly(servers: readonly TableServer[], history: History): History {
  let best = history;
  for (const [i, { term, leader, log }] of history.leaderships.entries()) {
    const copies = servers
      .filter((s) => s.id !== leader && mayHaveReached(s, term))
      .map(({ id, log: finalLog }) => {
        const next = history.leaderships.find((l) => l.term > term && l.leader === id);
        return { id, log: commonPrefix(log, next?.log ?? finalLog) };
      })
      .filter((copy) => copy.log.length > 0);
    best = addCopies(servers, best, i, copies);
  }
  return best;
}

/** Adds as many of the copies to one leadership of a run as the rest of the run allows. */
export function addCopies(servers: readonly TableServer[], history: History, index: number, copies: Leadership['copies']): History {
  const tryCopies = ({ leaderships }: History, added: Leadership['copies']): History | null => {
    const { term, leader, log, copies: present } = leaderships[index]!;
    const all = [...present.filter(({ id }) => !added.some((copy) => copy.id === id)), ...added].toSorted((a, b) => a.id - b.id);
    const plan: readonly Leadership[] = leaderships;
    return executeHistory(servers, plan.with(index, { term, leader, log, copies: all }), 'textbook');
  };
  return tryCopies(history, copies) ?? copies.reduce((best, copy) => tryCopies(best, [copy]) ?? best, history);
}

/** The votes of one term by voter. Null is a server that is in the term without a vote. */
type Votes = Map<NodeId, NodeId | null>;

/** Returns votes that agree with the table and elect the term's leader, if it has one. `logs` are the logs at the start of the term. */
export function holdElection(
  servers: readonly TableServer[],
  logs: readonly TermLog[],
  term: number,
  leadership: Leadership | undefined,
  variant: RaftVariant,
): Votes | null {
  const votes = castKnownVotes(servers, logs, term);
  if (votes === null) return null;
  if (leadership !== undefined) return electLeader(servers, logs, leadership, votes) ? votes : null;
  return startTerm(servers, term, votes) || variant === 'send-before-sync' ? votes : null;
}

function castKnownVotes(servers: readonly TableServer[], logs: readonly TermLog[], term: number): Votes | null {
  const votes: Votes = new Map();
  for (const server of servers) {
    const vote = voteInTerm(server, term);
    if (vote !== undefined) votes.set(server.id, vote);
  }
  for (const [voter, candidate] of votes) {
    if (candidate === null) continue;
    const canCampaign = mayHaveReached(servers[candidate - 1]!, term) && (!votes.has(candidate) || votes.get(candidate) === candidate);
    if (!canCampaign || compareLogs(logs[voter - 1]!, logs[candidate - 1]!) > 0) return null;
    votes.set(candidate, candidate);
  }
  return votes;
}

// Adds no more votes than a majority needs, so that omitted current terms stay as low as possible.
function electLeader(servers: readonly TableServer[], logs: readonly TermLog[], leadership: Leadership, votes: Votes): boolean {
  const { term, leader, copies } = leadership;
  const electedWith = prefixBeforeTerm(leadership.log, term);
  if (compareLogs(logs[leader - 1]!, electedWith) !== 0 || !mayHaveReached(servers[leader - 1]!, term)) return false;
  if (!votes.has(leader)) votes.set(leader, leader);
  const hasMajority = (): boolean => [...votes.values()].filter((vote) => vote === leader).length >= majorityOf(servers.length);
  // A server whose term is given, or that receives entries, is in this term or a later one even without a vote.
  const joinsAnyway = (s: TableServer): number => Number(s.term !== null || copies.some(({ id }) => id === s.id));
  for (const server of servers.toSorted((a, b) => joinsAnyway(b) - joinsAnyway(a))) {
    const canVote = !votes.has(server.id) && mayHaveReached(server, term) && compareLogs(logs[server.id - 1]!, electedWith) <= 0;
    if (canVote && !hasMajority()) votes.set(server.id, leader);
  }
  return votes.get(leader) === leader && hasMajority();
}

// Rule RE1: a term exists only if a candidate has started it.
function startTerm(servers: readonly TableServer[], term: number, votes: Votes): boolean {
  if ([...votes.values()].some((vote) => vote !== null)) return true;
  const free = servers.filter((s) => !votes.has(s.id) && mayHaveReached(s, term));
  const candidate = free.find((s) => s.term === term) ?? free[0];
  if (candidate !== undefined) votes.set(candidate.id, candidate.id);
  return candidate !== undefined;
}
