// Scenarios whose safety or progress depends on how replies are counted.
import { spellNode, type NodeId } from '../../../../base/index.ts';
import type { RuleCall } from '../../../../consensus/rule-code.ts';
import { ownerOf } from '../../../../core/rule-code/probe.ts';
import { DELAY_MILLIS, READ, ScenarioBuilder, WRITE } from './scenario-builder.ts';
import type { Template } from './template.ts';

/** The replies of a failing call of `isElected` or `isChosen`. */
interface Tally {
  readonly size: number;
  readonly owner: NodeId;
  readonly hasOwnReply: boolean;
  /** The owner, and the nodes that have replied in its current ballot. */
  readonly group: readonly NodeId[];
  /** The other nodes whose reply has arrived twice. */
  readonly repeated: readonly NodeId[];
  /** The other nodes that have replied in an earlier ballot. */
  readonly outdated: readonly NodeId[];
}

function toTally({ args: [ballot, replies, size] }: RuleCall<'isElected' | 'isChosen'>): Tally {
  const owner = ownerOf(ballot);
  const remote = replies.filter(({ from }) => from !== owner);
  const current = remote.filter((reply) => reply.ballot === ballot).map(({ from }) => from);
  return {
    size,
    owner,
    hasOwnReply: remote.length < replies.length,
    group: [owner, ...new Set(current)],
    repeated: current.filter((node, index) => current.indexOf(node) < index),
    outdated: remote.filter((reply) => reply.ballot !== ballot).map(({ from }) => from),
  };
}

const withTally =
  (write: (scenario: ScenarioBuilder, tally: Tally) => ScenarioBuilder | null): Template =>
  (call, oneValue) => {
    if (call.name !== 'isElected' && call.name !== 'isChosen') return [];
    const tally = toTally(call);
    if (tally.owner > tally.size) return []; // The scenarios have no separate proposers.
    const scenario = write(new ScenarioBuilder(tally.size, oneValue), tally);
    return scenario === null ? [] : [scenario];
  };

const forReplies = (
  action: 'duplicate' | 'hold' | 'deliver',
  type: 'Promise' | 'Accepted',
  nodes: readonly NodeId[],
  to: NodeId,
): string[] => nodes.map((node) => `${action} ${type} ${spellNode(node)} -> ${spellNode(to)}`);

/** The nodes outside the group finish a write. The group then elects a leader that knows nothing of it. */
export const minorityElects: Template = withTally((scenario, { owner, group, repeated }) => {
  const others = scenario.nodesExcept(group);
  if (others[0] === undefined) return null;
  return scenario
    .elect({ round: 1, node: others[0] }, scenario.nodes)
    .submit(others[0], others, WRITE)
    .elect({ round: 2, node: owner }, group, { replies: forReplies('duplicate', 'Promise', repeated, owner) })
    .submit(owner, scenario.nodes, READ);
});

/** For code that elects a node by its own promise. A proposer of one value then sends Accept at once, so its links must be up. */
export const nodeElectsItself: Template = withTally((scenario, { owner }) => {
  const others = scenario.nodesExcept([owner]);
  if (others[0] === undefined) return null;
  return scenario.lead({ round: 1, node: others[0] }, others, WRITE).lead({ round: 2, node: owner }, scenario.nodes, READ);
});

/** The group acknowledges a write. The other nodes then elect a leader that knows nothing of it. */
export const minorityChooses: Template = withTally((scenario, { owner, group, repeated }) => {
  const others = scenario.nodesExcept(group);
  if (others[0] === undefined) return null;
  return scenario
    .elect({ round: 1, node: owner }, scenario.nodes)
    .submit(owner, group, WRITE, { replies: forReplies('duplicate', 'Accepted', repeated, owner) })
    .lead({ round: 2, node: others[0] }, others, READ);
});

