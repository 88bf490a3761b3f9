// Describes elections, a new leader's first proposals, and leadership transfers (rules E1–E9, D1, L1–L7, H1–H3).
import { formatWordList, nodeName, pluralize, formatAddress, byVocabulary, phrase, type Slot } from '../../../base/index.ts';
import {
  actorSentence,
  firstCommandName,
  formatEntryPhrase,
  formatNodeNames,
  formatSlotRanges,
  makeSentence,
  type EventDescriptionPart,
} from '../../../core/narration/narration-helpers.ts';
import { localTime, repliesBeforeSync } from '../../../core/sim/index.ts';
import { formatBallot, formatShortEntry } from '../../../consensus/index.ts';
import type { CandidacyReason, PaxosDecisionOfKind, TransferRejectionReason } from '../algorithm/effects.ts';
import { hasDecision, isOwnVoteCounted, type DecisionsOfKind, type NoteDescribers, type PaxosEventContext } from './narration.ts';
import { describeDurability } from '../../../core/narration/durability.ts';

export const ELECTION_DESCRIBERS = {
  /** Describes pre-vote requests and replies (rule E5). */
  'pre-vote'([n], c) {
    if (hasDecision(c, 'candidate')) return null; // The pre-vote succeeded, so the resulting candidacy is described instead.
    const base = { rules: ['E5'], topics: ['election', 'phase1'] } as const;
    const ballot = formatBallot(n.ballot);
    switch (n.stage) {
      case 'asked': {
        const predicate = `starts a pre-vote, because ${candidacyReason(n.why!, c)}. It asks the other nodes whether they would promise ${phrase('ballot')} ${ballot}.`;
        return actorSentence(predicate, { ...base, weight: 64, interest: 'notable' });
      }
      case 'granted': {
        const predicate = `grants ${formatAddress(n.node)} a pre-vote for ${phrase('ballot')} ${ballot}. A pre-vote is not a promise.`;
        return actorSentence(predicate, { ...base, weight: 51 });
      }
      case 'refused':
        return actorSentence(`denies ${formatAddress(n.node)} a pre-vote, because ${preVoteDenialReason(c)}.`, {
          ...base,
          weight: 51,
        });
      case 'counted': {
        const predicate = `receives ${formatAddress(n.node)}’s pre-vote reply (${n.granted === true ? 'yes' : 'no'}). It has ${n.count} of the ${n.needed} pre-votes that it needs.`;
        return actorSentence(predicate, { ...base, weight: 50 });
      }
    }
  },

  /** Describes rounds of ballot leader election (rules E7, E8). */
  ble(notes, c) {
    if (hasDecision(c, 'candidate')) return null; // The resulting election is described in its own sentence instead.
    return notes.map((n) => {
      const ballot = formatBallot(n.ballot);
      const [rule, clause] = (
        {
          connected: ['E7', 'is quorum-connected again, because a quorum has answered its probes'],
          disconnected: [
            'E7',
            'is not quorum-connected, because too few nodes have answered its probes. It reports this in its probe replies',
          ],
          raised: [
            'E8',
            `raises its ${phrase('ballot')} to ${ballot}, because no quorum-connected node replied with the previously elected ${phrase('ballot')}`,
          ],
          elected: ['E8', `elects ${phrase('ballot')} ${ballot}, the highest among the quorum-connected nodes that it can reach`],
        } as const
      )[n.stage];
      return actorSentence(`${clause}.`, { weight: 60, note: n, rules: [rule], topics: ['election'], interest: 'notable' });
    });
  },

  candidate([n], c) {
    if (hasDecision(c, 'lead')) return null; // The node leads immediately because Phase 1 is disabled.
    const after = hasDecision(c, 'chosen'); // Rule E4: in Basic Paxos mode, the next election starts after each command is chosen.
    const rules = {
      timeout: ['E1'],
      retry: ['E2'],
      request: [c.world.config.election === 'basic' ? 'E4' : 'E3'],
      asked: ['E1'],
      transfer: ['H2'],
      elected: ['E8'],
    }[n.why];
    const prepares = c.record.held > 0 ? ' It will send Prepare after the fsync of its own promise.' : '';
    const where = n.firstSlot === 1 ? 'all slots' : `slot ${n.firstSlot} and later, since earlier slots are chosen`;
    const predicate = `starts an election with ${phrase('ballot')} ${formatBallot(n.ballot)}, because ${candidacyReason(n.why, c)}. Phase 1 covers ${where}.${prepares}`;
    return actorSentence(predicate, {
      weight: after ? 9 : 75,
      rules: [...rules, 'D1'],
      topics: ['election', 'phase1'],
      interest: 'landmark',
    });
  },

  promised([n], c) {
    if (hasDecision(c, 'lead')) return null;
    // Rule M4: a promise that arrives after the quorum is still recorded.
    const tally =
      n.count > n.needed
        ? `It is already the leader, and records any reported ${phrase('votes:short')}`
        : `It has ${n.count} of the ${n.needed} promises that it needs`;
    const ballot = formatBallot(n.ballot);
    const metadata = { weight: 50, topics: ['phase1'] } as const;
    if (n.by !== c.record.actor)
      return actorSentence(`receives ${nodeName(n.by)}’s Promise for ${phrase('ballot')} ${ballot}. ${tally}.`, {
        ...metadata,
        rules: ['L1'],
      });
    const { config } = c.world;
    const skipsSync =
      repliesBeforeSync(config) || config.switches.some((name) => name === 'promise-before-sync' || name === 'reuse-ballot');
    const rest = `own promise for ${phrase('ballot')} ${ballot} is now ${skipsSync ? 'acknowledged' : describeDurability(c)}. ${tally}.`;
    return makeSentence((s) => `${s.own} ${rest}`, { ...metadata, rules: ['D1', 'L1'] });
  },

  lead([n]) {
    const ballot = formatBallot(n.ballot);
    const predicate =
      n.quorum.length === 0
        ? `becomes the leader ${phrase('of ballot')} ${ballot} without any promises, because Phase 1 is disabled.`
        : `becomes the leader ${phrase('of ballot')} ${ballot}, ${byVocabulary('with', 'after')} promises from a quorum (${formatNodeNames(n.quorum)}).`;
    return actorSentence(predicate, { weight: 80, rules: ['L1'], topics: ['election', 'phase1'], interest: 'landmark' });
  },

  'step-down'([n]) {
    const leader = n.was === 'leader';
    const why = {
      'higher-ballot': `it has seen a higher ${phrase('ballot')} (${formatBallot(n.seen)})`,
      overtaken: 'another leader has chosen an entry that it did not propose or learn of in Phase 1',
      'no-quorum': 'no quorum has responded for two election timeouts',
      'cannot-learn': 'it lacks the chosen entries of a checkpoint, and cannot get them as the leader',
      transfer: 'its successor is ready',
    }[n.why];
    const predicate = `${leader ? `steps down as the ${byVocabulary('leader of', 'leader with')}` : 'abandons its election with'} ${phrase('ballot')} ${formatBallot(n.ballot)}, because ${why}.`;
    return actorSentence(predicate, {
      weight: leader ? 74 : 61,
      rules: [{ 'higher-ballot': 'L7', overtaken: 'L7', 'no-quorum': 'E6', 'cannot-learn': 'L2', transfer: 'H2' }[n.why]],
      topics: ['election'],
      interest: leader ? 'landmark' : 'notable',
    });
  },

  abdicate([n]) {
    const predicate = `gives up ${phrase('ballot')} ${formatBallot(n.ballot)}, because Basic Paxos has no stable leader.`;
    return actorSentence(predicate, { weight: 10, rules: ['E4'], topics: ['election'] });
  },

  'lose-leader'([n], c) {
    const then = c.world.config.election === 'lazy' ? ' In lazy mode, the next request starts an election.' : '';
    const predicate = `has not heard from ${nodeName(n.leader)} within its election timeout, and no longer considers it the leader.${then}`;
    return actorSentence(predicate, {
      weight: 55,
      rules: [c.world.config.election === 'ble' ? 'E8' : 'E3'],
      topics: ['election'],
      interest: 'notable',
    });
  },

  'back-off'([n], c) {
    const timedOut = !hasDecision(c, 'step-down');
    const ble = c.world.config.election === 'ble';
    const noQuorum = timedOut ? 'times out without a quorum and ' : '';
    const attempts = `${pluralize(n.attempts, 'failed attempt')}${n.attempts === 1 ? '' : ' in a row'}`;
    const predicate = `${noQuorum}backs off for ${ble ? 'a few probe rounds' : 'a random time'} before its next election (${attempts}).`;
    return actorSentence(predicate, {
      weight: 15,
      rules: [ble ? 'E9' : 'E2'],
      topics: ['election'],
      interest: timedOut ? 'notable' : 'routine',
    });
  },

  /** Rules L3, L4: returns one sentence each for no-op, adopted and new proposals. */
  propose(notes, c) {
    const describers = {
      filled: describeNoopProposals,
      discarded: describeDiscardedChanges,
      adopted: describeAdoptedProposals,
      new: describeNewProposals,
      window: describeWindowNoops,
    };
    return Object.entries(describers).flatMap(([why, describe]) => {
      const matching = notes.filter((n) => proposalKind(n) === why);
      return matching.length === 0 ? [] : [{ ...describe(matching, c), note: matching[0]! }];
    });
  },

  thrifty([n]) {
    const predicate = `will send Accept only to the fastest quorum (${formatNodeNames(n.quorum)}).`;
    return actorSentence(predicate, { weight: 42, rules: ['F4'], topics: ['phase2'], interest: 'notable' });
  },
} satisfies Partial<NoteDescribers>;

