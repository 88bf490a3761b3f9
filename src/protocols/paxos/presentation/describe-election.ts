// Describes elections and a new leader's first proposals (rules E1–E9, D1, L1–L7).
import { formatWordList, pluralize } from '../../../base/format.ts';
import { type Slot, formatAddress } from '../../../base/units.ts';
import { formatBallot } from '../../common/ballot.ts';
import { formatShortEntry } from '../../common/entry.ts';
import { type DecisionsOfKind, isOwnVoteCounted, type PaxosEventContext, hasDecision } from './narration.ts';
import {
  firstCommandName,
  formatEntryPhrase,
  formatNodeNames,
  formatSlotRanges,
  type EventDescriptionPart,
} from '../../../core/narration/narration-helpers.ts';
import { localTime } from '../../../core/sim/clock.ts';
import type { PaxosDecisionOfKind, CandidacyReason } from '../algorithm/effects.ts';

/** Describes pre-vote requests and replies (rule E5). */
export function describePreVote([n]: DecisionsOfKind<'pre-vote'>, c: PaxosEventContext): EventDescriptionPart | null {
  if (hasDecision(c, 'candidate')) return null; // The pre-vote succeeded, so the resulting candidacy is described instead.
  const base = { rules: ['E5'], topics: ['election', 'phase1'], interest: 'routine' } as const;
  const ballot = formatBallot(n.ballot);
  switch (n.stage) {
    case 'asked':
      return {
        ...base,
        weight: 64,
        text: (s) => `${s.start} asks the others whether they would promise ${ballot}: ${candidacyReason(n.why!, c)}.`,
        interest: 'notable',
      };
    case 'granted':
      return {
        ...base,
        weight: 51,
        text: (s) => `${s.start} would promise ${formatAddress(n.node)} the ballot ${ballot}, and says so. It promises nothing yet.`,
      };
    case 'refused':
      return {
        ...base,
        weight: 51,
        text: (s) => `${s.start} would not promise ${formatAddress(n.node)} a ballot now: ${preVoteDenialReason(c)}.`,
      };
    case 'counted':
      return {
        ...base,
        weight: 50,
        text: (s) =>
          `${s.start} counts ${formatAddress(n.node)}’s ${n.granted === true ? 'yes' : 'no'}: ${n.count} of the ${n.needed} pre-votes that it needs.`,
      };
  }
}

function preVoteDenialReason(c: PaxosEventContext): string {
  const sim = c.world.node(c.record.actor);
  const { node } = sim;
  if (node.role === 'leader') return 'it leads';
  const heardFromLeader = node.heardAt !== null && localTime(sim.clock, c.world.now) - node.heardAt < node.settings.electionTimeoutMicros;
  if (!heardFromLeader) return 'it has granted a lease that still lasts';
  return node.leader === 0 ? 'it has just promised another node’s ballot' : `it hears ${formatAddress(node.leader)}, which leads`;
}

/** Describes rounds of ballot leader election (rules E7, E8). */
export function describeBallotElection(notes: DecisionsOfKind<'ble'>, c: PaxosEventContext): EventDescriptionPart[] | null {
  if (hasDecision(c, 'candidate')) return null; // The resulting election is described in its own sentence instead.
  return notes.map((n) => {
    const ballot = formatBallot(n.ballot);
    const [rule, phrase] = (
      {
        connected: ['E7', 'is quorum-connected again: a quorum has answered its probes'],
        disconnected: ['E7', 'is not quorum-connected: too few nodes have answered its probes. Its replies will say so'],
        raised: ['E8', `raises its ballot to ${ballot}: no quorum-connected node has replied with the ballot that it had elected`],
        elected: ['E8', `elects ${ballot}: the highest ballot of the quorum-connected nodes that it hears`],
      } as const
    )[n.stage];
    return { weight: 60, note: n, text: (s) => `${s.start} ${phrase}.`, rules: [rule], topics: ['election'], interest: 'notable' };
  });
}

export function describeCandidacy([n]: DecisionsOfKind<'candidate'>, c: PaxosEventContext): EventDescriptionPart | null {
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
  const prepares = c.record.held > 0 ? ' Its Prepare waits until its own promise is synced.' : '';
  const where = n.firstSlot === 1 ? 'in every slot' : `from slot ${n.firstSlot} on: the slots below are chosen`;
  return {
    weight: after ? 9 : 75,
    text: (s) =>
      `${s.start} starts an election with ${formatBallot(n.ballot)}: ${candidacyReason(n.why, c)}. It will ask what the others have voted for ${where}.${prepares}`,
    rules: [...rules, 'D1'],
    topics: ['election', 'phase1'],
    interest: 'landmark',
  };
}

function candidacyReason(why: CandidacyReason, c: PaxosEventContext): string {
  return {
    timeout: 'it has heard no leader for a whole time-out',
    retry: 'its wait after the last, failed attempt is over',
    request:
      c.world.config.election === 'basic' ? 'in Basic mode every command runs Phase 1 first' : 'a request waits, and it knows no leader',
    transfer: 'the leader has stepped down and told it to take over',
    elected: 'it has the highest ballot of the quorum-connected nodes that it hears',
    asked: 'it was asked to by hand',
  }[why];
}

