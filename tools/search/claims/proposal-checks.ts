// Checks of the claims about a proposal, from its first message until it is applied.
import type { NodeId, Slot } from '../../../src/base/units.ts';
import type { LogClaims } from '../../../src/core/claims/log-claims.ts';
import type { Electorate, MessageRef, MissingReply, Round, SlotEntry, SlotVote, Tally } from '../../../src/core/claims/parts.ts';
import { voteInRecord } from './choices.ts';
import type { DroppedValueKind } from './dropped-value-checks.ts';
import { ensure, ensureEqual, ensureList, ensureSameSet, isEqual, range } from './ensure.ts';
import {
  clockOf,
  hasRole,
  hasSwitch,
  isAbove,
  isAlive,
  isQuorum,
  isSameBallot,
  knowsChosen,
  memberListsOf,
  membersOf,
  realElectorate,
  syncedRecordsOf,
  voteOf,
} from './nodes.ts';
import type { RepairKind } from './repair-checks.ts';
import {
  canArrive,
  concernsExchange,
  countedReplies,
  electoratesOfRound,
  ensureMissingReply,
  exchangeOf,
  isRunning,
  messagesOf,
  refusesRequest,
  waitsForSync,
} from './rounds.ts';
import type { Message, RunEvent } from './run-record.ts';
import {
  ensureElectorates,
  ensureTally,
  entriesIn,
  includesEntry,
  supportsChoice,
  votesWrittenIn,
  type Checks,
  type Scene,
} from './scene.ts';
import { proposalsOf } from './takeover-checks.ts';
import { ensureSyncDoubts } from './disk-checks.ts';

type CitedRound = Round & { readonly events: readonly number[] };

const ensureSlots = (entries: readonly SlotEntry[]): void =>
  ensureList(
    entries.map((e) => e.slot),
    'slots',
  );

/** Returns the nodes whose replies the round has counted, after checking that the round exists and that the events concern it. */
function ensureRound(claim: CitedRound, scene: Scene): NodeId[] {
  const { node, ballot, slot } = claim;
  const exchange = exchangeOf(claim, scene);
  const isProposed = (s: Slot): boolean =>
    scene.run.choices.inSlot(s).some((p) => p.proposedIn < scene.count && (scene.isRaft || isSameBallot(p.ballot, ballot)));
  ensure(slot === null || isProposed(slot), `n${node} has not proposed in slot ${slot}`);
  scene.ensureSupport(claim, (event) => concernsExchange(exchange, event));
  return [...countedReplies(claim, scene).keys()];
}

function ensureCountedTally(claim: CitedRound & { readonly tally: Tally }, scene: Scene): void {
  const counted = ensureRound(claim, scene);
  const { isReply } = exchangeOf(claim, scene);
  scene.ensureSupport(claim, ({ handled: m }) => m?.to === claim.node && isReply(m.message) && counted.includes(m.from));
  ensureElectorates(claim.tally.electorates, ...electoratesOfRound(claim, scene));
  ensureTally(claim.tally, (m) => counted.includes(m));
}

const hasQuorum = (round: Round, nodes: readonly NodeId[], scene: Scene): boolean =>
  electoratesOfRound(round, scene).some((electorates) => isQuorum({ nodes, electorates }));

/** Returns the nodes whose replies the round has counted. */
function ensureMissing(claim: CitedRound & { readonly missing: readonly MissingReply[] }, scene: Scene): NodeId[] {
  const counted = ensureRound(claim, scene);
  const members = membersOf(electoratesOfRound(claim, scene).flat());
  ensure(new Set(claim.missing.map((m) => m.node)).size === claim.missing.length, 'a member is listed twice');
  for (const missing of claim.missing) {
    // The leader also replicates to nodes that are joining or leaving.
    const isAsked = members.includes(missing.node) || messagesOf(exchangeOf(claim, scene), missing.node, scene).length > 0;
    ensure(isAsked && !counted.includes(missing.node), `n${missing.node} is no member whose reply is missing`);
    ensureMissingReply(missing, exchangeOf(claim, scene), scene);
  }
  return counted;
}

