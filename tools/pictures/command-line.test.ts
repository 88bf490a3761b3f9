import { expect, test } from 'vitest';
import { chosenOf, readOptions } from './command-line.ts';

test('selects variants and states by name or prefix, and rejects unknown ones', () => {
  expect(readOptions(['--out', 'a', '--forms', 'hall,phone-dark', '--only', 'dialog-,stage-one'])).toMatchObject({
    out: 'a',
    only: ['dialog-', 'stage-one'],
    forms: [{ name: 'hall-light' }, { name: 'hall-dark' }, { name: 'phone-dark' }],
  });
  expect(readOptions(['--out', 'a'])).toMatchObject({ only: [], against: '', forms: { length: 12 } });
  expect(() => readOptions([])).toThrow(/^There is no --out/);
  expect(() => readOptions(['--out', 'a', '--forms', 'tablet'])).toThrow(/^Found the form tablet; expected/);
  expect(() => readOptions(['--size', '3'])).toThrow(/^--size is no option/);
  expect(readOptions(['-o', 'a', '--only=dialog-'])).toMatchObject({ out: 'a', only: ['dialog-'] });
  const all = ['stage-one', 'stage-one-way', 'dialog-keys'];
  expect(chosenOf(all, ['stage-one'])).toEqual(['stage-one']);
  expect(chosenOf(all, ['stage-'])).toEqual(['stage-one', 'stage-one-way']);
  expect(chosenOf(all, ['film'])).toMatch(/^No state is called film/);
});