export function describePromiseCounted([n]: DecisionsOfKind<'promised'>, c: PaxosEventContext): EventDescriptionPart | null {
  if (hasDecision(c, 'lead')) return null;
  const own = n.by === c.record.actor;
  // Rule M4: a promise that arrives after the quorum is still recorded.
  const tally = n.count > n.needed ? 'it leads already, and keeps what is reported' : `${n.count} of the ${n.needed} that it needs`;
  return {
    weight: 50,
    text: (s) =>
      own
        ? `${s.own} own promise of ${formatBallot(n.ballot)} is synced: it counts, ${tally}.`
        : `${s.start} counts n${n.by}’s promise of ${formatBallot(n.ballot)}: ${tally}.`,
    rules: own ? ['D1', 'L1'] : ['L1'],
    topics: ['phase1'],
    interest: 'routine',
  };
}

export function describeLeaderElected([n]: DecisionsOfKind<'lead'>): EventDescriptionPart {
  const ballot = formatBallot(n.ballot);
  return {
    weight: 80,
    text: (s) =>
      n.quorum.length === 0
        ? `${s.start} leads ${ballot} without any promise: that rule is switched off.`
        : `${s.start} leads ${ballot}: ${formatNodeNames(n.quorum)} promised it, a quorum.`,
    rules: ['L1'],
    topics: ['election', 'phase1'],
    interest: 'landmark',
  };
}

export function describeStepDown([n]: DecisionsOfKind<'step-down'>): EventDescriptionPart {
  const leader = n.was === 'leader';
  const why = {
    'higher-ballot': `it has met the higher ballot ${formatBallot(n.seen)}`,
    overtaken: 'an entry is chosen that it neither proposes nor knew of when it came to lead',
    'no-quorum': 'no quorum has answered it for two time-outs',
    transfer: 'its successor is ready',
  }[n.why];
  return {
    weight: leader ? 74 : 61,
    text: (s) =>
      leader ? `${s.start} stops leading ${formatBallot(n.ballot)}: ${why}.` : `${s.start} gives up ${formatBallot(n.ballot)}: ${why}.`,
    rules: [n.why === 'no-quorum' ? 'E6' : n.why === 'transfer' ? 'H2' : 'L7'],
    topics: ['election'],
    interest: leader ? 'landmark' : 'notable',
  };
}

export function describeBasicPaxosStepDown([n]: DecisionsOfKind<'abdicate'>): EventDescriptionPart {
  return {
    weight: 10,
    text: (s) => `${s.start} gives up ${formatBallot(n.ballot)}: in Basic mode nobody stays leader.`,
    rules: ['E4'],
    topics: ['election'],
    interest: 'routine',
  };
}

export function describeLeaderLost([n]: DecisionsOfKind<'lose-leader'>, c: PaxosEventContext): EventDescriptionPart {
  const then = c.world.config.election === 'lazy' ? ' In this mode the next request starts an election.' : '';
  return {
    weight: 55,
    text: (s) => `${s.start} has heard nothing from n${n.leader} for a whole time-out, and knows no leader now.${then}`,
    rules: [c.world.config.election === 'ble' ? 'E8' : 'E3'],
    topics: ['election'],
    interest: 'notable',
  };
}

export function describeBackoff([n]: DecisionsOfKind<'back-off'>, c: PaxosEventContext): EventDescriptionPart {
  const timedOut = !hasDecision(c, 'step-down');
  const ble = c.world.config.election === 'ble';
  const noQuorum = timedOut ? ' found no quorum in time and' : '';
  return {
    weight: 15,
    text: (s) =>
      `${s.start}${noQuorum} waits ${ble ? 'some rounds' : 'a random time'} before it starts another election: ${n.attempts === 1 ? 'one attempt has' : `${n.attempts} attempts in a row have`} failed.`,
    rules: [ble ? 'E9' : 'E2'],
    topics: ['election'],
    interest: timedOut ? 'notable' : 'routine',
  };
}

/** Rules L3, L4: returns one sentence each for no-op, adopted and new proposals. */
export function describeProposals(notes: DecisionsOfKind<'propose'>, c: PaxosEventContext): EventDescriptionPart[] {
  const describers = {
    filled: describeNoopProposals,
    discarded: describeDiscardedChanges,
    adopted: describeAdoptedProposals,
    new: describeNewProposals,
  };
  return Object.entries(describers).flatMap(([why, describe]) => {
    const matching = notes.filter((n) => (n.why === 'filled' && n.from !== undefined ? 'discarded' : n.why) === why);
    return matching.length === 0 ? [] : [{ ...describe(matching, c), note: matching[0]! }];
  });
}

