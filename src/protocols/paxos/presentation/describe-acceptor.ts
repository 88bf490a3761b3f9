// Describes acceptor events: promises, votes and rejections (rules A1–A5, D2–D4).
import { nodeName, pluralize, formatPossessive, phrase, byVocabulary } from '../../../base/index.ts';
import { formatBallot, sameBallot } from '../../../consensus/index.ts';
import type { PromiseMessage } from '../algorithm/messages.ts';
import {
  actorSentence,
  eventFilterForMessageType,
  firstCommandName,
  formatEntryPhrase,
  formatSlotRanges,
} from '../../../core/narration/narration-helpers.ts';
import type { PaxosDecisionOfKind } from '../algorithm/effects.ts';
import { type PaxosEventContext, type NoteDescribers, hasDecision, actingNode, isActingNodeLeader } from './narration.ts';

export const ACCEPTOR_DESCRIBERS = {
  /** Describes a promise (rules A1, A2, D2). A candidate's own promise is described with its candidacy. */
  promise([n], c) {
    if (hasDecision(c, 'candidate')) return null;
    const ballot = formatBallot(n.ballot);
    const reported = findOutgoingPromise(c)?.votes ?? [];
    const why = n.previous.round === 0 ? 'its first promise' : `which is higher than its last promise (${formatBallot(n.previous)})`;
    const predicate = sameBallot(n.ballot, n.previous)
      ? `repeats its promise for ${phrase('ballot')} ${ballot}.`
      : `promises ${phrase('ballot')} ${ballot}, ${why}. ${describeReportedVotes(n.votes, reported, c)}`;
    return actorSentence(predicate + describeSyncWait(c, 'Promise'), {
      weight: 60,
      rules: ['A1', 'A2', 'D2'],
      topics: ['phase1'],
      interest: 'notable',
    });
  },

  /** Describes a vote (rules A3, D3). A leader's own vote is described with its proposal. */
  vote(notes, c) {
    const n = notes[0];
    if (hasDecision(c, 'propose')) return null;
    if (n.isTruncated) {
      const predicate = `stores nothing for slot ${n.slot}, because the slot is already chosen and its checkpoint covers it.`;
      return actorSentence(predicate + describeSyncWait(c, 'Accepted'), { weight: 60, rules: ['A6'], topics: ['phase2'], slot: n.slot });
    }
    const proposal = `${formatEntryPhrase(n.entry)} in slot ${n.slot} (${phrase('ballot')} ${formatBallot(n.ballot)})`;
    const predicate = n.again
      ? `already has ${byVocabulary('a vote for', 'the accepted value')} ${proposal}.`
      : `${phrase('votes for')} ${proposal} and writes the ${phrase('vote:short')} to its log.`;
    return actorSentence(predicate + describeSyncWait(c, 'Accepted'), {
      weight: 60,
      rules: ['A3', 'D3'],
      topics: ['phase2', 'disk'],
      slot: n.slot,
      command: firstCommandName(n.entry),
    });
  },

  /** Describes a rejection under A1, A3 or A5. It does not wait for a sync (rule D4). */
  refuse([n], c) {
    const rule = n.what === 'Prepare' ? 'A1' : n.what === 'Accept' ? 'A3' : 'A5';
    const h = c.record.happening;
    const whose = h.kind === 'deliver' ? `${formatPossessive(h.flight.from)} ${n.what}` : `the ${n.what}`;
    const where = n.slot === undefined ? '' : ` for slot ${n.slot}`;
    const higher = n.what === 'Heartbeat' ? `a ${phrase('ballot')} that it has promised or followed` : 'its last promise';
    const predicate = `rejects ${whose}${where}, because ${phrase('ballot')} ${formatBallot(n.ballot)} is lower than ${higher} (${formatBallot(n.promised)}).`;
    return actorSentence(predicate, {
      weight: 62,
      rules: [rule, 'D4'],
      topics: [eventFilterForMessageType(n.what)],
      interest: 'notable',
      ...(n.slot === undefined ? {} : { slot: n.slot }),
    });
  },

  follow([n]) {
    const predicate = `now follows ${nodeName(n.leader)}, the leader ${phrase('of ballot')} ${formatBallot(n.ballot)}.`;
    return actorSentence(predicate, { weight: 20, rules: ['A5'], topics: ['election'] });
  },

  ignore([n], c) {
    const h = c.record.happening;
    const what =
      h.kind === 'deliver' ? `${h.flight.from === h.flight.to ? 'its own' : formatPossessive(h.flight.from)} ${n.what}` : `the ${n.what}`;
    const damaged = n.why === 'damaged';
    const hasLearned = n.what === 'CatchUpReply' && n.why === 'repeated' && hasDecision(c, 'chosen');
    const predicate = hasLearned
      ? 'cannot advance its commit index, because it still lacks an earlier slot.'
      : `ignores ${what}, because ${ignoreReason(n, c)}.`;
    return actorSentence(predicate, {
      weight: 30,
      rules: damaged ? ['D7', 'D8'] : n.why === 'removed' ? ['A4'] : n.why === 'witness' ? ['W3'] : n.why === 'old-members' ? ['M1'] : [],
      topics: [eventFilterForMessageType(n.what)],
    });
  },
} satisfies Partial<NoteDescribers>;