function preVoteDenialReason(c: PaxosEventContext): string {
  const sim = c.world.node(c.record.actor);
  const { node } = sim;
  if (node.role === 'leader') return 'it is the leader';
  const heardFromLeader = node.heardAt !== null && localTime(sim.clock, c.world.now) - node.heardAt < node.settings.electionTimeoutMicros;
  if (!heardFromLeader) return 'it has granted a lease that has not expired';
  return node.leader === 0
    ? `it has just promised another node’s ${phrase('ballot')}`
    : `it has recently heard from the leader, ${formatAddress(node.leader)}`;
}

function candidacyReason(why: CandidacyReason, c: PaxosEventContext): string {
  return {
    timeout: 'it has not heard from a leader within its election timeout',
    retry: 'its backoff after a failed election has ended',
    request:
      c.world.config.election === 'basic' ? 'Basic Paxos runs Phase 1 for every command' : 'it has a pending request and knows no leader',
    transfer: 'the leader has stepped down and asked it to take over',
    elected: `it has the highest ${phrase('ballot')} among the quorum-connected nodes that it can reach`,
    asked: 'the election was requested manually',
  }[why];
}

function proposalKind({ why, from, entry }: PaxosDecisionOfKind<'propose'>): string {
  if (why === 'filled' && from !== undefined) return 'discarded';
  return why === 'new' && entry.type === 'noop' ? 'window' : why;
}

