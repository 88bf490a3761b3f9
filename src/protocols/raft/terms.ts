import { makeNoun, makeVerb, type Terms } from '../../base/index.ts';

export const RAFT_TERMS: Terms = {
  ballot: makeNoun('a', 'term'),
  ballotPreposition: 'in',
  slot: makeNoun('an', 'index', 'indexes'),
  slotPreposition: 'at',
  vote: makeNoun('an', 'entry', 'entries'),
  promise: makeNoun('a', 'vote'),
  checkpoint: makeNoun('a', 'snapshot'),
  voteFor: makeVerb('store', 'stores', 'stored'),
  choose: makeVerb('commit', 'commits', 'committed'),
};