function describeReportedVotes(count: number, votes: PromiseMessage['votes'], c: PaxosEventContext): string {
  const h = c.record.happening;
  const from =
    h.kind === 'deliver' && h.flight.message.type === 'Prepare' && h.flight.message.firstSlot > 1
      ? ` from slot ${h.flight.message.firstSlot} on`
      : '';
  if (count === 0) return `It has no ${phrase('votes')} to report${from}.`;
  if (votes.length === 0) return `It reports ${pluralize(count, phrase('vote'))}.`;
  return `It reports its ${count === 1 ? phrase('vote') : phrase('votes')} in ${formatSlotRanges(votes.map((v) => v.slot))}.`;
}

function ignoreReason(n: PaxosDecisionOfKind<'ignore'>, c: PaxosEventContext): string {
  switch (n.why) {
    case 'old-members':
      return `it has already ${phrase('voted')} in that slot under a newer configuration`;
    case 'damaged':
      return 'a node with a lost or corrupted disk must not participate';
    case 'witness':
      return 'its log lacks the chosen entries of those slots, and a witness has no state to send instead';
    case 'not-leading':
      return `it is not the leader ${byVocabulary('of that ballot', 'with that proposal number')}`;
    case 'proposing':
      return 'it has open proposals in slots that the checkpoint covers, and the checkpoint does not show whether they were chosen';
    case 'repeated':
      if (n.what === 'CatchUpRequest') return 'it has just sent that node a checkpoint';
      return n.what === 'CatchUpReply'
        ? 'the reply does not advance its commit index'
        : n.what === 'Accepted'
          ? repeatedVote(c)
          : 'it has already counted that promise';
    case 'removed':
      return 'the sender is no longer a member. It replies with the current membership';
    case 'directed':
    case 'stale':
      if (n.what === 'InstallCheckpoint') return 'it has already applied those slots';
      if (n.what === 'LeaseGrant') return 'the grant is outdated or does not extend its lease';
      if (n.what === 'Promise' && isActingNodeLeader(c)) return 'it is already the leader';
      return n.what === 'CatchUpRequest' ? 'it does not have the requested entries' : staleReason(c);
  }
}

function repeatedVote(c: PaxosEventContext): string {
  const h = c.record.happening;
  const slot = h.kind === 'deliver' && h.flight.message.type === 'Accepted' ? h.flight.message.slot : 0;
  const chosen = actingNode(c)?.log.chosen(slot) !== undefined;
  return chosen ? `slot ${slot} is already chosen` : `it has already counted that ${phrase('vote:counted')}`;
}

function staleReason(c: PaxosEventContext): string {
  const h = c.record.happening;
  const m = h.kind === 'deliver' ? h.flight.message : null;
  const ballot = m === null ? null : m.type === 'Reject' ? m.refused : 'ballot' in m ? m.ballot : null;
  return ballot === null ? 'the message is outdated' : `the message (${phrase('ballot')} ${formatBallot(ballot)}) is no longer relevant`;
}

// Describes whether the reply waits for a disk sync or was sent at once (nothing to sync, or the sync rule is disabled).
export function describeSyncWait(c: PaxosEventContext, type: 'Promise' | 'Accepted'): string {
  if (c.record.held > 0) return ` It will send ${type} after the fsync.`;
  if (!c.record.sent.some((f) => f.message.type === type)) return '';
  return c.record.written.length > 0
    ? ` It sends ${type} before the fsync, because the rule to wait is disabled.`
    : ` It sends ${type} immediately, because it has nothing new to write.`;
}

/** Returns the Promise that the event sent or held for a sync. */
function findOutgoingPromise(c: PaxosEventContext): PromiseMessage | undefined {
  const held = c.record.held > 0 ? (c.world.nodes[c.record.actor - 1]?.disk.held ?? []) : [];
  const messages = [...held.flatMap((h) => h.sends.map((o) => o.message)), ...c.record.sent.map((f) => f.message)];
  return messages.reverse().find((m): m is PromiseMessage => m.type === 'Promise');
}
