// Decides whether an entry is committed (rules RC1, RC2). A table shows which servers have an entry, but not when they stored it, so an
// entry that can no longer be lost is not always known to be committed.
import { maxOf } from '../../../base/arrays.ts';
import { formatNodeList } from '../../../base/format.ts';
import type { NodeId } from '../../../base/units.ts';
import type { TableDecision } from '../../../core/table/table-solver.ts';
import { analyzeLoss, explainLoss, formatEntry, holdersOf, withVerb } from './decide-future.ts';
import type { History } from './history.ts';
import { isCommittedInEveryRun } from './refute-runs.ts';
import { idsOf, lastTerm, prefixBeforeTerm, startsWith, type TableServer, termAt, type TermLog } from './table-logs.ts';
import { majorityOf } from '../../../base/majority.ts';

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
    const later = { terms: log.terms, length };
    const holders = holdersOf(logs, later);
    const inTerm = holders.filter((id) => (servers[id - 1]!.term ?? latestTerm) === term);
    if (Math.min(holders.length, inTerm.length + 1) >= majorityOf(servers.length)) return { entry: later, holders };
  }
  return null;
}

/** `findHistory` is called only if the table omits a current term or needs a search. */
export function decideCommitted(servers: readonly TableServer[], entry: TermLog, findHistory: () => History | null): TableDecision {
  const logs = servers.map((s) => s.log);
  const holders = holdersOf(logs, entry);
  const stored = `${withVerb(holders, 'has', 'have')} ${formatEntry(entry)}`;
  if (holders.length < majorityOf(servers.length))
    return {
      verdict: 'no',
      reason: `Only ${stored}: ${holders.length} of ${servers.length} servers. A committed entry is on a majority (RC1).`,
      quorum: holders,
    };
  const loss = analyzeLoss(logs, entry);
  if (typeof loss === 'object')
    return {
      verdict: 'no',
      reason: `${stored}, but a majority of copies is not enough (RC2). ${explainLoss(logs, entry, loss)}`,
      quorum: loss.voters,
    };

  const shown = servers.map((s) => s.term ?? lastTerm(s.log));
  const needed = servers.some((s) => s.term === null) ? (findHistory()?.states.map((state) => state.term) ?? [Infinity]) : [];
  const latestTerm = maxOf([...shown, ...needed]);
  const proof = findCommitProof(servers, entry, latestTerm);
  if (proof !== null) return { verdict: 'yes', reason: explainProof(servers, entry, proof), quorum: proof.holders };
  // Section 5.4.2 of the paper names this case as committed, although no leader uses it.
  if (holders.length === servers.length)
    return {
      verdict: 'yes',
      reason: `Every server has ${formatEntry(entry)}, so every future leader has it too. The table does not show whether any server knows this.`,
      quorum: holders,
    };
  if (findHistory() !== null && isForced(servers, entry, latestTerm))
    return {
      verdict: 'yes',
      reason:
        `${stored}. ${servers.some((s) => s.term === null) ? `The table shows no term after ${latestTerm}, and no` : 'No'} later leader can have made enough of these copies. ` +
        'A majority therefore stored this entry, or a later one, during that entry’s own term (RC1).',
      quorum: holders,
    };
  return {
    verdict: 'undecided',
    ...(loss === 'safe' && { dependsOnHistory: true }),
    reason:
      `${stored}${loss === 'safe' ? ', and it can no longer be lost' : ''}. ` +
      `But the table does not show that a majority stored this entry, or a later one, during that entry’s own term (RC1). ` +
      'Copies made in a later term do not commit an entry (RC2).',
    quorum: holders,
  };
}

// All entries of one term with the same holders have the same result, and a long log has many of them.
const forcedResults = new WeakMap<readonly TableServer[], Map<string, boolean>>();

function isForced(servers: readonly TableServer[], entry: TermLog, latestTerm: number): boolean {
  const results = forcedResults.get(servers) ?? new Map<string, boolean>();
  forcedResults.set(servers, results);
  const key = `${lastTerm(entry)} ${idsOf(servers.filter((s) => startsWith(s.log, entry))).join()}`;
  const bounded = servers.map((s) => (s.term === null ? { ...s, term: latestTerm, votedFor: undefined } : s));
  if (!results.has(key)) results.set(key, isCommittedInEveryRun(bounded, entry));
  return results.get(key)!;
}

function explainProof(servers: readonly TableServer[], entry: TermLog, proof: CommitProof): string {
  const term = termAt(proof.entry, proof.entry.length);
  const isAssumed = proof.holders.some((id) => servers[id - 1]!.term === null);
  const evidence = isAssumed ? `The table shows no term after ${term}, so` : 'Their current terms show that';
  const result =
    proof.entry.length === entry.length
      ? 'commits it (RC1)'
      : `commits it and all earlier entries, including index ${entry.length} (RC1, RC2)`;
  return (
    `${formatNodeList(proof.holders)} ${proof.holders.length === 1 ? 'has' : 'have'} ${formatEntry(proof.entry)}. ` +
    `${evidence} a majority stored the entry during term ${term}, which ${result}. The leader knows this only after it receives their replies.`
  );
}
