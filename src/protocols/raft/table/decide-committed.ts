// Decides whether an entry is committed (rules RC1, RC2). A table shows which servers have an entry, but not when they stored it, so an
// entry that can no longer be lost is not always known to be committed.
import { majorityOf, memoizeByObject, type NodeId } from '../../../base/index.ts';
import { dependsOnHistory, formatNodesWithVerb, no, undecided, yes, type TableDecision } from '../../../core/table/table-solver.ts';
import { analyzeLoss, explainLoss } from './decide-future.ts';
import { findHistoryWithVotes } from './history-search.ts';
import { addCopies, finalTermOf, type History } from './history.ts';
import {
  commitsInTerm,
  entryTermsOf,
  highestTermOf,
  holdersOf,
  lastTerm,
  prefixBeforeTerm,
  prefixOf,
  startsWith,
  type TableServer,
  type TermLog,
} from './table-logs.ts';
import { formatEntry, formatIndex } from './phrases.ts';
import { isCommittedInEveryRun } from './refute-runs.ts';

/** Explains when a leader may commit an entry (rules RC1, RC2). */
const COMMIT_RULE = 'A leader commits only entries of its own term by counting copies, and earlier entries are committed along with them.';

/** An entry that a majority stored during the entry's own term. */
interface CommitProof {
  readonly entry: TermLog;
  readonly holders: readonly NodeId[];
}

/** Returns the first entry of a term that is `entry` or follows it in some log. */
function findFirstEntryOfTerm(logs: readonly TermLog[], entry: TermLog, term: number): TermLog | undefined {
  return logs
    .map((log) => prefixOf(log, Math.min(log.length, Math.max(entry.length, prefixBeforeTerm(log, term).length + 1))))
    .find((later) => startsWith(later, entry) && lastTerm(later) === term);
}

/**
 * Finds `entry`, or a later entry of the same log, that satisfies rule RC1 in every run. A server that is still in the entry's term stored
 * it in that term. So did one of the servers that have left the term, because only such a server can have passed the entry on later.
 * An omitted current term counts as `latestTerm`.
 */
function findCommitProof(servers: readonly TableServer[], entry: TermLog, latestTerm: number): CommitProof | null {
  const logs = servers.map((s) => s.log);
  for (const term of new Set(servers.map((s) => s.term ?? latestTerm))) {
    const later = findFirstEntryOfTerm(logs, entry, term);
    if (later === undefined) continue;
    const holders = holdersOf(logs, later);
    const inTerm = holders.filter((id) => (servers[id - 1]!.term ?? latestTerm) === term);
    if (Math.min(holders.length, inTerm.length + 1) >= majorityOf(servers.length)) return { entry: later, holders };
  }
  return null;
}

const describeHolders = (holders: readonly NodeId[], entry: TermLog): string =>
  `${formatNodesWithVerb(holders, 'has', 'have')} ${formatEntry(entry)}`;

/** Returns the highest term that the table shows or needs. Without a run that reaches the table, no bound is known. */
const latestTermOfRun = (servers: readonly TableServer[], history: History | null): number =>
  history === null ? Infinity : Math.max(highestTermOf(servers), finalTermOf(history));

/** `findHistory` returns a run that reaches the table. It is called only if the table omits a current term or needs a search. */
export function decideCommitted(
  servers: readonly TableServer[],
  entry: TermLog,
  findHistory: () => History | null,
  isQuick: boolean,
): TableDecision {
  const logs = servers.map((s) => s.log);
  const holders = holdersOf(logs, entry);
  const stored = describeHolders(holders, entry);
  if (holders.length < majorityOf(servers.length))
    return no(`Only ${stored}: ${holders.length} of ${servers.length} servers. A committed entry is on a majority.`, holders);
  const loss = analyzeLoss(logs, entry);
  if (typeof loss === 'object')
    return no(`${stored}, but a majority of copies is not enough. ${COMMIT_RULE} ${explainLoss(logs, entry, loss)}`, loss.voters);

  const omitsTerms = servers.some((s) => s.term === null);
  const latestTerm = omitsTerms ? latestTermOfRun(servers, findHistory()) : highestTermOf(servers);
  const proof = findCommitProof(servers, entry, latestTerm);
  if (proof !== null) return yes(explainProof(servers, entry, proof), proof.holders);
  // Section 5.4.2 of the paper names this case as committed, although no leader uses it.
  if (holders.length === servers.length)
    return yes(
      `Every server has ${formatEntry(entry)}, so every future leader has it too. The table does not show whether any server knows this.`,
      holders,
    );
  if (findHistory() !== null && isAlwaysCommitted(servers, entry, latestTerm))
    return yes(
      `${stored}. ${omitsTerms ? `The table shows no term after ${latestTerm}, and no` : 'No'} later leader can have made enough of these copies. ` +
        'A majority therefore stored this entry, or a later entry, during that entry’s own term, which commits it.',
      holders,
    );
  const notShown = `But the table does not show that a majority stored this entry, or a later entry, during that entry’s own term. ${COMMIT_RULE}`;
  const unsolved = undecided(`${stored}. ${notShown} The solver could not decide whether that happened.`, holders);
  if (isQuick) return unsolved;
  const committing = listCommittingEntries(servers, entry);
  if (committing.length === 0)
    return no(
      `${stored}${loss === 'safe' ? ', and it can no longer be lost' : ''}. But it is not committed. ${COMMIT_RULE} ` +
        `The leader of term ${lastTerm(findLaterLogWithout(logs, entry)!)} lacked this entry, so no majority stored it in term ${lastTerm(entry)}. ` +
        'Each entry of a later term that follows it is on a minority, or was missing from the log of a later leader.',
      holders,
    );
  return hasBothHistories(servers, entry, committing, findHistory())
    ? dependsOnHistory(`${stored}, and it can no longer be lost. ${notShown}`, holders)
    : unsolved;
}

