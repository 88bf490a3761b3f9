// Checks of the claims about the state of a log cell, a node or a client.
import type { NodeId } from '../../../src/base/units.ts';
import type { SlotVote } from '../../../src/core/claims/parts.ts';
import type { StateClaims } from '../../../src/core/claims/state-claims.ts';
import { voteInRecord } from './choices.ts';
import { ensure, ensureEqual, ensureList, ensureSameSet, isEqual, range } from './ensure.ts';
import { diskRowsOf, hasSwitch, isWitness, knownEntryOf, knowsChosen, syncedRecordsOf, viewNode, voteOf, type NodeView } from './nodes.ts';
import { includesEntry, supportsChoice, votesWrittenIn, type Checks, type Scene } from './scene.ts';
import type { DroppedValueKind } from './dropped-value-checks.ts';
import { isTrueWait } from './wait-checks.ts';
import { ensureSyncDoubts } from './disk-checks.ts';
import { StateMachine } from '../../../src/consensus/state-machine.ts';

const hasLostMemory = ({ status, sim }: NodeView): boolean => status === 'crashed' || (status === 'damaged' && sim.disk.full);

/** A node that has crashed, or stopped on a full disk, has what it would recover from its disk. */
function holdingsOf(id: NodeId, scene: Scene): NodeView {
  const node = scene.node(id);
  if (!hasLostMemory(node)) return node;
  // A Raft log cannot have a hole, so it keeps the entry of a damaged record.
  const records = diskRowsOf(node).flatMap(({ flaw, record }) => (flaw === undefined || (scene.isRaft && flaw !== 'torn') ? [record] : []));
  const world = scene.world.clone();
  world.node(id).node = world.rules.recover(id, node.state.settings as never, records, null);
  return viewNode(world, id);
}

/** A Multi-Paxos node that has stopped on a damaged record cannot read the vote in it. */
const hasOnlyDamagedVote = (node: NodeView, slot: number): boolean =>
  node.paxos !== null &&
  node.status === 'damaged' &&
  diskRowsOf(node).every(({ flaw, record }) => flaw === 'damaged' || voteInRecord(record)?.slot !== slot);

const isEmpty = (node: NodeView, slot: number): boolean =>
  (voteOf(node, slot) === undefined || hasOnlyDamagedVote(node, slot)) && knownEntryOf(node, slot) === undefined;

function hasSynced(node: NodeView, { slot, ballot, entry }: SlotVote, scene: Scene): boolean {
  // A rule switch makes a restarted acceptor recover its votes under another ballot.
  const ignoresBallot = scene.config.switches.includes('forget-vote-ballot');
  const votes = syncedRecordsOf(node).map(voteInRecord);
  return votes.some((v) => v?.slot === slot && isEqual(v.entry, entry) && (ignoresBallot || isEqual(v.ballot, ballot)));
}

/** The node's keys must be those that the chosen entries produce. The entries in an initial checkpoint are unknown. */
export function ensureChosenState(node: NodeView, scene: Scene): void {
  const machine = new StateMachine();
  for (const slot of range(1, node.appliedIndex)) {
    const [entry, ...others] = scene.run.choices.chosen(slot, scene.count).map((proposal) => proposal.entry);
    if (entry === undefined && scene.run.header.disks !== undefined) return;
    ensure(entry !== undefined && others.every((other) => isEqual(other, entry)), `slot ${slot} has no single chosen entry`);
    if (entry.type === 'commands') for (const command of entry.commands) machine.apply(command, !hasSwitch(scene.config, 'no-dedup'));
  }
  ensureEqual(node.state.machine.contents(), machine.contents(), 'state');
}