/** Whether a member's reply will come without another request. It is `doubtful` if an obstacle may or may not stop it. */
function outlookOf(member: NodeId, round: Round, scene: Scene): 'certain' | 'doubtful' | 'refusal' | 'none' {
  const { node, ballot, slot } = round;
  const exchange = exchangeOf(round, scene);
  const voter = scene.node(member);
  const messages = messagesOf(exchange, member, scene);
  const coming = messages.filter((m) => canArrive(m, scene) || scene.fateOf(m) === 'held');
  const isSyncing = waitsForSync(exchange, member, scene);
  if (coming.length === 0 && !isSyncing && !scene.awaitingSync(node, member).some(exchange.isRequest)) return 'none';
  const isReplying = isSyncing || coming.some((m) => exchange.isReply(m.message));
  const hasOtherVote = slot === null && isSameBallot(voter.promised, ballot) && voter.votedFor !== 0 && voter.votedFor !== node;
  if (!isReplying && (isAbove(voter.promised, ballot) || hasOtherVote)) return scene.isSafe ? 'refusal' : 'doubtful';
  const isBlocked = voter.status !== 'up' || scene.isCutEitherWay(node, member) || scene.drops(exchange.replyTypes[0]!, member, node);
  const isDoomed = coming.length > 0 && !isSyncing && coming.every((m) => m.fate !== 'arrive');
  const hasRefused = messages.some((m) => m.to === member && scene.fateOf(m) === 'handled' && refusesRequest(scene.after(m.handledIn!)));
  const everReplies = scene.run.link(member, node).some((m) => exchange.isReply(m.message));
  return isBlocked || isDoomed || (hasRefused && !everReplies) ? 'doubtful' : 'certain';
}

/** The node must apply the slots in the latest event, and `replies` must be its replies to their commands. */
function ensureApplied(node: NodeId, slots: readonly Slot[], replies: readonly MessageRef[], scene: Scene): void {
  const { before, after } = scene.event;
  const applied = range(before[node - 1]!.appliedIndex + 1, after[node - 1]!.appliedIndex);
  for (const slot of slots) ensure(applied.includes(slot), `the node does not apply slot ${slot} in this event`);
  const entries = slots.flatMap((slot) => scene.run.choices.inSlot(slot).map((p) => p.entry));
  const commands = entries.flatMap((entry) => (entry.type === 'commands' ? entry.commands : []));
  scene.ensureSent(
    replies,
    ({ message: m }) =>
      m.type === 'Reply' && (m.mode !== 'log' || commands.some((c) => c.session === m.session && c.sequence === m.sequence)),
  );
}

/** The members whose unexpired leases block the proposal (rule Q4). */
export function leaseHoldersOf(leader: NodeId, slot: Slot, scene: Scene): NodeId[] {
  const node = scene.node(leader);
  const round = { node: leader, ballot: node.ballot, slot };
  ensure(node.paxos !== null && isRunning(round, scene), `n${leader} has no open Multi-Paxos proposal in slot ${slot}`);
  const counted = [...countedReplies(round, scene).keys()];
  if (!hasQuorum(round, counted, scene)) return [];
  const waitsForAll = node.paxos.leadership!.proposals.get(slot)!.entry.type === 'configuration';
  const holders = [...node.paxos.holders].filter(([, until]) => until > clockOf(node, scene.event.at)).map(([holder]) => holder);
  return holders.filter((holder) => waitsForAll || !counted.includes(holder));
}

