// Decides whether a run of Raft reaches a table, and explains the verdict.
import { formatNodeList, formatWordList, majorityOf, nodeName } from '../../../base/index.ts';
import type { LogTable } from '../../../core/table/log-table.ts';
import { dependsOnVariant, no, undecided, yes, type TableDecision } from '../../../core/table/table-solver.ts';
import { findHistory, findHistoryWithVotes, MAX_ENTRY_TERMS } from './history-search.ts';
import type { History } from './history.ts';
import { entryTermsOf, idsOf, lastTerm, mayHaveReached, termAt, type TableServer } from './table-logs.ts';
import { describeLogEnd, formatIndex, VOTING_RULE_MESSAGE } from './phrases.ts';
import { type FailedElection, findFailedElection } from './refute-runs.ts';
import { checkLeadersKeepOlderEntries, checkLeadersKeepOwnEntries, checkTermsHaveCandidates, checkVote } from './vote-rules.ts';

const MAX_LISTED_LEADERS = 8;

export interface Possibility {
  readonly decision: TableDecision;
  /** Null unless the verdict is "yes". */
  readonly history: History | null;
}

export function decidePossible(table: LogTable, servers: readonly TableServer[]): Possibility {
  const rejection = findBrokenRule(table, servers) ?? checkElections(servers);
  if (rejection !== null) return { decision: rejection, history: null };
  const history = findHistoryWithVotes(servers, 'textbook');
  return { decision: history === null ? decideWithoutHistory(servers) : explainHistory(history), history };
}

function checkElections(servers: readonly TableServer[]): TableDecision | null {
  if (entryTermsOf(servers).length > MAX_ENTRY_TERMS)
    return undecided(`The logs are consistent, but the solver checks the elections of at most ${MAX_ENTRY_TERMS} terms.`);
  const failed = findFailedElection(servers);
  return failed === null ? checkLeadersKeepOlderEntries(servers) : explainFailedElection(servers, failed);
}

// The search found no run of textbook Raft, and the checks that hold in every variant found no contradiction.
function decideWithoutHistory(servers: readonly TableServer[]): TableDecision {
  const contradiction = checkTermsHaveCandidates(servers) ?? checkLeadersKeepOwnEntries(servers);
  const history = findHistoryWithVotes(servers, 'send-before-sync');
  const condition = 'a server may send a message before its fsync, as in Synod';
  const possibleIf = history === null ? null : `The table is possible if ${condition}: ${describeCrash(history)}.`;
  if (contradiction !== null) {
    const impossible = `The table is impossible in textbook Raft. ${contradiction.reason}`;
    return possibleIf === null
      ? undecided(`${impossible} The solver could not decide whether the table is possible if ${condition}.`, contradiction.quorum)
      : dependsOnVariant(`${impossible} ${possibleIf}`, contradiction.quorum);
  }
  if (possibleIf !== null)
    return undecided(`${possibleIf} The solver found no run without such a crash, but did not prove that none exists.`);
  const withoutVotes = servers.map((s) => ({ ...s, votedFor: undefined }));
  return undecided(
    findHistory(withoutVotes, 'textbook') === null
      ? 'The logs are consistent, but the solver neither found a run that produces them nor proved that none exists.'
      : 'The logs and terms are possible, but the solver neither found a run with these votes nor proved that none exists.',
  );
}

function describeCrash({ leaderships }: History): string {
  const crashed = leaderships.find(({ logAfterCrash }) => logAfterCrash !== undefined);
  return crashed === undefined
    ? 'a candidate reveals its new term, and then loses its term and its vote in a crash'
    : `${nodeName(crashed.leader)} leads term ${crashed.term}, sends new entries, and then loses them in a crash`;
}

function explainHistory({ leaderships }: History): TableDecision {
  const last = leaderships.at(-1);
  if (last === undefined) return yes('All logs are empty, as they are before the first leader appends an entry.');
  const leaders = leaderships.map(({ leader, term }, i) => `${nodeName(leader)} ${i === 0 ? 'leads ' : ''}term ${term}`);
  const sentences = [
    `In one run that produces these logs, ${formatWordList(leaders, MAX_LISTED_LEADERS)}.`,
    `In term ${last.term}, ${nodeName(last.leader)} is elected by ${formatNodeList(last.voters)}.`,
  ];
  const copier = leaderships.find(({ log, term, copies }) => lastTerm(log) < term && copies.length > 0);
  if (copier !== undefined)
    sentences.push(
      `Term ${copier.term} leaves no entry of its own: ${nodeName(copier.leader)} only copies older entries to ${formatNodeList(idsOf(copier.copies))}.`,
    );
  return yes(sentences.join(' '), last.voters);
}