const findLaterLogWithout = (logs: readonly TermLog[], entry: TermLog): TermLog | undefined =>
  logs.find((log) => lastTerm(log) > lastTerm(entry) && !startsWith(log, entry));

/** Lists the entries that can have committed `entry`. Such an entry stays on a majority, and every later leader has it. */
function listCommittingEntries(servers: readonly TableServer[], entry: TermLog): TermLog[] {
  const logs = servers.map((s) => s.log);
  return entryTermsOf(servers)
    .flatMap((term) => findFirstEntryOfTerm(logs, entry, term) ?? [])
    .filter((later) => holdersOf(logs, later).length >= majorityOf(logs.length) && findLaterLogWithout(logs, later) === undefined);
}

const commits = ({ leaderships, states }: History, entry: TermLog): boolean =>
  leaderships.some(({ term, log, copies }) => commitsInTerm([log, ...copies.map((copy) => copy.log)], term, entry, states.length));

/** Whether the solver finds a run that does not commit the entry, and one in which a leader copies a committing entry early enough. */
function hasBothHistories(servers: readonly TableServer[], entry: TermLog, committing: readonly TermLog[], known: History | null): boolean {
  if (known === null) return false;
  const late = searchOnce(uncommittedRunsOf, servers, entry, () => findHistoryWithVotes(servers, 'textbook', entry));
  if (late === null || commits(late, entry)) return false;
  // The servers keep their final terms and votes, so that the changed run still produces the table.
  const fixed = servers.map((s, i) => (s.votedFor === undefined ? s : { ...s, term: late.states[i]!.term }));
  const commitsEarly = (later: TermLog): boolean => {
    const index = late.leaderships.findIndex(({ term }) => term === lastTerm(later));
    const { leader, copies } = late.leaderships[index]!;
    const lacking = fixed.filter(
      (s) => s.id !== leader && startsWith(s.log, later) && !copies.some((c) => c.id === s.id && startsWith(c.log, later)),
    );
    const added = lacking.map(({ id }) => ({ id, log: later }));
    return commits(addCopies(fixed, late, index, added), entry);
  };
  return commits(known, entry) || committing.some(commitsEarly);
}

type SearchCache<T> = (servers: readonly TableServer[]) => Map<string, T>;

const alwaysCommittedOf: SearchCache<boolean> = memoizeByObject(() => new Map());
const uncommittedRunsOf: SearchCache<History | null> = memoizeByObject(() => new Map());

/** All entries of one term with the same holders have the same result, and a long log has many of them. */
function searchOnce<T>(cache: SearchCache<T>, servers: readonly TableServer[], entry: TermLog, search: () => T): T {
  const results = cache(servers);
  const key = `${lastTerm(entry)} ${servers.map((s) => startsWith(s.log, entry)).join()}`;
  if (!results.has(key)) results.set(key, search());
  return results.get(key)!;
}

/** Whether every run commits the entry, if each omitted current term is `latestTerm`. */
function isAlwaysCommitted(servers: readonly TableServer[], entry: TermLog, latestTerm: number): boolean {
  const withTerms = servers.map((s) => (s.term === null ? { ...s, term: latestTerm, votedFor: undefined } : s));
  return searchOnce(alwaysCommittedOf, servers, entry, () => isCommittedInEveryRun(withTerms, entry));
}

function explainProof(servers: readonly TableServer[], entry: TermLog, proof: CommitProof): string {
  const term = lastTerm(proof.entry);
  const isAssumed = proof.holders.some((id) => servers[id - 1]!.term === null);
  const evidence = isAssumed ? `The table shows no term after ${term}, so` : 'Their current terms show that';
  const earlier = proof.entry.length === entry.length ? '' : ` and all earlier entries, including ${formatIndex(entry, entry.length)}`;
  return (
    `${describeHolders(proof.holders, proof.entry)}. ${evidence} a majority stored the entry during its own term, which commits it${earlier}. ` +
    'The leader knows this only after it receives their replies.'
  );
}
