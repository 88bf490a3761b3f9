// Searches for a run that reaches a table. A search without a result proves nothing; see `refute-runs.ts`.
import { majorityOf, type NodeId } from '../../../base/index.ts';
import { executeHistory, finalTermOf, holdElection, replicateEarly, type History, type Leadership, type RaftVariant } from './history.ts';
import {
  commitsInTerm,
  compareLogs,
  EMPTY_LOG,
  entryTermsOf,
  logKey,
  mayHaveReached,
  mayHaveVotedFor,
  mostUpToDate,
  prefixBeforeTerm,
  startsWith,
  voteInTerm,
  type TableServer,
  type TermLog,
} from './table-logs.ts';

type LeaderChoice = Pick<Leadership, 'leader' | 'log' | 'logAfterCrash'>;

/** The time to rearrange a run grows with the square of its length. */
const MAX_REARRANGED_LEADERS = 16;

function findNaturalHistory(servers: readonly TableServer[], variant: RaftVariant, uncommitted?: TermLog): History | null {
  const history = findHistory(servers, variant, uncommitted);
  const canRearrange = history !== null && variant === 'textbook' && history.leaderships.length <= MAX_REARRANGED_LEADERS;
  return canRearrange && uncommitted === undefined ? replicateEarly(servers, history) : history;
}

/** Also matches the votes of servers whose term is omitted. If the first run ends with other votes, it places them in one more term. */
export function findHistoryWithVotes(servers: readonly TableServer[], variant: RaftVariant, uncommitted?: TermLog): History | null {
  const history = findNaturalHistory(servers, variant, uncommitted);
  if (history === null) return null;
  if (servers.every((s, i) => s.votedFor === undefined || s.votedFor === history.states[i]!.votedFor)) return history;
  const term = finalTermOf(history) + 1;
  const inNextTerm = servers.map((s) => (s.term === null && s.votedFor !== undefined ? { ...s, term } : s));
  return findNaturalHistory(inNextTerm, variant, uncommitted);
}

/** Looks for a run that reaches the table, and avoids committing the entry `uncommitted`. Prefers runs with few leaders and low terms. */
export function findHistory(servers: readonly TableServer[], variant: RaftVariant, uncommitted?: TermLog): History | null {
  const search = startSearch(servers);
  const hasVotes = servers.some((s) => s.term !== null && s.votedFor !== undefined);

  // Lists the possible leaders of `term`. If the table gives no votes, servers with equal logs are interchangeable, so only one is tried.
  // If it gives a vote in `term`, the leader may also be a server whose log the search has emptied while undoing a later term.
  function leadersOf(term: number, logs: readonly TermLog[]): LeaderChoice[] {
    const candidates = servers.filter((s) => mayHaveVotedFor(s, term, s.id));
    const newest = search.entryTerms.has(term) ? mostUpToDate(logs) : null;
    const holders = candidates.filter((s) => newest === null || compareLogs(logs[s.id - 1]!, newest) === 0);
    const leaders = (hasVotes ? holders : distinctByLog(holders, logs)).map(({ id }) => ({ leader: id, log: logs[id - 1]! }));
    if (newest === null || !servers.some((s) => voteInTerm(s, term) !== undefined)) return leaders;
    const refilled = candidates.filter((s) => logs[s.id - 1]!.length === 0).map(({ id }) => ({ leader: id, log: newest }));
    if (variant === 'textbook') return [...leaders, ...refilled];
    const electedWith = prefixBeforeTerm(newest, term);
    const crashed = candidates.flatMap(({ id }) => {
      const kept = logs[id - 1]!.length === 0 ? electedWith : logs[id - 1]!;
      const lostOwnEntries = startsWith(kept, electedWith) && startsWith(newest, kept) && kept.length < newest.length;
      return lostOwnEntries ? [{ leader: id, log: newest, logAfterCrash: kept }] : [];
    });
    return [...leaders, ...refilled, ...crashed];
  }

  // `refills` lists the undone logs that had to be filled again. Only `executeHistory` can tell whether the later terms allow that.
  function undoFrom(position: number, logs: readonly TermLog[], later: readonly Leadership[], refills: string): History | null {
    const term = search.terms[position];
    if (term === undefined) return executeHistory(servers, later, variant);
    if (search.visited.size > MAX_STATES || !markVisited(search, `${position}${refills}`, logs)) return null;
    if (uncommitted !== undefined && commitsInTerm(logs, term, uncommitted, servers.length)) return null;
    const hasEntries = search.entryTerms.has(term);
    for (const choice of [...(hasEntries ? [] : [null]), ...leadersOf(term, logs)]) {
      const undone = choice && undoTerm(servers, logs, term, choice.leader, choice.log);
      if (!hasEntries && undone?.copies.length === 0) continue;
      const leadership = choice === null ? undefined : { ...choice, term, copies: undone!.copies };
      const before = undone?.before ?? logs;
      const electing = hasVotes ? refillCandidates(servers, before, term) : before;
      if ((hasVotes || choice !== null) && holdElection(servers, electing, term, leadership, variant) === null) continue;
      const isRefilled = (choice !== null && logs[choice.leader - 1]!.length === 0) || electing.some((log, i) => log !== before[i]);
      const plan = leadership === undefined ? later : [leadership, ...later];
      const history = undoFrom(
        position + 1,
        electing,
        plan,
        isRefilled ? `${refills} ${plan.map((l) => `${l.leader}:${l.logAfterCrash?.length}`).join()}@${term}` : refills,
      );
      if (history !== null) return history;
    }
    return null;
  }

  return undoFrom(
    0,
    servers.map((s) => s.log),
    [],
    '',
  );
}

