// Describes acceptor events: promises, votes and rejections (rules A1–A5, D2–D4).
import { formatAddress } from '../../../base/units.ts';
import { formatBallot, sameBallot } from '../../common/ballot.ts';
import type { PromiseMessage } from '../algorithm/messages.ts';
import {
  firstCommandName,
  formatEntryPhrase,
  formatSlotRanges,
  eventFilterForMessageType,
  type EventDescriptionPart,
} from '../../../core/narration/narration-helpers.ts';
import type { PaxosDecisionOfKind } from '../algorithm/effects.ts';
import { type PaxosEventContext, type DecisionsOfKind, hasDecision, actingNode, isActingNodeLeader } from './narration.ts';

/** Describes a promise (rules A1, A2, D2). A candidate's own promise is described with its candidacy. */
export function describePromise([n]: DecisionsOfKind<'promise'>, c: PaxosEventContext): EventDescriptionPart | null {
  if (hasDecision(c, 'candidate')) return null;
  const ballot = formatBallot(n.ballot);
  const reported = findOutgoingPromise(c)?.votes ?? [];
  return {
    weight: 60,
    text: (s) => {
      if (sameBallot(n.ballot, n.previous))
        return `${s.start} promises ${ballot} again: it had promised it already.${describeSyncWait(c, 'Promise')}`;
      const why = n.previous.round === 0 ? 'it has promised nothing before' : `${ballot} > ${formatBallot(n.previous)}`;
      return `${s.start} promises ${ballot}: ${why}. ${describeReportedVotes(n.votes, reported, c)}${describeSyncWait(c, 'Promise')}`;
    },
    rules: ['A1', 'A2', 'D2'],
    topics: ['phase1'],
    interest: 'notable',
  };
}

function describeReportedVotes(count: number, votes: PromiseMessage['votes'], c: PaxosEventContext): string {
  const h = c.record.happening;
  const from =
    h.kind === 'deliver' && h.flight.message.type === 'Prepare' && h.flight.message.firstSlot > 1
      ? ` from slot ${h.flight.message.firstSlot} on`
      : '';
  if (count === 0) return `It has no vote to report${from}.`;
  if (votes.length === 0) return `It reports ${count} votes.`;
  return `It reports a vote in ${formatSlotRanges(votes.map((v) => v.slot))}.`;
}

/** Describes a vote (rules A3, D3). A leader's own vote is described with its proposal. */
export function describeVote(notes: DecisionsOfKind<'vote'>, c: PaxosEventContext): EventDescriptionPart | null {
  const n = notes[0];
  if (hasDecision(c, 'propose')) return null;
  const vote = `for ${formatEntryPhrase(n.entry)} in slot ${n.slot}, in ballot ${formatBallot(n.ballot)}`;
  return {
    weight: 60,
    text: (s) =>
      `${n.again ? `${s.start} has voted ${vote}, and answers again.` : `${s.start} writes its vote ${vote}.`}${describeSyncWait(c, 'Accepted')}`,
    rules: ['A3', 'D3'],
    topics: ['phase2', 'disk'],
    interest: 'routine',
    slot: n.slot,
    command: firstCommandName(n.entry),
  };
}

/** Describes a rejection under A1, A3 or A5. It does not wait for a sync (rule D4). */
export function describeRejection([n]: DecisionsOfKind<'refuse'>, c: PaxosEventContext): EventDescriptionPart {
  const rule = n.what === 'Prepare' ? 'A1' : n.what === 'Accept' ? 'A3' : 'A5';
  const h = c.record.happening;
  const whose = h.kind === 'deliver' ? `${formatAddress(h.flight.from)}’s ${n.what}` : `the ${n.what}`;
  const where = n.slot === undefined ? '' : ` in slot ${n.slot}`;
  return {
    weight: 62,
    text: (s) =>
      `${s.start} refuses ${whose}${where}: it has promised ${formatBallot(n.promised)}, and ${formatBallot(n.ballot)} is lower.`,
    rules: [rule, 'D4'],
    topics: [eventFilterForMessageType(n.what)],
    interest: 'notable',
    ...(n.slot === undefined ? {} : { slot: n.slot }),
  };
}

