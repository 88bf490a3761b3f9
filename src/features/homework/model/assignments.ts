// Built-in assignments, ordered by difficulty. Each is written as a challenge (docs/reference/scenarios.md).
import { answeredAndDead } from './assignments/answered-and-dead.ts';
import { bareMajority } from './assignments/bare-majority.ts';
import { byHandAssignment } from './assignments/by-hand.ts';
import { cutOffLeader } from './assignments/cut-off-leader.ts';
import { emptyDisk } from './assignments/empty-disk.ts';
import { firstLeader } from './assignments/first-leader.ts';
import { fiveLogs } from './assignments/five-logs.ts';
import { followerGap } from './assignments/follower-gap.ts';
import { ignoredVotes } from './assignments/ignored-votes.ts';
import { lostAnswer } from './assignments/lost-answer.ts';
import { twoBallots } from './assignments/majority-of-two-ballots.ts';
import { mendTheGap } from './assignments/mend-the-gap.ts';
import { oldLeaderRefused } from './assignments/old-leader-refused.ts';
import { oldLeaderReturns } from './assignments/old-leader-returns.ts';
import { oneVoteLost } from './assignments/one-vote-lost.ts';
import { oneVoteSaved } from './assignments/one-vote-saved.ts';
import { ownVote } from './assignments/own-vote.ts';
import { replaceANode } from './assignments/replace-a-node.ts';
import { rivalBallots } from './assignments/rival-ballots.ts';
import { tooFarBehind } from './assignments/too-far-behind.ts';
import { twoLeaders } from './assignments/two-leaders.ts';

export interface ReadyAssignment {
  readonly id: string;
  readonly title: string;
  /** Short description for the assignment picker. */
  readonly about: string;
  /** Source text of the challenge. */
  readonly text: string;
}

export const READY_ASSIGNMENTS: readonly ReadyAssignment[] = [
  ready('first-leader', firstLeader),
  ready('by-hand', byHandAssignment),
  ready('bare-majority', bareMajority),
  ready('follower-gap', followerGap),
  ready('old-leader-refused', oldLeaderRefused),
  ready('mend-the-gap', mendTheGap),
  ready('cut-off-leader', cutOffLeader),
  ready('answered-and-dead', answeredAndDead),
  ready('one-vote-saved', oneVoteSaved),
  ready('one-vote-lost', oneVoteLost),
  ready('old-leader-returns', oldLeaderReturns),
  ready('five-logs', fiveLogs),
  ready('two-leaders', twoLeaders),
  ready('lost-answer', lostAnswer),
  ready('own-vote', ownVote),
  ready('too-far-behind', tooFarBehind),
  ready('replace-a-node', replaceANode),
  ready('rival-ballots', rivalBallots),
  ready('majority-of-two-ballots', twoBallots),
  ready('ignored-votes', ignoredVotes),
  ready('empty-disk', emptyDisk),
];

function ready(id: string, text: string): ReadyAssignment {
  const of = (word: string): string => new RegExp(`^${word} (.*)$`, 'm').exec(text)?.[1]?.trim() ?? '';
  return { id, title: of('title'), about: of('about'), text: text.trim() };
}
