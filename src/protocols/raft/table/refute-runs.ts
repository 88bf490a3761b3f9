// Proves that no run reaches a table, or that every run commits an entry. The proofs also cover the engine, whose leader can lose its own
// unsynced entries (rule RL1).
import { maxOf, majorityOf, type NodeId } from '../../../base/index.ts';
import {
  commitsInTerm,
  compareLogs,
  idsOf,
  lastTerm,
  mayHaveReached,
  mayHaveVotedFor,
  mostUpToDate,
  prefixBeforeTerm,
  startsWith,
  type TableServer,
  type TermLog,
} from './table-logs.ts';
import { distinctByLog, markVisited, MAX_STATES, startSearch, undoTerm } from './history-search.ts';
import { possibleLeaders } from './vote-rules.ts';

/** An election that cannot have been won. */
export interface FailedElection {
  readonly term: number;
  readonly electedWith: TermLog;
  /** The servers whose current term is lower. */
  readonly behind: readonly NodeId[];
  /** The servers whose log was already more up to date than the leader's. */
  readonly refusing: readonly NodeId[];
  /** The servers whose vote in the term is known and is not for the leader. */
  readonly votedOtherwise: readonly NodeId[];
  readonly voters: readonly NodeId[];
}

function countVotes(
  servers: readonly TableServer[],
  logs: readonly TermLog[],
  term: number,
  leader: NodeId,
  electedWith: TermLog,
): FailedElection {
  const inTerm = servers.filter((s) => mayHaveReached(s, term));
  const available = inTerm.filter((s) => mayHaveVotedFor(s, term, leader));
  const voters = available.filter((s) => compareLogs(logs[s.id - 1]!, electedWith) <= 0);
  const without = (all: readonly TableServer[], part: readonly TableServer[]): NodeId[] => idsOf(all.filter((s) => !part.includes(s)));
  return {
    term,
    electedWith,
    behind: without(servers, inTerm),
    votedOtherwise: without(inTerm, available),
    refusing: without(available, voters),
    voters: idsOf(voters),
  };
}

/** Returns the rows that can stand for the term's leader. Undoing a later term may have renumbered the servers that reached that term. */
function leadersAfterRenumbering(servers: readonly TableServer[], term: number): TableServer[] {
  const leaders = possibleLeaders(servers, term);
  const hasLaterTerm = (server: TableServer): boolean => mayHaveReached(server, term + 1);
  return servers.filter((s) => leaders.includes(s) || (hasLaterTerm(s) && leaders.some(hasLaterTerm)));
}

/** An election that must still be placed in an earlier term without entries. The winner's log starts with this log. */
type PendingElection = TermLog;

/**
 * Returns true only if no run reaches the table, among the runs in which `accepts` holds at the end of each term with entries. The logs of
 * this search are lower bounds: in any such run, the servers can be renumbered so that each log at the same time starts with its bound. A
 * server whose bound is more up to date than a candidate's log therefore refuses its vote in every run.
 */
function refuteRuns(
  servers: readonly TableServer[],
  accepts: (term: number, logs: readonly TermLog[]) => boolean,
  onFailure: (election: FailedElection) => void,
): boolean {
  const search = startSearch(servers);
  const leadersByTerm = new Map(search.terms.map((term) => [term, leadersAfterRenumbering(servers, term)]));

  // The leader of a term without entries may have had more entries than its bound: those of the table, and more of the same terms.
  function mayBeElected(logs: readonly TermLog[], term: number, bound: TermLog): boolean {
    const extensions = servers.filter((s) => startsWith(s.log, bound)).map((s) => lastTerm(prefixBeforeTerm(s.log, term)));
    const latest = maxOf(extensions);
    return servers.filter((s, i) => mayHaveReached(s, term) && lastTerm(logs[i]!) <= latest).length >= majorityOf(servers.length);
  }

  // Such a leader may also have had entries that were all overwritten later. The first of them needs an earlier election, which is pending.
  function mayUndoFrom(position: number, logs: readonly TermLog[], pending: readonly PendingElection[]): boolean {
    const term = search.terms[position];
    if (pending.some((log) => term === undefined || term <= lastTerm(log))) return false;
    if (term === undefined || search.visited.size > MAX_STATES) return true;
    if (!markVisited(search, `${position}`, [...logs, ...pending])) return false;
    if (search.entryTerms.has(term)) {
      if (!accepts(term, logs)) return false;
      const newest = mostUpToDate(logs);
      const holder = logs.indexOf(newest) + 1;
      const { before } = undoTerm(servers, logs, term, holder, newest);
      const elections = servers.map((s) => countVotes(servers, before, term, s.id, before[holder - 1]!));
      const best = elections.reduce((a, b) => (b.voters.length > a.voters.length ? b : a));
      if (best.voters.length >= majorityOf(servers.length)) return mayUndoFrom(position + 1, before, pending);
      if (pending.length === 0) onFailure(best);
      return false;
    }
    const leaders = leadersByTerm.get(term)!;
    if (leaders.length === 0) return mayUndoFrom(position + 1, logs, pending);
    // The bounds are the actual logs until some follower's log is undone, because only a follower can lose entries of an earlier term.
    const areExact = servers.every((s, i) => logs[i]!.length > 0 || s.log.length === 0);
    const continueWith = (before: readonly TermLog[], elections: readonly PendingElection[]): boolean =>
      mayUndoFrom(
        position + 1,
        before,
        elections.filter((log) => !mayBeElected(before, term, log)),
      );
    return (
      continueWith(logs, pending) ||
      distinctByLog(leaders, logs).some(({ id }) => {
        const leaderLog = logs[id - 1]!;
        const { before, copies } = undoTerm(servers, logs, term, id, leaderLog);
        if (copies.length === 0) return false;
        if (!areExact) return continueWith(before, [...pending, leaderLog]);
        const voters = servers.filter((s, i) => mayHaveReached(s, term) && compareLogs(before[i]!, leaderLog) <= 0);
        return voters.length >= majorityOf(servers.length) && continueWith(before, pending);
      })
    );
  }

  return !mayUndoFrom(
    0,
    servers.map((s) => s.log),
    [],
  );
}

/** Proves that no run reaches the table, or returns null. The result is the failed election with the lowest term, and with the most votes in that term. */
export function findFailedElection(servers: readonly TableServer[]): FailedElection | null {
  const failures: FailedElection[] = [];
  const onFailure = (election: FailedElection): void => void failures.push(election);
  if (!refuteRuns(servers, () => true, onFailure)) return null;
  return failures.toSorted((a, b) => a.term - b.term || b.voters.length - a.voters.length)[0]!;
}

/** Rule RC1: whether in every run a majority stores `entry`, or a later entry of the same log, by the end of that entry's term. */
export function isCommittedInEveryRun(servers: readonly TableServer[], entry: TermLog): boolean {
  const isUncommitted = (term: number, logs: readonly TermLog[]): boolean => !commitsInTerm(logs, term, entry, servers.length);
  return refuteRuns(servers, isUncommitted, () => null);
}
