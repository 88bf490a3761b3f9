// Scenarios whose safety depends on a vote being stored, reported and adopted.
import { spellNode, type NodeId } from '../../../../base/index.ts';
import type { CodeBallot } from '../../../../consensus/rule-code.ts';
import { DELAY_MILLIS, READ, ScenarioBuilder, WRITE, type PhaseFaults } from './scenario-builder.ts';
import { ballotAfter, toBallot, toCommand, type Rivals, type RivalScenario, type Template } from './template.ts';

/** Only the shared node can tell the new leader about a finished write. */
export const takeover: RivalScenario = (scenario, { low, high, lowGroup, highGroup }) =>
  scenario.lead(low, lowGroup, WRITE).lead(high, highGroup, READ);

/** For code that needs every node's reply. */
export const takeoverWithAllNodes =
  (hasPowerFailure: boolean): RivalScenario =>
  (scenario, { low, high }) => {
    scenario.lead(low, scenario.nodes, WRITE);
    if (hasPowerFailure) scenario.add('power failure');
    return scenario.lead(high, scenario.nodes, READ);
  };

/** The first promise is lost, so the new leader relies on the reply to a copy of its Prepare. */
export const takeoverWithRepeatedPrepare: RivalScenario = (scenario, { low, high, shared, lowGroup, highGroup }) =>
  scenario
    .lead(low, lowGroup, WRITE)
    .elect(high, highGroup, {
      requests: [`duplicate Prepare to ${spellNode(shared)}`],
      replies: [`drop Promise from ${spellNode(shared)}`],
    })
    .submit(high.node, highGroup, READ);

export const takeoverAfterRestart: RivalScenario = (scenario, { low, high, shared, lowGroup, highGroup }) =>
  scenario.lead(low, lowGroup, WRITE).restart(shared).lead(high, highGroup, READ);

/** The shared node crashes before its vote is synced. It may have received the Accept twice. */
export const crashBeforeVoteSync =
  (isRepeated: boolean): RivalScenario =>
  (scenario, { low, high, shared, lowGroup, highGroup }) =>
    scenario
      .lead(low, lowGroup, WRITE, {
        requests: [`stall ${spellNode(shared)} 1s`, ...(isRepeated ? [`duplicate Accept to ${spellNode(shared)}`] : [])],
      })
      .restart(shared)
      .lead(high, highGroup, READ);

/** An outdated Accept reaches the node in both leaders’ quorums. The next leader depends on that node’s vote. */
export const takeoverAfterStaleAccept: RivalScenario = (scenario, { low, high, lowGroup, highGroup }) =>
  scenario
    .elect(low, lowGroup)
    .lead(high, highGroup, WRITE)
    .submit(low.node, lowGroup, ['y=2'])
    .lead(ballotAfter(high, low.node), lowGroup, READ);

/** The last leader has an old vote of its own, and hears of a newer one. */
export const competingVotes =
  (hasRestart: boolean): RivalScenario =>
  (scenario, { low, high, shared, lowGroup, highGroup }) => {
    scenario.startWith({ ballot: low, electors: lowGroup, voters: [low.node], value: 'x=0' }).lead(high, highGroup, WRITE);
    if (hasRestart) scenario.restart(shared);
    return scenario.lead(ballotAfter(high, low.node), lowGroup, READ);
  };

/** The shared node misses a Prepare, and must replace its old vote when the Accept arrives. */
export const writeOverOldVote = (
  scenario: ScenarioBuilder,
  { low, high, shared, lowGroup, highGroup }: Rivals,
  faults?: PhaseFaults,
): ScenarioBuilder =>
  scenario
    .startWith({ ballot: low, electors: lowGroup, voters: [shared], value: 'x=0' })
    .elect(high, [low.node, high.node])
    .submit(high.node, highGroup, WRITE, faults);