function describeWindowNoops(notes: readonly PaxosDecisionOfKind<'propose'>[]): EventDescriptionPart {
  const slots = notes.map((n) => n.slot);
  const predicate = `proposes ${slots.length === 1 ? 'a no-op' : 'no-ops'} in ${formatSlotRanges(slots)}, so that the membership change takes effect without further commands.`;
  return actorSentence(predicate, {
    weight: 37,
    rules: ['M3'],
    topics: ['membership', 'phase2'],
    interest: 'notable',
    slot: slots[0]!,
  });
}

// Only engine 5 discards a reported change.
function describeDiscardedChanges(notes: readonly PaxosDecisionOfKind<'propose'>[]): EventDescriptionPart {
  const slots = notes.map((n) => n.slot);
  const predicate = `proposes a no-op in ${formatSlotRanges(slots)} instead of the reported stop-the-world change. A higher ${phrase('ballot:attempt')} has since used later slots under the old members, so that change was never chosen.`;
  return actorSentence(predicate, {
    weight: 90,
    rules: ['M2', 'L3'],
    topics: ['membership'],
    interest: 'landmark',
    slot: slots[0]!,
  });
}

function describeNoopProposals(notes: readonly PaxosDecisionOfKind<'propose'>[], c: PaxosEventContext): EventDescriptionPart {
  const slots = notes.map((n) => n.slot);
  const ballot = formatBallot(notes[0]!.ballot);
  const own = c.world.config.switches.includes('own-value');
  const noops = slots.length === 1 ? 'a no-op' : 'no-ops';
  const predicate = own
    ? `proposes ${noops} in ${formatSlotRanges(slots)} (${phrase('ballot')} ${ballot}) regardless of any reported ${phrase('votes:short')}, because the rule to adopt them is disabled.`
    : `proposes ${noops} in ${formatSlotRanges(slots)} (${phrase('ballot')} ${ballot}), because no promise reported ${phrase('a vote')} there.`;
  return actorSentence(predicate, { weight: 70, rules: ['L3'], topics: ['phase2'], interest: 'landmark', slot: slots[0]! });
}

