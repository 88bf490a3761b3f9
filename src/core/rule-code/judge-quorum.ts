// Judges `isElected` and `isChosen`. A quorum need not be a majority, but it must overlap every quorum of the other function.
import type { NodeId } from '../../base/index.ts';
import type { CodeReply, RuleArguments, RuleCall, RuleProgram } from '../../consensus/rule-code.ts';
import { codeBallot, ownerOf, probe } from './probe.ts';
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

/** Finds a quorum of the other function among the nodes that have not replied in this ballot. A built-in rule has no `lines`. */
export function findDisjointQuorum({ name, args }: QuorumCall, program: RuleProgram): QuorumCall | null {
  const size = args[2];
  const voters = votersOf(args);
  const others = nodesOfCluster(size).filter((node) => !voters.includes(node));
  if (others[0] === undefined) return null;
  const ballot = codeBallot(name === 'isElected' ? 1 : 3, others[0]);
  const replies = others.map((from) => ({ from, ballot }));
  return findFirstSuccess(program, name === 'isElected' ? 'isChosen' : 'isElected', [ballot, replies, size]);
}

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
  const cleanReplies = distinct.length > 0 ? distinct : [{ from: ownerOf(ballot), ballot }];
  if (distinct.length === replies.length || (succeedsWith(cleanReplies) && hasDisjointQuorum(cleanReplies))) return [`${prefix}-by-quorum`];
  if (succeedsWith(replies.filter((reply) => reply.ballot === ballot))) return [`${prefix}-ignores-duplicates`];
  return [`${prefix}-ignores-old-ballots`];
}

// A proposer may wait for its own reply, which is never lost.
const waitsNeedlessly = (call: QuorumCall, program: RuleProgram): boolean =>
  votersOf(call.args).includes(ownerOf(call.args[0])) &&
  findFirstSuccess(program, call.name, call.args) === null &&
  findDisjointQuorum(call, program) === null;
