import { expect, it } from 'vitest';
import { perNotation, withNotation } from './current-notation.ts';
import { articleAOr, fillPhrases, phrase } from './phrases.ts';

const withProposals = <T>(run: () => T): T => withNotation({ words: 'proposal' }, run);

it('gives each sense of a word in both vocabularies, and keeps a capital', () => {
  const phrases = perNotation(() => [phrase('votes'), phrase('votes:verb'), phrase('A vote:counted')]);
  expect(withProposals(phrases)).toEqual(['accepted values', 'accepts values', 'An acceptance']);
  expect(phrases()).toEqual(['votes', 'votes', 'A vote']);
});

it('avoids the article “A” only if a node has that name', () => {
  const articles = ['n1', 'A', 'X,A', 'Ann,Bob'].map((names) => withNotation({ names }, () => articleAOr('The')));
  expect(articles).toEqual(['A', 'The', 'The', 'A']);
});

it('fills the placeholders of a text file, and rejects an unknown phrase', () => {
  const file = '${A vote:counted} of {n1 n2} is a vote.';
  expect(fillPhrases(file)).toBe('A vote of {n1 n2} is a vote.');
  expect(withProposals(() => fillPhrases(file))).toBe('An acceptance of {n1 n2} is a vote.');
  expect(() => fillPhrases('${a vote:conted}')).toThrow('a placeholder names a phrase');
});