function describeAdoptedProposals(notes: readonly PaxosDecisionOfKind<'propose'>[], c: PaxosEventContext): EventDescriptionPart {
  const first = notes[0]!;
  const bySlot = (n: PaxosDecisionOfKind<'propose'>): string => `${formatEntryPhrase(n.entry)} in slot ${n.slot}`;
  const what =
    notes.length <= 3 ? formatWordList(notes.map(bySlot)) : `the reported values in ${formatSlotRanges(notes.map((n) => n.slot))}`;
  const learning = c.record.happening.kind === 'timer';
  const anyVote = c.world.config.switches.includes('adopt-any-vote');
  const predicate = `adopts ${what}, ${anyVote ? `without comparing the ${phrase('ballots')} of the reported ${phrase('votes:short')}, because that rule is disabled` : `because ${describeHighestBallot(notes)}`}.`;
  return actorSentence(predicate, {
    weight: 68,
    rules: learning ? ['L2', 'L3'] : ['L3'],
    topics: ['phase2'],
    interest: 'landmark',
    slot: first.slot,
    command: firstCommandName(first.entry),
  });
}

// Example: "that vote has the highest reported ballot (2.n1, from n2 and n4)". If the slots differ, only the ballots are listed.
function describeHighestBallot(notes: readonly PaxosDecisionOfKind<'propose'>[]): string {
  const of = (n: PaxosDecisionOfKind<'propose'>): string => `${formatBallot(n.from!)}, from ${formatNodeNames(n.reporters!)}`;
  const all = new Set(notes.map(of));
  const ballots = [...new Set(notes.map((n) => formatBallot(n.from!)))];
  const detail = all.size === 1 ? of(notes[0]!) : formatWordList(ballots, 4);
  return `${notes.length === 1 ? `that ${phrase('vote:short')} has the highest reported ${phrase('ballot')}` : `each has the highest ${phrase('ballot')} reported for its slot`} (${detail})`;
}

function describeNewProposals(notes: readonly PaxosDecisionOfKind<'propose'>[], c: PaxosEventContext): EventDescriptionPart {
  const first = notes[0]!;
  const slots = notes.map((n) => n.slot);
  const what =
    notes.length <= 3
      ? formatWordList(notes.map((n) => `${formatShortEntry(n.entry)} in slot ${n.slot}`))
      : `${pluralize(notes.length, 'command')} in ${formatSlotRanges(slots)}`;
  const early = c.record.sent.some((f) => f.message.type === 'Reply') && !hasDecision(c, 'apply');
  const predicate =
    `proposes ${what} (${phrase('ballot')} ${formatBallot(first.ballot)}). ${describeOwnVote(slots, c)}` +
    (early
      ? ` It replies to the client before any other node has ${byVocabulary('voted', 'accepted the entry')}, because the rule to wait for a quorum is disabled.`
      : '');
  return actorSentence(predicate, {
    weight: hasDecision(c, 'chosen') ? 39 : 57,
    rules: ['L4', 'D3'],
    topics: ['phase2'],
    slot: first.slot,
    command: firstCommandName(first.entry),
  });
}

function describeOwnVote(slots: readonly Slot[], c: PaxosEventContext): string {
  if (!slots.some((s) => isOwnVoteCounted(c, s)))
    return `Its own ${phrase('vote:counted')} does not count, because it is not a member for that slot.`;
  return c.world.config.switches.includes('vote-before-sync')
    ? `It counts its own ${phrase('vote:counted')} before the fsync, because the rule to wait is disabled.`
    : `Its own ${phrase('vote:counted')} counts after the fsync.`;
}

const rejectionReasons = (to: string): Readonly<Record<TransferRejectionReason, string>> => ({
  'no-leader': 'there is no stable leader',
  leads: `${to} is already the leader`,
  'no-member': `${to} is not a member or is about to be removed`,
  witness: `${to} is a witness and has no state`,
  membership: 'a membership change is in progress',
  'no-quorum': `too few nodes respond to elect ${to}`,
  'too-slow': `${to} did not catch up in time, too few nodes responded, or slots are still open`,
});

export const describeLeaderTransfer = (notes: DecisionsOfKind<'transfer'>): EventDescriptionPart[] =>
  notes.map((n) => {
    const to = formatAddress(n.to);
    const why = n.why === undefined ? '' : rejectionReasons(to)[n.why];
    const clause = {
      asked: `is asked to transfer leadership to ${to}. It first checks that ${to} is reachable and has caught up`,
      preferred: `starts to transfer leadership to ${to}, the preferred leader`,
      refused: `does not transfer leadership to ${to}, because ${why}`,
      draining: `stops proposing new commands. ${to} will take over when the open slots are chosen`,
      sent: `tells ${to} to take over`,
      'given-up': `aborts the transfer to ${to} and remains the leader, because ${why}`,
    }[n.stage];
    return actorSentence(`${clause}.`, {
      weight: 73,
      note: n,
      rules: [n.stage === 'sent' ? 'H2' : n.stage === 'preferred' ? 'H3' : 'H1'],
      topics: ['election'],
      interest: n.stage === 'sent' ? 'landmark' : 'notable',
    });
  });
