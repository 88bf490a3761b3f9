// Steps of Phase 2 and of learning: proposals, gaps, waits for leases, and catch-up.
import type { NodeId, Slot } from '../../../base/index.ts';
import { isQuorum, makeTally, membersOf, slotsOf } from '../../../core/claims/parts.ts';
import { isUnsafeConfig } from '../../../core/sim/config/config.ts';
import {
  explainLearned,
  explainProposal,
  explainResend,
  findFollowedProposal,
  followOpenRound,
  isReallyChosen,
  sentRequests,
} from '../../../core/steps/consensus/proposal-steps.ts';
import { claimQuorumReplies } from '../../../core/steps/consensus/quorum-replies.ts';
import {
  claim,
  deliveredMessages,
  claimIdeaOnce,
  mayBeForgotten,
  sentMessages,
  toMessageRef,
  type Claims,
  type NoteOfKind,
  type StepContext,
} from '../../../core/steps/step-context.ts';
import {
  claimMessageIfLost,
  explainWait,
  findMissingReplies,
  listMessagesQueuedAt,
  tallyOpenRound,
} from '../../../core/steps/delays/waits.ts';
import { compareBallots, sameBallot, sameEntry, nodeBit, type Ballot } from '../../../consensus/index.ts';
import { claimPendingCommands, claimSkippedGap } from '../../../core/steps/faults/skipped-gap.ts';
import type { AnyInFlightMessage } from '../../../core/sim/events.ts';
import type { MultiPaxos } from '../simulation/multi-paxos.ts';
import { toSlotEntry } from './adoption-steps.ts';
import type { Topic } from '../../../core/steps/memory-keys.ts';
import { claimErased, explainReplaced } from '../../../core/steps/faults/erasure-steps.ts';
import { factsOf } from '../../../core/steps/commands/facts.ts';
import {
  claimAttempt,
  claimCheckpointAttempt,
  claimEntryAttempt,
  findLatestAttempt,
  isCheckpointPart,
} from '../../../core/steps/delays/attempts.ts';
import { runningLeaders } from '../../../core/steps/delays/connectivity.ts';
import { claimErasedCheckpoint } from '../../../core/steps/faults/checkpoint-steps.ts';

type Context = StepContext<MultiPaxos>;
type Note<K extends MultiPaxos['note']['kind']> = NoteOfKind<MultiPaxos, K>;

export function explainNewProposals(c: Context, proposals: readonly Note<'propose'>[]): Claims {
  const { config } = c.world;
  const claims = explainProposal(c, proposals[0]!.ballot, proposals.map(toSlotEntry), false);
  // A command that has waited for the election has not saved a Prepare.
  const isAtElection = c.record.notes.some(({ kind }) => kind === 'lead');
  const savesPrepare = !isAtElection && config.election !== 'basic' && !config.switches.includes('skip-phase-1');
  return claims.length === 1 ? [...claims, ...claimIdeaOnce(c, 'one-phase', savesPrepare)] : claims;
}

/** Explains the no-ops that bring a membership change into effect (rule M3). */
export function explainWindow(c: Context, proposals: readonly Note<'propose'>[]): Claims {
  const { from } = c.memory.configurations.at(-1)!;
  const slots = slotsOf(proposals);
  if (slots.at(-1)! >= from || !c.memory.takeTopic({ kind: 'window', node: c.record.actor, slot: from })) return [];
  return [claim(c, 'window', { leader: c.record.actor, slots, from, messages: sentRequests(c, proposals[0]!.ballot, slots) })];
}

export function explainQuorumChoices(c: Context, choices: readonly Note<'chosen'>[]): Claims[] {
  const steps = explainLearned(c, choices.at(-1)!.ballot, choices.map(toSlotEntry));
  const { happening, actor: leader } = c.record;
  if (happening.kind === 'timer' && happening.timer === 'lease') steps[0]?.splice(1, 0, claim(c, 'lease-expired', { leader }));
  const skipped = claimSkippedGap(c, leader);
  const isStalled = skipped.some((s) => s.kind === 'gap-skipped' && s.blocked.includes(choices.at(-1)!.slot));
  if (isStalled) return [...steps, [...skipped, ...claimPendingCommands(c)]];
  const gap = explainGap(c, choices.at(-1)!);
  const open = c.world.node(leader).node.commitIndex + 1;
  if (gap.length === 0 && open < choices.at(-1)!.slot) steps.at(-1)?.push(claim(c, 'blocked', { node: leader, open }));
  // The step of a gap says all that a step about this one slot would say.
  const isRepeated =
    gap.length > 0 && steps.length === 1 && steps[0]!.every((s) => (s.kind === 'learned' ? s.entries.length === 1 : s.isImplied === true));
  return isRepeated ? [gap] : [...steps, gap];
}

