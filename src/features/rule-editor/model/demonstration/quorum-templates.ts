// Scenarios whose safety or progress depends on how replies are counted.
import type { NodeId } from '../../../../base/index.ts';
import type { RuleCall } from '../../../../consensus/rule-code.ts';
import { ownerOf } from '../../../../core/rule-code/probe.ts';
import { DELAY_MILLIS, READ, ScriptBuilder, WRITE } from './script-builder.ts';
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
  (write: (script: ScriptBuilder, tally: Tally) => ScriptBuilder | null): Template =>
  (call, oneValue) => {
    if (call.name !== 'isElected' && call.name !== 'isChosen') return [];
    const tally = toTally(call);
    if (tally.owner > tally.size) return []; // The scripts have no separate proposers.
    const script = write(new ScriptBuilder(tally.size, oneValue), tally);
    return script === null ? [] : [script];
  };

const forReplies = (
  action: 'duplicate' | 'hold' | 'deliver',
  type: 'Promise' | 'Accepted',
  nodes: readonly NodeId[],
  to: NodeId,
): string[] => nodes.map((node) => `${action} ${type} n${node} -> n${to}`);

/** The nodes outside the group finish a write. The group then elects a leader that knows nothing of it. */
export const minorityElects: Template = withTally((script, { owner, group, repeated }) => {
  const others = script.nodesExcept(group);
  if (others[0] === undefined) return null;
  return script
    .elect({ round: 1, node: others[0] }, script.nodes)
    .submit(others[0], others, WRITE)
    .elect({ round: 2, node: owner }, group, { replies: forReplies('duplicate', 'Promise', repeated, owner) })
    .submit(owner, script.nodes, READ);
});

/** For code that elects a node by its own promise. A proposer of one value then sends Accept at once, so its links must be up. */
export const nodeElectsItself: Template = withTally((script, { owner }) => {
  const others = script.nodesExcept([owner]);
  if (others[0] === undefined) return null;
  return script.lead({ round: 1, node: others[0] }, others, WRITE).lead({ round: 2, node: owner }, script.nodes, READ);
});

/** The group acknowledges a write. The other nodes then elect a leader that knows nothing of it. */
export const minorityChooses: Template = withTally((script, { owner, group, repeated }) => {
  const others = script.nodesExcept(group);
  if (others[0] === undefined) return null;
  return script
    .elect({ round: 1, node: owner }, script.nodes)
    .submit(owner, group, WRITE, { replies: forReplies('duplicate', 'Accepted', repeated, owner) })
    .lead({ round: 2, node: others[0] }, others, READ);
});

/** The leader acknowledges a write before its own vote is synced, and loses that vote in a crash. */
export const choiceWithoutOwnVote: Template = withTally((script, { owner, group, repeated, hasOwnReply }) => {
  if (hasOwnReply) return null;
  return script
    .elect({ round: 1, node: owner }, script.nodes)
    .add(`stall n${owner} 1s`)
    .submit(owner, group, WRITE, { replies: forReplies('duplicate', 'Accepted', repeated, owner) })
    .restart(owner)
    .lead({ round: 2, node: owner }, [owner, ...script.nodesExcept(group)], READ);
});

/**
 * Promises are delayed until their senders have chosen a value in a later ballot, and their receiver has started another. A rival that
 * retries gets promises for an earlier ballot too, so it also wins with code that counts only those.
 */
export const delayedPromises = (hasRivalRetry: boolean): Template =>
  withTally((script, { owner, group, outdated }) => {
    const others = script.nodesExcept(group);
    const rival = others.at(-1);
    if (rival === undefined) return null;
    script.prepare({ round: 1, node: owner }, script.nodes, { replies: forReplies('hold', 'Promise', outdated, owner) });
    if (hasRivalRetry) script.prepare({ round: 2, node: rival }, script.nodes);
    const round = hasRivalRetry ? 3 : 2;
    if (hasRivalRetry) script.elect({ round, node: rival }, script.nodes).submit(rival, others, WRITE);
    else script.lead({ round, node: rival }, others, WRITE);
    return script
      .elect({ round: round + 1, node: owner }, group)
      .connect(script.nodes)
      .add(...forReplies('deliver', 'Promise', outdated, owner), 1)
      .submit(owner, script.nodes, READ);
  });

/** The leader loses its own vote in a crash and proposes another value. The Accepted messages for the first value then arrive. */
export const delayedVotes: Template = withTally((script, { owner, group, outdated }) => {
  const others = script.nodesExcept(group);
  if (others[0] === undefined) return null;
  const drops = others.map((node) => `drop Accept n${owner} -> n${node}`);
  return script
    .elect({ round: 1, node: owner }, script.nodes)
    .add(`stall n${owner} 1s`)
    .submit(owner, [owner, ...outdated], ['y=2'], { replies: forReplies('hold', 'Accepted', outdated, owner) })
    .restart(owner)
    .elect({ round: 2, node: owner }, script.nodesExcept(outdated))
    .submit(owner, script.nodes, WRITE, { requests: drops, replies: forReplies('deliver', 'Accepted', outdated, owner) })
    .lead({ round: 3, node: others[0] }, others, READ);
});

/** n2 and n3 vote in different ballots of n1, which loses its own votes. Their Accepted messages arrive in its third ballot. */
export const delayedVotesOfTwoBallots: Template = (_call, oneValue) => {
  const script = new ScriptBuilder(3, oneValue);
  for (const voter of [2, 3])
    script
      .elect({ round: voter - 1, node: 1 }, [1, voter])
      .add('stall n1 1s')
      .submit(1, [1, voter], [`x=${voter}`], { replies: forReplies('hold', 'Accepted', [voter], 1) })
      .restart(1);
  return [script.prepare({ round: 3, node: 1 }, script.nodes).add(DELAY_MILLIS, ...forReplies('deliver', 'Accepted', [2, 3], 1), 1)];
};

/** Only the nodes of the failing call are running. */
export const bareMajority: Template = withTally((script, { owner, group, repeated, outdated }) => {
  script.add(...script.nodesExcept(group).map((node) => `crash n${node}`));
  if (outdated.length > 0) script.prepare({ round: 1, node: owner }, script.nodes);
  const ballot = { round: outdated.length > 0 ? 2 : 1, node: owner };
  if (repeated.length === 0) return script.lead(ballot, script.nodes, WRITE);
  return script.add('set duplicates=90%').lead(ballot, script.nodes, WRITE).add(DELAY_MILLIS);
});