/** The next leader needs the vote that has replaced the old one. */
export const replacedVote =
  (disturbance: 'none' | 'restart' | 'crash-before-sync'): RivalScenario =>
  (scenario, rivals) => {
    const { low, high, shared, lowGroup } = rivals;
    writeOverOldVote(scenario, rivals, { requests: disturbance === 'crash-before-sync' ? [`stall ${spellNode(shared)} 1s`] : [] });
    if (disturbance !== 'none') scenario.restart(shared);
    return scenario.lead(ballotAfter(high, low.node), lowGroup, READ);
  };

/** n2 votes for its value again in round 3. Only the ballot of that vote outranks n1's vote from round 2. */
export const renewedVote =
  (hasRestart: boolean): Template =>
  (_call, oneValue) => {
    const scenario = new ScenarioBuilder(3, oneValue)
      .startWith({ ballot: { round: 1, node: 2 }, electors: [2, 3], voters: [2], value: 'x=1' })
      .startWith({ ballot: { round: 2, node: 1 }, electors: [1, 3], voters: [1], value: 'x=2' })
      .lead({ round: 3, node: 3 }, [2, 3], []);
    if (hasRestart) scenario.restart(2);
    return [scenario.lead({ round: 4, node: 1 }, [1, 2], [])];
  };

/** Two writes are in flight together, so that a promise must report two slots. */
export const takeoverOfTwoSlots =
  (read: string): RivalScenario =>
  (scenario, { low, high, lowGroup, highGroup }) =>
    scenario.lead(low, lowGroup, ['x=1', 'y=2']).lead(high, highGroup, [read]);

/** The votes of the failing Prepare are chosen by n1 and n2, and n3 takes over. */
export const takeoverOfInitialLog: Template = ({ name, args }, oneValue) => {
  if (name !== 'onPrepare') return [];
  const [{ promised, votes }] = args;
  const scenario = new ScenarioBuilder(3, oneValue);
  for (const { slot, ballot, value } of votes)
    scenario.startWith({ slot, ballot: toBallot(ballot), electors: [1, 2], voters: [1, 2], value: toCommand(value, votes) });
  if (promised > 0) scenario.startWith({ ballot: toBallot(promised), electors: [1, 2], voters: [], value: '' });
  return [scenario.lead(ballotAfter(toBallot(promised), 3), [2, 3], WRITE).add(5 * DELAY_MILLIS)];
};

/**
 * The first nodes report the votes of the failing call, in its order. The other nodes are a minority that has helped to choose the highest
 * vote. One scenario writes that value during the run, with renumbered ballots. The other starts from the call's exact ballots and no-ops.
 */
export const reportedVotes: Template = ({ name, args }, oneValue) => {
  if (name !== 'valueToPropose' || args[0].length === 0) return [];
  const [votes] = args;
  const majority = Math.max(2, votes.length);
  const written = new ScenarioBuilder(2 * majority - 1, oneValue);
  const exact = new ScenarioBuilder(2 * majority - 1, oneValue);
  const reporters = written.nodes.slice(0, majority);
  const others = written.nodes.slice(majority);
  const ballots = [...new Set(votes.map((vote) => vote.ballot))].sort((a, b) => a - b);
  const highest = ballots.at(-1)!;
  const votersOf = (ballot: CodeBallot): NodeId[] => reporters.filter((node) => votes[node - 1]?.ballot === ballot);

  ballots.forEach((code, index) => {
    const voters = votersOf(code);
    const electors = [...voters, ...others];
    const value = toCommand(votes[voters[0]! - 1]!.value, votes);
    const round = index + 1;
    if (code === highest) written.lead({ round, node: others[0]! }, electors, WRITE);
    else written.startWith({ ballot: { round, node: voters[0]! }, electors, voters, value });
    exact.startWith({ ballot: toBallot(code), electors: exact.nodes, voters: code === highest ? electors : voters, value });
  });
  const leader = reporters.find((node) => !votersOf(highest).includes(node)) ?? 1;
  written.lead({ round: ballots.length + 1, node: leader }, reporters, READ);
  exact.lead(ballotAfter(toBallot(highest), leader), reporters, WRITE);
  return oneValue ? [written] : [written, exact];
};