// Reordering causes brief gaps all the time. A gap gets a step only if the replies in flight do not close it.
function explainGap(c: Context, { slot: chosen, ballot, entry }: Note<'chosen'>): Claims {
  const leader = c.record.actor;
  const round = { node: leader, ballot, slot: c.world.node(leader).node.commitIndex + 1 };
  const tally = round.slot < chosen ? tallyOpenRound(c, round) : null;
  if (tally === null || isQuorum(tally)) return [];
  const missing = findMissingReplies(c, round, tally).map((f) => f.missing);
  const arriving = missing.flatMap((m) => (m.reason === 'in-flight' && m.message.to === leader ? [m.node] : []));
  if (isQuorum(makeTally(tally.electorates, (id) => tally.nodes.includes(id) || arriving.includes(id)))) return [];
  const isNotable =
    findFollowedProposal(c, ballot, round.slot) !== undefined || missing.some((m) => m.reason === 'lost' || m.reason === 'held');
  if (!isNotable || !c.memory.takeTopic({ kind: 'gap' })) return [];
  c.memory.expect({ kind: 'resend', slot: round.slot });
  followOpenRound(c, round);
  return [
    claim(c, 'gap', { leader, chosen, open: round.slot, isChosen: isReallyChosen(c, { slot: chosen, entry, ballot }) }),
    ...claimQuorumReplies(c, leader, ballot, [chosen]),
    ...explainWait(c, round, tally),
  ];
}

/**
 * Explains a proposal that has a quorum and waits for follower leases (rule Q4), unless their holders are about to reply.
 * The first such wait of a followed proposal always gets a step.
 */
export function explainLeaseWait(c: Context, ballot: Ballot, slot: Slot): Claims {
  const { id: leader, node } = c.world.node(c.record.actor);
  const proposal = node.leadership?.proposals.get(slot);
  const round = { node: leader, ballot, slot };
  const tally = proposal?.chosen === true ? tallyOpenRound(c, round) : null;
  if (proposal === undefined || tally === null) return [];
  const holders = [...node.holders.keys()].filter((id) => proposal.entry.type === 'configuration' || (proposal.votes & nodeBit(id)) === 0);
  const arriving = findMissingReplies(c, round, tally).flatMap(({ missing: m }) =>
    m.reason === 'in-flight' || m.reason === 'fsync' ? [m.node] : [],
  );
  const isBrief = holders.every((id) => arriving.includes(id)) && proposal.entry.type !== 'configuration';
  if (holders.length === 0) return [];
  const isFirst = findFollowedProposal(c, ballot, slot) !== undefined && c.memory.takeMilestone({ kind: 'first-lease-wait' });
  const isShown = isBrief ? isFirst : c.memory.takeTopic({ kind: 'lease-wait' });
  return isShown ? [claim(c, 'lease-wait', { leader, slot, holders })] : [];
}

export function explainAcceptResend(c: Context, { slots }: Note<'resend'>): Claims {
  const { ballot, leadership } = c.world.node(c.record.actor).node;
  const open = slots.filter((slot) => leadership?.proposals.get(slot)?.chosen === false);
  return open.length === 0 ? explainLeaseWait(c, ballot, slots[0]!) : explainResend(c, ballot, open);
}

export function explainCatchUpRequest(c: Context, { from, fromSlot: first, upTo: last }: Note<'ask'>): Claims {
  const node = c.record.actor;
  const reason = explainUnknownSlot(c, first);
  // On a lossy network the nodes catch up all the time, and one of them is enough of an example.
  const isRandom = reason.some((r) => r.kind === 'entry-missed' && r.why === 'loss');
  const topic: Topic = isRandom
    ? { kind: 'catch-up-after-loss' }
    : { kind: 'catch-up', node, reason: reason[0]?.kind ?? null, configurationCount: c.memory.configurations.length };
  // A vote in the current ballot needs no copy: the next commit index confirms it.
  const state = c.world.node(node).node;
  const vote = state.log.vote(first);
  if (first === last && vote !== undefined && sameBallot(vote.ballot, newestBallotOf(state))) return [];
  if (c.world.node(from).status === 'crashed' && !c.memory.takeTopic({ kind: 'futile-catch-up', node, slot: first })) return [];
  // The answer will be a checkpoint, which gets a step.
  const { floor } = c.world.node(from).node.log;
  const needsCheckpoint = floor >= first && c.memory.takeTopic({ kind: 'catch-up-by-checkpoint', node, slot: floor });
  if (!c.memory.takeTopic(topic) && !needsCheckpoint) return [];
  c.memory.expect({ kind: 'catch-up', node });
  const messages = sentMessages(c, (f) => f.message.type === 'CatchUpRequest');
  const told = deliveredMessages(c).flatMap((message) =>
    message.type === 'Members' || (message.type === 'Promise' && message.from === from) ? [claim(c, 'informed-by', { message })] : [],
  );
  const unchosen = findUnchosenSlot(c, first, last);
  const needsCause = told.length === 0 && (vote !== undefined || c.world.node(from).status === 'crashed');
  return [
    claim(c, 'catch-up-request', { node, from, first, last, ...(unchosen !== null && { unchosen }), messages }),
    ...(needsCause ? claimCommitHeard(c, from, first) : told),
    ...withLatestAttempt(c, reason, from, first),
  ];
}

