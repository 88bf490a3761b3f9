import { makeNoun, makeVerb, type Terms } from '../../base/index.ts';

export const PAXOS_TERMS: Terms = {
  ballot: makeNoun('a', 'ballot'),
  ballotPreposition: 'in',
  slot: makeNoun('a', 'slot'),
  slotPreposition: 'in',
  vote: makeNoun('a', 'vote'),
  countedVote: makeNoun('a', 'vote'),
  promise: makeNoun('a', 'promise'),
  checkpoint: makeNoun('a', 'checkpoint'),
  voteFor: makeVerb('vote for', 'votes for', 'voted for'),
  choose: makeVerb('choose', 'chooses', 'chose', 'chosen'),
};

/** The words of “Paxos Made Simple”. */
export const PROPOSAL_TERMS: Terms = {
  ...PAXOS_TERMS,
  ballot: makeNoun('a', 'proposal number'),
  ballotPreposition: 'with',
  vote: makeNoun('an', 'accepted value'),
  countedVote: makeNoun('an', 'acceptance'),
  voteFor: makeVerb('accept', 'accepts', 'accepted'),
};
