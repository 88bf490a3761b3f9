// Selects the script for a name and a cluster, and defines the short ones.
import { errorResult, ok, type Result } from '../../base/index.ts';
import { findCheckpointEngineError, type AnyWorld } from '../sim/index.ts';
import type { ScriptName } from '../sim/script-mark.ts';
import { protocolStepsOf } from '../steps/step-context.ts';
import { CHECKPOINT_SCRIPT, LOCAL_CHECKPOINT_SCRIPT } from './checkpoint-script.ts';
import { isLeaderCutOffFromUser, isUserWaiting, splitOffLeader, toleratesCrash } from './cluster-state.ts';
import { GAP_SCRIPT, OVERWRITE_SCRIPT } from './gap-script.ts';
import type { Rehearsal } from './rehearsal.ts';
import { setUpCluster, waitForLeader } from './setup.ts';
import { crashNode, withLeader, type Script, type Stage } from './stages.ts';

const NO_ELECTION_MESSAGE = 'With these settings, the nodes elect no new leader in time.';

/**
 * Fires the first election timer just when it is due anyway, because a chapter needs an input to carry its mark. If a second node would
 * campaign too, a later attempt fires it a network delay earlier.
 */
const startElection: Stage = (rehearsal) => {
  const { world, inputs, options } = rehearsal;
  if (inputs.length > 0 || world.events > 0) return true;
  const at = world.nextAt();
  const first = world.nodes.find(({ timers }) => [...timers.values()].some(({ dueAt }) => dueAt === at));
  return (
    first !== undefined && rehearsal.apply({ kind: 'election-timer', node: first.id }, at! - options.attempt * world.config.delayMicros)
  );
};

const ELECTION_SCRIPT: Script = {
  setUp: (rehearsal) => rehearsal.options.repairs === 'needed' || setUpCluster(rehearsal, 0),
  stages: [startElection, waitForLeader],
  failureMessage: NO_ELECTION_MESSAGE,
};

const sendCommands = withLeader((rehearsal, leader) => {
  for (let i = 0; i < rehearsal.options.commandCount; i++) if (!rehearsal.sendCommand(leader)) return false;
  return true;
});

/** Outside the story, a write that takes very long or stops a node with a full disk is a result too. */
const waitForReplies: Stage = (rehearsal) =>
  rehearsal.waitFor(() => !isUserWaiting(rehearsal.world)) || (!rehearsal.options.isChapter && !isLeaderCutOffFromUser(rehearsal.world));

const SEND_SCRIPT: Script = {
  setUp: (rehearsal) => setUpCluster(rehearsal, 0),
  stages: [sendCommands, waitForReplies],
  failureMessage: 'Too many of your commands are still waiting for a reply.',
};

const setUpFailover = (rehearsal: Rehearsal): boolean => setUpCluster(rehearsal, toleratesCrash(rehearsal.world) ? 1 : 0);

/** If a quorum needs every node, the cluster makes no more progress, and the steps explain why. */
const waitForSuccessor: Stage = (rehearsal) => !toleratesCrash(rehearsal.world) || waitForLeader(rehearsal);

const crashLeader = withLeader((rehearsal, leader) => {
  rehearsal.node = leader;
  return crashNode(rehearsal);
});

const CRASH_LEADER_SCRIPT: Script = { setUp: setUpFailover, stages: [crashLeader, waitForSuccessor], failureMessage: NO_ELECTION_MESSAGE };

const partitionLeader = withLeader((rehearsal, leader) =>
  rehearsal.apply({ kind: 'partition', groups: splitOffLeader(rehearsal.world, leader) }),
);

const PARTITION_SCRIPT: Script = {
  setUp(rehearsal) {
    if (rehearsal.world.network.hasFaults) rehearsal.apply({ kind: 'heal' });
    return setUpFailover(rehearsal);
  },
  stages: [partitionLeader, waitForSuccessor],
  failureMessage: NO_ELECTION_MESSAGE,
};

export const ONE_NODE_MESSAGE = 'A partition needs at least two nodes.';

/** Returns the script, or the reason why no state of this cluster allows it. */
export function selectScript(name: ScriptName, world: AnyWorld): Result<Script> {
  if (world.config.oneValue) return errorResult('This needs a log, and this run decides only one value.');
  const protocol = protocolStepsOf(world.config);
  if (protocol.modes(world.config).isBasic) return errorResult('This needs a lasting leader, and Basic Paxos has none.');
  switch (name) {
    case 'election':
      return ok(ELECTION_SCRIPT);
    case 'send':
      return ok(SEND_SCRIPT);
    case 'crash-leader':
      return ok(CRASH_LEADER_SCRIPT);
    case 'partition':
      return world.nodes.length > 1 ? ok(PARTITION_SCRIPT) : errorResult(ONE_NODE_MESSAGE);
    case 'gap':
      if (!toleratesCrash(world))
        return errorResult('This needs a new leader, but without the old one there are too few nodes for a quorum.');
      return ok(protocol.choosesPrefix ? OVERWRITE_SCRIPT : GAP_SCRIPT);
    case 'checkpoint': {
      const refusal = findCheckpointEngineError(world.config.engine);
      if (refusal !== null) return errorResult(refusal);
      return ok(toleratesCrash(world) ? CHECKPOINT_SCRIPT : LOCAL_CHECKPOINT_SCRIPT);
    }
  }
}
