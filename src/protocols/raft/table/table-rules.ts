// Rules that every Raft table satisfies and that need no search: the order of terms, Log Matching, and consistent votes.
import { pluralize } from '../../../base/format.ts';
import type { NodeId } from '../../../base/units.ts';
import type { LogTable } from '../../../core/table/log-table.ts';
import { compareLogs, formatLogEnd, lastTerm, mayHaveReached, type TableServer, termAt, voteInTerm } from './table-logs.ts';
import { majorityOf } from '../../../base/majority.ts';

/** The reason why no run reaches a table, and the servers that the reason names. */
interface Contradiction {
  readonly reason: string;
  readonly nodes: readonly NodeId[];
}

export function findBrokenRule(table: LogTable, servers: readonly TableServer[]): Contradiction | null {
  const pairs = servers.flatMap((a, i) => servers.slice(i + 1).map((b) => [a, b] as const));
  return (
    findFirst(servers, (server) => checkLog(table, server)) ??
    findFirst(pairs, ([a, b]) => checkLogMatching(table, a, b)) ??
    findFirst(pairs, ([a, b]) => checkTermStarts(a, b)) ??
    findFirst(servers, (server) => checkVote(servers, server))
  );
}

function findFirst<T>(items: readonly T[], check: (item: T) => Contradiction | null): Contradiction | null {
  for (const item of items) {
    const found = check(item);
    if (found !== null) return found;
  }
  return null;
}

function checkLog(table: LogTable, { id, log, term }: TableServer): Contradiction | null {
  const refuse = (reason: string): Contradiction => ({ reason, nodes: [id] });
  for (let index = 1; index <= log.length; index++) {
    const [previous, current] = [termAt(log, index - 1), termAt(log, index)];
    if (table.rows[id - 1]!.entries[index - 1] === null)
      return refuse(`n${id} has no entry at index ${index}, but its log continues. A Raft log has no gaps (RL3).`);
    if (current < 1) return refuse(`n${id} has an entry of term ${current} at index ${index}, but the first term is 1.`);
    if (current < previous)
      return refuse(
        `In n${id}’s log, term ${previous} at index ${index - 1} is followed by term ${current} at index ${index}. ` +
          'Terms never decrease along a log, because a leader’s term is at least the term of every entry that it has.',
      );
  }
  if (term === null || term >= lastTerm(log)) return null;
  return refuse(
    `n${id} is in term ${term}, but has an entry of term ${lastTerm(log)} at index ${log.length}. ` +
      'A server adopts the leader’s term before it stores the leader’s entries (RE3).',
  );
}

function checkLogMatching(table: LogTable, a: TableServer, b: TableServer): Contradiction | null {
  const refuse = (reason: string): Contradiction => ({ reason, nodes: [a.id, b.id] });
  let difference = 0;
  for (let index = 1; index <= Math.min(a.log.length, b.log.length); index++) {
    const term = termAt(a.log, index);
    if (term !== termAt(b.log, index)) {
      difference = index;
      continue;
    }
    const shared = `n${a.id} and n${b.id} both have an entry of term ${term} at index ${index}`;
    if (difference > 0)
      return refuse(
        `${shared}, but at index ${difference} they have terms ${termAt(a.log, difference)} and ${termAt(b.log, difference)}. ` +
          'Logs that share an entry are identical up to that entry (Log Matching, RL3).',
      );
    const [valueA, valueB] = [a, b].map(({ id }) => table.rows[id - 1]!.entries[index - 1]!.value);
    if (valueA !== null && valueB !== null && valueA !== valueB)
      return refuse(`${shared}, but the values are ${valueA} and ${valueB}. A term’s only leader creates one entry for each index (RL1).`);
  }
  return null;
}

// All entries of a term come from one leader's log, so they begin at the same index in every log.
function checkTermStarts(a: TableServer, b: TableServer): Contradiction | null {
  const startsInB = firstIndexes(b);
  for (const [term, index] of firstIndexes(a)) {
    const other = startsInB.get(term) ?? index;
    if (other !== index)
      return {
        reason:
          `The entries of term ${term} begin at index ${index} on n${a.id}, but at index ${other} on n${b.id}. ` +
          `Term ${term} had only one leader, and both logs must match that leader’s log up to these entries (RL1, RL3).`,
        nodes: [a.id, b.id],
      };
  }
  return null;
}

function firstIndexes({ log }: TableServer): Map<number, number> {
  const starts = new Map<number, number>();
  log.terms.forEach((term, i) => starts.set(term, starts.get(term) ?? i + 1));
  return starts;
}

function checkVote(servers: readonly TableServer[], voter: TableServer): Contradiction | null {
  const { id, term, votedFor } = voter;
  if (votedFor === undefined || votedFor === null) return null;
  const candidate = servers[votedFor - 1];
  if (candidate === undefined)
    return { reason: `n${id} voted for n${votedFor}, but the cluster has only ${pluralize(servers.length, 'server')}.`, nodes: [id] };
  if (term === 0) return { reason: `n${id} has voted in term 0, but the first election is in term 1 (RE1).`, nodes: [id] };
  if (term === null || candidate === voter) return null;
  const refuse = (reason: string): Contradiction => ({
    reason: `n${id} voted for n${votedFor} in term ${term}, but ${reason}`,
    nodes: [id, votedFor],
  });
  if (!mayHaveReached(candidate, term))
    return refuse(`n${votedFor} is still in term ${candidate.term!}. A candidate stores its term before it requests votes (RP1).`);
  const ownVote = voteInTerm(candidate, term);
  if (ownVote !== undefined && ownVote !== votedFor)
    return refuse(
      `n${votedFor} ${ownVote === null ? 'has not voted' : `voted for n${ownVote}`} in that term. A candidate votes for itself (RE1).`,
    );
  // A leader of this term may have changed either log after the vote.
  const others = servers.filter((s) => s !== voter && s !== candidate && mayHaveReached(s, term));
  const mayHaveChanged = lastTerm(voter.log) === term || others.length >= majorityOf(servers.length);
  if (candidate.term !== term || mayHaveChanged || compareLogs(voter.log, candidate.log) <= 0) return null;
  return refuse(`its log ends at ${formatLogEnd(voter.log)} and is more up to date than n${votedFor}’s, so it would have refused (RE4).`);
}