function explainFailedElection(servers: readonly TableServer[], failed: FailedElection): TableDecision {
  const { term, electedWith, behind, refusing, votedOtherwise, voters } = failed;
  const [sources, newerLogs] =
    refusing.length > 1
      ? [' (or the servers that their entries came from)', 'more up-to-date logs']
      : [' (or the server that its entries came from)', 'a more up-to-date log'];
  const mayBeCopies = refusing.some((id) => mayHaveReached(servers[id - 1]!, term + 1));
  const obstacles = [
    behind.length > 0 && `${formatNodeList(behind)} never reached term ${term}`,
    votedOtherwise.length > 0 && `${formatNodeList(votedOtherwise)} did not vote for that leader`,
    refusing.length > 0 && `${formatNodeList(refusing)}${mayBeCopies ? sources : ''} already had ${newerLogs}`,
  ].filter((text) => text !== false);
  return no(
    `The entries of term ${term} need a leader that was elected with ${describeLogEnd(electedWith)}. But ${formatWordList(obstacles)}. ` +
      `${refusing.length > 0 ? `${VOTING_RULE_MESSAGE} ` : ''}That leaves at most ${voters.length} of the ${majorityOf(servers.length)} votes needed.`,
    [...behind, ...refusing, ...votedOtherwise].toSorted((a, b) => a - b),
  );
}

// Rules that every Raft table satisfies and that need no search: the order of terms, Log Matching, and consistent votes.

/** Returns the verdict "no" with the first rule that the table breaks, or null if it breaks none. */
function findBrokenRule(table: LogTable, servers: readonly TableServer[]): TableDecision | null {
  const pairs = servers.flatMap((a, i) => servers.slice(i + 1).map((b) => [a, b] as const));
  return (
    findFirst(servers, (server) => checkLog(table, server)) ??
    findFirst(pairs, ([a, b]) => checkLogMatching(table, a, b)) ??
    findFirst(pairs, ([a, b]) => checkTermStarts(a, b)) ??
    findFirst(servers, (server) => checkVote(servers, server))
  );
}

function findFirst<T>(items: readonly T[], check: (item: T) => TableDecision | null): TableDecision | null {
  for (const item of items) {
    const found = check(item);
    if (found !== null) return found;
  }
  return null;
}

function checkLog(table: LogTable, { id, log, term }: TableServer): TableDecision | null {
  const reject = (reason: string): TableDecision => no(reason, [id]);
  for (let index = 1; index <= log.length; index++) {
    const [previous, current] = [termAt(log, index - 1), termAt(log, index)];
    if (table.rows[id - 1]!.entries[index - 1] === null)
      return reject(`${nodeName(id)} has no entry at ${formatIndex(log, index)}, but its log continues. A Raft log has no gaps.`);
    if (current < 1)
      return reject(`${nodeName(id)} has an entry of term ${current} at ${formatIndex(log, index)}, but the first term is 1.`);
    if (current < previous)
      return reject(
        `In ${nodeName(id)}’s log, term ${previous} at ${formatIndex(log, index - 1)} is followed by term ${current} at ${formatIndex(log, index)}. ` +
          'Terms never decrease along a log, because a leader’s term is at least the term of every entry that it has.',
      );
  }
  if (term === null || term >= lastTerm(log)) return null;
  return reject(
    `${nodeName(id)} is in term ${term}, but has an entry of term ${lastTerm(log)} at ${formatIndex(log, log.length)}. ` +
      'A server adopts the leader’s term before it stores the leader’s entries.',
  );
}

function checkLogMatching(table: LogTable, a: TableServer, b: TableServer): TableDecision | null {
  const reject = (reason: string): TableDecision => no(reason, [a.id, b.id]);
  let difference = 0;
  for (let index = 1; index <= Math.min(a.log.length, b.log.length); index++) {
    const term = termAt(a.log, index);
    if (term !== termAt(b.log, index)) {
      difference = index;
      continue;
    }
    const shared = `${nodeName(a.id)} and ${nodeName(b.id)} both have an entry of term ${term} at ${formatIndex(a.log, index)}`;
    if (difference > 0)
      return reject(
        `${shared}, but at ${formatIndex(a.log, difference)} they have terms ${termAt(a.log, difference)} and ${termAt(b.log, difference)}. ` +
          'Logs that have the same term at an index are identical up to that index (Log Matching).',
      );
    const [valueA, valueB] = [a, b].map(({ id }) => table.rows[id - 1]!.entries[index - 1]!.value);
    if (valueA !== null && valueB !== null && valueA !== valueB)
      return reject(`${shared}, but the values are ${valueA} and ${valueB}. A term’s only leader creates one entry for each index.`);
  }
  return null;
}

// All entries of a term come from one leader's log, so they begin at the same index in every log.
function checkTermStarts(a: TableServer, b: TableServer): TableDecision | null {
  const startsInB = firstIndexes(b);
  for (const [term, index] of firstIndexes(a)) {
    const other = startsInB.get(term) ?? index;
    if (other !== index)
      return no(
        `The entries of term ${term} begin at ${formatIndex(a.log, index)} on ${nodeName(a.id)}, but at ${formatIndex(a.log, other)} on ${nodeName(b.id)}. ` +
          `Term ${term} had only one leader, and both logs must match that leader’s log up to these entries.`,
        [a.id, b.id],
      );
  }
  return null;
}

function firstIndexes({ log }: TableServer): Map<number, number> {
  const starts = new Map<number, number>();
  log.terms.forEach((term, i) => starts.set(term, starts.get(term) ?? i + 1));
  return starts;
}
