// Checks of the claims about what a new Multi-Paxos leader takes over.
import type { NodeId } from '../../../src/base/units.ts';
import type { Phase1, SlotEntry, SlotVote } from '../../../src/core/claims/parts.ts';
import type { Ballot } from '../../../src/consensus/ballot.ts';
import type { PromiseMessage } from '../../../src/protocols/paxos/algorithm/messages.ts';
import type { TakeoverClaims } from '../../../src/core/claims/takeover-claims.ts';
import { ensure, ensureEqual, ensureList, ensureSameSet, isEqual } from './ensure.ts';
import { voteInRecord } from './choices.ts';
import { electoratesOf, hasRole, isAbove, isQuorum, isSameBallot, knowsChosen, membersOf, syncedRecordsOf, voteOf } from './nodes.ts';
import { countedReplies, startOf } from './rounds.ts';
import type { RunEvent } from './run-record.ts';
import { ensureElectorates, ensureTally, includesEntry, votesWrittenIn, type Checks, type Scene } from './scene.ts';

const plainVote = ({ slot, ballot, entry }: SlotVote): SlotVote => ({ slot, ballot, entry });

/** The entries that the node proposes as the leader in the latest event. */
export function proposalsOf(leader: NodeId, { event }: Scene): SlotVote[] {
  const node = event.after[leader - 1];
  const isLeader = event.actor === leader && (node?.role === 'leader' || hasRole(event.before[leader - 1], 'leader'));
  if (!isLeader) return [];
  const { ballot, status } = node!;
  // A leader whose disk is full sends its Accept messages before its own write fails.
  const sent = status === 'damaged' ? event.messages.flatMap((m) => (m.message.type === 'Accept' ? [m.message] : [])) : [];
  return [...votesWrittenIn(event), ...sent].filter((vote) => isSameBallot(vote.ballot, ballot));
}

/** The promises that the leader has counted, by sender. */
export function promisesOf(leader: NodeId, ballot: Ballot, scene: Scene): Map<NodeId, PromiseMessage> {
  ensure(!scene.isRaft && hasRole(scene.node(leader), 'leader', ballot), `n${leader} is no Multi-Paxos leader in that ballot`);
  const counted = countedReplies({ node: leader, ballot, slot: null }, scene);
  return new Map([...counted].map(([from, m]) => [from, m.message as PromiseMessage]));
}

/** For a claim that does not name the leader: the promises of the node that acts in the latest event. */
const promisesOfActor = (scene: Scene): Map<NodeId, PromiseMessage> =>
  promisesOf(scene.event.actor, scene.node(scene.event.actor).ballot, scene);

const reportsVote = (m: PromiseMessage | undefined, vote: SlotVote): boolean =>
  m?.votes.some((v) => isEqual(plainVote(v), plainVote(vote))) === true;

const handlesOneOf = (promises: ReadonlyMap<NodeId, PromiseMessage>, { handled }: RunEvent): boolean =>
  handled !== null && promises.get(handled.from) === handled.message;

function ensurePhase1(claim: Phase1 & { readonly events: readonly number[] }, scene: Scene): PromiseMessage[] {
  const { leader, ballot } = claim;
  const promises = promisesOf(leader, ballot, scene);
  scene.ensureSupport(claim, (event) => handlesOneOf(promises, event));
  const start = scene.after(startOf({ node: leader, ballot }, scene));
  ensureEqual(claim.firstSlot, start.node(leader).paxos!.candidacy?.firstSlot ?? start.node(leader).commitIndex + 1, 'first slot');
  ensureSameSet(
    claim.promises.map((p) => p.message.from),
    promises.keys(),
    'senders of the promises',
  );
  for (const { message: ref, votes } of claim.promises) {
    const message = scene.message(ref);
    ensure(isEqual(message.message, promises.get(ref.from)) && message.to === leader, `message ${ref.id} is not the counted promise`);
    ensureEqual(votes.map(plainVote), promises.get(ref.from)!.votes.map(plainVote), `votes of n${ref.from}`);
  }
  return [...promises.values()];
}

function ensureAdopted(entries: readonly SlotEntry[], promises: readonly PromiseMessage[], proposed: readonly SlotEntry[]): void {
  for (const adopted of entries) {
    ensure(includesEntry(proposed, adopted), `the leader does not propose that entry in slot ${adopted.slot}`);
    ensure(
      promises.some((p) => includesEntry(p.votes, adopted)),
      `no promise reports that entry in slot ${adopted.slot}`,
    );
  }
}