export function describeNewLeaderSeen([n]: DecisionsOfKind<'follow'>): EventDescriptionPart {
  return {
    weight: 20,
    text: (s) => `${s.start} follows n${n.leader} from now on, the leader in ballot ${formatBallot(n.ballot)}.`,
    rules: ['A5'],
    topics: ['election'],
    interest: 'routine',
  };
}

export function describeIgnoredMessage([n]: DecisionsOfKind<'ignore'>, c: PaxosEventContext): EventDescriptionPart {
  const h = c.record.happening;
  const what =
    h.kind === 'deliver' ? `${h.flight.from === h.flight.to ? 'its own' : `${formatAddress(h.flight.from)}’s`} ${n.what}` : `the ${n.what}`;
  const damaged = n.why === 'damaged';
  return {
    weight: 30,
    text: (s) => `${s.start} ignores ${what}: ${ignoreReason(n, c)}.`,
    rules: damaged ? ['D7', 'D8'] : n.why === 'removed' ? ['A4'] : n.why === 'witness' ? ['W3'] : n.why === 'old-members' ? ['M8'] : [],
    topics: [eventFilterForMessageType(n.what)],
    interest: 'routine',
  };
}

function ignoreReason(n: PaxosDecisionOfKind<'ignore'>, c: PaxosEventContext): string {
  switch (n.why) {
    case 'old-members':
      return 'the slot belongs to newer members, under whom it has already voted';
    case 'damaged':
      return 'its disk cannot be trusted, so it takes no part';
    case 'witness':
      return 'it has cut these slots, and as a witness it has no state to send instead';
    case 'not-leading':
      return 'it does not lead';
    case 'proposing':
      return 'it proposes in slots that the checkpoint covers, and could not tell whether its own entries were chosen there';
    case 'repeated':
      if (n.what === 'CatchUpRequest') return 'a checkpoint is on its way there';
      return n.what === 'CatchUpReply' ? 'it has all of these entries' : n.what === 'Accepted' ? repeatedVote(c) : 'it is counted already';
    case 'removed':
      return 'its sender is no member any more, and is told who the members are';
    case 'stale':
      if (n.what === 'InstallCheckpoint') return 'it has applied as much already';
      if (n.what === 'LeaseGrant') return 'that lease is over, or it was another leader’s';
      if (n.what === 'Promise' && isActingNodeLeader(c)) return 'a quorum has promised, and it leads already';
      return n.what === 'CatchUpRequest' ? 'it knows no chosen entry that is asked for' : `it belongs to ${staleBallot(c)}`;
  }
}

function repeatedVote(c: PaxosEventContext): string {
  const h = c.record.happening;
  const slot = h.kind === 'deliver' && h.flight.message.type === 'Accepted' ? h.flight.message.slot : 0;
  const chosen = actingNode(c)?.log.chosen(slot) !== undefined;
  return chosen ? `slot ${slot} is chosen already` : 'that vote is counted already';
}

function staleBallot(c: PaxosEventContext): string {
  const h = c.record.happening;
  const m = h.kind === 'deliver' ? h.flight.message : null;
  const ballot = m === null ? null : m.type === 'Reject' ? m.refused : 'ballot' in m ? m.ballot : null;
  return ballot === null ? 'an attempt that is over' : `${formatBallot(ballot)}, an attempt that is over`;
}

// Describes whether the reply waits for a disk sync or was sent at once (nothing to sync, or the sync rule is disabled).
function describeSyncWait(c: PaxosEventContext, type: 'Promise' | 'Accepted'): string {
  if (c.record.held > 0) return ` Its ${type} waits for the sync.`;
  if (!c.record.sent.some((f) => f.message.type === type)) return '';
  return c.record.written.length > 0
    ? ` Its ${type} leaves before the sync: that rule is switched off.`
    : ` Its ${type} leaves at once: all is synced.`;
}

/** Returns the Promise that the event sent or held for a sync. */
function findOutgoingPromise(c: PaxosEventContext): PromiseMessage | undefined {
  const held = c.record.held > 0 ? (c.world.nodes[c.record.actor - 1]?.disk.held ?? []) : [];
  const messages = [...held.flatMap((h) => h.sends.map((o) => o.message)), ...c.record.sent.map((f) => f.message)];
  return messages.reverse().find((m): m is PromiseMessage => m.type === 'Promise');
}