/** Rule RE4: gives each candidate whose log was undone the most up-to-date log among its known voters. */
const refillCandidates = (servers: readonly TableServer[], logs: readonly TermLog[], term: number): TermLog[] =>
  logs.map((log, i) => (log.length > 0 ? log : mostUpToDate([log, ...logs.filter((_, j) => voteInTerm(servers[j]!, term) === i + 1)])));

// The steps shared by both searches over a table's past, which undo the terms from the highest to the lowest. Undoing a term assumes that
// each follower whose log is a prefix of the leader's log received all of it in that term. The follower's log was then empty before, which
// is the best case for all earlier elections. A term without entries in the table may have had a leader that only copied older entries.

/** Limits the depth of the recursion. */
export const MAX_ENTRY_TERMS = 150;
export const MAX_STATES = 40_000;

/** The state of one search. The search adds to `visited`. */
interface Search {
  readonly servers: readonly TableServer[];
  readonly entryTerms: ReadonlySet<number>;
  /** The terms that the table shows or that may have had a leader, in descending order. */
  readonly terms: readonly number[];
  readonly visited: Set<string>;
}

const hasQuorumIn = (servers: readonly TableServer[], term: number): boolean =>
  servers.filter((s) => mayHaveReached(s, term)).length >= majorityOf(servers.length);

export function startSearch(servers: readonly TableServer[]): Search {
  const entryTerms = new Set(entryTermsOf(servers));
  const shown = [...entryTerms, ...servers.map((s) => s.term ?? 0)];
  // A leader without entries is useful only if it fills a follower's log, so one gap between terms needs no more leaders than servers.
  const terms = new Set(shown.flatMap((term) => [term, ...servers.map((s) => term + s.id)]));
  const usable = [...terms].filter((term) => term > 0 && (shown.includes(term) || hasQuorumIn(servers, term)));
  return { servers, entryTerms, terms: usable.toSorted((a, b) => b - a), visited: new Set() };
}

/** Records a state of the search. Returns false if the state was visited before. */
export function markVisited({ visited }: Search, position: string, logs: readonly TermLog[]): boolean {
  const key = `${position}:${logs.map(logKey).join()}`;
  if (visited.has(key)) return false;
  visited.add(key);
  return true;
}

/** Returns the logs before the leader's election, and the followers' copies. */
export function undoTerm(
  servers: readonly TableServer[],
  logs: readonly TermLog[],
  term: number,
  leader: NodeId,
  log: TermLog,
): { before: TermLog[]; copies: Leadership['copies'] } {
  const copies = servers
    .filter((s, i) => s.id !== leader && mayHaveReached(s, term) && logs[i]!.length > 0 && startsWith(log, logs[i]!))
    .map(({ id }) => ({ id, log: logs[id - 1]! }));
  const before = logs.with(leader - 1, prefixBeforeTerm(log, term));
  for (const { id } of copies) before[id - 1] = EMPTY_LOG;
  return { before, copies };
}

/** Keeps the first server with each log. */
export const distinctByLog = (servers: readonly TableServer[], logs: readonly TermLog[]): TableServer[] =>
  servers.filter((s) => servers.find((other) => compareLogs(logs[other.id - 1]!, logs[s.id - 1]!) === 0) === s);
