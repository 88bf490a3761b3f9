// Decides whether an entry is committed (rules RC1, RC2). A table shows which servers have an entry, but not when they stored it, so an
// entry that can no longer be lost is not always known to be committed.
import { majorityOf } from '../../../base/majority.ts';
import { memoizeByObject } from '../../../base/memoize.ts';
import type { NodeId } from '../../../base/units.ts';
import { dependsOnHistory, formatNodesWithVerb, no, undecided, yes } from '../../../core/table/table-decision.ts';
import type { TableDecision } from '../../../core/table/table-solver.ts';
import { explainLoss } from './decide-future.ts';
import { analyzeLoss } from './future-leaders.ts';
import { finalTermOf, type History } from './history.ts';
import { formatEntry } from './phrases.ts';
import { isCommittedInEveryRun } from './refute-runs.ts';
import {
  highestTermOf,
  holdersOf,
  lastTerm,
  prefixBeforeTerm,
  prefixOf,
  startsWith,
  type TableServer,
  type TermLog,
} from './table-logs.ts';

/** Rules RC1 and RC2 in words. */
const COMMIT_RULE = 'A leader commits only entries of its own term by counting copies, and earlier entries are committed along with them.';

/** An entry that a majority stored during the entry's own term. */
interface CommitProof {
  readonly entry: TermLog;
  readonly holders: readonly NodeId[];
}

/**
 * Finds `entry`, or a later entry of the same log, that satisfies rule RC1 in every run. A server that is still in the entry's term stored
 * it in that term. So did one of the servers that have left the term, because only such a server can have passed the entry on later.
 * An omitted current term counts as `latestTerm`.
 */
function findCommitProof(servers: readonly TableServer[], entry: TermLog, latestTerm: number): CommitProof | null {
  const logs = servers.map((s) => s.log);
  for (const term of new Set(servers.map((s) => s.term ?? latestTerm))) {
    const log = logs.find((other) => startsWith(other, entry) && lastTerm(other) === term);
    if (log === undefined) continue;
    const length = Math.max(entry.length, prefixBeforeTerm(log, term).length + 1);
    const later = prefixOf(log, length);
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
export function decideCommitted(servers: readonly TableServer[], entry: TermLog, findHistory: () => History | null): TableDecision {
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
  if (findHistory() !== null && isAlwaysCommitted(servers, entry, holders, latestTerm))
    return yes(
      `${stored}. ${omitsTerms ? `The table shows no term after ${latestTerm}, and no` : 'No'} later leader can have made enough of these copies. ` +
        'A majority therefore stored this entry, or a later entry, during that entry’s own term, which commits it.',
      holders,
    );
  const notShown = `But the table does not show that a majority stored this entry, or a later entry, during that entry’s own term. ${COMMIT_RULE}`;
  return loss === 'safe'
    ? dependsOnHistory(`${stored}, and it can no longer be lost. ${notShown}`, holders)
    : undecided(`${stored}. ${notShown}`, holders);
}

// All entries of one term with the same holders have the same result, and a long log has many of them.
const searchResultsOf = memoizeByObject<readonly TableServer[], Map<string, boolean>>(() => new Map());

/** Whether every run commits the entry, if each omitted current term is `latestTerm`. */
function isAlwaysCommitted(servers: readonly TableServer[], entry: TermLog, holders: readonly NodeId[], latestTerm: number): boolean {
  const results = searchResultsOf(servers);
  const key = `${lastTerm(entry)} ${holders.join()}`;
  const withTerms = servers.map((s) => (s.term === null ? { ...s, term: latestTerm, votedFor: undefined } : s));
  if (!results.has(key)) results.set(key, isCommittedInEveryRun(withTerms, entry));
  return results.get(key)!;
}

function explainProof(servers: readonly TableServer[], entry: TermLog, proof: CommitProof): string {
  const term = lastTerm(proof.entry);
  const isAssumed = proof.holders.some((id) => servers[id - 1]!.term === null);
  const evidence = isAssumed ? `The table shows no term after ${term}, so` : 'Their current terms show that';
  const earlier = proof.entry.length === entry.length ? '' : ` and all earlier entries, including index ${entry.length}`;
  return (
    `${describeHolders(proof.holders, proof.entry)}. ${evidence} a majority stored the entry during its own term, which commits it${earlier}. ` +
    'The leader knows this only after it receives their replies.'
  );
}
