// Scenarios whose safety depends on the shared node keeping its promise.
import { DELAY_MILLIS, READ, ScriptBuilder, WRITE } from './script-builder.ts';
import { ballotAfter, type RivalScript, type Template } from './template.ts';

/** A replaced leader sends an Accept after its successor has finished a write. */
export const staleLeader: RivalScript = (script, { low, high, lowGroup, highGroup }) =>
  script.elect(low, lowGroup).lead(high, highGroup, WRITE).submit(low.node, lowGroup, READ);

/** The old leader writes after the new leader's election, so no promise has reported that write. */
export const writeAfterElection: RivalScript = (script, { low, high, lowGroup, highGroup }) =>
  script.elect(low, lowGroup).elect(high, highGroup).submit(low.node, lowGroup, WRITE).submit(high.node, highGroup, READ);

/** The lower ballot starts after the higher one has its promises. */
export const latePrepare: RivalScript = (script, { low, high, lowGroup, highGroup }) =>
  script.elect(high, highGroup).lead(low, lowGroup, WRITE).submit(high.node, highGroup, READ);

/** The higher promise is already on disk, for code with which no ordinary election succeeds. */
export const prepareBelowInitialPromise: RivalScript = (script, { low, high, highGroup }) =>
  script.startWith({ ballot: high, electors: highGroup, voters: highGroup, value: 'x=0' }).lead(low, script.nodes, WRITE);

/** A copy of the old Prepare arrives after the higher promise. */
export const latePrepareCopy: RivalScript = (script, { low, high, shared, lowGroup, highGroup }) => {
  const prepare = `Prepare n${low.node} -> n${shared}`;
  return script
    .elect(low, lowGroup, { requests: [`duplicate ${prepare}`, `hold 2nd ${prepare}`] })
    .elect(high, highGroup)
    .connect(lowGroup)
    .add('drop every Reject', `deliver ${prepare}`)
    .submit(low.node, lowGroup, WRITE)
    .submit(high.node, highGroup, READ);
};

/** The first copy of an outdated Accept is rejected, but may lower the promise for the second. */
export const repeatedStaleAccept: RivalScript = (script, { low, high, shared, lowGroup, highGroup }) =>
  script
    .elect(low, lowGroup)
    .lead(high, highGroup, WRITE)
    .submit(low.node, lowGroup, READ, { requests: [`duplicate Accept n${low.node} -> n${shared}`, 'drop every Reject'] });

export const restartAfterPromise: RivalScript = (script, { low, high, shared, lowGroup, highGroup }) =>
  script.elect(high, highGroup).restart(shared).lead(low, lowGroup, WRITE).submit(high.node, highGroup, READ);

export const restartBeforeStaleAccept: RivalScript = (script, { low, high, shared, lowGroup, highGroup }) =>
  script.elect(low, lowGroup).lead(high, highGroup, WRITE).restart(shared).submit(low.node, lowGroup, READ);

/** The shared node crashes before its promise is synced. It may have received the Prepare twice. */
export const crashBeforePromiseSync =
  (isRepeated: boolean): RivalScript =>
  (script, { low, high, shared, lowGroup, highGroup }) =>
    script
      .elect(high, highGroup, { requests: [`stall n${shared} 1s`, ...(isRepeated ? [`duplicate Prepare to n${shared}`] : [])] })
      .restart(shared)
      .lead(low, lowGroup, WRITE)
      .submit(high.node, highGroup, READ);

/** A checkpoint replaces the record of the promise. The shared node leads first, so that it has a slot to put in a checkpoint. */
export const restartFromCheckpoint: RivalScript = (script, { low, high, shared, lowGroup, highGroup }) =>
  script
    .lead({ round: 1, node: shared }, script.nodes, ['x=0'])
    .elect(ballotAfter(high, high.node), highGroup)
    .add(3 * DELAY_MILLIS, `checkpoint n${shared}`, DELAY_MILLIS)
    .restart(shared)
    .lead(ballotAfter(low, low.node), lowGroup, WRITE)
    .add(3 * DELAY_MILLIS)
    .submit(high.node, highGroup, READ);

/** A shorter run without a lost write: the promise that the checkpoint replaces is the shared node's own ballot. */
export const leaderRestartsFromCheckpoint: RivalScript = (script, { low, shared, lowGroup, highGroup }) =>
  script
    .lead(ballotAfter(low, shared), highGroup, ['x=0'])
    .add(`checkpoint n${shared}`, DELAY_MILLIS)
    .restart(shared)
    .lead(low, lowGroup, WRITE)
    .add(3 * DELAY_MILLIS);

/** n2 votes in a ballot whose Prepare it has missed. An older Accept then replaces that vote, before a third leader asks for it. */
export const voteWithoutPrepare =
  (hasRestart: boolean): Template =>
  (_call, oneValue) =>
    [2, 1].map((round) => {
      const script = new ScriptBuilder(5, oneValue);
      // A node that has seen a round cannot start an election in it.
      script
        .elect({ round: 1, node: 1 }, round === 1 || oneValue ? [1, 2, 3] : script.nodes)
        .elect({ round, node: 5 }, [3, 4, 5])
        .submit(5, [2, 4, 5], WRITE);
      if (hasRestart) script.restart(2);
      return script.submit(1, [1, 2, 3], ['y=2']).lead({ round: 3, node: 3 }, [1, 2, 3], []);
    });
