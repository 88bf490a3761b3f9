// Rules that the known votes of a Raft table satisfy. Each check returns a "no", or null if the table passes.
import { formatNodeList, nodeName, pluralize, majorityOf } from '../../../base/index.ts';
import { no, type TableDecision } from '../../../core/table/table-solver.ts';
import {
  compareLogs,
  idsOf,
  lastTerm,
  mayHaveReached,
  mayHaveVotedFor,
  mostUpToDate,
  prefixBeforeTerm,
  startsWith,
  voteInTerm,
  type TableServer,
  type TermLog,
} from './table-logs.ts';
import { describeLogEnd, formatEntry, VOTING_RULE_MESSAGE } from './phrases.ts';

/** Returns the servers for which a majority may have voted in the term, whatever the logs were (rules RE1, RE5). */
export function possibleLeaders(servers: readonly TableServer[], term: number): TableServer[] {
  const candidates = new Set(servers.map((s) => voteInTerm(s, term)));
  const maySupport = (voter: TableServer, leader: TableServer): boolean =>
    mayHaveVotedFor(voter, term, leader.id) && (voter === leader || !candidates.has(voter.id));
  return servers.filter(
    (leader) => maySupport(leader, leader) && servers.filter((s) => maySupport(s, leader)).length >= majorityOf(servers.length),
  );
}

/** Whether a leader of `firstTerm` or a later term may have written to the server's log. Such a write never leaves a log empty (rule RL3). */
function mayHaveFollowed(servers: readonly TableServer[], server: TableServer, firstTerm: number): boolean {
  // The possible leaders change only at a term that the table shows, and at the term after it.
  const terms = [firstTerm, ...servers.flatMap(({ term }) => (term === null ? [] : [term, term + 1]))];
  const hasOtherLeader = (term: number): boolean => possibleLeaders(servers, term).some((leader) => leader !== server);
  return server.log.length > 0 && terms.some((term) => term >= firstTerm && mayHaveReached(server, term) && hasOtherLeader(term));
}

/** Rules RE1, RE4, RP1: the server's candidate must have stood for election, with a log that was at least as up to date. */
export function checkVote(servers: readonly TableServer[], voter: TableServer): TableDecision | null {
  const { id, term, votedFor } = voter;
  if (votedFor === undefined || votedFor === null) return null;
  const candidate = servers[votedFor - 1];
  if (candidate === undefined)
    return no(`${nodeName(id)} voted for ${nodeName(votedFor)}, but the cluster has only ${pluralize(servers.length, 'server')}.`, [id]);
  if (term === 0) return no(`${nodeName(id)} has voted in term 0, but the first election is in term 1.`, [id]);
  if (term === null || candidate === voter) return null;
  const reject = (reason: string): TableDecision =>
    no(`${nodeName(id)} voted for ${nodeName(votedFor)} in term ${term}, but ${reason}`, [id, votedFor]);
  if (!mayHaveReached(candidate, term))
    return reject(`${nodeName(votedFor)} is still in term ${candidate.term!}. A candidate stores its term before it requests votes.`);
  const ownVote = voteInTerm(candidate, term);
  if (ownVote !== undefined && ownVote !== votedFor)
    return reject(
      `${nodeName(votedFor)} ${ownVote === null ? 'has not voted' : `voted for ${nodeName(ownVote)}`} in that term. A candidate votes for itself.`,
    );
  // Another leader may have changed either log after the vote.
  if (possibleLeaders(servers, term).some((leader) => leader !== candidate) || mayHaveFollowed(servers, candidate, term)) return null;
  const [voterLog, candidateLog] = [prefixBeforeTerm(voter.log, term), prefixBeforeTerm(candidate.log, term)];
  if (compareLogs(voterLog, candidateLog) <= 0) return null;
  return reject(
    `${nodeName(id)} had ${describeLogEnd(voterLog)}, and ${nodeName(votedFor)} had ${describeLogEnd(candidateLog)}. ${VOTING_RULE_MESSAGE}`,
  );
}

/** Rule RL1: the leader of a term still has the log that it was elected with, unless a later leader has overwritten that log. */
export const checkLeadersKeepOlderEntries = (servers: readonly TableServer[]): TableDecision | null =>
  checkLeaderLogs(servers, (log, leaderLog) => {
    const [own, electedWith] = [log, leaderLog].map((l) => prefixBeforeTerm(l, lastTerm(leaderLog))) as [TermLog, TermLog];
    if (compareLogs(own, electedWith) === 0) return null;
    return `had ${describeLogEnd(own)} when the term began, and the leader had ${describeLogEnd(electedWith)}`;
  });

/** The same rule for the entries of the leader's own term. This rule holds only if a leader stores an entry before it sends the entry. */
export const checkLeadersKeepOwnEntries = (servers: readonly TableServer[]): TableDecision | null =>
  checkLeaderLogs(servers, (log, leaderLog) => (startsWith(log, leaderLog) ? null : `lacks ${formatEntry(leaderLog)}`));

/** `describeMismatch` compares a server's log with the longest known prefix of the leader's log, and returns null if they fit. */
function checkLeaderLogs(
  servers: readonly TableServer[],
  describeMismatch: (log: TermLog, leaderLog: TermLog) => string | null,
): TableDecision | null {
  for (const term of new Set(servers.flatMap((s) => (s.votedFor === undefined ? [] : (s.term ?? []))))) {
    const leaderLog = mostUpToDate(servers.map((s) => prefixBeforeTerm(s.log, term + 1)));
    if (leaderLog.length === 0 || lastTerm(leaderLog) !== term) continue;
    const leaders = possibleLeaders(servers, term);
    const needed = `The entries of term ${term} need a leader with the votes of a majority`;
    if (leaders.length === 0) return no(`${needed}, but the table’s terms and votes leave no server with enough votes.`);
    const mismatches = leaders.map((s) => (mayHaveFollowed(servers, s, term + 1) ? null : describeMismatch(s.log, leaderLog)));
    if (mismatches.includes(null)) continue;
    return no(
      `${needed}, and only ${formatNodeList(idsOf(leaders))} can have had such a majority. ` +
        `But ${leaders.map((s, i) => `${nodeName(s.id)} ${mismatches[i]!}`).join('; ')}. A leader only appends to its log, and no later leader can have overwritten it.`,
      idsOf(leaders),
    );
  }
  return null;
}

/** Rule RE1: a term begins with a candidate's vote for itself. This rule holds only if a server stores its term before it sends a message. */
export function checkTermsHaveCandidates(servers: readonly TableServer[]): TableDecision | null {
  const hasCandidate = (term: number): boolean => servers.some((s) => mayHaveReached(s, term) && voteInTerm(s, term) !== null);
  const server = servers.find(({ term }) => term !== null && term > 0 && !hasCandidate(term));
  if (server === undefined) return null;
  return no(
    `${nodeName(server.id)} is in term ${server.term!}, but no server has voted in that term or reached a later term. ` +
      'A term begins with a candidate’s vote for itself.',
    [server.id],
  );
}
