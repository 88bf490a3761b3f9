// Built-in assignments, ordered by difficulty. Each is written as a challenge (docs/reference/scenarios.md).
import { crashAfterReplyAssignment } from './assignments/crash-after-reply.ts';
import { bareMajorityAssignment } from './assignments/bare-majority.ts';
import { manualDeliveryAssignment } from './assignments/manual-delivery.ts';
import { isolatedLeaderAssignment } from './assignments/cut-off-leader.ts';
import { emptyDiskAssignment } from './assignments/empty-disk.ts';
import { firstLeaderAssignment } from './assignments/first-leader.ts';
import { powerFailureAssignment } from './assignments/five-logs.ts';
import { followerGapAssignment } from './assignments/follower-gap.ts';
import { ignoredVotesAssignment } from './assignments/ignored-votes.ts';
import { lostReplyAssignment } from './assignments/lost-answer.ts';
import { twoBallotsAssignment } from './assignments/majority-of-two-ballots.ts';
import { fillGapAssignment } from './assignments/fill-the-gap.ts';
import { staleLeaderAssignment } from './assignments/old-leader-refused.ts';
import { leaderReturnsAssignment } from './assignments/old-leader-returns.ts';
import { minorityVoteLostAssignment } from './assignments/one-vote-lost.ts';
import { minorityVoteKeptAssignment } from './assignments/one-vote-saved.ts';
import { leaderVoteAssignment } from './assignments/own-vote.ts';
import { replaceNodeAssignment } from './assignments/replace-a-node.ts';
import { duelingLeadersAssignment } from './assignments/rival-ballots.ts';
import { laggingFollowerAssignment } from './assignments/too-far-behind.ts';
import { twoLeadersAssignment } from './assignments/two-leaders.ts';

export interface BuiltInAssignment {
  readonly id: string;
  readonly title: string;
  /** Short description for the assignment picker. */
  readonly about: string;
  /** Source text of the challenge. */
  readonly text: string;
}

export const BUILT_IN_ASSIGNMENTS: readonly BuiltInAssignment[] = [
  defineAssignment('first-leader', firstLeaderAssignment),
  defineAssignment('by-hand', manualDeliveryAssignment),
  defineAssignment('bare-majority', bareMajorityAssignment),
  defineAssignment('follower-gap', followerGapAssignment),
  defineAssignment('old-leader-refused', staleLeaderAssignment),
  defineAssignment('mend-the-gap', fillGapAssignment),
  defineAssignment('cut-off-leader', isolatedLeaderAssignment),
  defineAssignment('answered-and-dead', crashAfterReplyAssignment),
  defineAssignment('one-vote-saved', minorityVoteKeptAssignment),
  defineAssignment('one-vote-lost', minorityVoteLostAssignment),
  defineAssignment('old-leader-returns', leaderReturnsAssignment),
  defineAssignment('five-logs', powerFailureAssignment),
  defineAssignment('two-leaders', twoLeadersAssignment),
  defineAssignment('lost-answer', lostReplyAssignment),
  defineAssignment('own-vote', leaderVoteAssignment),
  defineAssignment('too-far-behind', laggingFollowerAssignment),
  defineAssignment('replace-a-node', replaceNodeAssignment),
  defineAssignment('rival-ballots', duelingLeadersAssignment),
  defineAssignment('majority-of-two-ballots', twoBallotsAssignment),
  defineAssignment('ignored-votes', ignoredVotesAssignment),
  defineAssignment('empty-disk', emptyDiskAssignment),
];

function defineAssignment(id: string, text: string): BuiltInAssignment {
  const headerValue = (word: string): string => new RegExp(`^${word} (.*)$`, 'm').exec(text)?.[1]?.trim() ?? '';
  return { id, title: headerValue('title'), about: headerValue('about'), text: text.trim() };
}
