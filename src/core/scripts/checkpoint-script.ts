// The leader takes a checkpoint while a node is down, and sends it to that node after its restart.
import { isConfiguredWitness, nodeStateReaderOf } from '../sim/index.ts';
import { validateInput } from '../sim/validate-input.ts';
import { currentMembers, findElectableNodes } from './cluster-state.ts';
import { setUpCluster, waitForQuiet } from './setup.ts';
import { crashNode, isNodeDown, restartNode, withLeader, type Script, type Stage } from './stages.ts';
import { isCrashedByDemonstration } from './user-faults.ts';

/** Uses a node that is already down, unless the user has crashed it and the cluster can spare another. */
const crashFollower = withLeader((rehearsal, leader) => {
  const { world } = rehearsal;
  const followers = currentMembers(world)
    .filter((id) => id !== leader && !isConfiguredWitness(world.config, id) && !world.isCut(leader, id))
    .map((id) => world.node(id));
  const canSpareNode = findElectableNodes(world, 1).includes(leader);
  const follower =
    followers.find(({ id, status }) => status === 'crashed' && (!canSpareNode || isCrashedByDemonstration(rehearsal.earlierInputs, id))) ??
    followers.findLast(({ status }) => status === 'up');
  if (follower === undefined) return false;
  rehearsal.node = follower.id;
  return crashNode(rehearsal);
});

/** The checkpoint must cover a slot that neither the last checkpoint nor the crashed node has. */
const writeIfNeeded = withLeader((rehearsal, leader) => {
  const { world } = rehearsal;
  const { node } = world.node(leader);
  const followerEnd = rehearsal.node === 0 ? 0 : world.node(rehearsal.node).node.log.last();
  rehearsal.slot = Math.max(followerEnd, nodeStateReaderOf(world).checkpoint(node)?.index ?? 0) + 1;
  return node.appliedIndex >= rehearsal.slot || rehearsal.sendCommand(leader);
});

const isTruncated = withLeader(({ world, slot }, leader) => world.node(leader).node.log.floor >= slot);

const canTakeCheckpoint = withLeader(
  ({ world, slot }, node) => world.node(node).node.appliedIndex >= slot && validateInput(world, { kind: 'checkpoint', node }) === null,
);

/** The user or the checkpoint interval may already have caused the checkpoint. */
const takeCheckpoint = withLeader((rehearsal, node) => rehearsal.apply({ kind: 'checkpoint', node }) || isTruncated(rehearsal));

const CHECKPOINT_STAGES: readonly Stage[] = [
  writeIfNeeded,
  (rehearsal) => {
    waitForQuiet(rehearsal);
    return rehearsal.waitFor(() => canTakeCheckpoint(rehearsal) || isTruncated(rehearsal));
  },
  takeCheckpoint,
  (rehearsal) => rehearsal.waitFor(() => isTruncated(rehearsal)),
];

/** Entries that are still in flight would reach the restarted node, and make the transfer unnecessary. */
const waitForEarlierMessages: Stage = (rehearsal) => {
  const { world, node, now } = rehearsal;
  const remaining = world.flights().flatMap(({ to, endsAt }) => (to === node ? [endsAt - now] : []));
  if (isNodeDown(rehearsal)) rehearsal.wait(Math.max(0, ...remaining));
  return true;
};

const waitForInstall: Stage = (rehearsal) =>
  rehearsal.waitFor((events, actor) => actor === rehearsal.node && events.some(({ kind }) => kind === 'installed'));

/** For a cluster that cannot write while a node is down. */
export const LOCAL_CHECKPOINT_SCRIPT: Script = {
  setUp: (rehearsal) => setUpCluster(rehearsal, 0),
  stages: CHECKPOINT_STAGES,
  failureMessage: 'With these settings, the leader does not shorten its log in time.',
};

export const CHECKPOINT_SCRIPT: Script = {
  setUp: LOCAL_CHECKPOINT_SCRIPT.setUp,
  stages: [crashFollower, ...CHECKPOINT_STAGES, waitForEarlierMessages, restartNode, waitForInstall],
  failureMessage: 'With these settings and disks, no transfer to a restarted node completes in time.',
};
