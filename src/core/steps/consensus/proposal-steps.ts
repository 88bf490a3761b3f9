// Follows selected proposals from the leader's first message until they are applied, and explains the repair of a log. All other
// proposals are routine.
import { USER_CLIENT_ID, type NodeId, type Slot, type EventNumber } from '../../../base/index.ts';
import { isSameCommand, sameBallot, clientOfSession, sameEntry, type Ballot, type Entry } from '../../../consensus/index.ts';
import type { CoreClaim } from '../../claims/claim.ts';
import { isQuorum, makeTally, membersOf, slotsOf, type MessageRef, type Round, type SlotEntry, type SlotVote } from '../../claims/parts.ts';
import { findChosenByQuorum, isUnsafeConfig, nodeStateReaderOf, syncedVotes, type AnyInFlightMessage } from '../../sim/index.ts';
import { claimOutranked, canExchangeMessages } from '../delays/connectivity.ts';
import { claimLostInitialEntries, claimUnshownOverwrite } from '../faults/overwritten-votes.ts';
import { claimQuorumReplies } from './quorum-replies.ts';
import {
  claim,
  deliveredMessages,
  claimIdeaOnce,
  isApplyNote,
  oneFlightPerLink,
  sentMessages,
  toMessageRef,
  commandsOf,
  ballotOf,
  isKnownAsChosen,
  type Claims,
  type StepContext,
} from '../step-context.ts';
import type { FollowedProposal } from '../step-memory.ts';
import {
  claimMissingReplies,
  electoratesOf,
  explainWait,
  findMissingReplies,
  findReplies,
  listMessagesQueuedAt,
  tallyOpenRound,
} from '../delays/waits.ts';
import { claimSlowReply } from '../delays/slow-reply.ts';
import { explainReplaced } from '../faults/erasure-steps.ts';
import { findSyncDoubts } from '../faults/sync-doubts.ts';
import type { FollowUp } from '../memory-keys.ts';
import { claimPassedOver } from '../faults/passed-over.ts';

/** Limits the steps of a burst of commands, which would otherwise interleave. */
const MAX_FOLLOWED = 6;

export const findFollowedProposal = ({ memory }: StepContext, ballot: Ballot, slot: Slot): FollowedProposal | undefined =>
  memory.followedProposals.find((p) => sameBallot(p.ballot, ballot) && p.entries.some((e) => e.slot === slot));

/** Returns the messages that carry the entries of these rounds. */
export const sentRequests = (c: StepContext, ballot: Ballot, slots: readonly Slot[]): MessageRef[] =>
  sentMessages(c, (f) => slots.some((slot) => c.protocol.messageRoleIn({ node: f.from, ballot, slot }, f.message) === 'request'));

/** Starts to follow the entries, if they deserve it. `isRecovery` marks those with which a new leader completes the log. */
export function explainProposal(c: StepContext, ballot: Ballot, entries: readonly SlotEntry[], isRecovery: boolean): Claims {
  const { memory, world } = c;
  const leader = c.record.actor;
  memory.followedProposals = memory.followedProposals.filter((p) => isLeading(c, p));
  const commands = commandsOf(entries);
  const isFromUser = commands.some(({ session }) => clientOfSession(session) === USER_CLIENT_ID);
  const isNotable = isRecovery
    ? memory.takeTopic({ kind: 'recovery', node: leader, ballot })
    : memory.followedProposals.length < MAX_FOLLOWED &&
      (memory.takeExpected({ kind: 'next-command' }) !== null || isFromUser || entries.some(({ entry }) => entry.type === 'configuration'));
  if (entries.length === 0 || !isNotable) return [];
  const showsVote =
    !isRecovery && [memory.takeExpected({ kind: 'next-fsync' }) !== null, memory.takeMilestone({ kind: 'first-vote' })].includes(true);
  memory.followedProposals.push({ leader, ballot, entries, showsVote, isLearned: false, choices: [] });
  for (const command of commands) memory.expect({ kind: 'reply', command });
  const messages = sentRequests(c, ballot, slotsOf(entries));
  const members = membersOf(electoratesOf(c, { node: leader, ballot, slot: entries[0]!.slot }));
  const isPartial = c.protocol.modes(world.config).isThrifty && members.some((id) => id !== leader && messages.every((m) => m.to !== id));
  return [
    claim(c, 'propose', { leader, ballot, entries, isRecovery, ...(isPartial && { isPartial }), messages }),
    ...claimIdeaOnce(c, 'thrifty', isPartial),
    ...claimIdeaOnce(c, 'log-read', !isRecovery && entries.length === 1 && commands.length === 1 && commands[0]!.operation.op === 'get'),
    ...claimOutranked(c, leader),
    ...(isRecovery ? [] : claimProposedAgain(c, entries[0]!)),
    ...claimConflict(c, entries),
  ];
}

