import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { coversLatin } from './page-fonts.ts';

it('finds the Latin subset among those of the installed Inter', () => {
  const faces = readFileSync('node_modules/@fontsource-variable/inter/wght.css', 'utf8').split('@font-face');
  const latin = faces.filter((face) => coversLatin(/unicode-range:[^;]*/.exec(face)?.[0] ?? ''));
  expect(latin).toEqual([expect.stringContaining('inter-latin-wght-normal')]);
});

it('reads each notation of a range', () => {
  expect(['U+0000-00FF', 'u+0,u+20-7e', 'U+??', 'U+0,U+20,U+400-45F', 'U+48?'].map(coversLatin)).toEqual([true, true, true, false, false]);
});
