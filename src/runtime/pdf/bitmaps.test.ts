import { readFileSync } from 'node:fs';
import { inflateSync, deflateSync } from 'node:zlib';
import * as fc from 'fast-check';
import { encode } from 'fast-png';
import { expect, test } from 'vitest';
import { expandPng } from './expand-png.ts';
import { PdfFile } from './pdf-file.ts';
import type { PdfFonts } from './pdf-text.ts';

const FONT = readFileSync('node_modules/dejavu-fonts-ttf/ttf/DejaVuSansMono.ttf');
const FONTS: PdfFonts = { regular: FONT, bold: FONT, mono: FONT, findSystemFont: () => null };
const uint32 = (value: number): number[] => [24, 16, 8, 0].map((shift) => (value >>> shift) & 255);
const toDataUrl = (bytes: readonly number[]): string => `data:image/png;base64,${Buffer.from(bytes).toString('base64')}`;

test.each([1, 2, 3, 4, 5, 6, 7, 8])('a JPEG with EXIF orientation %i has its displayed size', (orientation) => {
  const exif = `ffe100224578696600004d4d002a0000000800010112000300000001000${orientation}000000000000`;
  const jpeg = Buffer.from(`ffd8${exif}ffc0000b08000a001e01011100`, 'hex');
  expect(new PdfFile('', FONTS).openBitmap(toDataUrl([...jpeg]))).toMatchObject(
    orientation < 5 ? { width: 30, height: 10 } : { width: 10, height: 30 },
  );
});

/** The pass of each pixel in a block of 8 by 8. */
const ADAM7 = ['16462646', '77777777', '56565656', '77777777', '36463646', '77777777', '56565656', '77777777'];

/** Writes a PNG with one sample per pixel, without checksums. */
function writePng(rows: readonly number[][], bits: number, interlaced: boolean, chunks: Record<string, number[]>): string {
  const lines = interlaced
    ? Array.from('1234567').flatMap((pass) => rows.map((row, y) => row.filter((_, x) => ADAM7[y % 8]![x % 8] === pass)))
    : rows;
  const pack = (line: number[]): number[] =>
    (
      line
        .map((sample) => sample.toString(2).padStart(bits, '0'))
        .join('')
        .match(/.{1,8}/g) ?? []
    ).map((byte) => parseInt(byte.padEnd(8, '0'), 2));
  const all = {
    IHDR: [...uint32(rows[0]!.length), ...uint32(rows.length), bits, 'PLTE' in chunks ? 3 : 0, 0, 0, Number(interlaced)],
    ...chunks,
    IDAT: [...deflateSync(Buffer.from(lines.flatMap((line) => (line.length === 0 ? [] : [0, ...pack(line)]))))],
    IEND: [],
  };
  const body = Object.entries(all).flatMap(([name, data]) => [...uint32(data.length), ...Buffer.from(name), ...data, 0, 0, 0, 0]);
  return toDataUrl([...Buffer.from('89504e470d0a1a0a', 'hex'), ...body]);
}

/** Returns the decompressed streams of a PDF that shows the image. */
async function embed(dataUrl: string): Promise<number[][]> {
  const file = new PdfFile('', FONTS);
  file.addPage(100, 100);
  file.openBitmap(dataUrl)!.draw(0, 0, 1);
  const pdf = Buffer.from(await (await file.finish()).arrayBuffer()).toString('latin1');
  return Array.from(pdf.matchAll(/FlateDecode[^]*?stream\n([^]*?)\nendstream/g), ([, data]) => [
    ...inflateSync(Buffer.from(data!, 'latin1')),
  ]);
}

const images = fc.tuple(fc.constantFrom(1, 2, 4, 8), fc.integer({ min: 1, max: 11 })).chain(([bits, width]) =>
  fc.record({
    bits: fc.constant(bits),
    interlaced: bits === 8 ? fc.boolean() : fc.constant(false),
    rows: fc.array(fc.array(fc.nat(2 ** bits - 1), { minLength: width, maxLength: width }), { minLength: 1, maxLength: 10 }),
  }),
);

test('a palette or gray PNG with transparency keeps every pixel, at any depth', { tags: ['slow'] }, () =>
  fc.assert(
    fc.property(images, fc.boolean(), async ({ bits, interlaced, rows }, hasPalette) => {
      const colorOf = (sample: number): number[] =>
        hasPalette ? [sample, 255 - sample, 7] : Array<number>(3).fill((sample * 255) / (2 ** bits - 1));
      const palette = Array.from({ length: 2 ** bits }, (_, i) => colorOf(i)).flat();
      const streams = await embed(writePng(rows, bits, interlaced, hasPalette ? { PLTE: palette, tRNS: [255, 0] } : { tRNS: [0, 1] }));
      expect(streams).toContainEqual(rows.flat().flatMap(colorOf));
      expect(streams).toContainEqual(rows.flat().map((sample) => (sample === 1 ? 0 : 255)));
    }),
    { numRuns: 40 },
  ),
);

test('an interlaced PNG with less than a byte per pixel is left out, because its decoder would scramble it', () =>
  expect(new PdfFile('', FONTS).openBitmap(writePng([[0, 1, 2, 3]], 2, true, {}))).toBeNull());

test.each([
  [{ channels: 3, depth: 8, data: Uint8Array.of(1, 2, 3) }, [1, 2, 3, 255]],
  [{ channels: 2, depth: 8, data: Uint8Array.of(7, 9) }, [7, 7, 7, 9]],
  [{ channels: 4, depth: 16, data: Uint16Array.of(0, 257, 65_535, 514) }, [0, 1, 255, 2]],
] as const)('the pixel %j is expanded to %j', (pixel, rgba) =>
  expect([...expandPng(encode({ width: 1, height: 1, ...pixel })).data]).toEqual(rgba),
);

test('an emoji that no font has is embedded once in its colors, and a sequence of emoji stays whole', async () => {
  const drawn: string[] = [];
  const rasterizeText: PdfFonts['rasterizeText'] = (text, _, color) => {
    drawn.push(`${text} ${color}`);
    return { rgba: Uint8ClampedArray.of(255, 200, 0, 255, 10, 20, 30, 128), pixelWidth: 2, pixelHeight: 1, width: 2, ascent: 1 };
  };
  const file = new PdfFile('', { ...FONTS, rasterizeText, measureText: () => 2 });
  file.addPage(200, 100);
  // The font has the female sign and the pointing finger, but not the rest of their sequences.
  for (const y of [20, 40]) file.text.draw([{ text: 'a 🎉 b 🤷‍♀️ c ☝🏽 d 🇩🇪' }], 0, y, 10, '#123456');
  expect(drawn).toEqual(['🎉', '🤷‍♀️', '☝🏽', '🇩🇪'].map((text) => `${text} #123456`));
  const pdf = Buffer.from(await (await file.finish()).arrayBuffer()).toString('latin1');
  const images = [...pdf.matchAll(/\/ColorSpace \/DeviceRGB\n[^>]*>>\nstream\n(.*?)\nendstream/gs)];
  expect(images.map(([, data]) => [...inflateSync(Buffer.from(data!, 'latin1'))])).toEqual(Array(4).fill([255, 200, 0, 10, 20, 30]));
});
