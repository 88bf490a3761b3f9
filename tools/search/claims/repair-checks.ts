// Checks of the claims about catching up and replaced entries.
import { ensureLatestAttempt, findLoss, sceneOfStep } from './attempts.ts';
import { ensureLogIsRepaired } from './predictions.ts';
import { ensure, ensureEqual, ensureList, ensureSameSet, isEqual, range } from './ensure.ts';
import { isAbove, knownEntryOf, knowsChosen, voteOf } from './nodes.ts';
import { refusesRequest, restarts } from './rounds.ts';
import type { Message } from './run-record.ts';
import { entriesIn, includesEntry, votesWrittenIn, type Checks, type Scene } from './scene.ts';
import { checkpointIn } from './executions.ts';

export type RepairKind =
  | 'catch-up-request'
  | 'entry-missed'
  | 'commit-heard'
  | 'not-asked'
  | 'entry-refused'
  | 'needs-checkpoint'
  | 'vote-unconfirmed'
  | 'catch-up'
  | 'replaced'
  | 'suffix-deleted'
  | 'not-chosen'
  | 'mismatch'
  | 'truncated'
  | 'unchecked-commit';

/** The messages with the same purpose: any checkpoint on the link, or a copy of the first entry that the receiver lacks, or its request for that. */
function listAttemptsLike({ from, to, message }: Message, scene: Scene): Message[] {
  if (checkpointIn(message) !== undefined) return scene.sent(from, to).filter((m) => checkpointIn(m.message) !== undefined);
  const slot = message.type === 'Accept' ? message.slot : scene.node(to).state.log.last() + 1;
  const restart = scene.past.findLastIndex(({ input }) => restarts(input, to));
  const isCopy = ({ message: m }: Message): boolean => m.type === message.type && entriesIn(m).some((e) => e.slot === slot);
  const isRequest = ({ message: m, sentIn }: Message): boolean => m.type === 'CatchUpRequest' && m.fromSlot === slot && sentIn > restart;
  return scene.nodes.flatMap(({ id }) => [...scene.sent(id, to).filter(isCopy), ...scene.sent(to, id).filter(isRequest)]);
}

