import { type Terms, makeNoun, makeVerb, phrase, byVocabulary, perNotation } from '../../base/index.ts';
import { PROTOCOL_TITLES } from '../../core/sim/protocol/protocol-registry.ts';
import { formatBallot, ONE_VALUE_SLOT } from '../../consensus/index.ts';

export const paxosTerms = perNotation((): Terms => ({
  title: PROTOCOL_TITLES['multi-paxos'],
  shortTitle: PROTOCOL_TITLES['multi-paxos'],
  family: 'Paxos',
  namesMembershipPolicy: true,

  member: makeNoun('a', 'node'),
  ballot: makeNoun('a', phrase('ballot')),
  ballotPreposition: phrase('in:ballot'),
  slot: makeNoun('a', 'slot'),
  slotPreposition: 'in',
  entry: makeNoun('a', 'slot'),
  vote: { singular: phrase('vote'), plural: phrase('votes'), withArticle: phrase('a vote') },
  shortVote: phrase('vote:short'),
  promise: makeNoun('a', 'promise'),
  checkpoint: makeNoun('a', 'checkpoint'),
  checkpointAbbreviation: 'cp',
  voteFor: makeVerb(phrase('vote for'), phrase('votes for'), phrase('voted for')),
  choose: makeVerb('choose', 'chooses', 'chose', 'chosen'),
  voted: byVocabulary('voted', 'accepted'),
  phase1: 'Phase 1',
  phase2: 'Phase 2',
  inPhase1: 'in Phase 1',
  inPhase2: 'in Phase 2',
  election: makeNoun('a', 'Prepare'),
  electionNames: (label) => [`Prepare ${label}`, 'Prepare'],

  exampleBallot: formatBallot({ round: 3, node: 1 }),
  nameBallot: (label) => `${phrase('ballot')} ${label}`,
  describeEntryBallot: ({ text }) => `${phrase('in ballot')} ${text}`,
  promised: {
    label: 'promised',
    none: 'nothing promised',
    status: 'has promised',
    noneStatus: 'has promised nothing',
    condition: `has promised ${phrase('ballot')}`,
    restart: 'restarts with promise',
  },
  stored: { noun: phrase('vote for:noun'), status: phrase('voted for'), ballot: byVocabulary('vote in', 'accepted with') },
  goals: {
    promises: `promises a ${phrase('ballot')}`,
    votes: byVocabulary('casts a vote', 'accepts a value'),
    votesInBallot: `${phrase('votes for')} a command, ${phrase('in:ballot')} a ${phrase('ballot')}`,
    hasVoted: (entry, slot) => `${describeVote(entry)} in slot ${slot}`,
  },
  records: { promise: 'promise', vote: phrase('vote'), votes: phrase('votes') },

  rules: { lease: 'Q3', staleRead: 'Q5', lostDisk: 'D8', oneChangeAtATime: 'M7' },
  diskFullEffect: 'what it would promise cannot be written',
  diskWipedEffect: `its promises and ${phrase('votes')} are lost`,
  electionBlockerPhrase: 'a leader or a candidate',
  proposes: 'proposes',
  rejectsCandidate: 'rejects the Prepare of',
  describeElectionSupport: (_, ballot) => `promised ${ballot}`,
  describePromiseMade: (ballot) => `promised ${ballot}`,
}));

function describeVote(entry: string | null): string {
  return `has ${entry === null ? phrase('voted') : `${phrase('voted for')} ${entry}`}`;
}

export const oneValueTerms = perNotation((): Terms => ({
  ...paxosTerms(),
  title: 'Paxos for one value',
  shortTitle: 'One value',
  member: makeNoun('an', 'acceptor'),
  onlySlot: ONE_VALUE_SLOT,
  goals: { ...paxosTerms().goals, hasVoted: describeVote },
  settingLabels: { nodes: 'Acceptors', electionTimeoutMicros: 'Proposer timeout' },
  entry: makeNoun('a', 'value'),
}));
