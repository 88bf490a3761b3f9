import { makeNoun, makeVerb, phrase, withNotation, type Terms } from '../../base/index.ts';

const makeTerms = (): Terms => ({
  ballot: makeNoun('a', phrase('ballot')),
  ballotPreposition: phrase('in:ballot'),
  slot: makeNoun('a', 'slot'),
  slotPreposition: 'in',
  vote: { singular: phrase('vote'), plural: phrase('votes'), withArticle: phrase('a vote') },
  promise: makeNoun('a', 'promise'),
  checkpoint: makeNoun('a', 'checkpoint'),
  voteFor: makeVerb(phrase('vote for'), phrase('votes for'), phrase('voted for')),
  choose: makeVerb('choose', 'chooses', 'chose', 'chosen'),
});

export const PAXOS_TERMS = withNotation({}, makeTerms);

/** The words of “Paxos Made Simple”. */
export const PROPOSAL_TERMS = withNotation({ words: 'proposal' }, makeTerms);