export const STATE_CHECKS: Checks<Exclude<keyof StateClaims, DroppedValueKind>> = {
  'no-entry'(claim, scene) {
    const node = holdingsOf(claim.node, scene);
    scene.ensureSupport(claim);
    ensure(claim.slot >= 1 && isEmpty(node, claim.slot), 'the node has an entry');
    ensureEqual(claim.isTruncated, claim.slot <= Math.max(node.state.log.floor, node.paxos === null ? 0 : node.appliedIndex), 'truncated');
  },
  stored(claim, scene) {
    const { slot, ballot, entry } = claim;
    scene.ensureSupport(claim, (event) => claim.nodes.includes(event.actor) && includesEntry(votesWrittenIn(event), claim));
    ensureList(claim.nodes, 'nodes');
    ensureSyncDoubts(claim, claim.isSynced ? claim.nodes : [], scene);
    for (const node of claim.nodes.map((id) => holdingsOf(id, scene))) {
      // Rule code may not have restored a vote that the disk has.
      if (!scene.config.rules || !claim.isSynced) ensureEqual({ ballot, entry }, voteOf(node, slot), `vote of n${node.id}`);
      ensure(hasLostMemory(node) || knownEntryOf(node, slot) === undefined, `n${node.id} knows that the slot is chosen`);
      ensureEqual(claim.isSynced, hasSynced(node, claim, scene), `synced on n${node.id}`);
    }
  },
  known(claim, scene) {
    const node = holdingsOf(claim.node, scene);
    scene.ensureSupport(claim);
    // A stopped node's disk can have both the entry and a checkpoint that covers it.
    const isCovered = hasLostMemory(node) && claim.slot <= node.state.log.floor;
    ensureEqual(claim.entry, knownEntryOf(isCovered ? scene.node(claim.node) : node, claim.slot), 'entry');
    if (claim.isChosen || claim.isUncertain !== true) ensureEqual(claim.isChosen, scene.isChosen(claim), 'really chosen');
    // A crashed node has lost its state machine, and applies its chosen entries again when it restarts.
    const isApplied = node.appliedIndex >= claim.slot && !isWitness(node) && scene.siblings('passed-over').length === 0;
    if (!hasLostMemory(node)) ensureEqual(claim.isApplied, isApplied, 'applied');
  },
  outcome(claim, scene) {
    const { slot, entry } = claim;
    const chosen = scene.run.choices.chosen(slot, scene.count);
    scene.ensureSupport(claim, (event) => chosen.some((p) => supportsChoice(event, p)));
    ensure(entry === null ? slot >= 1 && chosen.length === 0 : scene.isChosen({ slot, entry }), 'another entry is chosen, or none');
    if (entry === null) return;
    const knowers = scene.nodes.filter((n) => !hasLostMemory(n) && knowsChosen(n, slot) && isEqual(knownEntryOf(n, slot) ?? entry, entry));
    ensureSameSet(
      claim.knownBy,
      knowers.map((n) => n.id),
      'nodes that know it',
    );
  },
  unused(claim, scene) {
    scene.ensureSupport(claim);
    const holder = scene.nodes.map((n) => holdingsOf(n.id, scene)).find((n) => !isEmpty(n, claim.slot) || claim.slot <= n.state.log.floor);
    ensure(holder === undefined, `n${holder?.id} has an entry, or a checkpoint of the slot`);
  },
  'committed-with'(claim, scene) {
    const { number } = scene.eventOf(claim).event;
    const [earlier, later] = [claim.slot, claim.later].map((slot) => scene.run.choices.inSlot(slot).find((p) => p.chosenIn === number));
    ensure(scene.isRaft && earlier !== undefined && later !== undefined, 'the event does not commit both');
    ensure(earlier.ballot.round < later.ballot.round && claim.slot < claim.later, 'the entry is not of an earlier term');
    ensure(
      [...later.syncedIn.values()].includes(number) || later.entry.type === 'configuration',
      'the event syncs no copy of the later entry',
    );
  },
  told(claim, scene) {
    const now = scene.eventOf(claim);
    const { to } = now.ensureHandled([claim.message]);
    ensure(!knowsChosen(now.previous.node(to), claim.slot) && knowsChosen(now.node(to), claim.slot), 'the node does not learn it here');
    ensure(!now.event.decided.some((e) => e.slot === claim.slot), 'the node counts replies for it');
  },
  role(claim, scene) {
    const node = scene.node(claim.node);
    scene.ensureSupport(claim);
    const ballot = node.role === 'follower' ? node.promised : node.ballot;
    ensureEqual(['up', claim.role, claim.ballot, claim.leader], [node.status, node.role, ballot, node.state.leader], 'role');
  },
  waiting(claim, scene) {
    scene.ensureSupport(claim);
    ensure(isTrueWait(claim.wait, scene.node(claim.node), scene), `the node does not wait for “${claim.wait.reason}”`);
  },
  sent(claim, scene) {
    const { requests } = scene.command(claim);
    const [request] = scene.eventOf(claim).ensureSent([claim.message], (m) => requests.includes(m) && m.copyOf === undefined);
    ensureEqual(claim.isFirst, request === requests[0], 'the request is the first');
  },
  'client-idle'(claim, scene) {
    scene.ensureSupport(claim);
    const hasSent = [...scene.run.commands.values()].some((c) => c.client === claim.client && c.requests[0]!.sentIn < scene.count);
    ensure(!hasSent, 'the client has sent a command');
  },
  replied(claim, scene) {
    const command = scene.command(claim);
    scene.ensureSupport(claim, ({ number }) => number === command.answer?.event);
    ensure(scene.isAnswered(command), 'the client waits for a reply');
    const timeOf = (event: number): number => scene.run.events[event]!.at;
    ensureEqual(claim.micros, timeOf(command.answer!.event) - timeOf(command.requests[0]!.sentIn), 'duration');
  },
  'promise-raised'(claim, scene) {
    const now = scene.eventOf(claim);
    const { to } = now.ensureHandled([claim.message]);
    ensureEqual(claim.ballot, now.node(to).promised, 'promise');
    ensure(!isEqual(claim.ballot, now.previous.node(to).promised), 'the node had that promise already');
  },
  conflicting(claim, scene) {
    const { slot, entry } = claim;
    scene.ensureSupport(claim);
    ensureList(claim.nodes, 'nodes');
    ensure(
      scene.run.choices.chosen(slot, scene.count).some((p) => !isEqual(p.entry, entry)),
      'no other entry is chosen',
    );
    const believers = scene.nodes.filter((n) => isEqual(entry, knownEntryOf(holdingsOf(n.id, scene), slot)));
    ensureSameSet(
      claim.nodes,
      believers.map((n) => n.id),
      'nodes that treat it as chosen',
    );
  },
};
