// The phrases of Multi-Paxos in both vocabularies: Synod's, and that of “Paxos Made Simple” (`words=proposal`). A sentence asks for each
// phrase explicitly, so its other words stay as written. The results depend on the current notation, so a module must not keep them in a
// constant.
import { assert } from '../assert.ts';
import { capitalize } from '../format.ts';
import { currentNotation } from './current-notation.ts';
import { nodeName } from './names.ts';
import { parseNodeName } from './notation.ts';

/** A key is the default wording. If that has several senses, a colon and the sense follow. */
const PROPOSAL_PHRASES = {
  ballot: 'proposal number',
  ballots: 'proposal numbers',
  'in ballot': 'with proposal number',
  /** The preposition alone, as in “in a lower ballot”. */
  'in:ballot': 'with',
  /** After “the leader”. */
  'of ballot': 'with proposal number',
  /** A ballot that acts, as in “another ballot has chosen x”. */
  'ballot:attempt': 'proposal',
  'ballots:attempt': 'proposals',
  /** In pseudocode. */
  'ballot:variable': 'n',

  /** A vote as it is stored or reported. */
  vote: 'accepted value',
  votes: 'accepted values',
  'a vote': 'an accepted value',
  /** A vote as it is sent or counted. */
  'vote:counted': 'acceptance',
  'votes:counted': 'acceptances',
  'a vote:counted': 'an acceptance',
  /** The noun when a value follows it, as in “its vote for x”. */
  'vote for:noun': 'acceptance of',
  'votes for:noun': 'acceptances of',
  /** A value together with its ballot. */
  'vote:numbered': 'accepted proposal',
  'votes:numbered': 'accepted proposals',
  'highest-ballot vote': 'highest-numbered proposal',
  /** For a short label, and after a word such as “reported”. */
  'vote:short': 'value',
  'votes:short': 'values',

  /** The verb before its object. */
  'vote for': 'accept',
  'votes for': 'accepts',
  'voted for': 'accepted',
  /** The verb without an object. */
  'vote:verb': 'accept values',
  'votes:verb': 'accepts values',
  voted: 'accepted a value',
  voting: 'accepting values',

  // The prose of built-in scenarios and assignments also needs these.
  voters: 'acceptors',
  'voters:of a value': 'nodes that accepted it',
  'voted:the entry': 'accepted the entry',
  'voted:it': 'accepted it',
  'voted:replied': 'replied',
  'votes:it': 'accepts it',
  'voting:round': 'another round of Accepts',
  'for:has voted': 'has accepted',
  cast: 'sent',
  'vote is for': 'value is',
  'the vote for': 'the accepted value',
  'a vote for it': 'it',
  'it has no vote': 'its acceptance does not count',
} as const;

type PhraseKey = keyof typeof PROPOSAL_PHRASES;

/** Chooses between two wordings. Use it if the two vocabularies differ by more than one `phrase`. */
export const byVocabulary = <T>(withBallots: T, withProposals: T): T =>
  currentNotation().words === 'proposal' ? withProposals : withBallots;

/** Returns a phrase in the current vocabulary. A capitalized key gives a capitalized phrase. */
export function phrase(key: PhraseKey | Capitalize<PhraseKey>): string {
  if (currentNotation().words !== 'proposal') return key.split(':')[0]!;
  const lowerCaseKey = key.toLowerCase() as PhraseKey;
  return key === lowerCaseKey ? PROPOSAL_PHRASES[lowerCaseKey] : capitalize(PROPOSAL_PHRASES[lowerCaseKey]);
}

/** Calls `phrase` for each placeholder in one of the project's text files, such as `${a vote}`. */
export const fillPhrases = (template: string): string =>
  template.replace(/\$\{(.*?)\}/g, (_, key: PhraseKey) => {
    assert(Object.hasOwn(PROPOSAL_PHRASES, key.toLowerCase()), 'a placeholder names a phrase', { key });
    return phrase(key);
  });

/** Starts a general statement with the article “A”, or with another word if a node has that name. */
export const articleAOr = (alternative: string): string => (parseNodeName('A', currentNotation()) === null ? 'A' : alternative);

/** Says how a ballot is formed if the notation writes it as one number. Returns null in other notations, which show both parts. */
export const explainSingleNumberBallots = (): string | null =>
  currentNotation().ballots === '25'
    ? `The last digit of a ${phrase('ballot')} is its node (${nodeName(1)} has 1, ${nodeName(2)} has 2, and so on), and the rest is the round.`
    : null;
