// Decides whether a run of Raft reaches a table, and explains the verdict.
import { maxOf } from '../../../base/arrays.ts';
import { formatNodeList, formatWordList } from '../../../base/format.ts';
import type { NodeId } from '../../../base/units.ts';
import type { LogTable } from '../../../core/table/log-table.ts';
import type { TableDecision } from '../../../core/table/table-solver.ts';
import { findHistory } from './history-search.ts';
import { type History, replicateEarly } from './history.ts';
import { type FailedElection, findFailedElection } from './refute-runs.ts';
import { entryTermsOf, formatLogEnd, lastTerm, mayHaveReached, type TableServer, voteInTerm } from './table-logs.ts';
import { findBrokenRule } from './table-rules.ts';
import { MAX_ENTRY_TERMS } from './undo-terms.ts';
import { majorityOf } from '../../../base/majority.ts';

const MAX_LISTED_LEADERS = 8;
/** The time to rearrange a run grows with the square of its length. */
const MAX_REARRANGED_LEADERS = 16;

export interface Possibility {
  readonly decision: TableDecision;
  /** Null unless the verdict is "yes". */
  readonly history: History | null;
}

const withoutHistory = (verdict: 'no' | 'undecided', reason: string, quorum: readonly NodeId[] = []): Possibility => ({
  decision: { verdict, reason, quorum },
  history: null,
});

export function decidePossible(table: LogTable, servers: readonly TableServer[]): Possibility {
  const broken = findBrokenRule(table, servers);
  if (broken !== null) return withoutHistory('no', broken.reason, broken.nodes);
  if (entryTermsOf(servers).length > MAX_ENTRY_TERMS)
    return withoutHistory('undecided', `The logs are consistent, but the solver checks the elections of at most ${MAX_ENTRY_TERMS} terms.`);
  const failed = findFailedElection(servers);
  if (failed !== null) {
    const blockers = [...failed.behind, ...failed.refusing, ...failed.votedOtherwise].toSorted((a, b) => a - b);
    return withoutHistory('no', explainFailedElection(servers, failed), blockers);
  }
  const history = findHistoryWithVotes(servers);
  if (history === null) return withoutHistory('undecided', explainUndecided(servers));
  return { decision: { verdict: 'yes', reason: explainHistory(history), quorum: history.leaderships.at(-1)?.voters ?? [] }, history };
}

function findNaturalHistory(servers: readonly TableServer[]): History | null {
  const history = findHistory(servers);
  return history === null || history.leaderships.length > MAX_REARRANGED_LEADERS ? history : replicateEarly(servers, history);
}

// A vote without a current term is either the server's last vote in the run that was found, or belongs to one more election.
function findHistoryWithVotes(servers: readonly TableServer[]): History | null {
  const history = findNaturalHistory(servers);
  if (history === null) return null;
  if (servers.every((s, i) => s.votedFor === undefined || s.votedFor === history.states[i]!.votedFor)) return history;
  const term = maxOf(history.states.map((state) => state.term)) + 1;
  return findNaturalHistory(servers.map((s) => (s.term === null && s.votedFor !== undefined ? { ...s, term } : s)));
}

function explainUndecided(servers: readonly TableServer[]): string {
  const hasCandidate = (term: number): boolean => servers.some((s) => mayHaveReached(s, term) && voteInTerm(s, term) !== null);
  const stray = servers.find(({ term }) => term !== null && term > 0 && !hasCandidate(term));
  if (stray !== undefined)
    return (
      `n${stray.id} is in term ${stray.term!}, but no server has voted in that term or reached a later one. ` +
      'That is impossible in textbook Raft, where a term begins with a candidate’s vote for itself (RE1). ' +
      'In Synod, a candidate can reveal its new term in a rejection and then crash before the fsync.'
    );
  if (findHistory(servers.map((s) => ({ ...s, votedFor: undefined }))) === null)
    return 'The logs are consistent, but the solver neither found a run that produces them nor proved that none exists.';
  return (
    'The logs and terms are possible, but the solver found no run with these votes. ' +
    'It does not try runs in which a leader sends an entry and then loses that entry in a crash before the fsync (RL1).'
  );
}

function explainHistory({ leaderships }: History): string {
  if (leaderships.length === 0) return 'All logs are empty, as they are before the first leader appends an entry.';
  const leaders = leaderships.map(({ leader, term }, i) => `n${leader} ${i === 0 ? 'leads ' : ''}term ${term}`);
  const last = leaderships.at(-1)!;
  const sentences = [
    `In one run that produces these logs, ${formatWordList(leaders, MAX_LISTED_LEADERS)}.`,
    `In term ${last.term}, n${last.leader} is elected by ${formatNodeList(last.voters)}.`,
  ];
  const copier = leaderships.find(({ log, term, copies }) => lastTerm(log) < term && copies.length > 0);
  if (copier !== undefined)
    sentences.push(
      `Term ${copier.term} leaves no entry of its own: n${copier.leader} only copies older entries to ${formatNodeList(copier.copies.map(({ id }) => id))}.`,
    );
  return sentences.join(' ');
}

function explainFailedElection(servers: readonly TableServer[], failed: FailedElection): string {
  const { term, electedWith, behind, refusing, votedOtherwise, voters } = failed;
  const log = electedWith.length === 0 ? 'an empty log' : `a log that ended at ${formatLogEnd(electedWith)}`;
  const isPlural = refusing.length > 1;
  const mayBeCopies = refusing.some((id) => mayHaveReached(servers[id - 1]!, term + 1));
  const sources = !mayBeCopies
    ? ''
    : isPlural
      ? ' (or the servers that their entries came from)'
      : ' (or the server that its entries came from)';
  const obstacles = [
    behind.length > 0 && `${formatNodeList(behind)} never reached term ${term}`,
    votedOtherwise.length > 0 && `${formatNodeList(votedOtherwise)} did not vote for that leader`,
    refusing.length > 0 &&
      `${formatNodeList(refusing)}${sources} already had ${isPlural ? 'more up-to-date logs' : 'a more up-to-date log'}`,
  ].filter((text) => text !== false);
  return (
    `The entries of term ${term} need a leader that was elected with ${log}. But ${formatWordList(obstacles)}. ` +
    `That leaves at most ${voters.length} of the ${majorityOf(servers.length)} votes needed (RE4, RE5).`
  );
}