/** Names the first slot in which another entry is chosen. In a safe run, only an outranked leader proposes there, which is harmless. */
function claimConflict(c: StepContext, entries: readonly SlotEntry[]): Claims {
  if (!isUnsafeConfig(c.world.config)) return [];
  for (const { slot, entry } of entries) {
    const chosen = c.checks.chosen(slot);
    if (chosen !== undefined && !sameEntry(chosen.entry, entry)) return [claim(c, 'chosen', { slot, entry: chosen.entry }, [chosen.event])];
  }
  return [];
}

function claimProposedAgain(c: StepContext, proposed: SlotEntry): Claims {
  const { id: leader, node } = c.world.node(c.record.actor);
  const [command, ...others] = commandsOf([proposed]);
  if (command === undefined || others.length > 0) return [];
  const isOpenCopy = ({ slot, entry }: SlotEntry): boolean =>
    slot < proposed.slot && slot > node.appliedIndex && sameEntry(nodeStateReaderOf(c.world).vote(node, slot)?.entry ?? ABSENT, entry);
  const slot = c.history.command(command)?.entries.find(isOpenCopy)?.slot;
  return slot === undefined ? [] : [claim(c, 'proposed-again', { ...command, client: clientOfSession(command.session), leader, slot })];
}

function isLeading({ world }: StepContext, { leader, ballot }: Pick<FollowedProposal, 'leader' | 'ballot'>): boolean {
  const { status, node } = world.node(leader);
  return (status === 'up' || status === 'paused') && node.role === 'leader' && sameBallot(ballotOf(world, leader), ballot);
}

/** Explains a vote that replaces another entry, and the first vote for a followed proposal. */
export function explainVote(c: StepContext, vote: SlotVote): Claims {
  const { record, world } = c;
  const node = record.actor;
  const replaced = c.history.replacements.find(({ old }) => old.slot === vote.slot);
  if (replaced !== undefined) return explainReplaced(c, replaced.old, replaced.entry);
  const proposal = findFollowedProposal(c, vote.ballot, vote.slot);
  if (proposal?.showsVote !== true || record.written.length === 0) return [];
  proposal.showsVote = false;
  const { sync } = world.node(node).disk;
  const waits = record.held > 0;
  const coversVote = sync !== null && sync.upTo >= record.written[0]!.lsn;
  const micros = waits && coversVote ? sync.dueAt - world.now : null;
  return [
    claim(c, 'vote', { ...vote, node, waits, micros, messages: deliveredMessages(c) }),
    ...claimIdeaOnce(c, waits ? 'fsync' : 'no-fsync'),
  ];
}

/** Returns the votes whose sync in this event makes their entries chosen, one for each slot. */
function syncedChoices({ record, world, checks }: StepContext): SlotVote[] {
  if (record.happening.kind !== 'sync') return [];
  const { disk } = world.node(record.actor);
  const choices = new Map<Slot, SlotVote>();
  for (let i = disk.durable - record.happening.rows; i < disk.durable; i++) {
    const vote = nodeStateReaderOf(world).voteIn(disk.rows.get(i)!.record);
    const chosen = vote && checks.chosen(vote.slot);
    if (vote === null || chosen?.event !== record.number || !sameEntry(chosen.entry, vote.entry)) continue;
    if (sameBallot(chosen.ballot ?? vote.ballot, vote.ballot)) choices.set(vote.slot, vote);
  }
  return [...choices.values()];
}

/**
 * Returns the entries that the event's sync has made chosen, if that deserves a step: the first time in a run, and whenever their leader
 * cannot learn it.
 */
