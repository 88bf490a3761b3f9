// The typed vocabulary: the terms that depend on the protocol and on a course's notation, with their grammatical forms. A sentence takes
// each term from here explicitly, so its other words and the values of users stay as written.

export interface Noun {
  readonly singular: string;
  readonly plural: string;
  /** The singular with its indefinite article, such as `an index`. */
  readonly withArticle: string;
}

/** Each form is followed directly by its object: `votes for x=1`, `accepts x=1`. */
export interface Verb {
  readonly base: string;
  readonly thirdPerson: string;
  readonly past: string;
  readonly participle: string;
}

/**
 * The words of one mode in one vocabulary, for text that protocols share. Look them up with `termsOf`. Properties are named after the
 * Multi-Paxos term, and the comments give the words of “Paxos Made Simple” and of Raft.
 */
export interface Terms {
  readonly title: string;
  readonly shortTitle: string;
  /** The algorithm's name in the warning about disabled protocol rules, as in "This is not Paxos". */
  readonly family: string;
  /** Replaces the labels of settings, by their field name. */
  readonly settingLabels?: Readonly<Record<string, string>>;
  /** Whether the label of a membership change names its `MembershipPolicy`. False if the protocol ignores the policy. */
  readonly namesMembershipPolicy: boolean;
  /** Set if the protocol has only this slot, which texts then do not name. */
  readonly onlySlot?: number;

  /** What the setting `nodes` counts: nodes, or acceptors. */
  readonly member: Noun;
  /** Proposal number; term. */
  readonly ballot: Noun;
  /** The preposition before a ballot. With; in. */
  readonly ballotPreposition: string;
  /** Raft: index. */
  readonly slot: Noun;
  /** The preposition before a slot. Raft: at. */
  readonly slotPreposition: string;
  /** What is counted, chosen or applied: a slot, the one value, or an entry in Raft. */
  readonly entry: Noun;
  /** A vote as it is stored or reported. Accepted value; copy. */
  readonly vote: Noun;
  /** The same, for a label on the board. */
  readonly shortVote: string;
  /** Raft: vote. */
  readonly promise: Noun;
  /** Raft: snapshot. */
  readonly checkpoint: Noun;
  readonly checkpointAbbreviation: string;
  /** Accept; store. */
  readonly voteFor: Verb;
  /** Raft: commit. */
  readonly choose: Verb;
  /** The verb without an object, as a label. Accepted; stored. */
  readonly voted: string;
  /** Capitalized names of Paxos Phase 1 and Phase 2. Raft calls them "Election" and "Replication". */
  readonly phase1: string;
  readonly phase2: string;
  /** The phrase that follows "messages sent", such as "for elections" for Phase 1 in Raft. */
  readonly inPhase1: string;
  readonly inPhase2: string;
  /** What a node needs once to become the leader. Prepare; election. */
  readonly election: Noun;
  /** The names of one election, from long to short. Prepare 1.n1; term 1. */
  readonly electionNames: (ballot: string) => readonly string[];

  /** Example ballot shown as placeholder text, such as "t3". */
  readonly exampleBallot: string;
  /** Names a ballot, given its short label: `t3` becomes "term 3". */
  readonly nameBallot: (label: string) => string;
  /** Formats the ballot suffix shown after a log entry, such as "(an entry of term 3)". */
  readonly describeEntryBallot: (ballot: { readonly round: number; readonly text: string }) => string;
  /** Labels for a node's promised ballot. Callers append the ballot to each label except `none` and `noneStatus`. */
  readonly promised: Readonly<Record<'label' | 'none' | 'status' | 'noneStatus' | 'condition' | 'restart', string>>;
  /** Labels for a node's stored log entry. Callers append the entry to `noun` and `status`, and its ballot to `ballot`. */
  readonly stored: Readonly<Record<'noun' | 'status' | 'ballot', string>>;
  /** Verb phrases that describe assignment goals. Each follows the name of a node. */
  readonly goals: {
    readonly promises: string;
    readonly votes: string;
    readonly votesInBallot: string;
    readonly hasVoted: (entry: string | null, slot: number) => string;
  };
  /** Names of disk records. */
  readonly records: Readonly<Record<'promise' | 'vote' | 'votes', string>>;

  /** IDs of this protocol's SPEC.md rules, for citation in protocol-independent UI text. */
  readonly rules: Readonly<Record<'lease' | 'staleRead' | 'lostDisk' | 'oneChangeAtATime', string>>;
  /** Sentence fragments that explain what happens to a node when its disk is full or wiped. */
  readonly diskFullEffect: string;
  readonly diskWipedEffect: string;
  /** Whose messages keep a node from supporting an election. Raft: "a leader". */
  readonly electionBlockerPhrase: string;
  /** Raft: "appends". */
  readonly proposes: string;
  /** What a node does to a candidate that it does not support. Raft: "does not vote for". */
  readonly rejectsCandidate: string;
  /** What an election's supporters did for `candidate`. Raft: "voted for n1 in term 2". */
  readonly describeElectionSupport: (candidate: string, ballot: string) => string;
  /** What a node has done that binds it to a ballot. Raft: "moved to term 2". */
  readonly describePromiseMade: (ballot: string) => string;
}

export const makeNoun = (article: 'a' | 'an', singular: string, plural = `${singular}s`): Noun => ({
  singular,
  plural,
  withArticle: `${article} ${singular}`,
});

export const makeVerb = (base: string, thirdPerson: string, past: string, participle = past): Verb => ({
  base,
  thirdPerson,
  past,
  participle,
});

/** Returns `slot 3` or `slots 3–5`. */
export const nameRange = ({ singular, plural }: Noun, first: number, last = first): string =>
  first === last ? `${singular} ${first}` : `${plural} ${first}–${last}`;

/** Returns `in slot 3` or `at index 3`. */
export const formatInSlot = (slot: number, t: Terms): string => `${t.slotPreposition} ${t.slot.singular} ${slot}`;