const isAcceptFor = (node: NodeId, slot: Slot, { to, message }: AnyInFlightMessage): boolean =>
  to === node && message.type === 'Accept' && message.slot === slot;

/** `reason` says why the acting node lacks the slot. If it names a message, a later attempt to get the entry replaces that. */
function withLatestAttempt(c: Context, reason: Claims, peer: NodeId, slot: Slot): Claims {
  const node = c.record.actor;
  const restart = c.memory.restarts.get(node) ?? -1;
  const isRequest = ({ from, message, sentBy }: AnyInFlightMessage): boolean =>
    from === node && sentBy > restart && message.type === 'CatchUpRequest' && message.fromSlot === slot;
  const isAnswer = (f: AnyInFlightMessage): boolean =>
    f.to === node &&
    (f.message.type === 'CatchUpReply' ? f.message.fromSlot === slot : isCheckpointPart(f) && toMessageRef(f).slot >= slot);
  const hasAsked = findLatestAttempt(c, isRequest) !== undefined;
  const attempt = findLatestAttempt(c, (f) => isAcceptFor(node, slot, f) || isRequest(f) || (hasAsked && isAnswer(f)));
  const causes = reason.filter(({ kind }) => kind !== 'entry-missed' && kind !== 'entry-under-way');
  if (attempt === undefined) return causes;
  if (attempt.flight.message.type === 'Accept') return causes.length === reason.length ? reason : claimEntryAttempt(c, attempt, slot);
  // A node that has just sent its checkpoint ignores further requests.
  const isIgnored = attempt.fate === 'handled' && isRequest(attempt.flight) && c.world.node(peer).node.log.floor >= slot;
  return [...causes, ...(isIgnored ? claimCheckpointAttempt(c, peer, node) : claimAttempt(c, attempt))];
}

/** Only in an unsafe run can a commit index cover a slot that is not chosen. */
function findUnchosenSlot(c: Context, first: Slot, last: Slot): Slot | null {
  if (!isUnsafeConfig(c.world.config) && !c.memory.isPastViolation) return null;
  for (let slot = first; slot <= last; slot++) if (c.checks.chosen(slot) === undefined && !mayBeForgotten(c, slot)) return slot;
  return null;
}

/** A heartbeat tells a node its leader's ballot, but does not raise its promise. */
const newestBallotOf = ({ promised, leaderBallot }: MultiPaxos['node']): Ballot =>
  compareBallots(leaderBallot, promised) > 0 ? leaderBallot : promised;

/** Names the message from which the acting node knows that the slot is chosen, if `sender` sent it. */
function claimCommitHeard(c: Context, sender: NodeId, slot: Slot): Claims {
  const heard = c.memory.commitAnnouncements.get(c.record.actor);
  if (heard?.flight.from !== sender || !('commitIndex' in heard.flight.message) || heard.flight.message.commitIndex < slot) return [];
  // A restart erases what the node has heard.
  if (heard.event < (c.memory.restarts.get(c.record.actor) ?? -1)) return [];
  const isSenderDown = c.world.node(sender).status === 'crashed';
  if (!isSenderDown && !c.memory.takeMilestone({ kind: 'first-commit-index' })) return [];
  return [claim(c, 'commit-heard', { message: toMessageRef(heard.flight), slot, isSenderDown }, [heard.event])];
}

