// Rewrites Synod's sentences in the words of “Paxos Made Simple”. A ballot is a proposal number, and to vote is to accept. A vote is an
// accepted value where it is stored or reported, and an acceptance where it is sent or counted.

/** Each phrase is a pattern and its replacement. They apply in order, to whole words, and keep an initial capital. */
const compile = (phrases: readonly (readonly [string, string])[]): (readonly [RegExp, string])[] =>
  phrases.map(([pattern, replacement]) => [new RegExp(`(?<![\\w=-])(?:${pattern})(?![\\w=-])`, 'gi'), replacement] as const);

const BEFORE_VERB = String.raw`(?<=\b(?:to|not|cannot|can|may|must|could|never|nodes|Promise,|disk and) )`;
const AFTER_SUBJECT = String.raw`(?<=\b(?:n\d+|it|node|acceptor|majority|quorum|witness|witness only|entry or|node that) )`;
const COUNTING = 'counts?|counted|sent|sends|receives|needs?|for|without|delays|round of|got';

const VOTE_RULES = compile([
  ['votes or promises', 'accepts or promises'],
  ['voting (?:on|for)', 'accepting'],
  ['voting', 'accepting values'],
  ['voted(?= in| there)', 'accepted a value'],
  ['voted(?: for)?', 'accepted'],
  [`${BEFORE_VERB}vote(?= in| under| again)`, 'accept values'],
  [`${BEFORE_VERB}vote(?: for)?`, 'accept'],
  [`(?:^|${AFTER_SUBJECT})votes for`, 'accepts'],
  [`${AFTER_SUBJECT}votes`, 'accepts values'],
  ['casts a vote', 'accepts a value'],
  ['casts votes', 'accepts values'],
  [String.raw`votes that (\S+) has (?:already )?cast`, 'values that $1 has accepted'],
  ['(has|had) no vote for', '$1 not accepted'],
  // The labels on the board have room for one word.
  [String.raw`(?<=(?:^|Promise, )(?:no|\d+) (?:earlier )?)vote(s?)(?=$| in )`, 'value$1'],
  [String.raw`^vote(s?)(?= on disk$| in slot| in \d)`, 'value$1'],
  ['value of the highest-ballot vote', 'value of the highest-numbered proposal'],
  [String.raw`(?<=\bhas \d+ )vote(s?)(?=, but)`, 'acceptance$1'],
  ['reported vote(s?)', 'reported value$1'],
  ['vote(s?) for(?! slot| which)', 'acceptance$1 of'],
  [
    String.raw`vote(s?)(?= (?:is|are|that was|and) sent| (?:still |does not )?count| needed| and needs| formed| waits| less| of n\d)`,
    'acceptance$1',
  ],
  [String.raw`(?<=\b(?:${COUNTING}) (?:(?:its|own|that|the|a|another|many|one|eight|\S+’s) ){0,2})vote(s?)`, 'acceptance$1'],
  [String.raw`(?<=\b(?:two|five|most|of \d+) )votes`, 'acceptances'],
  [String.raw`vote(?=\[)`, 'accepted'],
  ['vote(s?)', 'accepted value$1'],
  ['voter(s?)', 'acceptor$1'],
  ['a(?= (?:acceptance|accepted value|acceptor))', 'an'],
]);

const BALLOT_RULES = compile([
  ['highest-ballot', 'highest-numbered'],
  ['(leads|leader)(?: of)?(?= ballot)', '$1 with'],
  ['ballot owner', 'proposer'],
  [
    String.raw`in(?= (?:(?:an?|the|its|any|one|this|own|old|same|higher|lower|earlier|later|different|\S+’s) ){0,3}ballots?\b(?! leader))`,
    'with',
  ],
  ['ballot(s?)(?! leader| election)', 'proposal number$1'],
]);

/** A sentence about Raft keeps its votes, which elect a leader. So does scenario syntax, such as `voted 1 3.n1 x=4`. */
const KEEPS_VOTES = /\b(Raft|[Tt]erms?|server)\b|^Voted for$|\bvoted( \d|, synced)/;

const applyRules = (rules: typeof VOTE_RULES, text: string): string =>
  rules.reduce(
    (result, [pattern, replacement]) =>
      result.replace(pattern, (found, group: unknown) => {
        const words = replacement.replace('$1', String(group));
        return /^[A-Z]/.test(found) ? words[0]!.toUpperCase() + words.slice(1) : words;
      }),
    text,
  );

export function toProposalWords(text: string): string {
  if (!/ballot|vot[ei]/i.test(text)) return text;
  const sentences = text.split(/(?<=[.?] )/).map((sentence) => (KEEPS_VOTES.test(sentence) ? sentence : applyRules(VOTE_RULES, sentence)));
  return text.includes('ballot, candidate, promised') ? text : applyRules(BALLOT_RULES, sentences.join(''));
}
