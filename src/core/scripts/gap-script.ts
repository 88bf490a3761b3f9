// A leader's proposal reaches no other node, and the leader crashes. In Multi-Paxos the next leader fills the gap with a no-op. A Raft
// log has no gaps, so there the next leader overwrites the entry.
import { USER_CLIENT_ID } from '../../base/index.ts';
import { clientOfSession, sameBallot } from '../../consensus/index.ts';
import { nodeStateReaderOf, syncedVotes, type AnyInFlightMessage, type NodeEvent } from '../sim/index.ts';
import { ballotOf, commandsOf, protocolStepsOf } from '../steps/step-context.ts';
import type { Rehearsal } from './rehearsal.ts';
import { setUpCluster, waitForLeader, waitForQuiet } from './setup.ts';
import { crashNode, isNodeDown, restartNode, withLeader, type Script, type Stage } from './stages.ts';

const setUp: Stage = (rehearsal) => {
  if (!setUpCluster(rehearsal, 1)) return false;
  waitForQuiet(rehearsal);
  return true;
};

/** A vote from an earlier ballot would be adopted in place of the no-op, so commands first use up the slots that have one. */
const writePastOldVotes = withLeader((rehearsal, leader) => {
  const { world } = rehearsal;
  const lastSlot = Math.max(...world.nodes.map(({ status, node }) => (status === 'up' ? node.log.last() : 0)));
  const count = lastSlot - world.node(leader).node.log.last();
  for (let i = 0; i < count; i++) rehearsal.sendCommand(leader);
  if (count > 0) waitForQuiet(rehearsal);
  return true;
});

const sendFirstCommand = withLeader((rehearsal, leader) => {
  rehearsal.node = leader;
  return rehearsal.sendCommand(leader);
});

const isUserProposal = (event: NodeEvent): event is Extract<NodeEvent, { kind: 'propose' }> =>
  event.kind === 'propose' && commandsOf([event]).some(({ session }) => clientOfSession(session) === USER_CLIENT_ID);

const waitForProposal: Stage = (rehearsal) =>
  rehearsal.waitFor((events, actor) => {
    const proposal = events.find(isUserProposal);
    if (proposal === undefined) return false;
    rehearsal.node = actor;
    rehearsal.slot = proposal.slot;
    return true;
  });

function findProposalMessages({ world, node, slot }: Rehearsal): AnyInFlightMessage[] {
  const round = { node, slot, ballot: ballotOf(world, node) };
  const protocol = protocolStepsOf(world.config);
  return world
    .flights()
    .filter(({ from, to, message }) => from === node && to !== node && protocol.messageRoleIn(round, message) === 'request');
}

/** Drops each copy of the proposal halfway to its receiver, until none is in flight and the leader is done or down. */
function loseProposalUntil(isDone: Stage): Stage {
  return (rehearsal) => {
    const { world, node, slot } = rehearsal;
    const hasFailed = (): boolean => world.nodes.some((n) => n.node.commitIndex >= slot);
    let flights = findProposalMessages(rehearsal);
    const hasEnded = rehearsal.waitFor((_events, actor) => {
      if (actor === node) flights = findProposalMessages(rehearsal);
      const halfway = Math.min(...flights.map(({ sentAt, endsAt }) => Math.floor((sentAt + endsAt) / 2)));
      if (halfway <= (world.nextAt() ?? Infinity)) {
        for (const { id } of flights.splice(0)) rehearsal.apply({ kind: 'drop', flight: id }, halfway);
      }
      return hasFailed() || (flights.length === 0 && (isNodeDown(rehearsal) || isDone(rehearsal)));
    });
    return hasEnded && !hasFailed();
  };
}

const knowsNextSlotChosen: Stage = ({ world, node, slot }) =>
  nodeStateReaderOf(world).chosen(world.node(node).node, slot + 1) !== undefined;

const waitUntilSlotApplied: Stage = (rehearsal) =>
  rehearsal.waitFor(() => rehearsal.world.nodes.some(({ node }) => node.appliedIndex >= rehearsal.slot));

/** If the old leader's vote reaches the new one, the slot gets that command instead. A leader that breaks the rule leaves it open. */
const waitForNoOp: Stage = (rehearsal) =>
  rehearsal.waitFor((events) => {
    const { world } = rehearsal;
    const isSkipped = world.nodes.some(({ node }) => nodeStateReaderOf(world).skippedSlots?.(node).includes(rehearsal.slot));
    const applied = events.filter((event) => event.kind === 'apply').find(({ slot }) => slot === rehearsal.slot);
    rehearsal.hasOtherOutcome = applied?.entry.type !== 'noop';
    return applied !== undefined || isSkipped;
  });

export const GAP_SCRIPT: Script = {
  setUp: (rehearsal) => setUp(rehearsal) && writePastOldVotes(rehearsal),
  stages: [
    sendFirstCommand,
    waitForProposal,
    loseProposalUntil(() => true),
    (rehearsal) => !isNodeDown(rehearsal) && rehearsal.sendCommand(rehearsal.node),
    loseProposalUntil(knowsNextSlotChosen),
    crashNode,
    waitForLeader,
    waitForNoOp,
  ],
  failureMessage: 'With these settings, the leader does not complete a later slot first, or no new leader fills the gap in time.',
};

const hasEntryOnDisk: Stage = ({ world, node, slot }) =>
  syncedVotes(world.node(node).disk, slot, nodeStateReaderOf(world)).some(({ ballot }) => sameBallot(ballot, ballotOf(world, node)));

const waitForOverwrite: Stage = (rehearsal) => {
  const { world, node, slot } = rehearsal;
  const readEntry = () => nodeStateReaderOf(world).vote(world.node(node).node, slot);
  const old = readEntry();
  if (old === undefined) return false;
  return rehearsal.waitFor(() => {
    const current = readEntry();
    return current === undefined ? world.node(node).node.log.floor >= slot : !sameBallot(current.ballot, old.ballot);
  });
};

export const OVERWRITE_SCRIPT: Script = {
  setUp,
  stages: [
    sendFirstCommand,
    waitForProposal,
    loseProposalUntil(hasEntryOnDisk),
    crashNode,
    waitForLeader,
    waitUntilSlotApplied,
    restartNode,
    waitForOverwrite,
  ],
  failureMessage: 'With these settings, no new leader overwrites the old leader’s entry in time.',
};
