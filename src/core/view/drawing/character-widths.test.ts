// @module-tag soak
// Measures the fonts, and compares them with the table. `REWRITE=1` regenerates it.
import { globSync, readFileSync, writeFileSync } from 'node:fs';
import { create as openFont, type Font } from 'fontkit';
import { expect, it } from 'vitest';
import { BOLD_FACTOR, CHARACTER_WIDTHS } from './character-widths.ts';

/** The alphabets from Latin to Arabic, their extensions, punctuation and arrows. */
const RANGES = [
  [0x20, 0x6ff],
  [0x1e00, 0x21ff],
] as const;
const ROW_LENGTH = 32;

const openFonts = (pattern: string): Font[] => globSync(`node_modules/${pattern}`).map((path) => openFont(readFileSync(path)));

it('the table has the widest glyph of each character', () => {
  const regular = [
    ...openFonts('dejavu-fonts-ttf/ttf/DejaVuSans.ttf'),
    ...openFonts('@fontsource-variable/inter/files/*-wght-normal.woff2'),
  ];
  const bold = openFonts('dejavu-fonts-ttf/ttf/DejaVuSans-Bold.ttf');
  function measure(code: number): number | '-' {
    const widthsIn = (fonts: readonly Font[]): number[] =>
      fonts.filter((font) => font.hasGlyphForCodePoint(code)).map((font) => font.glyphForCodePoint(code).advanceWidth / font.unitsPerEm);
    const widths = [...widthsIn(regular), ...widthsIn(bold).map((width) => width / BOLD_FACTOR)];
    return widths.length === 0 ? '-' : Math.ceil(100 * Math.max(...widths));
  }
  const rows = RANGES.flatMap(([first, last]) =>
    Array.from({ length: (last + 1 - first) / ROW_LENGTH }, (_, row) => {
      const start = first + row * ROW_LENGTH;
      return [start.toString(16), ...Array.from({ length: ROW_LENGTH }, (__, i) => measure(start + i))].join(' ');
    }),
  );
  const table = `\`\n${rows.join('\n')}\n\`;`;
  const path = new URL('character-widths.ts', import.meta.url);
  if (process.env['REWRITE'] === '1') writeFileSync(path, readFileSync(path, 'utf8').replace(/`\n[^`]*`;/, table));
  expect(readFileSync(path, 'utf8')).toContain(table);
  expect(CHARACTER_WIDTHS.get(0x57)).toBe(Number(measure(0x57)) / 100);
});
