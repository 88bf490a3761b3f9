import { expect, test } from 'vitest';
import { selectScreenshotStates, parseScreenshotOptions } from './command-line.ts';

test('selects variants and states by name or prefix, and rejects unknown ones', () => {
  expect(parseScreenshotOptions(['--out', 'a', '--forms', 'hall,phone-dark', '--only', 'dialog-,cluster-one'])).toMatchObject({
    out: 'a',
    only: ['dialog-', 'cluster-one'],
    forms: [{ name: 'hall-light' }, { name: 'hall-dark' }, { name: 'phone-dark' }],
  });
  expect(parseScreenshotOptions(['--out', 'a'])).toMatchObject({ only: [], against: '', forms: { length: 12 } });
  expect(() => parseScreenshotOptions([])).toThrow(/^There is no --out/);
  expect(() => parseScreenshotOptions(['--out', 'a', '--forms', 'tablet'])).toThrow(/^Found the form tablet; expected/);
  expect(() => parseScreenshotOptions(['--size', '3'])).toThrow(/^--size is not an option/);
  expect(parseScreenshotOptions(['-o', 'a', '--only=dialog-'])).toMatchObject({ out: 'a', only: ['dialog-'] });
  const all = ['cluster-one', 'cluster-one-way', 'dialog-keys'];
  expect(selectScreenshotStates(all, ['cluster-one'])).toEqual(['cluster-one']);
  expect(selectScreenshotStates(all, ['cluster-'])).toEqual(['cluster-one', 'cluster-one-way']);
});

test('selects a picture with or without its extension', () => {
  expect(selectScreenshotStates(['why.png', 'why-not.png', 'rule.png'], ['why', 'rule.png'])).toEqual(['why.png', 'rule.png']);
});

test.each(['film', 'dialog', 'dialog-k', 'dialog-keys,film-', ',', ''])('lists the choices for --only "%s"', (list) => {
  const { only } = parseScreenshotOptions(['--out', 'a', '--only', list]);
  expect(selectScreenshotStates(['cluster-one', 'dialog-keys'], only)).toMatch(/matches nothing; .* cluster-one, dialog-keys\.$/);
});
