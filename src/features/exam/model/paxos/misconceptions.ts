// False beliefs about Multi-Paxos that several topics target.
import type { Misconception } from '../question.ts';

export const MIXED_BALLOTS: Misconception = {
  belief: 'A majority in any ballots means chosen',
  correction: 'Votes from different ballots do not add up: a value is chosen only when a majority votes for it in one ballot.',
};

export const MOST_COMMON_VALUE: Misconception = {
  belief: 'The most common value wins',
  correction: 'A new leader does not count votes. It adopts the vote with the highest ballot among the promises that it receives.',
};

export const HIGHEST_BALLOT_WINS: Misconception = {
  belief: 'The highest ballot in the table always wins',
  correction: 'A new leader hears from only a majority, which may not include the vote with the highest ballot in the table.',
};

export const ALL_ACCEPTORS: Misconception = {
  belief: 'Every acceptor must vote',
  correction: 'A majority in one ballot is enough. The other acceptors need not vote.',
};