export function findUnknownChoices(c: StepContext): SlotVote[] {
  const { record, world, memory } = c;
  const choices: SlotVote[] = [];
  let isNotable = false;
  for (const { slot, ballot, entry } of syncedChoices(c)) {
    const leader = world.nodes.find((n) => isLeading(c, { leader: n.id, ballot }));
    const isLost = leader === undefined || leader.status !== 'up' || !canExchangeMessages(world, leader.id, record.actor);
    const isFirst =
      entry.type === 'commands' && findFollowedProposal(c, ballot, slot) !== undefined && memory.takeMilestone({ kind: 'first-choice' });
    if (isKnownAsChosen(world, slot)) continue;
    choices.push({ slot, ballot, entry });
    // Where the last entry decides for all, only its leader matters.
    isNotable = isLost || isFirst || (isNotable && !c.protocol.choosesPrefix);
  }
  return isNotable ? choices : [];
}

/** `entry` tells two proposals apart if a broken rule has let them share a ballot. */
const hasOnDisk = ({ world }: StepContext, node: NodeId, slot: Slot, ballot: Ballot, entry?: Entry): boolean =>
  syncedVotes(world.node(node).disk, slot, nodeStateReaderOf(world)).some(
    (v) => sameBallot(v.ballot, ballot) && (entry === undefined || sameEntry(v.entry, entry)),
  );

const lateChoiceOf = ({ slot, entry }: SlotEntry): FollowUp => ({ kind: 'late-choice', slot, entryJson: JSON.stringify(entry) });

/** Explains that the event's sync has chosen an entry which a step has shown to be treated as chosen too early. */
export function explainLateChoice(c: StepContext): Claims {
  const { slot, entry } = syncedChoices(c).find((vote) => c.memory.takeExpected(lateChoiceOf(vote)) !== null) ?? {};
  return slot === undefined ? [] : [claim(c, 'chosen-late', { slot, entry: entry! })];
}

export function explainUnknownChoices(c: StepContext, votes: readonly SlotVote[]): Claims {
  const { world, checks } = c;
  const vote = votes.at(-1)!;
  // Raft servers can have different configurations, and that of the entry's leader decides.
  const own = electoratesOf(c, { node: c.record.actor, ballot: vote.ballot, slot: vote.slot });
  const isAgreed = !c.protocol.choosesPrefix || own.every((e) => e.members.join() === world.nodes[0]!.node.settings.members.join());
  const leader = world.nodes.find((n) => isLeading(c, { leader: n.id, ballot: vote.ballot }))?.id;
  const electorates = leader === undefined ? own : electoratesOf(c, { node: leader, ballot: vote.ballot, slot: vote.slot });
  const tally = makeTally(electorates, (id) => (isAgreed || leader !== undefined) && hasOnDisk(c, id, vote.slot, vote.ballot, vote.entry));
  const events = votes.map(({ slot }) => checks.chosen(slot)?.event ?? c.record.number);
  const isPrefix = c.protocol.choosesPrefix && !sameBallot(votes[0]!.ballot, vote.ballot) && !isUnsafeConfig(world.config);
  const doubts = findSyncDoubts(world, tally.nodes, vote);
  const isSyncDoubtful = isQuorum(tally) && (doubts.unwritten ?? doubts.unprotected) !== undefined;
  return [
    claim(c, 'chosen-unknown', { votes, ...(isSyncDoubtful && { isSyncDoubtful }) }, events),
    ...(isQuorum(tally) ? [claim(c, 'on-disk', { ...vote, tally, ...doubts })] : []),
    ...claimLostInitialEntries(c, votes),
    ...claimIdeaOnce(c, 'commit-prefix', isPrefix),
  ];
}

/** Returns the replies that the event sends for the commands that it applies. */
function sentReplies({ record }: StepContext): MessageRef[] {
  const commands = commandsOf(record.notes.filter(isApplyNote));
  const replies = record.sent.filter(({ message: m }) => m.type === 'Reply' && commands.some((x) => isSameCommand(x, m)));
  return oneFlightPerLink(replies).map(toMessageRef);
}

/** Stops following the proposals whose last entry the acting leader applies in the event. Returns whether a step has shown one as chosen. */
function finishApplied({ record, memory }: StepContext): boolean {
  const applied = slotsOf(record.notes.filter(isApplyNote));
  const finished = memory.followedProposals.filter((p) => p.leader === record.actor && applied.includes(p.entries.at(-1)!.slot));
  memory.followedProposals = memory.followedProposals.filter((p) => !finished.includes(p));
  return finished.some((p) => p.isLearned);
}

