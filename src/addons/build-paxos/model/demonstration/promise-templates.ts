// Scenarios whose safety depends on the shared node keeping its promise.
import { spellNode } from '../../../../base/index.ts';
import { DELAY_MILLIS, READ, ScenarioBuilder, WRITE } from './scenario-builder.ts';
import { ballotAfter, type RivalScenario, type Template } from './template.ts';

/** A replaced leader sends an Accept after its successor has finished a write. */
export const staleLeader: RivalScenario = (scenario, { low, high, lowGroup, highGroup }) =>
  scenario.elect(low, lowGroup).lead(high, highGroup, WRITE).submit(low.node, lowGroup, READ);

/** The old leader writes after the new leader's election, so no promise has reported that write. */
export const writeAfterElection: RivalScenario = (scenario, { low, high, lowGroup, highGroup }) =>
  scenario.elect(low, lowGroup).elect(high, highGroup).submit(low.node, lowGroup, WRITE).submit(high.node, highGroup, READ);

/** The lower ballot starts after the higher one has its promises. */
export const latePrepare: RivalScenario = (scenario, { low, high, lowGroup, highGroup }) =>
  scenario.elect(high, highGroup).lead(low, lowGroup, WRITE).submit(high.node, highGroup, READ);

/** The higher promise is already on disk, for code with which no ordinary election succeeds. */
export const prepareBelowInitialPromise: RivalScenario = (scenario, { low, high, highGroup }) =>
  scenario.startWith({ ballot: high, electors: highGroup, voters: highGroup, value: 'x=0' }).lead(low, scenario.nodes, WRITE);

/** A copy of the old Prepare arrives after the higher promise. */
export const latePrepareCopy: RivalScenario = (scenario, { low, high, shared, lowGroup, highGroup }) => {
  const prepare = `Prepare ${spellNode(low.node)} -> ${spellNode(shared)}`;
  return scenario
    .elect(low, lowGroup, { requests: [`duplicate ${prepare}`, `hold 2nd ${prepare}`] })
    .elect(high, highGroup)
    .connect(lowGroup)
    .add('drop every Reject', `deliver ${prepare}`)
    .submit(low.node, lowGroup, WRITE)
    .submit(high.node, highGroup, READ);
};

/** The first copy of an outdated Accept is rejected, but may lower the promise for the second. */
export const repeatedStaleAccept: RivalScenario = (scenario, { low, high, shared, lowGroup, highGroup }) =>
  scenario
    .elect(low, lowGroup)
    .lead(high, highGroup, WRITE)
    .submit(low.node, lowGroup, READ, {
      requests: [`duplicate Accept ${spellNode(low.node)} -> ${spellNode(shared)}`, 'drop every Reject'],
    });

export const restartAfterPromise: RivalScenario = (scenario, { low, high, shared, lowGroup, highGroup }) =>
  scenario.elect(high, highGroup).restart(shared).lead(low, lowGroup, WRITE).submit(high.node, highGroup, READ);

export const restartBeforeStaleAccept: RivalScenario = (scenario, { low, high, shared, lowGroup, highGroup }) =>
  scenario.elect(low, lowGroup).lead(high, highGroup, WRITE).restart(shared).submit(low.node, lowGroup, READ);

/** The shared node crashes before its promise is synced. It may have received the Prepare twice. */
export const crashBeforePromiseSync =
  (isRepeated: boolean): RivalScenario =>
  (scenario, { low, high, shared, lowGroup, highGroup }) =>
    scenario
      .elect(high, highGroup, {
        requests: [`stall ${spellNode(shared)} 1s`, ...(isRepeated ? [`duplicate Prepare to ${spellNode(shared)}`] : [])],
      })
      .restart(shared)
      .lead(low, lowGroup, WRITE)
      .submit(high.node, highGroup, READ);

/** A checkpoint replaces the record of the promise. The shared node leads first, so that it has a slot to put in a checkpoint. */
export const restartFromCheckpoint: RivalScenario = (scenario, { low, high, shared, lowGroup, highGroup }) =>
  scenario
    .lead({ round: 1, node: shared }, scenario.nodes, ['x=0'])
    .elect(ballotAfter(high, high.node), highGroup)
    .add(3 * DELAY_MILLIS, `checkpoint ${spellNode(shared)}`, DELAY_MILLIS)
    .restart(shared)
    .lead(ballotAfter(low, low.node), lowGroup, WRITE)
    .add(3 * DELAY_MILLIS)
    .submit(high.node, highGroup, READ);

/** A shorter run without a lost write: the promise that the checkpoint replaces is the shared node's own ballot. */
export const leaderRestartsFromCheckpoint: RivalScenario = (scenario, { low, shared, lowGroup, highGroup }) =>
  scenario
    .lead(ballotAfter(low, shared), highGroup, ['x=0'])
    .add(`checkpoint ${spellNode(shared)}`, DELAY_MILLIS)
    .restart(shared)
    .lead(low, lowGroup, WRITE)
    .add(3 * DELAY_MILLIS);

/** n2 votes in a ballot whose Prepare it has missed. An older Accept then replaces that vote, before a third leader asks for it. */
export const voteWithoutPrepare =
  (hasRestart: boolean): Template =>
  (_call, oneValue) =>
    [2, 1].map((round) => {
      const scenario = new ScenarioBuilder(5, oneValue);
      // A node that has seen a round cannot start an election in it.
      scenario
        .elect({ round: 1, node: 1 }, round === 1 || oneValue ? [1, 2, 3] : scenario.nodes)
        .elect({ round, node: 5 }, [3, 4, 5])
        .submit(5, [2, 4, 5], WRITE);
      if (hasRestart) scenario.restart(2);
      return scenario.submit(1, [1, 2, 3], ['y=2']).lead({ round: 3, node: 3 }, [1, 2, 3], []);
    });
