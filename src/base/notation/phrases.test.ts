import { expect, it } from 'vitest';
import { makeWordingLookup, toDefaultWording } from './marked-text.ts';
import { withNotation } from './notate.ts';
import { articleAOr, perVocabulary, phrase } from './phrases.ts';

const withProposals = <T>(run: () => T): T => withNotation({ words: 'proposal' }, run);

it('gives each sense of a word in both vocabularies, and keeps a capital', () => {
  const phrases = perVocabulary(() => [phrase('votes'), phrase('votes:verb'), phrase('A vote:counted')]);
  expect(withProposals(phrases)).toEqual(['accepted values', 'accepts values', 'An acceptance']);
  expect(phrases()).toEqual(['votes', 'votes', 'A vote']);
});

it('avoids the article “A” only if a node has that name', () => {
  const articles = ['n1', 'A', 'X,A', 'Ann,Bob'].map((names) => withNotation({ names }, () => articleAOr('The')));
  expect(articles).toEqual(['A', 'The', 'The', 'A']);
});

it('finds the marked wording of a line in any variant, and leaves other lines alone', () => {
  const file = 'hint n1 has {voted for|accepted} x=4.\nrun until chosen 1 {n1 n2}';
  expect(toDefaultWording(file)).toBe('hint n1 has voted for x=4.\nrun until chosen 1 {n1 n2}');
  const [lookUp, text] = [makeWordingLookup([file]), 'n3 has voted for x=17.\nn3 has voted.'];
  expect(withProposals(() => lookUp(text))).toBe('n3 has accepted x=17.\nn3 has voted.');
  expect(lookUp(text)).toBe(text);
});
