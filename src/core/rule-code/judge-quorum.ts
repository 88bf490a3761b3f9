// Judges `isElected` and `isChosen`. A quorum need not be a majority, but it must overlap every quorum of the other function.
import type { NodeId } from '../../base/index.ts';
import type { CodeBallot, CodeReply, RuleArguments, RuleCall, RuleProgram } from '../../consensus/rule-code.ts';
import { codeBallot, LOWEST_BALLOT, ownerOf, probe, roundOf } from './probe.ts';
import type { RulePropertyId } from './properties.ts';

type QuorumFunction = 'isElected' | 'isChosen';
type QuorumCall = RuleCall<QuorumFunction>;
type QuorumArguments = RuleArguments[QuorumFunction];

export const nodesOfCluster = (size: number): readonly NodeId[] => Array.from({ length: size }, (_, index) => index + 1);

const votersOf = ([ballot, replies]: QuorumArguments): readonly NodeId[] => [
  ...new Set(replies.filter((reply) => reply.ballot === ballot).map((reply) => reply.from)),
];

const isMajority = (args: QuorumArguments): boolean => votersOf(args).length > args[2] / 2;

const callOrBuiltIn = (program: RuleProgram, name: QuorumFunction, args: QuorumArguments): QuorumCall =>
  probe(program, name, args) ?? { name, args, result: isMajority(args), lines: [] };

// A node calls the function after each reply, and stops at the first `true`.
function findFirstSuccess(program: RuleProgram, name: QuorumFunction, [ballot, replies, size]: QuorumArguments): QuorumCall | null {
  for (let count = 1; count <= replies.length; count++) {
    const call = callOrBuiltIn(program, name, [ballot, replies.slice(0, count), size]);
    if (call.result) return call;
  }
  return null;
}

/** Finds a quorum of the other function among the nodes that have not replied, in one of the ballots. A built-in rule has no `lines`. */
function findQuorumOfOthers(
  { name, args }: QuorumCall,
  program: RuleProgram,
  isRelevant: (ballot: CodeBallot) => boolean,
): QuorumCall | null {
  const [ownBallot, , size] = args;
  const voters = votersOf(args);
  const others = nodesOfCluster(size).filter((node) => !voters.includes(node));
  const [rival] = others;
  if (rival === undefined) return null;
  const round = roundOf(ownBallot);
  const ballots =
    name === 'isElected'
      ? [codeBallot(1, rival), codeBallot(Math.max(1, round - 1), rival), LOWEST_BALLOT]
      : [codeBallot(round + 1, rival)];
  for (const ballot of new Set(ballots.filter(isRelevant))) {
    const replies = others.map((from) => ({ from, ballot }));
    const quorum = findFirstSuccess(program, name === 'isElected' ? 'isChosen' : 'isElected', [ballot, replies, size]);
    if (quorum !== null) return quorum;
  }
  return null;
}

/** An election must overlap only the quorums that choose in a lower ballot, so the lowest ballot needs no Phase 1. */
export const findDisjointQuorum = (call: QuorumCall, program: RuleProgram): QuorumCall | null =>
  findQuorumOfOthers(call, program, (ballot) => call.name === 'isChosen' || ballot < call.args[0]);

export function judgeQuorum(call: QuorumCall, program: RuleProgram): readonly RulePropertyId[] {
  // Of two disjoint quorums, the one that is not a majority is at fault.
  if (call.result === isMajority(call.args)) return [];
  const prefix = call.name === 'isElected' ? 'elected' : 'chosen';
  if (!call.result) return waitsNeedlessly(call, program) ? [`${prefix}-when-enough`] : [];

  const [ballot, replies, size] = call.args;
  const hasDisjointQuorum = (subset: readonly CodeReply[]): boolean =>
    findDisjointQuorum({ ...call, args: [ballot, subset, size] }, program) !== null;
  if (!hasDisjointQuorum(replies)) return [];
  const succeedsWith = (subset: readonly CodeReply[]): boolean => findFirstSuccess(program, call.name, [ballot, subset, size]) !== null;
  const distinct = votersOf(call.args).map((from) => ({ from, ballot }));
  const cleanReplies = distinct.length > 0 ? distinct : [{ from: Math.min(ownerOf(ballot), size), ballot }];
  if (distinct.length === replies.length || (succeedsWith(cleanReplies) && hasDisjointQuorum(cleanReplies))) return [`${prefix}-by-quorum`];
  if (succeedsWith(replies.filter((reply) => reply.ballot === ballot))) return [`${prefix}-ignores-duplicates`];
  return [`${prefix}-ignores-old-ballots`];
}

// A proposer may wait for its own reply, which is never lost. It may also use the same quorums in the lowest ballot as in any other.
const waitsNeedlessly = (call: QuorumCall, program: RuleProgram): boolean =>
  votersOf(call.args).includes(ownerOf(call.args[0])) &&
  findFirstSuccess(program, call.name, call.args) === null &&
  findQuorumOfOthers(call, program, () => true) === null;
