import { expect, it } from 'vitest';
import { withNotation } from '../../base/index.ts';
import { nameOperation } from './entry-names.ts';
import { describeValues, sentenceCase } from './parts.ts';

const inPlainValues = (write: () => string): string => withNotation({ names: 'A', values: 'plain' }, write);

it.each([
  ['add', 'add'],
  ['B', 'v=B'],
  ['n2', 'v=n2'],
  ['no-op', 'v=no-op'],
])('names the plain value %s as %s', (value, name) => {
  expect(inPlainValues(() => nameOperation({ op: 'put', key: 'v', value }))).toBe(name);
});

it('keeps the key of a plain value among other keys', () => {
  expect(inPlainValues(() => describeValues([['v', 'add']], 'It has'))).toBe('It has add');
  expect(inPlainValues(() => describeValues(Object.entries({ v: 'add', x: '1' }), 'It has'))).toBe('It has v=add and x=1');
});

it.each([
  ['a no-op was dropped.', 'A no-op was dropped.'],
  ['your read got its reply.', 'Your read got its reply.'],
  ['a was dropped.', 'a was dropped.'],
])('capitalizes “%s” only if it starts with a word', (text, sentence) => expect(sentenceCase(text)).toBe(sentence));
