// @module-tag slow
import { beforeAll, expect, it } from 'vitest';
import type { CodeReply, RuleArguments, RuleFunctionName } from '../../consensus/rule-code.ts';
import { loadRuleSandbox } from '../../runtime/sandbox/load-sandbox.ts';
import { ownerOf, roundOf } from './probe.ts';
import { listRecordedArguments } from './run-inputs.ts';

beforeAll(loadRuleSandbox);

const situation = <Name extends RuleFunctionName>(
  name: Name,
  description: string,
  matches: (...args: [...RuleArguments[Name]]) => boolean,
) => ({
  name,
  description,
  matches: (args: unknown) => matches(...(args as [...RuleArguments[Name]])),
});

const isHigh = (ballot: number): boolean => roundOf(ballot) >= 100;
const countSenders = (replies: readonly CodeReply[]): number => new Set(replies.map(({ from }) => from)).size;

const SITUATIONS = [
  situation('onPrepare', 'over 50 votes', ({ votes, promised }, { ballot }) => votes.length > 50 && ballot > promised),
  situation('onPrepare', 'an outdated high ballot', ({ promised }, { ballot }) => isHigh(ballot) && ballot < promised),
  situation('onAccept', 'an outdated high ballot', ({ promised }, { ballot }) => isHigh(ballot) && ballot < promised),
  situation('onAccept', 'a high ballot without its Prepare', ({ promised }, { ballot }) => isHigh(promised) && ballot > promised),
  situation(
    'onAccept',
    'a high ballot that replaces a value',
    ({ vote }, m) => vote !== null && isHigh(vote.ballot) && m.ballot > vote.ballot && m.value !== vote.value,
  ),
  ...(['isElected', 'isChosen'] as const).flatMap((name) => [
    situation(name, 'a separate proposer in round 1', (ballot, _, size) => roundOf(ballot) === 1 && ownerOf(ballot) > size),
    situation(name, 'another acceptor than n1 in round 1', (ballot, _, size) => ballot > 101 && ballot <= 100 + size),
    situation(name, 'the lowest ballot', (...[ballot]) => ballot === 101),
    situation(name, 'a later ballot of n1', (...[ballot]) => isHigh(ballot) && ownerOf(ballot) === 1),
    situation(
      name,
      'duplicates that look like a majority',
      (ballot, replies, size) => isHigh(ballot) && replies.length > size / 2 && countSenders(replies) < size / 2,
    ),
  ]),
  ...[0, -1].map((index) =>
    situation('valueToPropose', `a losing high vote at index ${index}`, (votes) =>
      votes.some(({ ballot, value }) => isHigh(ballot) && ballot > votes.at(index)!.ballot && value !== votes.at(index)!.value),
    ),
  ),
  situation(
    'valueToPropose',
    'conflicting votes of separate proposers',
    (votes, wanted) => wanted !== 'no-op' && votes.some(({ ballot, value }) => ownerOf(ballot) > 5 && value === 'v2'),
  ),
  situation('isMyVoteChosen', 'an outdated high vote', ({ ballot }, leaderBallot) => isHigh(ballot) && ballot < leaderBallot),
  situation('applyThrough', 'a gap after slot 50', (applied, chosen) => applied > 50 && chosen[0]! > applied + 1),
  situation('applyThrough', 'the longest list', (_, chosen) => chosen.length === 32),
  situation('isDuplicate', 'a retry after command 100', (sequence, last) => sequence > 100 && sequence === last),
  situation('isDuplicate', 'a late copy after command 50', (sequence, last) => sequence > 50 && sequence < last),
  situation('restore', 'a high vote that replaces another', ({ vote }, { ballot }) => vote !== null && isHigh(ballot)),
  situation('restore', 'a checkpoint with a high ballot', (_, { type, ballot }) => type === 'checkpoint' && isHigh(ballot)),
];

it.each(SITUATIONS)('the seeded runs call $name with $description', ({ name, matches }) => {
  expect(listRecordedArguments(name).some(matches)).toBe(true);
});