/** Explains an Accept for a truncated slot (rule A6), unless it is an ordinary repetition by the current leader. */
export function explainTruncatedVote(c: Context, { slot, ballot, entry }: Note<'vote'>): Claims {
  const [message] = deliveredMessages(c);
  if (message === undefined) return [];
  const isRoutine =
    runningLeaders(c.world)[0] === message.from &&
    findFollowedProposal(c, ballot, slot) === undefined &&
    !c.memory.changedDeliveries.has(message.id);
  if (isRoutine || !c.memory.takeTopic({ kind: 'accepted-without-vote', node: message.to, ballot })) return [];
  return [claim(c, 'accepted-without-vote', { message, entry })];
}

/** Says why the acting node does not know what is chosen in the slot, if that is established. */
function explainUnknownSlot(c: Context, slot: Slot): Claims {
  const { id, node } = c.world.node(c.record.actor);
  const vote = node.log.vote(slot);
  if (vote !== undefined)
    return compareBallots(vote.ballot, newestBallotOf(node)) < 0
      ? [claim(c, 'vote-unconfirmed', { node: id, slot, ballot: vote.ballot, entry: vote.entry })]
      : [];
  const [erased] = [...claimErasedCheckpoint(c, id, slot), ...claimErased(c, id, slot)];
  if (erased !== undefined) return [erased];
  const last = c.memory.messages.findLast(({ flight }) => isAcceptFor(id, slot, flight));
  const late = findLatestAttempt(c, (flight) => flight.fate === 'arrive' && isAcceptFor(id, slot, flight));
  if (last === undefined && late !== undefined && late.fate !== 'queued') return claimEntryAttempt(c, late, slot);
  const isMember = membersOf(c.protocol.electorates(c, id, 'phase2', slot)).includes(id);
  const isKnown = c.memory.configurations[0]!.from <= slot;
  if (last !== undefined || !isKnown) return claimMessageIfLost(c, last);
  return isMember ? claimThriftySkip(c, slot) : [claim(c, 'not-asked', { node: id, slot })];
}

/** Call for a member that has neither handled nor missed an Accept for the slot, as far as the memory reaches. */
function claimThriftySkip(c: Context, slot: Slot): Claims {
  const { world, memory, history, record } = c;
  if (!world.config.thrifty) return [];
  const isAccept = ({ message }: AnyInFlightMessage): boolean => message.type === 'Accept' && message.slot === slot;
  const first = memory.messages.find(({ flight }) => isAccept(flight))?.flight;
  // The memory has every copy of an Accept only if it reaches back to the proposal.
  const proposals = history.entriesInSlot(slot).flatMap((entry) => factsOf(entry, 'proposed'));
  if (first === undefined || !proposals.some(({ event }) => event === first.sentBy)) return [];
  const isUnderWay = [...world.flights(), ...listMessagesQueuedAt(world, record.actor)].some((f) => f.to === record.actor && isAccept(f));
  return isUnderWay ? [] : [claim(c, 'thrifty-skipped', { node: record.actor, message: toMessageRef(first) })];
}

/** Returns the slots of the delivered CatchUpReply that the acting node has not copied, because its log has the same entries. */
function listUncopiedSlots({ record: { happening, actor }, world }: Context, copied: readonly Slot[]): Slot[] {
  if (happening.kind !== 'deliver' || happening.flight.message.type !== 'CatchUpReply') return [];
  const { log } = world.node(actor).node;
  const { fromSlot, entries } = happening.flight.message;
  return entries.map((_, i) => fromSlot + i).filter((slot) => slot > log.floor && log.chosen(slot) !== undefined && !copied.includes(slot));
}

export function explainCatchUp(c: Context, choices: readonly Note<'chosen'>[]): Claims[] {
  const { id, node } = c.world.node(c.record.actor);
  const outdated = choices.flatMap(({ slot, entry }) => {
    const vote = node.log.vote(slot);
    return vote === undefined || sameEntry(vote.entry, entry) ? [] : [{ old: { slot, ballot: vote.ballot, entry: vote.entry }, entry }];
  });
  const replaced = outdated.slice(0, 1).map(({ old, entry }) => explainReplaced(c, old, entry));
  if (c.memory.takeExpected({ kind: 'catch-up', node: id }) === null) return replaced;
  const gap = node.commitIndex + 1;
  const alreadyHeld = listUncopiedSlots(c, slotsOf(choices));
  const copy = claim(c, 'catch-up', {
    node: id,
    entries: choices.map(toSlotEntry),
    ...(gap < choices[0]!.slot && { gap }),
    ...(alreadyHeld.length > 0 && { alreadyHeld }),
    messages: deliveredMessages(c),
  });
  return [[copy, ...claimIdeaOnce(c, 'catch-up', !isUnsafeConfig(c.world.config))], ...replaced];
}
