// The servers of a Raft table, and comparisons of their logs. All comparisons assume that the table satisfies Log Matching.
import { maxOf, majorityOf, partitionPoint, type NodeId, type Slot } from '../../../base/index.ts';
import { writtenSlotOf, type LogTable } from '../../../core/table/log-table.ts';

/** The first `length` entries of `terms`. Prefixes share one array, so that taking a prefix costs constant time. */
export interface TermLog {
  readonly terms: readonly number[];
  readonly length: number;
  /** The number that the table gives to index 1. */
  readonly firstNumber: number;
}

export interface TableServer {
  readonly id: NodeId;
  readonly log: TermLog;
  /** The current term, or null if the table omits it. */
  readonly term: number | null;
  /** Undefined if the table omits the vote, and null if the server has not voted. */
  readonly votedFor: NodeId | null | undefined;
}

export const EMPTY_LOG: TermLog = { terms: [], length: 0, firstNumber: 1 };

export function readServers(table: LogTable): TableServer[] {
  return table.rows.map((row, i) => ({
    id: i + 1,
    log: { terms: row.entries.map((entry) => entry?.ballot.round ?? 0), length: row.entries.length, firstNumber: writtenSlotOf(table, 1) },
    term: row.promised?.round ?? null,
    votedFor: row.votedFor,
  }));
}

export const idsOf = (servers: readonly { readonly id: NodeId }[]): NodeId[] => servers.map((server) => server.id);

/** Returns 0 for an index outside the log. */
export const termAt = (log: TermLog, index: Slot): number => (index <= log.length ? (log.terms[index - 1] ?? 0) : 0);

export const lastTerm = (log: TermLog): number => termAt(log, log.length);

export const prefixOf = (log: TermLog, length: number): TermLog => ({ terms: log.terms, length, firstNumber: log.firstNumber });

export const startsWith = (log: TermLog, prefix: TermLog): boolean => termAt(log, prefix.length) === lastTerm(prefix);

/** Rule RE4: positive if `a` is more up to date than `b`, and 0 if the logs are equal. */
export const compareLogs = (a: TermLog, b: TermLog): number => lastTerm(a) - lastTerm(b) || a.length - b.length;

export const mostUpToDate = (logs: readonly TermLog[]): TermLog => logs.reduce((a, b) => (compareLogs(a, b) >= 0 ? a : b));

/** Returns a string that is equal for equal logs. */
export const logKey = (log: TermLog): string => `${log.length}.${lastTerm(log)}`;

/** Returns the servers that have an entry, which is given as the prefix of a log that ends with it. */
export const holdersOf = (logs: readonly TermLog[], entry: TermLog): NodeId[] =>
  logs.flatMap((log, i) => (startsWith(log, entry) ? [i + 1] : []));

/** Rule RC1: whether these logs, at the end of a term, commit the entry in a cluster of this size. */
export const commitsInTerm = (logs: readonly TermLog[], term: number, entry: TermLog, size: number): boolean =>
  logs.filter((log) => lastTerm(log) === term && startsWith(log, entry)).length >= majorityOf(size);

export const otherServers = (logs: readonly TermLog[], excluded: readonly NodeId[]): NodeId[] =>
  logs.map((_, i) => i + 1).filter((id) => !excluded.includes(id));

/** Returns the longest prefix of `log` that satisfies `test`. If a prefix satisfies the test, all shorter prefixes must satisfy it too. */
function longestPrefix(log: TermLog, test: (prefix: TermLog) => boolean): TermLog {
  const length = partitionPoint(log.length, (i) => test(prefixOf(log, i + 1)));
  return prefixOf(log, length);
}

/** Returns the entries of terms below `term`. If the log has an entry of `term`, that term's leader was elected with this prefix. */
export const prefixBeforeTerm = (log: TermLog, term: number): TermLog => longestPrefix(log, (prefix) => lastTerm(prefix) < term);

export const commonPrefix = (a: TermLog, b: TermLog): TermLog => longestPrefix(a, (prefix) => startsWith(b, prefix));

/** Returns the terms of all entries, in ascending order. */
export const entryTermsOf = (servers: readonly TableServer[]): number[] =>
  [...new Set(servers.flatMap((server) => server.log.terms))].toSorted((a, b) => a - b);

/** Returns the highest term that the table shows, as a current term or in a log. */
export const highestTermOf = (servers: readonly TableServer[]): number => maxOf(servers.map((s) => s.term ?? lastTerm(s.log)));

/** Whether the server can have taken part in `term`. */
export const mayHaveReached = (server: TableServer, term: number): boolean => server.term === null || server.term >= term;

/** Returns the server's vote in `term`. A table shows only the vote in the current term, so any other vote is unknown. */
export const voteInTerm = (server: TableServer, term: number): TableServer['votedFor'] =>
  server.term === term ? server.votedFor : undefined;

export function mayHaveVotedFor(server: TableServer, term: number, candidate: NodeId): boolean {
  const vote = voteInTerm(server, term);
  return mayHaveReached(server, term) && (vote === undefined || vote === candidate);
}
