// Decides the claims about a table's future: who can be elected, which entries the next leader has, and which entries can be lost.
import { formatNodeList } from '../../../base/format.ts';
import type { NodeId, Slot } from '../../../base/units.ts';
import type { TableDecision } from '../../../core/table/table-solver.ts';
import { electableServers, findLossPlan, type LossPlan, lowestFutureLeader, votersFor } from './future-leaders.ts';
import { compareLogs, formatLogEnd, lastTerm, startsWith, termAt, type TermLog } from './table-logs.ts';
import { majorityOf } from '../../../base/majority.ts';

/** Formats servers as the subject of a verb: `n1 has`, `n1 and n2 have`. */
export const withVerb = (nodes: readonly NodeId[], singular: string, plural: string): string =>
  `${formatNodeList(nodes)} ${nodes.length === 1 ? singular : plural}`;

/** An entry is identified by the prefix of a log that ends with it. */
export const formatEntry = (entry: TermLog): string => `the entry of term ${lastTerm(entry)} at index ${entry.length}`;

export const holdersOf = (logs: readonly TermLog[], entry: TermLog): NodeId[] =>
  logs.flatMap((log, i) => (startsWith(log, entry) ? [i + 1] : []));

const otherServers = (logs: readonly TermLog[], nodes: readonly NodeId[]): NodeId[] =>
  logs.map((_, i) => i + 1).filter((id) => !nodes.includes(id));

const onlyElectable = (electable: readonly NodeId[]): string => `Only ${formatNodeList(electable)} can win the next election (RE4)`;

export function decideElected(logs: readonly TermLog[], node: NodeId): TableDecision {
  const log = logs[node - 1]!;
  const voters = votersFor(logs, node);
  const refusing = otherServers(logs, voters);
  const ending = log.length === 0 ? `n${node}’s log is empty.` : `n${node}’s log ends at ${formatLogEnd(log)}.`;
  const laterTerm = refusing.filter((id) => lastTerm(logs[id - 1]!) > lastTerm(log));
  const longer = refusing.filter((id) => !laterTerm.includes(id));
  const refusals = [
    ...(laterTerm.length > 0 ? [`${withVerb(laterTerm, 'has', 'have')} a later last term`] : []),
    ...(longer.length > 0 ? [`${withVerb(longer, 'has', 'have')} a longer log with the same last term`] : []),
  ].join(', and ');
  const refused =
    refusing.length === 0
      ? 'No log is more up to date (RE4).'
      : `${refusals}, so ${refusing.length === 1 ? `n${refusing[0]!} refuses` : 'they refuse'} to vote for n${node} (RE4).`;
  const count = `${voters.length} of ${logs.length}`;
  if (voters.length >= majorityOf(logs.length))
    return {
      verdict: 'yes',
      reason: `${ending} ${refused} ${formatNodeList(voters)} can vote for n${node}: ${count}, a majority.`,
      quorum: voters,
    };
  return {
    verdict: 'no',
    reason: `${ending} ${refused} Only ${formatNodeList(voters)} can vote for n${node}: ${count}, and ${majorityOf(logs.length)} votes are needed.`,
    quorum: refusing,
  };
}

/** Returns the servers that can win the next election and have `entry`. If `entry` is null, their log must end before `index`. */
export function leadersWith(logs: readonly TermLog[], entry: TermLog | null, index: Slot): NodeId[] {
  return electableServers(logs).filter((id) => (entry === null ? logs[id - 1]!.length < index : startsWith(logs[id - 1]!, entry)));
}

export function decideKept(logs: readonly TermLog[], entry: TermLog | null, index: Slot): TableDecision {
  const electable = electableServers(logs);
  const leaders = leadersWith(logs, entry, index);
  const leader = leaders[0];
  if (leader === undefined) {
    const subject = electable.length === 1 ? `n${electable[0]!}` : 'each of them';
    const fact = entry === null ? `already has an entry at index ${index}` : `lacks ${formatEntry(entry)}`;
    const rule = entry === null ? 'A leader never overwrites its own entries' : 'A leader never takes entries from its followers';
    return { verdict: 'no', reason: `${onlyElectable(electable)}, and ${subject} ${fact}. ${rule} (RL1).`, quorum: electable };
  }
  const voters = votersFor(logs, leader);
  const elected = `n${leader} can be elected by ${formatNodeList(voters)}`;
  if (entry === null)
    return { verdict: 'yes', reason: `${elected}, and has no entry at index ${index}. It can append a new entry there.`, quorum: voters };
  const lacking = electable.filter((id) => !leaders.includes(id));
  const others =
    lacking.length === 0
      ? 'Every server that can win the next election has this entry.'
      : `${withVerb(lacking, 'lacks', 'lack')} this entry and can also be elected.`;
  return {
    verdict: 'yes',
    reason: `${elected}, and keeps ${formatEntry(entry)}, because a leader never overwrites its own log (RL1). ${others}`,
    quorum: voters,
  };
}

/** Returns the plan that loses the entry, `safe` if no plan exists, or `unknown` if the search found none. */
export function analyzeLoss(logs: readonly TermLog[], entry: TermLog): LossPlan | 'safe' | 'unknown' {
  const bound = lowestFutureLeader(logs);
  if (logs.every((log) => compareLogs(log, bound) < 0 || startsWith(log, entry))) return 'safe';
  return findLossPlan(logs, entry) ?? 'unknown';
}

export function decideLost(logs: readonly TermLog[], entry: TermLog): TableDecision {
  const plan = analyzeLoss(logs, entry);
  const holders = holdersOf(logs, entry);
  const lacking = otherServers(logs, holders);
  if (plan === 'unknown')
    return {
      verdict: 'undecided',
      reason: `Every server that can win the next election has ${formatEntry(entry)}. The solver could not decide whether ${formatNodeList(lacking)} can win a later election.`,
      quorum: holders,
    };
  if (plan !== 'safe') return { verdict: 'yes', reason: explainLoss(logs, entry, plan), quorum: plan.voters };
  const reason =
    lacking.length === 0
      ? `Every server has ${formatEntry(entry)}, so every future leader has it too.`
      : `Only ${withVerb(lacking, 'lacks', 'lack')} ${formatEntry(entry)}, and ${lacking.length === 1 ? `n${lacking[0]!} cannot` : lacking.length === 2 ? 'neither can' : 'none of them can'} be elected without it: ` +
        `too many of the other logs are more up to date (RE4). Every future leader therefore has this entry.`;
  return { verdict: 'no', reason, quorum: holders };
}

export function explainLoss(logs: readonly TermLog[], entry: TermLog, { overwrites, leader, voters }: LossPlan): string {
  const other = termAt(logs[leader - 1]!, entry.length);
  const result =
    other === 0
      ? `n${leader} has no entry at index ${entry.length}, so it can commit a new entry there in place of the entry of term ${lastTerm(entry)} (RL3).`
      : `n${leader} then overwrites ${formatEntry(entry)} with its own entry of term ${other} (RL3).`;
  if (overwrites.length === 0) return `n${leader} can be elected by ${formatNodeList(voters)}. ${result}`;
  const steps = overwrites.map(
    ({ leader: earlier, copies }) =>
      `n${earlier} is elected, replaces the newest entries of ${formatNodeList(copies.map(({ id }) => id))} with an entry from its own log, and crashes`,
  );
  return `First ${steps.join('; then ')}. Now n${leader} can be elected by ${formatNodeList(voters)}. ${result}`;
}