/** Whether the steps follow a command that the acting leader has proposed, and does not know to be chosen. */
const awaitsCommand = ({ memory, record }: StepContext): boolean =>
  memory.followedProposals.some((p) => p.leader === record.actor && !p.isLearned && commandsOf(p.entries).length > 0);

/** Call when the acting leader learns of these choices from a quorum. They get a step if they complete or unblock a followed proposal. */
export function explainLearned(c: StepContext, ballot: Ballot, choices: readonly SlotEntry[]): CoreClaim[][] {
  const { world, memory, record, protocol } = c;
  const { id: leader, node } = world.node(record.actor);
  const slots = slotsOf(choices);
  const isKnown = ({ slot, entry }: SlotEntry): boolean =>
    slot <= node.log.floor || sameEntry(nodeStateReaderOf(world).chosen(node, slot) ?? ABSENT, entry);
  const advanced = memory.followedProposals.filter(
    (p) => p.leader === leader && !p.isLearned && p.entries.some((e) => slots.includes(e.slot)),
  );
  for (const proposal of advanced) proposal.choices.push(...slots.map((slot) => ({ slot, event: record.number })));
  for (const proposal of advanced) proposal.isLearned = proposal.entries.every(isKnown);
  // The user's reply can arrive before the rest of the proposal is chosen, and its cause must come first.
  const repliesToUser = advanced.length > 0 && sentReplies(c).some(({ to }) => to === USER_CLIENT_ID);
  const reported = advanced.filter((p) => p.isLearned || repliesToUser);
  const isApplied = choices.length > 0 && (finishApplied(c) || repliesToUser);
  // Only a broken rule lets a Raft leader commit by counting the copies of an earlier term's entry. That is never routine.
  const isEarlyCommit = protocol.choosesPrefix && choices.length > 0 && isFromEarlierBallot(c, slots.at(-1)!, ballot);
  if (reported.length === 0 && !isApplied && !isEarlyCommit) return [];
  const earlier = reported.flatMap((p) =>
    p.entries.filter((e) => !slots.includes(e.slot) && p.choices.some(({ slot }) => slot === e.slot)),
  );
  const entries = [...earlier, ...choices].sort((a, b) => a.slot - b.slot);
  const isChosen = entries.every((e) => isReallyChosen(c, { ...e, ballot }));
  if (!isChosen) for (const entry of entries) memory.expect(lateChoiceOf(entry));
  const applied = slotsOf(record.notes.filter(isApplyNote));
  // The first full explanation belongs to a command, if one follows close behind a no-op.
  const isBrief = entries.every(({ entry }) => entry.type === 'noop') && awaitsCommand(c);
  // Applying gets a step of its own only the first time, and a sentence of its own only if it covers other slots.
  const isFirst = isApplied && !isBrief && memory.takeMilestone({ kind: 'first-apply' });
  const isMerged = isApplied && !isFirst && applied.join() === slotsOf(entries).join();
  const chosenAt = (slot: Slot): EventNumber | undefined => c.checks.chosen(slot)?.event;
  const isPrefix =
    protocol.choosesPrefix &&
    entries.some(({ slot }) => isFromEarlierBallot(c, slot, ballot) && chosenAt(slot) === chosenAt(slots.at(-1)!));
  const restartedAt = memory.restarts.get(leader) ?? -Infinity;
  const events = reported.flatMap((p) => p.choices.splice(0).map(({ event }) => event));
  const round = { node: leader, ballot, slot: slots.at(-1)! };
  const learned = [
    claim(c, 'learned', { leader, entries, isChosen, replies: isMerged ? sentReplies(c) : null }, events),
    ...claimPassedOver(c, leader, entries),
    ...claimConflict(c, entries),
    ...claimQuorumReplies(c, leader, ballot, isChosen ? slotsOf(entries).filter((slot) => slot !== round.slot) : []),
    ...(isChosen ? explainQuorum(c, round, isBrief) : explainFalseQuorum(c, round)),
    ...(isChosen && entries.length === 1 ? claimUnshownOverwrite(c, round.slot) : []),
    ...claimIdeaOnce(
      c,
      nodeStateReaderOf(world).checkpoint(node) === null ? 'rebuild' : 'rebuild-from-checkpoint',
      isApplied && entries.some(({ slot }) => (chosenAt(slot) ?? Infinity) < restartedAt),
    ),
    ...claimIdeaOnce(c, 'commit-prefix', isPrefix && !isUnsafeConfig(world.config)),
  ];
  if (!isApplied) return [learned];
  if (isMerged) return [[...learned, ...explainSkipped(c)]];
  const waited = protocol.choosesPrefix ? [] : applied.filter((slot) => !slotsOf(entries).includes(slot));
  const application = claimApplied(c, waited, earlier.length > 0);
  if (!isFirst) return [[...learned, ...application]];
  const isAhead = world.nodes.some((n) => n.status === 'up' && n.node.appliedIndex < applied.at(-1)!);
  return [
    learned,
    [...application, ...claimIdeaOnce(c, 'apply-order', !isUnsafeConfig(world.config)), ...claimIdeaOnce(c, 'commit-index', isAhead)],
  ];
}