/** The leader acknowledges a write before its own vote is synced, and loses that vote in a crash. */
export const choiceWithoutOwnVote: Template = withTally((scenario, { owner, group, repeated, hasOwnReply }) => {
  if (hasOwnReply) return null;
  return scenario
    .elect({ round: 1, node: owner }, scenario.nodes)
    .add(`stall ${spellNode(owner)} 1s`)
    .submit(owner, group, WRITE, { replies: forReplies('duplicate', 'Accepted', repeated, owner) })
    .restart(owner)
    .lead({ round: 2, node: owner }, [owner, ...scenario.nodesExcept(group)], READ);
});

/**
 * Promises are delayed until their senders have chosen a value in a later ballot, and their receiver has started another. A rival that
 * retries gets promises for an earlier ballot too, so it also wins with code that counts only those.
 */
export const delayedPromises = (hasRivalRetry: boolean): Template =>
  withTally((scenario, { owner, group, outdated }) => {
    const others = scenario.nodesExcept(group);
    const rival = others.at(-1);
    if (rival === undefined) return null;
    scenario.prepare({ round: 1, node: owner }, scenario.nodes, { replies: forReplies('hold', 'Promise', outdated, owner) });
    if (hasRivalRetry) scenario.prepare({ round: 2, node: rival }, scenario.nodes);
    const round = hasRivalRetry ? 3 : 2;
    if (hasRivalRetry) scenario.elect({ round, node: rival }, scenario.nodes).submit(rival, others, WRITE);
    else scenario.lead({ round, node: rival }, others, WRITE);
    return scenario
      .elect({ round: round + 1, node: owner }, group)
      .connect(scenario.nodes)
      .add(...forReplies('deliver', 'Promise', outdated, owner), 1)
      .submit(owner, scenario.nodes, READ);
  });

/** The leader loses its own vote in a crash and proposes another value. The Accepted messages for the first value then arrive. */
export const delayedVotes: Template = withTally((scenario, { owner, group, outdated }) => {
  const others = scenario.nodesExcept(group);
  if (others[0] === undefined) return null;
  const drops = others.map((node) => `drop Accept ${spellNode(owner)} -> ${spellNode(node)}`);
  return scenario
    .elect({ round: 1, node: owner }, scenario.nodes)
    .add(`stall ${spellNode(owner)} 1s`)
    .submit(owner, [owner, ...outdated], ['y=2'], { replies: forReplies('hold', 'Accepted', outdated, owner) })
    .restart(owner)
    .elect({ round: 2, node: owner }, scenario.nodesExcept(outdated))
    .submit(owner, scenario.nodes, WRITE, { requests: drops, replies: forReplies('deliver', 'Accepted', outdated, owner) })
    .lead({ round: 3, node: others[0] }, others, READ);
});

/** n2 and n3 vote in different ballots of n1, which loses its own votes. Their Accepted messages arrive in its third ballot. */
export const delayedVotesOfTwoBallots: Template = (_call, oneValue) => {
  const scenario = new ScenarioBuilder(3, oneValue);
  for (const voter of [2, 3])
    scenario
      .elect({ round: voter - 1, node: 1 }, [1, voter])
      .add('stall n1 1s')
      .submit(1, [1, voter], [`x=${voter}`], { replies: forReplies('hold', 'Accepted', [voter], 1) })
      .restart(1);
  return [scenario.prepare({ round: 3, node: 1 }, scenario.nodes).add(DELAY_MILLIS, ...forReplies('deliver', 'Accepted', [2, 3], 1), 1)];
};

/** Only the nodes of the failing call are running. */
export const bareMajority: Template = withTally((scenario, { owner, group, repeated, outdated }) => {
  scenario.add(...scenario.nodesExcept(group).map((node) => `crash ${spellNode(node)}`));
  if (outdated.length > 0) scenario.prepare({ round: 1, node: owner }, scenario.nodes);
  const ballot = { round: outdated.length > 0 ? 2 : 1, node: owner };
  if (repeated.length === 0) return scenario.lead(ballot, scenario.nodes, WRITE);
  return scenario.add('set duplicates=90%').lead(ballot, scenario.nodes, WRITE).add(DELAY_MILLIS);
});
