// Changes of membership (RM1–RM8): asked of the leader, begun when the new servers have caught up, in force as soon as the entry is in a log.
import type { Micros, NodeId, Slot } from '../../../base/units.ts';
import { isVoter, majorityValue, type RaftConfiguration } from './configuration.ts';
import type { ChangeStage, RaftEffect } from './effects.ts';
import { resetElectionTimer } from './election.ts';
import { appendOwn, sendLastEntries } from './leader.ts';
import { isSettled, makeFollower, type Leadership, type Server } from './server.ts';

/** RM6: a change is given up after this many rounds, or when a new server is silent for this many election time-outs. */
const MAX_ROUNDS = 10;

function say(stage: ChangeStage, members: readonly NodeId[], out: RaftEffect[]): void {
  out.push({ kind: 'change', stage, members });
}

const without = (these: readonly NodeId[], those: readonly NodeId[]): readonly NodeId[] => these.filter((m) => !those.includes(m));
const differenceOf = (a: readonly NodeId[], b: readonly NodeId[]): number => without(a, b).length + without(b, a).length;
const newServers = (s: Server, members: readonly NodeId[]): readonly NodeId[] => without(members, [s.id, ...s.log.configuration().members]);

/** RM4: one change at a time. RM6: new servers get the log first, without a vote. */
export function onReconfigure(s: Server, members: readonly NodeId[], now: Micros, out: RaftEffect[]): void {
  const l = s.leadership;
  if (l === null || isBusy(s, l) || members.length === 0 || differenceOf(members, s.log.configuration().members) === 0)
    return say('refused', members, out);
  const added = newServers(s, members);
  for (const m of added) l.followers.set(m, makeFollower(s.log.last(), now));
  l.change = { members, round: added.length === 0 ? null : { number: 1, goal: s.log.last(), since: now } };
  say('asked', members, out);
}

function isBusy(s: Server, l: Leadership): boolean {
  const mayOverlap = s.settings.broken.has('overlapping-changes') && l.change === null && s.log.configuration().old === null;
  return l.transfer !== null || !(isSettled(s, l) || mayOverlap);
}

/** RM6: a change can be given up as long as it is not in the log. */
export function onCancelReconfigure(s: Server, out: RaftEffect[]): void {
  const l = s.leadership;
  if (l === null || l.change === null) say('not-cancelled', s.log.configuration().members, out);
  else giveUp(s, l, 'cancelled', out);
}

function giveUp(s: Server, l: Leadership, stage: 'cancelled' | 'aborted', out: RaftEffect[]): void {
  const { members } = l.change!;
  for (const m of newServers(s, members)) l.followers.delete(m);
  l.change = null;
  say(stage, members, out);
}

/** RM2, RM3, RM5: appends the next configuration when its time has come. */
export function progressChange(s: Server, l: Leadership, now: Micros, out: RaftEffect[]): void {
  const c = s.log.configuration();
  if (c.old !== null && c.index <= s.commitIndex && hasCommittedOwn(s))
    appendOwn(s, { type: 'configuration', members: c.members, after: 1 }, 'new', out);
  catchUp(s, l, now, out);
  if (l.change === null || l.change.round !== null || !hasCommittedOwn(s)) return;
  const { members } = l.change;
  // RM6: members of whom no majority answers would halt the cluster.
  const heardAt = majorityValue(members, (m) => (m === s.id ? now : l.followers.get(m)!.heardAt));
  if (now - heardAt >= s.settings.electionTimeoutMicros) return;
  l.change = null;
  const joint = differenceOf(members, c.members) > 1 && !s.settings.broken.has('no-joint-consensus');
  appendOwn(s, { type: 'configuration', members, after: 1, ...(joint && { old: c.members }) }, 'new', out);
}

// RM5.
const hasCommittedOwn = (s: Server): boolean => s.log.termAt(s.commitIndex) === s.term || s.settings.broken.has('change-before-commit');

// RM6: a round ends when the new servers have what the log held at its start. After a short round, little is left.
function catchUp(s: Server, l: Leadership, now: Micros, out: RaftEffect[]): void {
  if (l.change === null || l.change.round === null) return;
  const { members, round } = l.change;
  const T = s.settings.electionTimeoutMicros;
  const added = newServers(s, members).map((m) => l.followers.get(m)!);
  if (round.number > MAX_ROUNDS || added.some((f) => now - f.heardAt >= MAX_ROUNDS * T)) return giveUp(s, l, 'aborted', out);
  if (added.some((f) => f.match < round.goal)) return;
  const caughtUp = now - round.since < T || added.every((f) => f.match === s.log.last());
  l.change = { members, round: caughtUp ? null : { number: round.number + 1, goal: s.log.last(), since: now } };
  if (caughtUp) say('caught-up', members, out);
}

/** RM8: the entry at the index is committed. If it ends the change, the servers that it removes are told, and get nothing more. */
export function onConfigurationApplied(s: Server, index: Slot, now: Micros, out: RaftEffect[]): void {
  const c = s.log.configuration();
  if (c.index !== index || c.old !== null) return;
  const l = s.leadership;
  if (l !== null) {
    say('done', c.members, out);
    for (const m of without([...l.followers.keys()], [...c.members, ...(l.change?.members ?? [])])) {
      sendLastEntries(s, l, m, now, out);
      l.followers.delete(m);
    }
  }
  if (!isVoter(c, s.id) && isVoter(s.log.configurationAt(index - 1), s.id)) say('removed', c.members, out);
}

/** RM1: says so if the latest configuration is not the one `before` any more. A server that has become a voter needs an election timer. */
export function noteConfiguration(s: Server, before: RaftConfiguration, out: RaftEffect[]): void {
  const c = s.log.configuration();
  // A snapshot may bring a copy of the one that it had.
  if (c === before || printed(c) === printed(before)) return;
  out.push({ kind: 'use-configuration', ...c, reverted: c.index < before.index });
  resetElectionTimer(s, out);
}

const printed = (c: RaftConfiguration): string => [c.index, c.members, c.old].join(' ');