/** Call for an entry that the acting leader proposed in `ballot`. After a violation, a second entry can be chosen in a slot. */
export function isReallyChosen(c: StepContext, { slot, entry, ballot }: SlotVote): boolean {
  const { world, checks, record } = c;
  const chosen = checks.chosen(slot) ?? findChosenByQuorum(world, slot, checks);
  if (chosen !== null && !sameEntry(chosen.entry, entry))
    return (
      isQuorum(makeTally(electoratesOf(c, { node: record.actor, ballot, slot }), (id) => hasOnDisk(c, id, slot, ballot, entry))) &&
      !world.config.switches.includes('small-quorum')
    );
  // The checks forget a slot that the logs have truncated.
  return chosen !== null || (world.nodes.some((n) => n.node.log.floor >= slot) && !isUnsafeConfig(world.config));
}

function isFromEarlierBallot({ world, record }: StepContext, slot: Slot, ballot: Ballot): boolean {
  const vote = nodeStateReaderOf(world).vote(world.node(record.actor).node, slot);
  return vote !== undefined && !sameBallot(vote.ballot, ballot);
}

function claimApplied(c: StepContext, waited: readonly Slot[], isCumulative = false): Claims {
  const slots = slotsOf(c.record.notes.filter(isApplyNote));
  return [claim(c, 'applied', { node: c.record.actor, slots, waited, isCumulative, replies: sentReplies(c) }), ...explainSkipped(c)];
}

/** Call when the acting node applies a slot. That needs a step if it completes a followed proposal without a new quorum. */
export const explainApplied = (c: StepContext): Claims =>
  c.memory.followedProposals.length > 0 && finishApplied(c) ? claimApplied(c, []) : [];

/** An entry that equals no entry of a log. */
const ABSENT: Entry = { type: 'commands', commands: [] };

function explainFalseQuorum(c: StepContext, round: Round): Claims {
  const { tally, events } = findReplies(c, round);
  // A Raft entry keeps its own term, also if a later leader replicates it.
  const own = c.protocol.choosesPrefix ? nodeStateReaderOf(c.world).vote(c.world.node(round.node).node, round.slot!) : undefined;
  const nodes = tally.nodes.filter((id) => !hasOnDisk(c, id, round.slot!, own?.ballot ?? round.ballot));
  return nodes.length === 0 ? [] : [claim(c, 'not-on-disk', { ...round, nodes }, events)];
}

/** Whether a membership change is chosen in the round's slot, or in any slot that its leader has not applied. */
function isChangeChosen({ world, checks }: StepContext, round: Round): boolean {
  const first = Math.min(round.slot!, world.node(round.node).node.appliedIndex + 1);
  for (let slot = first; slot <= checks.lastChosen(); slot++) if (checks.chosen(slot)?.entry.type === 'configuration') return true;
  return false;
}