export const REPAIR_CHECKS: Checks<RepairKind> = {
  'catch-up-request'(claim, scene) {
    const { first, last } = claim;
    const now = scene.eventOf(claim, claim.node);
    const sent = now.ensureSent(claim.messages, ({ message: m }) => m.type === 'CatchUpRequest' && m.fromSlot === first);
    ensure(
      sent.some((m) => m.to === claim.from),
      `the node sends no request to n${claim.from}`,
    );
    const node = now.node(claim.node);
    ensure(first <= last && !knowsChosen(node, first), 'the node is not behind');
    ensure([node.paxos?.behind?.upTo, node.paxos?.leadership?.chosenUpTo].includes(last), `the node does not ask up to slot ${last}`);
    const open = range(first, last).find((slot) => now.run.choices.chosen(slot, now.count).length === 0);
    ensure(open === undefined || !now.isSafe || now.run.header.disks !== undefined, `slot ${open} is not chosen`);
    const floor = Math.max(...now.nodes.map(({ state }) => state.log.floor));
    const unchosen = range(Math.max(first, floor + 1), last).find((slot) => now.run.choices.chosen(slot, now.count).length === 0);
    if (claim.unchosen !== undefined || now.run.header.disks === undefined) ensureEqual(claim.unchosen, unchosen, 'unchosen slot');
  },
  'entry-missed'(claim, scene) {
    const missed = scene.message(claim.message);
    const loss = findLoss(missed, scene);
    ensure(entriesIn(missed.message).length > 0 || checkpointIn(missed.message) !== undefined, 'the message has no entry');
    ensure(loss?.why === claim.why, `loss: found ${JSON.stringify(loss)}`);
    scene.ensureSupport(claim, ({ number }) => number === loss.event);
    const namesLaterAttempt = [...scene.siblings('entry-missed'), ...scene.siblings('entry-under-way')].some(
      ({ message }) => message.id > missed.id,
    );
    if (!namesLaterAttempt) ensureLatestAttempt(missed, listAttemptsLike(missed, sceneOfStep(scene)), scene);
  },
  'commit-heard'(claim, scene) {
    const { from, message } = scene.eventOf(claim).ensureHandled([claim.message]);
    ensure('commitIndex' in message && message.commitIndex >= claim.slot, 'the message has no such commit index');
    ensure(
      entriesIn(message).every(({ slot }) => slot !== claim.slot),
      'the message has the entry',
    );
    ensure(!scene.past.slice(claim.events[0]).some(({ input }) => restarts(input, claim.message.to)), 'the receiver has restarted since');
    ensureEqual(claim.isSenderDown, scene.node(from).status === 'crashed', 'the sender is down');
  },
  'not-asked'(claim, scene) {
    const { node, slot } = claim;
    scene.ensureSupport(claim);
    ensure(scene.node(node).paxos !== null && !scene.run.choices.membersFor(slot, scene.count).includes(node), 'the node is a member');
    const messages = scene.nodes.flatMap(({ id }) => scene.sent(id, node));
    ensure(!messages.some(({ message: m }) => m.type === 'Accept' && m.slot === slot), 'the node was sent an Accept');
  },
  'entry-refused'(claim, scene) {
    const { to, message, handledIn } = scene.message(claim.message);
    ensure(
      message.type === 'AppendEntries' && entriesIn(message).some((e) => e.slot === claim.slot),
      'the message does not have the entry',
    );
    ensure(handledIn !== null && handledIn < scene.count && refusesRequest(scene.after(handledIn)), 'the server has not refused it');
    scene.ensureSupport(claim, ({ number }) => number === handledIn);
    const termBefore = scene.after(handledIn).previous.node(to).raft!.log.termAt(message.prevIndex);
    ensure(termBefore !== message.prevTerm, 'the server had the entry before it');
  },
  'needs-checkpoint'(claim, scene) {
    const [node, leader] = [scene.node(claim.node), scene.node(claim.leader)];
    scene.ensureSupport(claim);
    ensure(leader.state.log.floor > node.state.log.last(), `n${leader.id} has not truncated what the node lacks`);
    ensureLogIsRepaired(scene, leader.id, node.id, leader.state.log.floor);
  },
  'vote-unconfirmed'(claim, scene) {
    const { slot, ballot, entry } = claim;
    const node = scene.node(claim.node);
    scene.ensureSupport(claim, (event) => event.actor === node.id && includesEntry(votesWrittenIn(event), claim));
    ensureEqual({ ballot, entry }, voteOf(node, slot), 'vote');
    const isOutdated = isAbove(node.promised, ballot) || isAbove(node.paxos!.leaderBallot, ballot);
    ensure(isOutdated && !knowsChosen(node, slot), 'the node knows no higher ballot, or knows the slot');
  },
  'catch-up'(claim, scene) {
    const now = scene.eventOf(claim, claim.node);
    const { message } = now.ensureHandled(claim.messages);
    ensure(message.type === 'CatchUpReply' || message.type === 'AppendEntries', 'the message is not one for catching up');
    ensureList(
      claim.entries.map((e) => e.slot),
      'slots',
    );
    const [before, after] = [now.previous.node(claim.node), now.node(claim.node)];
    const next = after.commitIndex + 1;
    ensureEqual(claim.gap, !now.isRaft && next < claim.entries[0]!.slot ? next : undefined, 'gap');
    for (const slot of claim.alreadyHeld ?? []) {
      const vote = voteOf(before, slot);
      const hasVote = vote !== undefined && includesEntry(entriesIn(message), { slot, entry: vote.entry });
      ensure(
        entriesIn(message).some((e) => e.slot === slot) && (knowsChosen(before, slot) || hasVote),
        `the node did not have the entry of slot ${slot}`,
      );
    }
    for (const e of claim.entries) {
      ensure(includesEntry(entriesIn(message), e), `the message does not have that entry in slot ${e.slot}`);
      const isNew = now.isRaft ? includesEntry(votesWrittenIn(now.event), e) : !knowsChosen(before, e.slot) && knowsChosen(after, e.slot);
      ensure(isNew, `the node does not get slot ${e.slot} in this event`);
    }
  },
  replaced(claim, scene) {
    const { slot, ballot, entry } = claim.old;
    const now = scene.eventOf(claim, claim.node);
    if (claim.messages.length > 0) now.ensureHandled(claim.messages);
    const [before, after] = [now.previous.node(claim.node), now.node(claim.node)];
    ensureEqual({ ballot, entry }, voteOf(before, slot), 'old vote');
    const isLearned = !knowsChosen(before, slot) && isEqual(knownEntryOf(after, slot), claim.entry);
    ensure(isLearned || includesEntry(votesWrittenIn(now.event), { slot, entry: claim.entry }), 'the node does not get that entry');
    ensure(!isEqual(entry, claim.entry), 'the entries are the same');
  },
  'suffix-deleted'(claim, scene) {
    const now = scene.eventOf(claim, claim.node);
    const { message } = now.ensureHandled();
    ensure(message.type === 'AppendEntries', 'the message is no AppendEntries');
    const { log } = now.previous.node(claim.node).raft!;
    const conflict = message.entries.findIndex(({ term }, i) => (log.termAt(message.prevIndex + 1 + i) ?? term) !== term);
    ensure(conflict >= 0 && votesWrittenIn(now.event).length > 0, 'no entry conflicts');
    ensureEqual(claim.count, log.last() - (message.prevIndex + 1 + conflict), 'entries after the conflict');
  },
  'not-chosen'(claim, scene) {
    const { slot, entry } = claim;
    scene.ensureSupport(claim);
    ensure(
      scene.run.choices.inSlot(slot).some((p) => p.proposedIn < scene.count && isEqual(p.entry, entry)),
      'the entry was never proposed in the slot',
    );
    ensure(!scene.isChosen(claim), 'the entry is chosen');
    ensure(claim.isSafe ? scene.config.switches.length === 0 : !scene.isSafe, 'the run is not as safe as claimed');
  },
  mismatch(claim, scene) {
    const now = scene.eventOf(claim, claim.node);
    const { message } = now.ensureHandled();
    ensure(message.type === 'AppendEntries' && refusesRequest(now), 'the event refuses no AppendEntries');

    ensureEqual([claim.slot, claim.term], [message.prevIndex, now.previous.node(claim.node).raft!.log.termAt(claim.slot) ?? null], 'entry');
    ensure(claim.term !== message.prevTerm, 'the entry matches');
    now.ensureAllSent(claim.messages, ({ message: m }) => m.type === 'AppendReply' && m.refused !== null);
  },
  truncated(claim, scene) {
    const now = scene.eventOf(claim, claim.node);
    const { message } = now.ensureHandled(claim.messages);
    ensure(message.type === 'AppendEntries', 'the message is no AppendEntries');
    const [before, after] = [now.previous.node(claim.node).raft!.log, now.node(claim.node).raft!.log];
    ensureList(claim.slots, 'slots');
    ensureSameSet(claim.slots, range(after.last() + 1, before.last()), 'deleted slots');
    const conflicts = message.entries.some(({ term }, i) => (before.termAt(message.prevIndex + 1 + i) ?? term) !== term);
    ensure(!conflicts, 'the message conflicts with an entry');
  },
  'unchecked-commit'(claim, scene) {
    const { slot } = claim;
    const now = scene.eventOf(claim, claim.node);
    const { from, sentIn, message } = now.ensureHandled(claim.messages);
    ensure(message.type === 'AppendEntries' && message.entries.length === 0, 'the message is no heartbeat');
    ensure(!knowsChosen(now.previous.node(claim.node), slot) && knowsChosen(now.node(claim.node), slot), 'the server does not commit it');
    ensureEqual(claim.term, voteOf(now.previous.node(claim.node), slot)?.ballot.round, 'term');
    ensureEqual(claim.leadersTerm, now.after(sentIn).node(from).raft!.log.termAt(slot), 'term of the leader’s entry');
    ensure(claim.term !== claim.leadersTerm, 'the terms are the same');
  },
};