export const TAKEOVER_CHECKS: Checks<keyof TakeoverClaims> = {
  reports(claim, scene) {
    const promises = ensurePhase1(claim, scene);
    const highest = Math.max(0, ...promises.flatMap((p) => [p.chosenUpTo, p.checkpointIndex]));
    if (claim.chosenUpTo === null) ensure(highest <= scene.node(claim.leader).commitIndex, `a promise reports slot ${highest} as chosen`);
    else ensure(claim.chosenUpTo === highest && highest >= claim.firstSlot, `the promises report the log as chosen up to slot ${highest}`);
  },
  adopt(claim, scene) {
    ensureList(
      claim.entries.map((e) => e.slot),
      'slots',
    );
    ensureAdopted(claim.entries, ensurePhase1(claim, scene), proposalsOf(claim.leader, scene));
  },
  'adopt-case'(claim, scene) {
    const promises = ensurePhase1(claim, scene);
    ensureList(
      claim.entries.map((e) => e.slot),
      'slots',
    );
    ensureAdopted([...claim.earlier, ...claim.entries], promises, proposalsOf(claim.leader, scene));
    for (const adopted of claim.entries) {
      const { slot, entry } = adopted;
      const hasRival = promises.some((p) => p.votes.some((v) => v.slot === slot && !isEqual(v.entry, entry)));
      ensureEqual(claim.case === 'competing', hasRival, `whether votes compete in slot ${slot}`);
      if (claim.case === 'competing' || claim.case === 'reported') continue;
      ensure(!knowsChosen(scene.node(claim.leader), slot), `the leader knows that slot ${slot} is chosen`);
      const isOpen = scene.run.choices.chosen(slot, scene.count).length === 0;
      ensure(claim.case === 'open' ? isOpen : scene.isChosen(adopted), `slot ${slot} is not ${claim.case}`);
    }
  },
  'adopted-copies'(claim, scene) {
    const leader = scene.eventOf(claim).node(scene.event.actor);
    const hasVote = (id: NodeId): boolean =>
      syncedRecordsOf(scene.node(id))
        .flatMap((record) => voteInRecord(record) ?? [])
        .some((vote) => includesEntry([vote], claim) && isAbove(leader.ballot, vote.ballot));
    ensure(includesEntry(proposalsOf(leader.id, scene), claim), 'the leader does not propose that entry');
    ensureElectorates(claim.tally.electorates, electoratesOf(leader, 'proposal', claim.slot));
    ensureTally(claim.tally, hasVote);
    ensureEqual(isQuorum(claim.tally), scene.isChosen(claim), 'whether the entry is chosen');
  },
  'must-adopt'(claim, scene) {
    const { leader, reporters, unheard } = claim;
    const promises = promisesOfActor(scene.eventOf(claim, leader));
    ensure(
      scene.isSafe && includesEntry(proposalsOf(leader, scene), claim),
      'the run is unsafe, or the leader does not propose that entry',
    );
    ensureSameSet(
      reporters,
      [...promises.keys()].filter((id) => includesEntry(promises.get(id)!.votes, claim)),
      'reporters',
    );
    ensureEqual(unheard === null, scene.isChosen(claim), 'whether the entry is chosen');
    if (unheard === null) return;
    const electorates = electoratesOf(scene.node(leader), 'proposal', claim.slot);
    ensureSameSet(
      unheard,
      membersOf(electorates).filter((id) => !promises.has(id)),
      'members without a promise',
    );
    const isUndecidable = !isQuorum({ nodes: reporters, electorates }) && isQuorum({ nodes: [...reporters, ...unheard], electorates });
    ensure(isUndecidable, 'the promises tell whether the entry is chosen');
  },
  outvoted(claim, scene) {
    const { loser, winner } = claim;
    const votes = [...promisesOfActor(scene.eventOf(claim)).values()].flatMap((p) => p.votes.filter((v) => v.slot === loser.slot));
    const adopted = votes.find((v) => isSameBallot(v.ballot, winner));
    ensure(
      scene.isSafe && votes.some((v) => isEqual(plainVote(v), plainVote(loser))),
      'the run is unsafe, or no promise reports that vote',
    );
    ensure(adopted !== undefined && isAbove(winner, loser.ballot) && !isEqual(adopted.entry, loser.entry), 'no other entry is above it');
    ensure(includesEntry(proposalsOf(scene.event.actor, scene), adopted), 'the leader does not propose the entry of that ballot');
  },
  'adopted-vote'(claim, scene) {
    const { adopted, nodes, rejected } = claim;
    const promises = promisesOfActor(scene);
    scene.ensureSupport(claim, (event) => handlesOneOf(promises, event));
    ensure(includesEntry(proposalsOf(scene.event.actor, scene), adopted), 'the leader does not propose that entry');
    ensureList(nodes, 'nodes');
    ensureSameSet(
      nodes,
      [...promises.keys()].filter((n) => reportsVote(promises.get(n), adopted)),
      'nodes that reported the vote',
    );
    if (rejected === null) return;
    ensure(reportsVote(promises.get(rejected.node), rejected), `n${rejected.node} did not report the rejected vote`);
    ensure(
      rejected.slot === adopted.slot && !isEqual(rejected.entry, adopted.entry),
      'the rejected vote is for no other entry in the slot',
    );
  },
  'adopted-status'(claim, scene) {
    const now = scene.eventOf(claim, claim.leader);
    const entries = [...claim.chosen, ...claim.open].sort((a, b) => a.slot - b.slot);
    ensureEqual(entries, scene.siblings('adopt')[0]?.entries, 'adopted entries');
    for (const adopted of entries) {
      ensureEqual(claim.chosen.includes(adopted), now.isChosen(adopted), `whether slot ${adopted.slot} is chosen`);
      ensure(!knowsChosen(now.node(claim.leader), adopted.slot), `the leader knows that slot ${adopted.slot} is chosen`);
    }
  },
  'late-promise'(claim, scene) {
    const now = scene.eventOf(claim);
    const { from, to, message } = now.ensureHandled([claim.message]);
    const { ballot } = now.node(to);
    ensure(promisesOf(to, ballot, now).get(from) === message, 'the leader does not count the promise');
    ensure(!promisesOf(to, ballot, now.previous).has(from), 'the leader had a promise of that node');
  },
  'never-seen'(claim, scene) {
    const { leader, slot, entry } = claim;
    ensure(includesEntry(proposalsOf(leader, scene), claim), 'the leader does not propose that entry');
    ensure(scene.previous.isChosen(claim), 'the entry is not chosen');
    const before = scene.previous.node(leader);
    ensure(!isEqual(voteOf(before, slot)?.entry, entry) && !knowsChosen(before, slot), 'the leader had the entry');
    const promises = promisesOfActor(scene);
    const syncs = scene.run.choices.inSlot(slot).flatMap((p) => (isEqual(p.entry, entry) ? [...p.syncedIn.values()] : []));
    scene.ensureSupport(claim, (event) => syncs.includes(event.number) || handlesOneOf(promises, event));
  },
  fill(claim, scene) {
    const proposed = proposalsOf(claim.leader, scene);
    const promises = ensurePhase1(claim, scene);
    ensureAdopted(claim.adopted, promises, proposed);
    ensureList(claim.slots, 'slots');
    const { recoverTo } = scene.node(claim.leader).paxos!.leadership!;
    for (const slot of claim.slots) {
      ensure(includesEntry(proposed, { slot, entry: { type: 'noop' } }), `the leader proposes no no-op in slot ${slot}`);
      ensure(slot <= recoverTo && !claim.adopted.some((e) => e.slot === slot), `slot ${slot} is no gap`);
    }
  },
  'gap-skipped'(claim, scene) {
    const { slots, blocked } = claim;
    const { leadership, log, appliedIndex } = scene.node(claim.leader).paxos!;
    scene.ensureSupport(claim);
    ensure(leadership !== null && scene.config.switches.includes('skip-no-op'), 'the node is no leader that skips no-ops');
    ensureList(slots, 'slots');
    for (const slot of slots) {
      ensure(appliedIndex < slot && slot < leadership.nextSlot, `slot ${slot} is applied, or has not been passed`);
      ensure(!leadership.proposals.has(slot) && log.chosen(slot) === undefined, `slot ${slot} is no gap`);
    }
    for (const slot of blocked) {
      ensure(slot > slots[0]! && log.chosen(slot) !== undefined, `the leader does not wait to apply slot ${slot}`);
      ensure(scene.run.choices.chosen(slot, scene.count).length > 0, `slot ${slot} is not chosen`);
    }
  },
  'unreported-vote'(claim, scene) {
    const { slot, ballot, entry, nodes } = claim;
    const promises = promisesOfActor(scene);
    scene.ensureSupport(claim, (event) => nodes.includes(event.actor) && includesEntry(votesWrittenIn(event), claim));
    ensureList(nodes, 'nodes');
    for (const node of nodes) {
      ensure(!promises.has(node), `the leader has counted the promise of n${node}`);
      ensureEqual({ ballot, entry }, voteOf(scene.node(node), slot), `vote of n${node}`);
    }
    ensure(scene.run.choices.chosen(slot, scene.count).length === 0, 'an entry is chosen in the slot');
  },
};