function describeDiscardedChanges(notes: readonly PaxosDecisionOfKind<'propose'>[]): EventDescriptionPart {
  const slots = notes.map((n) => n.slot);
  return {
    weight: 90,
    text: (s) =>
      `${s.start} proposes a no-op in ${formatSlotRanges(slots)} instead of the reported stop-the-world change. A higher ballot has since used later slots under the old members, so that change was never chosen.`,
    rules: ['M2', 'L3'],
    topics: ['membership'],
    interest: 'landmark',
    slot: slots[0]!,
  };
}

function describeNoopProposals(notes: readonly PaxosDecisionOfKind<'propose'>[], c: PaxosEventContext): EventDescriptionPart {
  const slots = notes.map((n) => n.slot);
  const ballot = formatBallot(notes[0]!.ballot);
  const own = c.world.config.switches.includes('own-value');
  const where = `In ${formatSlotRanges(slots)} no promise reported a vote`;
  const noops = slots.length === 1 ? 'a no-op' : 'no-ops';
  return {
    weight: 70,
    text: (s) =>
      own
        ? `${s.start} proposes ${noops} in ${formatSlotRanges(slots)} under ${ballot}, whatever was reported: that rule is switched off.`
        : `${where}: ${s.inner} proposes ${noops} under ${ballot}.`,
    rules: ['L3'],
    topics: ['phase2'],
    interest: 'landmark',
    slot: slots[0]!,
  };
}

function describeAdoptedProposals(notes: readonly PaxosDecisionOfKind<'propose'>[], c: PaxosEventContext): EventDescriptionPart {
  const first = notes[0]!;
  const bySlot = (n: PaxosDecisionOfKind<'propose'>): string => `${formatEntryPhrase(n.entry)} in slot ${n.slot}`;
  const what = notes.length <= 3 ? formatWordList(notes.map(bySlot)) : `what was reported in ${formatSlotRanges(notes.map((n) => n.slot))}`;
  const learning = c.record.happening.kind === 'timer';
  return {
    weight: 68,
    text: (s) => `${s.start} adopts ${what}: ${describeHighestBallot(notes)}.`,
    rules: learning ? ['L2', 'L3'] : ['L3'],
    topics: ['phase2'],
    interest: 'landmark',
    slot: first.slot,
    command: firstCommandName(first.entry),
  };
}

// Example: "the highest ballot reported was 2.n1, by n2 and n4". If the slots differ, only the ballots are listed.
function describeHighestBallot(notes: readonly PaxosDecisionOfKind<'propose'>[]): string {
  const of = (n: PaxosDecisionOfKind<'propose'>): string => `${formatBallot(n.from!)}, by ${formatNodeNames(n.reporters!)}`;
  const all = new Set(notes.map(of));
  if (all.size === 1) return `the highest ballot reported was ${of(notes[0]!)}`;
  const ballots = [...new Set(notes.map((n) => formatBallot(n.from!)))];
  return ballots.length === 1
    ? `the highest ballot reported was ${ballots[0]!}`
    : `the highest ballots reported were ${formatWordList(ballots, 4)}`;
}

function describeNewProposals(notes: readonly PaxosDecisionOfKind<'propose'>[], c: PaxosEventContext): EventDescriptionPart {
  const first = notes[0]!;
  const slots = notes.map((n) => n.slot);
  const what =
    notes.length <= 3
      ? formatWordList(notes.map((n) => `${formatShortEntry(n.entry)} in slot ${n.slot}`))
      : `${pluralize(notes.length, 'command')} in ${formatSlotRanges(slots)}`;
  const early = c.record.sent.some((f) => f.message.type === 'Reply') && !hasDecision(c, 'apply');
  return {
    weight: hasDecision(c, 'chosen') ? 39 : 57,
    text: (s) =>
      `${s.start} proposes ${what} under ${formatBallot(first.ballot)}: ${notes.length === 1 ? 'the next free slot' : 'the next free slots'}. ${describeOwnVote(slots, c)}` +
      (early ? ' The client is told “done” at once, before anyone else has voted: that rule is switched off.' : ''),
    rules: ['L4', 'D3'],
    topics: ['phase2'],
    interest: 'routine',
    slot: first.slot,
    command: firstCommandName(first.entry),
  };
}

function describeOwnVote(slots: readonly Slot[], c: PaxosEventContext): string {
  if (!slots.some((s) => isOwnVoteCounted(c, s))) return 'Its own vote counts for nothing: it is no member there.';
  return c.world.config.switches.includes('vote-before-sync')
    ? 'Its own vote counts before it is synced: that rule is switched off.'
    : 'Its own vote counts once it is synced.';
}

export const describeThriftyQuorum = ([n]: DecisionsOfKind<'thrifty'>): EventDescriptionPart => ({
  weight: 42,
  text: (s) => `${s.start} will ask only the fastest quorum to vote: ${formatNodeNames(n.quorum)}.`,
  rules: ['F4'],
  topics: ['phase2'],
  interest: 'notable',
});
