// Raft membership changes (rules RM1–RM8). The leader appends a requested change once the new servers have caught up. A configuration takes
// effect on a server as soon as it is in that server's log.
import type { Micros, NodeId, Slot } from '../../base/units.ts';
import { isVoter, highestValueOnMajority, type RaftConfiguration } from './configuration.ts';
import type { RaftMembershipChangeStatus, RaftEffect, RaftRefusalReason } from './effects.ts';
import { resetElectionTimer } from './election.ts';
import { appendAsLeader, sendToRemovedServer } from './leader.ts';
import { isMembershipSettled, isResponsive, makeFollowerProgress, type RaftLeaderState, type RaftServer } from './server.ts';

/** Rule RM6: a change is aborted after this many catch-up rounds, or when a new server is silent for this many election timeouts. */
export const MAX_CATCH_UP_ROUNDS = 10;

function reportStage(stage: RaftMembershipChangeStatus, members: readonly NodeId[], out: RaftEffect[]): void {
  out.push({ kind: 'change', stage, members });
}

const without = (nodes: readonly NodeId[], excluded: readonly NodeId[]): readonly NodeId[] => nodes.filter((m) => !excluded.includes(m));
const countDifferences = (a: readonly NodeId[], b: readonly NodeId[]): number => without(a, b).length + without(b, a).length;
const newServers = (s: RaftServer, members: readonly NodeId[]): readonly NodeId[] =>
  without(members, [s.id, ...s.log.configuration().members]);

/** Starts a membership change, one at a time (rule RM4). New servers first catch up without voting (rule RM6). */
export function onReconfigure(s: RaftServer, members: readonly NodeId[], now: Micros, out: RaftEffect[]): void {
  const l = s.leadership;
  const refusal = l === null ? 'not-leader' : findChangeBlocker(s, l, members);
  if (refusal !== null) out.push({ kind: 'change', stage: 'refused', members, refusal });
  if (l === null || refusal !== null) return;
  const added = newServers(s, members);
  for (const m of added) l.followers.set(m, makeFollowerProgress(s.log.last(), now));
  l.change = { members, round: added.length === 0 ? null : { number: 1, goal: s.log.last(), since: now } };
  reportStage('asked', members, out);
}

function findChangeBlocker(s: RaftServer, l: RaftLeaderState, members: readonly NodeId[]): RaftRefusalReason | null {
  if (l.transfer !== null) return 'transfer';
  const mayOverlap = s.settings.broken.has('overlapping-changes') && l.change === null && s.log.configuration().old === null;
  if (!isMembershipSettled(s, l) && !mayOverlap) return 'membership';
  if (members.length === 0) return 'no-members';
  return countDifferences(members, s.log.configuration().members) === 0 ? 'same-members' : null;
}

/** Rule RM6: cancels a change that is not in the log yet. */
export function onCancelReconfigure(s: RaftServer, out: RaftEffect[]): void {
  const l = s.leadership;
  if (l === null || l.change === null) reportStage('not-cancelled', s.log.configuration().members, out);
  else abandonChange(s, l, 'cancelled', out);
}

function abandonChange(s: RaftServer, l: RaftLeaderState, stage: 'cancelled' | 'aborted', out: RaftEffect[]): void {
  const { members } = l.change!;
  for (const m of newServers(s, members)) l.followers.delete(m);
  l.change = null;
  reportStage(stage, members, out);
}

/** Rules RM2, RM3, RM5: appends the next configuration once its preconditions hold. */
export function advanceRaftMembership(s: RaftServer, l: RaftLeaderState, now: Micros, out: RaftEffect[]): void {
  const c = s.log.configuration();
  if (c.old !== null && c.index <= s.commitIndex && hasCommittedOwnTerm(s))
    appendAsLeader(s, { type: 'configuration', members: c.members, after: 1 }, 'new', out);
  catchUp(s, l, now, out);
  if (l.change === null || l.change.round !== null || !hasCommittedOwnTerm(s)) return;
  const { members } = l.change;
  // Rule RM6: a configuration without a responsive majority would halt the cluster.
  const heardAt = highestValueOnMajority(members, (m) => (m === s.id ? now : l.followers.get(m)!.heardAt));
  if (!isResponsive(s, heardAt, now)) return;
  l.change = null;
  const joint = countDifferences(members, c.members) > 1 && !s.settings.broken.has('no-joint-consensus');
  appendAsLeader(s, { type: 'configuration', members, after: 1, ...(joint && { old: c.members }) }, 'new', out);
}

// Rule RM5: whether the leader has committed an entry of its own term.
const hasCommittedOwnTerm = (s: RaftServer): boolean =>
  s.log.termAt(s.commitIndex) === s.term || s.settings.broken.has('change-before-commit');

// Rule RM6: a round ends when the new servers have every entry that existed at its start. After a short round, few entries remain, so they
// count as caught up.
function catchUp(s: RaftServer, l: RaftLeaderState, now: Micros, out: RaftEffect[]): void {
  if (l.change === null || l.change.round === null) return;
  const { members, round } = l.change;
  const T = s.settings.electionTimeoutMicros;
  const added = newServers(s, members).map((m) => l.followers.get(m)!);
  if (round.number > MAX_CATCH_UP_ROUNDS || added.some((f) => now - f.heardAt >= MAX_CATCH_UP_ROUNDS * T))
    return abandonChange(s, l, 'aborted', out);
  if (added.some((f) => f.match < round.goal)) return;
  const caughtUp = now - round.since < T || added.every((f) => f.match === s.log.last());
  l.change = { members, round: caughtUp ? null : { number: round.number + 1, goal: s.log.last(), since: now } };
  if (caughtUp) reportStage('caught-up', members, out);
}

/** Rule RM8: handles a committed configuration entry. If it completes the change, removed servers get one final message. */
export function onConfigurationApplied(s: RaftServer, index: Slot, now: Micros, out: RaftEffect[]): void {
  const c = s.log.configuration();
  if (c.index !== index || c.old !== null) return;
  const l = s.leadership;
  if (l !== null) {
    reportStage('done', c.members, out);
    for (const m of without([...l.followers.keys()], [...c.members, ...(l.change?.members ?? [])])) {
      sendToRemovedServer(s, l, m, now, out);
      l.followers.delete(m);
    }
  }
  if (!isVoter(c, s.id) && isVoter(s.log.configurationAt(index - 1), s.id)) reportStage('removed', c.members, out);
}

/** Rule RM1: reports a change of the latest configuration and resets the election timer, which a new voter needs. */
export function reportConfigurationChange(s: RaftServer, before: RaftConfiguration, out: RaftEffect[]): void {
  const c = s.log.configuration();
  // A snapshot may contain a copy of the same configuration.
  if (c === before || configurationKey(c) === configurationKey(before)) return;
  out.push({ kind: 'use-configuration', ...c, reverted: c.index < before.index });
  resetElectionTimer(s, out);
}

const configurationKey = (c: RaftConfiguration): string => [c.index, c.members, c.old].join(' ');
