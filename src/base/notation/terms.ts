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

/** Properties are named after the Multi-Paxos term. The comments give the words of “Paxos Made Simple” and of Raft. */
export interface Terms {
  /** Proposal number; term. */
  readonly ballot: Noun;
  /** The preposition before a ballot. With; in. */
  readonly ballotPreposition: string;
  /** Raft: index. */
  readonly slot: Noun;
  /** The preposition before a slot. Raft: at. */
  readonly slotPreposition: string;
  /** A vote as it is stored or reported. Accepted value; entry. */
  readonly vote: Noun;
  /** Raft: vote. */
  readonly promise: Noun;
  /** Raft: snapshot. */
  readonly checkpoint: Noun;
  /** Accept; store. */
  readonly voteFor: Verb;
  /** Raft: commit. */
  readonly choose: Verb;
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