export const PROPOSAL_CHECKS: Checks<Exclude<keyof LogClaims, RepairKind | DroppedValueKind>> = {
  propose(claim, scene) {
    const { leader, entries } = claim;
    const now = scene.eventOf(claim, leader);
    const node = now.node(leader);
    ensureEqual(claim.ballot, node.ballot, 'ballot');
    ensureSlots(entries);
    for (const e of entries) ensure(includesEntry(proposalsOf(leader, now), e), `the leader does not propose that entry in slot ${e.slot}`);
    const lastRecovered = node.paxos?.leadership?.recoverTo ?? node.raft?.leadership?.first ?? 0;
    const isRecovery = entries.some((e) => e.slot <= lastRecovered);
    ensureEqual(claim.isRecovery, isRecovery, 'recovery');
    const carriesEntry = ({ message: m }: Message): boolean =>
      m.type !== 'CatchUpReply' && entriesIn(m).some((e) => includesEntry(entries, e));
    if (claim.isPartial !== true) return void now.ensureSent(claim.messages, carriesEntry);
    const receivers = now.ensureAllSent(claim.messages, carriesEntry).map((m) => m.to);
    ensure(new Set(receivers).size === receivers.length, 'a receiver is listed twice');
    const isLeftOut = (m: NodeId): boolean => m !== leader && !receivers.includes(m);
    ensure(now.config.thrifty && memberListsOf(node).flat().some(isLeftOut), 'the leader leaves out no member');
  },
  vote(claim, scene) {
    const { node, slot, ballot, entry } = claim;
    const now = scene.eventOf(claim, node);
    const row = now.event.written.find(({ record }) => isEqual(voteInRecord(record), { slot, ballot, entry }));
    ensure(row !== undefined, 'the node does not write that vote');
    const isOwn = hasRole(now.node(node), 'leader', ballot);
    const sender = isOwn && claim.messages.length === 0 ? node : now.ensureHandled(claim.messages).from;
    const from = isOwn ? node : sender;
    const isAcknowledged = now.event.messages.some(
      (m) => m.to === from && ['Accepted', 'AppendReply', 'Appended'].includes(m.message.type),
    );
    ensureEqual(claim.waits, !isAcknowledged, 'waits');
    const { sync } = now.node(node).sim.disk;
    if (claim.micros === null) return;
    ensureEqual(claim.micros, sync && sync.dueAt - now.event.at, 'end of the running sync');
    ensure(!claim.waits || sync!.upTo >= row.lsn, 'the running sync does not cover the vote, so the node waits longer');
  },
  'accept-refused'(claim, scene) {
    const now = scene.eventOf(claim);
    const { from, to, message } = now.ensureHandled([claim.message]);
    ensure(message.type === 'Accept' && refusesRequest(now), 'the event refuses no Accept');
    now.ensureAllSent(claim.messages, (m) => m.to === from && m.message.type === 'Reject');
    ensureEqual(claim.promised, now.previous.node(to).promised, 'promise');
    ensure(isAbove(claim.promised, message.ballot), 'that ballot is not higher');
  },
  'chosen-unknown'(claim, scene) {
    ensureSlots(claim.votes);
    const hasDoubts = scene.claims.some((other) => other.kind === 'on-disk' && (other.unwritten ?? other.unprotected) !== undefined);
    ensureEqual(claim.isSyncDoubtful === true, hasDoubts, 'a sync is doubtful');
    const proposals = claim.votes.map((vote) => scene.run.choices.find(vote));
    for (const [i, p] of proposals.entries()) {
      ensure(p !== undefined && p.chosenIn !== null && p.chosenIn < scene.count, `the vote in slot ${claim.votes[i]!.slot} is not chosen`);
      const knower = scene.nodes.find((n) => n.status === 'up' && knowsChosen(n, p.slot));
      ensure(knower === undefined, `n${knower?.id} knows that slot ${p.slot} is chosen`);
      const first = Math.min(
        ...scene.run.choices.chosen(p.slot, scene.count).map((q) => (isEqual(q.entry, p.entry) ? q.chosenIn! : Infinity)),
      );
      ensure(claim.events.includes(first), `“is now chosen”: slot ${p.slot} was chosen in event ${first}`);
    }
    for (const n of claim.events)
      ensure(
        proposals.some((p) => p!.chosenIn === n || [...p!.syncedIn.values()].includes(n)),
        `event ${n} syncs none of the votes`,
      );
  },
  'on-disk'(claim, scene) {
    const { slot, ballot, entry, tally } = claim;
    const proposal = scene.run.choices.find(claim);
    ensure(proposal !== undefined, 'no node has written that vote');
    scene.ensureSupport(claim, ({ number }) => [...proposal.syncedIn.values()].includes(number));
    const configurations = scene.isRaft ? proposal.configurations : [[scene.run.choices.membersFor(slot, scene.count)]];
    const electorate = (members: readonly NodeId[]): Electorate => realElectorate(scene.config, members, 'proposal');
    const real = configurations.map((lists) => lists.map(electorate));
    const reduced = real.map((list) => list.map((e) => ({ ...e, needed: Math.max(1, e.needed - 1) })));
    ensureElectorates(tally.electorates, ...real, ...(hasSwitch(scene.config, 'small-quorum') ? reduced : []));
    ensureTally(tally, (m) => syncedRecordsOf(scene.node(m)).some((record) => isEqual(voteInRecord(record), { slot, ballot, entry })));
    ensureSyncDoubts(claim, tally.nodes, scene);
    ensure(
      real.some((electorates) => isQuorum({ ...tally, electorates })),
      'the nodes are no quorum',
    );
  },
  chosen(claim, scene) {
    ensure(scene.isChosen(claim), 'the entry is not chosen');
    const proposals = scene.run.choices.inSlot(claim.slot).filter((p) => isEqual(p.entry, claim.entry));
    scene.ensureSupport(claim, (event) => proposals.some((p) => supportsChoice(event, p)));
  },
  'chosen-late'(claim, scene) {
    scene.ensureSupport(claim);
    ensure(scene.isChosen(claim) && !scene.previous.isChosen(claim), 'the entry does not become chosen in this event');
    ensure(
      scene.past.some(({ decided }) => includesEntry(decided, claim)),
      '“only now”: no leader has treated the entry as chosen',
    );
  },
  learned(claim, scene) {
    const { leader, entries, replies } = claim;
    const events = claim.events.map((n) => scene.run.events[n]!);
    const now = scene.after(claim.events.at(-1)!);
    const learnedIn = ({ decided, handled, number }: RunEvent): readonly SlotEntry[] =>
      handled?.message.type === 'CatchUpReply'
        ? entriesIn(handled.message).filter((e) => !knowsChosen(scene.after(number - 1).node(leader), e.slot))
        : decided;
    const decided = events.flatMap(learnedIn);
    ensureSlots(entries);
    for (const event of events)
      ensure(
        event.actor === leader && entries.some((e) => includesEntry(learnedIn(event), e)),
        `event ${event.number} does not support the claim`,
      );
    for (const e of entries) ensure(includesEntry(decided, e), `the leader does not decide on that entry in slot ${e.slot}`);
    // After a violation, a second entry can have a quorum in a slot. Only the first must count as chosen.
    const isFirstChoice = (e: SlotEntry): boolean =>
      now.isChosen(e) && now.run.choices.chosen(e.slot, now.count).every((p) => isEqual(p.entry, e.entry));
    ensure(
      claim.isChosen ? entries.every((e) => now.isChosen(e)) : !entries.every(isFirstChoice),
      `really chosen: found ${!claim.isChosen}`,
    );

    if (replies === null) return;
    ensureApplied(
      leader,
      entries.map((e) => e.slot),
      replies,
      now,
    );
  },
  acknowledged(claim, scene) {
    ensure(claim.slot !== null, 'the sentence needs a slot');
    ensureCountedTally(claim, scene);
    ensure(isQuorum(claim.tally), 'the nodes are no quorum');
    const { isReply } = exchangeOf(claim, scene);
    for (const m of claim.replies.map((ref) => scene.message(ref)))
      ensure(m.to === claim.node && isReply(m.message) && scene.fateOf(m) === 'handled', `message ${m.id} is no handled acknowledgment`);
  },
  'not-on-disk'(claim, scene) {
    const { slot, ballot, nodes } = claim;
    const counted = ensureRound(claim, scene);
    ensureList(nodes, 'nodes');
    for (const id of nodes) {
      ensure(counted.includes(id), `n${id} has not acknowledged the slot`);
      const node = scene.node(id);
      const votes = syncedRecordsOf(node).map(voteInRecord);
      const isOwn = (vote: SlotVote | null): boolean =>
        vote?.slot === slot &&
        (scene.isRaft ? isEqual(vote.ballot, voteOf(scene.node(claim.node), vote.slot)?.ballot) : isSameBallot(vote.ballot, ballot));
      ensure(slot !== null && slot > node.state.log.floor && !votes.some(isOwn), `n${id} has the vote on disk`);
    }
  },
  short(claim, scene) {
    ensureCountedTally(claim, scene);
    ensure(isRunning(claim, scene), 'the round is over');
    ensure(!isQuorum(claim.tally), 'the nodes are a quorum');
  },
  missing: (claim, scene) => void ensureMissing(claim, scene),
  'not-awaited'(claim, scene) {
    ensure(claim.missing.length > 0, 'no reply is named');
    ensure(hasQuorum(claim, ensureMissing(claim, scene), scene), 'the round has no quorum');
  },
  'round-over'(claim, scene) {
    ensureRound(claim, scene);
    ensure(!isRunning(claim, scene), 'the node still waits for replies');
  },
  prospect(claim, scene) {
    const { tally } = claim;
    const counted = ensureRound(claim, scene);
    ensure(isRunning(claim, scene), 'the round is over');
    ensureElectorates(tally.electorates, ...electoratesOfRound(claim, scene));
    ensure(new Set(tally.nodes).size === tally.nodes.length, 'a node is listed twice');
    ensure(
      tally.nodes.every((m) => membersOf(tally.electorates).includes(m)),
      'a node is no member',
    );
    for (const m of membersOf(tally.electorates)) {
      const outlook = counted.includes(m) ? 'certain' : outlookOf(m, claim, scene);
      if (!tally.nodes.includes(m)) ensure(outlook !== 'certain', `n${m} is left out`);
      else ensure(outlook !== 'none' && (outlook !== 'refusal' || !isQuorum(tally)), `no reply of n${m} can come: ${outlook}`);
    }
  },
  'lease-wait'(claim, scene) {
    scene.ensureSupport(claim, ({ messages }) => messages.some((m) => m.message.type === 'LeaseGrant' && claim.holders.includes(m.to)));
    ensureList(claim.holders, 'holders');
    ensureSameSet(claim.holders, leaseHoldersOf(claim.leader, claim.slot, scene), 'holders');
  },
  'lease-expired'(claim, scene) {
    const { timer, decided } = scene.eventOf(claim, claim.leader).event;
    ensure(timer === 'lease' && decided.length > 0, 'no lease timer ends a wait');
  },
  applied(claim, scene) {
    ensureList(claim.slots, 'slots');
    const now = scene.eventOf(claim, claim.node);
    ensureApplied(claim.node, claim.slots, claim.replies, now);
    for (const slot of claim.waited)
      ensure(claim.slots.includes(slot) && knowsChosen(now.previous.node(claim.node), slot), `slot ${slot} did not wait`);
  },
  gap(claim, scene) {
    const now = scene.eventOf(claim, claim.leader);
    const decided = now.event.decided.find((e) => e.slot === claim.chosen);
    ensure(decided !== undefined, `the leader does not decide on slot ${claim.chosen}`);
    ensureEqual(claim.isChosen, now.isChosen(decided), 'really chosen');
    const leader = now.node(claim.leader);
    ensure(claim.open >= 1 && claim.open < claim.chosen && !knowsChosen(leader, claim.open), `slot ${claim.open} is no gap`);
    ensure(leader.appliedIndex < claim.chosen, 'the leader applies the slot');
  },
  blocked(claim, scene) {
    const node = scene.node(claim.node);
    scene.ensureSupport(claim);
    ensure(isAlive(node) && claim.open === node.commitIndex + 1, `the node knows the log up to slot ${node.commitIndex}`);
  },
  resend(claim, scene) {
    const { leader, slots } = claim;
    const now = scene.eventOf(claim, leader);
    const { ballot } = now.node(leader);
    ensure(
      hasRole(now.node(leader), 'leader') && votesWrittenIn(now.event).every((v) => !slots.includes(v.slot)),
      'these are no old proposals',
    );
    ensureList(slots, 'slots');
    const exchanges = slots.map((slot) => exchangeOf({ node: leader, ballot, slot }, now));
    const sent = now.ensureSent(claim.messages, (m) => exchanges.some((e) => e.isRequest(m.message)));
    ensureList(
      sent.map((m) => m.to),
      'receivers',
    );
    for (const [i, { isRequest }] of exchanges.entries())
      ensure(
        now.event.messages.some((m) => isRequest(m.message)),
        `slot ${slots[i]} is not sent`,
      );
    const isRepeat = sent.every(({ to }) => now.previous.sent(leader, to).some((m) => exchanges[0]!.isRequest(m.message)));
    ensure(isRepeat || !claim.isRepeat, '“again”: a receiver has not been sent the first slot before');
  },
};