function explainQuorum(c: StepContext, round: Round, isBrief: boolean): Claims {
  const { world, memory } = c;
  const { tally, replies, events } = findReplies(c, round);
  if (!isQuorum(tally)) return [];
  const acknowledged = claim(c, 'acknowledged', { ...round, tally, replies }, events);
  if (isBrief) return [{ ...acknowledged, isImplied: true }];
  const obstructed = findMissingReplies(c, round, tally).filter(({ missing: { node, reason } }) =>
    reason === 'fsync'
      ? memory.takeExpected({ kind: 'slow-disk', node }) !== null
      : reason !== 'in-flight' && reason !== 'refused' && reason !== 'refusal-lost',
  );
  const news = obstructed.filter(
    ({ missing: { node, reason } }) => reason === 'fsync' || memory.takeTopic({ kind: 'absent-member', node, reason }),
  );
  const absent = news.length > 0 ? obstructed : [];
  const isStable = !isUnsafeConfig(world.config) && memory.configurations.every((k) => k.slot === 0) && tally.electorates.length === 1;
  // The board shows who acknowledged. The sentence comes again only when the members have changed.
  const isNew =
    memory.takeMilestone({ kind: 'quorum', electorates: tally.electorates }) ||
    memory.takeExpected({ kind: 'catch-up', node: round.node }) !== null;
  const overlap = claimIdeaOnce(c, 'overlap', isNew && isStable && world.nodes.length > 1 && !isChangeChosen(c, round));
  return [
    isNew || absent.some(({ missing }) => missing.node === round.node) ? acknowledged : { ...acknowledged, isImplied: true },
    ...(overlap.length > 0 ? overlap : claimMissingReplies(c, 'not-awaited', round, absent)),
    ...claimSlowReply(c, round, tally),
  ];
}

function explainSkipped(c: StepContext): Claims {
  for (const { slot, entry, results } of c.record.notes.filter(isApplyNote)) {
    const command = entry.type === 'commands' ? entry.commands[results.findIndex((r) => r.repeated)] : undefined;
    if (command !== undefined)
      return [claim(c, 'duplicate-skipped', { ...command, client: clientOfSession(command.session), node: c.record.actor, slot })];
  }
  return [];
}

/** Whether the round's node has sent its request to `to` before this event, as far as the memory reaches. */
export function wasRequested({ memory, world, record, protocol }: StepContext, round: Round, to: NodeId): boolean {
  const isRequest = (f: AnyInFlightMessage): boolean =>
    f.from === round.node && f.to === to && f.sentBy < record.number && protocol.messageRoleIn(round, f.message) === 'request';
  return [...world.flights(), ...listMessagesQueuedAt(world, to)].some(isRequest) || memory.messages.some((m) => isRequest(m.flight));
}

/** Follows a proposal that a step has shown to be stuck. */
export function followOpenRound(c: StepContext, { node: leader, ballot, slot }: Round & { readonly slot: Slot }): void {
  const vote = nodeStateReaderOf(c.world).vote(c.world.node(leader).node, slot);
  if (vote !== undefined && sameBallot(vote.ballot, ballot) && findFollowedProposal(c, ballot, slot) === undefined)
    c.memory.followedProposals.push({
      leader,
      ballot,
      entries: [{ slot, entry: vote.entry }],
      showsVote: false,
      isLearned: false,
      choices: [],
    });
}

/** Explains a resend of the open `slots`, with the reason for each missing reply in the first of them. */
export function explainResend(c: StepContext, ballot: Ballot, slots: readonly Slot[]): Claims {
  const leader = c.record.actor;
  const messages = sentRequests(c, ballot, slots);
  const round = { node: leader, ballot, slot: slots[0]! };
  const isExpected = c.memory.takeExpected({ kind: 'resend', slot: round.slot }) !== null;
  if (messages.length === 0 || (!c.memory.takeTopic({ kind: 'resend', node: leader }) && !isExpected)) return [];
  const resend = claim(c, 'resend', { leader, slots, isRepeat: messages.every((m) => wasRequested(c, round, m.to)), messages });
  const tally = tallyOpenRound(c, round);
  // The copies that this event sends are not the reason for it.
  const before: StepContext = { ...c, ignoresSent: true };
  if (tally === null || isQuorum(tally)) {
    const others = makeTally(electoratesOf(c, round), (id) => messages.every((m) => m.to !== id));
    return [resend, ...claimMissingReplies(before, 'missing', round, findMissingReplies(before, round, others))];
  }
  followOpenRound(c, round);
  // The step of a gap has just given the same reasons.
  return [resend, ...explainWait(before, round, tally).map((reason) => (isExpected ? ({ ...reason, isImplied: true } as const) : reason))];
}
