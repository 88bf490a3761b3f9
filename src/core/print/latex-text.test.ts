import { expect, it } from 'vitest';
import { escapeLatex } from './latex-text.ts';

/** Returns the source that pdfLaTeX typesets. */
const printed = (text: string): string => escapeLatex(text).replaceAll(/\\SynodUnicode\{[^}]*\}/g, '');
const listCharacters = (first: number, last: number): string[] =>
  Array.from({ length: last - first + 1 }, (_, i) => String.fromCodePoint(first + i));

it.each([
  ['Chinese', listCharacters(0x4e00, 0x5200)],
  ['Korean', listCharacters(0xac00, 0xad00)],
  ['Japanese', listCharacters(0x3041, 0x3096)],
  ['Arabic', listCharacters(0x621, 0x64a)],
  ['Cyrillic', listCharacters(0x400, 0x45f)],
  ['Vietnamese', listCharacters(0x1ea0, 0x1ef9)],
  ['emoji', listCharacters(0x1f600, 0x1f640)],
  ['words that sound alike', ['мат', 'мать', 'мэр', 'мер', 'щ', 'шч', 'ц', 'тс']],
])('prints different values differently: %s', (_, values) => {
  const texts = values.map(printed);
  expect(texts.filter((text, i) => text.includes('?') || texts.indexOf(text) !== i)).toEqual([]);
});

it('keeps the original text for LuaLaTeX', () => expect(escapeLatex('x=茶')).toBe('x=\\SynodUnicode{茶}{\\SynodCode{83}{36}}'));
