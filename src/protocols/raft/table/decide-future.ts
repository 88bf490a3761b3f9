// Decides the claims about a table's future: who can be elected, which entries the next leader has, and which entries can be lost.
import { formatNodeList, majorityOf, nodeName, type NodeId, type Slot } from '../../../base/index.ts';
import { formatNodesWithVerb, no, undecided, yes, type TableDecision } from '../../../core/table/table-solver.ts';
import {
  commonPrefix,
  compareLogs,
  holdersOf,
  idsOf,
  lastTerm,
  logKey,
  otherServers,
  prefixOf,
  startsWith,
  termAt,
  type TermLog,
} from './table-logs.ts';
import { formatEntry, formatIndex, formatLogEnd, VOTING_RULE_MESSAGE } from './phrases.ts';

// A server can be elected only if its log is at least as up to date as those of a majority (rule RE4).
export function decideElected(logs: readonly TermLog[], node: NodeId): TableDecision {
  const log = logs[node - 1]!;
  const voters = votersFor(logs, node);
  const refusing = otherServers(logs, voters);
  const ending = log.length === 0 ? `${nodeName(node)}’s log is empty.` : `${nodeName(node)}’s log ends at ${formatLogEnd(log)}.`;
  const laterTerm = refusing.filter((id) => lastTerm(logs[id - 1]!) > lastTerm(log));
  const longer = refusing.filter((id) => !laterTerm.includes(id));
  const comparisons = [
    laterTerm.length > 0 && `${formatNodesWithVerb(laterTerm, 'has', 'have')} a later last term`,
    longer.length > 0 && `${formatNodesWithVerb(longer, 'has', 'have')} a longer log with the same last term`,
  ].filter((text) => text !== false);
  const consequence =
    refusing.length === 1 ? 'Its log is more up to date, so it refuses' : 'Their logs are more up to date, so they refuse';
  const refusals =
    refusing.length === 0
      ? 'No log has a later last term, or is longer with the same last term.'
      : `${comparisons.join(', and ')}. ${consequence} to vote for ${nodeName(node)}.`;
  const count = `${formatNodeList(voters)} can vote for ${nodeName(node)}: ${voters.length} of ${logs.length}`;
  const majority = majorityOf(logs.length);
  return voters.length >= majority
    ? yes(`${ending} ${refusals} ${count}, a majority.`, voters)
    : no(`${ending} ${refusals} Only ${count}, and ${majority} votes are needed.`, refusing);
}

/** A null entry stands for the claim that the next leader's log can end before `index`. */
export function decideKept(logs: readonly TermLog[], entry: TermLog | null, index: Slot): TableDecision {
  const electable = electableServers(logs);
  const leaders = electableServersWith(logs, entry, index);
  const leader = leaders[0];
  if (leader === undefined) {
    const subject = electable.length === 1 ? nodeName(electable[0]!) : 'each of them';
    const fact = entry === null ? `already has an entry at ${formatIndex(logs[0]!, index)}` : `lacks ${formatEntry(entry)}`;
    const rule = entry === null ? 'A leader never overwrites its own entries' : 'A leader never takes entries from its followers';
    return no(
      `Only ${formatNodesWithVerb(electable, 'has', 'have')} a log that is up to date enough to win the next election, and ${subject} ${fact}. ${rule}.`,
      electable,
    );
  }
  const voters = votersFor(logs, leader);
  const elected = `${nodeName(leader)} can be elected by ${formatNodeList(voters)}`;
  if (entry === null)
    return yes(
      `${elected}, and has no entry at ${formatIndex(logs[0]!, index)}. ${nodeName(leader)} can append a new entry there.`,
      voters,
    );
  const lacking = electable.filter((id) => !leaders.includes(id));
  const others =
    lacking.length === 0
      ? 'Every server that can win the next election has this entry.'
      : `${formatNodesWithVerb(lacking, 'lacks', 'lack')} this entry and can also be elected.`;
  return yes(`${elected}, and keeps ${formatEntry(entry)}, because a leader never overwrites its own log. ${others}`, voters);
}

export function decideLost(logs: readonly TermLog[], entry: TermLog): TableDecision {
  const plan = analyzeLoss(logs, entry);
  const holders = holdersOf(logs, entry);
  const lacking = otherServers(logs, holders);
  if (plan === 'unknown')
    return undecided(
      `Every server that can win the next election has ${formatEntry(entry)}. ` +
        `The solver could not decide whether ${formatNodeList(lacking)} can win a later election.`,
      holders,
    );
  if (plan !== 'safe') return yes(explainLoss(logs, entry, plan), plan.voters);
  if (lacking.length === 0) return no(`Every server has ${formatEntry(entry)}, so every future leader has it too.`, holders);
  const cannot = lacking.length === 1 ? `${nodeName(lacking[0]!)} cannot` : lacking.length === 2 ? 'neither can' : 'none of them can';
  return no(
    `Only ${formatNodesWithVerb(lacking, 'lacks', 'lack')} ${formatEntry(entry)}, and ${cannot} get a majority of the votes without it. ` +
      `${VOTING_RULE_MESSAGE} Every future leader therefore has this entry.`,
    holders,
  );
}

