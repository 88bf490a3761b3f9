// Selects the script for a name and a cluster, and defines the short ones.
import type { AnyWorld } from '../sim/index.ts';
import { errorResult, ok, type Result } from '../../base/index.ts';
import type { ScriptName } from '../sim/script-mark.ts';
import { protocolStepsOf } from '../steps/step-context.ts';
import { chapterOf, needsMoreNodes } from '../steps/story/chapters.ts';
import { TOO_FEW_NODES_MESSAGE } from '../view/board/story-frame.ts';
import { CHECKPOINT_SCRIPT, LOCAL_CHECKPOINT_SCRIPT } from './checkpoint-script.ts';
import { explainMissingLeader, isUserWaiting, toleratesCrash } from './cluster-state.ts';
import { GAP_SCRIPT, OVERWRITE_SCRIPT } from './gap-script.ts';
import { runningLeaders } from '../steps/delays/connectivity.ts';
import { setUpCluster, waitForLeader, waitForQuiet } from './setup.ts';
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

const sendToLeader = withLeader((rehearsal, leader) => rehearsal.sendCommand(leader));

const waitForReplies: Stage = (rehearsal) => rehearsal.waitFor(() => !isUserWaiting(rehearsal.world));

const SEND_SCRIPT: Script = {
  setUp: (rehearsal) => setUpCluster(rehearsal, 0),
  stages: [sendToLeader, waitForReplies],
  failureMessage: 'Too many of your commands are still waiting for a reply.',
};

const waitForFollowers: Stage = (rehearsal) => {
  waitForQuiet(rehearsal);
  return waitForLeader(rehearsal);
};

/** The first write is shown to its end, when the followers apply it. The third follows the reply to the second. */
const THREE_WRITES_SCRIPT: Script = {
  ...SEND_SCRIPT,
  stages: [sendToLeader, waitForReplies, waitForFollowers, sendToLeader, waitForReplies, waitForLeader, sendToLeader, waitForReplies],
};

const crashLeader: Stage = (rehearsal) => {
  rehearsal.node = runningLeaders(rehearsal.world)[0] ?? 0;
  return rehearsal.node !== 0 && crashNode(rehearsal);
};

const CRASH_LEADER_SCRIPT: Script = {
  setUp: (rehearsal) => setUpCluster(rehearsal, 1),
  stages: [crashLeader, waitForLeader],
  failureMessage: NO_ELECTION_MESSAGE,
};

/** The client does not know of the crash, so it sends its write to the old leader. */
const FAILOVER_SCRIPT: Script = {
  setUp: CRASH_LEADER_SCRIPT.setUp,
  stages: [crashLeader, (rehearsal) => rehearsal.sendCommand(rehearsal.node), waitForLeader, waitForReplies],
  failureMessage: 'With these settings, no new leader answers your write in time.',
};

/** What Crash the leader does while there is none. */
const makeWaitingCrashScript = (world: AnyWorld): Script => ({
  setUp: () => true,
  stages: [(rehearsal) => waitForLeader(rehearsal) && crashLeader(rehearsal)],
  failureMessage: explainMissingLeader(world),
});

/** Returns the script, or the reason why no state of this cluster allows it. */
export function selectScript(name: ScriptName, world: AnyWorld, isChapter: boolean): Result<Script> {
  if (world.config.oneValue) return errorResult('This needs a log, and this run decides only one value.');
  const protocol = protocolStepsOf(world.config);
  if (protocol.modes(world.config).isBasic) return errorResult('This needs a stable leader, and Basic Paxos has none.');
  if (isChapter && needsMoreNodes(chapterOf(name), world.nodes.length)) return errorResult(TOO_FEW_NODES_MESSAGE);
  switch (name) {
    case 'election':
      return ok(ELECTION_SCRIPT);
    case 'send':
      return ok(SEND_SCRIPT);
    case 'three-writes':
      return ok(THREE_WRITES_SCRIPT);
    case 'failover':
      return ok(FAILOVER_SCRIPT);
    case 'crash-leader':
      return ok(isChapter ? CRASH_LEADER_SCRIPT : makeWaitingCrashScript(world));
    case 'partition':
      return errorResult('A partition is a single action.'); // Stored runs can have this mark.
    case 'gap':
      if (!toleratesCrash(world))
        return errorResult('This needs a new leader, but without the old one there are too few nodes for a quorum.');
      return ok(protocol.choosesPrefix ? OVERWRITE_SCRIPT : GAP_SCRIPT);
    case 'checkpoint':
      return ok(toleratesCrash(world) ? CHECKPOINT_SCRIPT : LOCAL_CHECKPOINT_SCRIPT);
  }
}