export function explainLoss(logs: readonly TermLog[], entry: TermLog, { overwrites, leader, voters }: LossPlan): string {
  const otherTerm = termAt(logs[leader - 1]!, entry.length);
  const election = `${nodeName(leader)} can be elected by ${formatNodeList(voters)}, because none of them has a more up-to-date log.`;
  const result =
    otherTerm === 0
      ? `${nodeName(leader)} has no entry at ${formatIndex(entry, entry.length)}, so it can commit a new entry there in place of the entry of term ${lastTerm(entry)}.`
      : `${nodeName(leader)} then overwrites ${formatEntry(entry)} with its own entry of term ${otherTerm}.`;
  if (overwrites.length === 0) return `${election} ${result}`;
  const steps = overwrites.map(
    ({ leader: earlier, copies }) =>
      `${nodeName(earlier)} is elected, replaces the newest entries of ${formatNodeList(idsOf(copies))} with an entry from its own log, and crashes`,
  );
  return `First ${steps.join('; then ')}. Now ${election} ${result}`;
}

// The leaders that can follow a table. The future starts from the disks: no server leads, and no message is in flight. Terms and votes do
// not matter here, because a candidate can always try again in a higher term.

const MAX_STATES = 5000;

/** Rule RE4: the servers that would vote for the candidate, including the candidate. */
const votersFor = (logs: readonly TermLog[], candidate: NodeId): NodeId[] =>
  logs.flatMap((log, i) => (compareLogs(log, logs[candidate - 1]!) <= 0 ? [i + 1] : []));

export const electableServers = (logs: readonly TermLog[]): NodeId[] =>
  logs.map((_, i) => i + 1).filter((id) => votersFor(logs, id).length >= majorityOf(logs.length));

/** Returns the servers that can win the next election and have `entry`. If `entry` is null, their log must end before `index`. */
export const electableServersWith = (logs: readonly TermLog[], entry: TermLog | null, index: Slot): NodeId[] =>
  electableServers(logs).filter((id) => (entry === null ? logs[id - 1]!.length < index : startsWith(logs[id - 1]!, entry)));

/** Rule RL3: the shortest log that the leader can give the follower by overwriting an entry, or null if the logs do not conflict. */
function overwriteFirstConflict(follower: TermLog, leader: TermLog): TermLog | null {
  const shared = commonPrefix(leader, follower).length;
  return shared < Math.min(follower.length, leader.length) ? prefixOf(leader, shared + 1) : null;
}

/**
 * Returns a log such that every future leader's log is at least as up to date. The servers at or above the bound block all other
 * candidates. They stay at or above the bound, unless one of them can overwrite another with an older entry, which lowers the bound.
 */
function lowestFutureLeader(logs: readonly TermLog[]): TermLog {
  let bound = logs.toSorted(compareLogs)[majorityOf(logs.length) - 1]!;
  for (;;) {
    const current = bound;
    const above = logs.filter((log) => compareLogs(log, current) >= 0);
    const results = above.flatMap((leader) => above.flatMap((follower) => overwriteFirstConflict(follower, leader) ?? []));
    bound = [current, ...results].toSorted(compareLogs)[0]!;
    if (bound === current) return bound;
  }
}

/** A future leader that overwrites its followers' first conflicting entry and then crashes. */
interface Overwrite {
  readonly leader: NodeId;
  readonly voters: readonly NodeId[];
  readonly copies: readonly { readonly id: NodeId; readonly log: TermLog }[];
}

/** A sequence of elections whose last winner lacks an entry. */
interface LossPlan {
  readonly overwrites: readonly Overwrite[];
  readonly leader: NodeId;
  readonly voters: readonly NodeId[];
}

/** Returns the plan that loses the entry, `safe` if no plan exists, or `unknown` if the search found none. */
export function analyzeLoss(logs: readonly TermLog[], entry: TermLog): LossPlan | 'safe' | 'unknown' {
  const bound = lowestFutureLeader(logs);
  if (logs.every((log) => compareLogs(log, bound) < 0 || startsWith(log, entry))) return 'safe';
  return findLossPlan(logs, entry) ?? 'unknown';
}

/** Searches breadth-first for the fewest elections after which a server without `entry`, a prefix of some log, is the leader. */
export function findLossPlan(start: readonly TermLog[], entry: TermLog): LossPlan | null {
  const queue: { logs: readonly TermLog[]; overwrites: readonly Overwrite[] }[] = [{ logs: start, overwrites: [] }];
  const visited = new Set<string>();
  for (const { logs, overwrites } of queue) {
    const electable = electableServers(logs);
    const lacking = electable.filter((id) => !startsWith(logs[id - 1]!, entry));
    const winner = lacking.toSorted((a, b) => compareLogs(logs[b - 1]!, logs[a - 1]!))[0];
    if (winner !== undefined) return { overwrites, leader: winner, voters: votersFor(logs, winner) };
    for (const leader of electable) {
      const conflicts = logs.flatMap((log, i) => {
        const result = startsWith(log, entry) ? overwriteFirstConflict(log, logs[leader - 1]!) : null;
        return result === null ? [] : [{ id: i + 1, log: result }];
      });
      for (let subset = (1 << conflicts.length) - 1; subset > 0 && visited.size < MAX_STATES; subset--) {
        const copies = conflicts.filter((_, i) => (subset >> i) & 1);
        const next = logs.map((log, i) => copies.find(({ id }) => id === i + 1)?.log ?? log);
        const key = next.map(logKey).toSorted().join();
        if (visited.has(key)) continue;
        visited.add(key);
        queue.push({ logs: next, overwrites: [...overwrites, { leader, voters: votersFor(logs, leader), copies }] });
      }
    }
  }
  return null;
}
