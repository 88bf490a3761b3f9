// PDFKit misreads some PNGs: interlaced or transparent ones with less than a byte per pixel, and those with one transparent color. This
// module expands such an image to 8-bit RGBA before PDFKit embeds it.
import { unzlibSync, zlibSync } from 'fflate';

/** The decoder that PDFKit keeps with an opened PNG, from the png-js package. */
export interface PngDecoder {
  readonly width: number;
  readonly height: number;
  readonly bits: number;
  readonly colors: number;
  readonly hasAlphaChannel: boolean;
  readonly interlaceMethod: number;
  readonly palette: readonly number[];
  readonly transparency: { readonly indexed?: readonly number[] };
  readonly imgData: Uint8Array;
  /** Returns the rows without their filters. Samples of less than a byte stay packed. */
  decodePixelsSync(): Uint8Array;
}

/** The first column and row of each pass of an interlaced image, and the distance between its columns and between its rows. */
const ADAM7_PASSES = [
  [0, 0, 8, 8],
  [4, 0, 8, 8],
  [0, 4, 4, 8],
  [2, 0, 4, 4],
  [0, 2, 2, 4],
  [1, 0, 2, 2],
  [0, 1, 1, 2],
] as const;
const SINGLE_PASS = [[0, 0, 1, 1]] as const;
/** A small file can hold a huge image. */
const MAX_PIXELS = 25_000_000;

/** `file` has the PNG's bytes as characters. @throws if the image is damaged or too large */
export function expandPngIfNeeded(png: PngDecoder, file: string): void {
  if (png.interlaceMethod === 0 && Object.keys(png.transparency).length === 0) return;
  if (png.width * png.height > MAX_PIXELS) throw new RangeError('The image has too many pixels.');
  const pixels = decodeToRgba(png, readTransparentColor(png, file));
  Object.assign(png, { bits: 8, colors: 3, colorSpace: 'DeviceRGB', hasAlphaChannel: true, interlaceMethod: 0 });
  Object.assign(png, { palette: [], transparency: {}, decodePixelsSync: () => pixels });
}

/** Returns the color's 16-bit samples, or null. The decoder keeps only the first byte of a gray value. */
function readTransparentColor({ colors, transparency }: PngDecoder, file: string): number[] | null {
  const chunk = file.indexOf(`\0\0\0${String.fromCharCode(2 * colors)}tRNS`);
  if (chunk < 0 || transparency.indexed !== undefined) return null;
  return Array.from({ length: colors }, (_, i) => file.charCodeAt(chunk + 8 + 2 * i) * 256 + file.charCodeAt(chunk + 9 + 2 * i));
}

function decodeToRgba(png: PngDecoder, transparentColor: readonly number[] | null): Uint8Array {
  const samplesPerPixel = png.colors + Number(png.hasAlphaChannel);
  const filtered = unzlibSync(png.imgData);
  const rgba = new Uint8Array(png.width * png.height * 4);
  let passStart = 0;
  for (const [left, top, stepX, stepY] of png.interlaceMethod === 1 ? ADAM7_PASSES : SINGLE_PASS) {
    const width = Math.ceil((png.width - left) / stepX);
    const height = Math.ceil((png.height - top) / stepY);
    if (width <= 0 || height <= 0) continue;
    const rowBytes = Math.ceil((width * samplesPerPixel * png.bits) / 8);
    const passEnd = passStart + height * (rowBytes + 1);
    // Each pass is filtered like an image of its own.
    const pass = { ...png, width, height, interlaceMethod: 0, imgData: zlibSync(filtered.subarray(passStart, passEnd), { level: 0 }) };
    const rows = png.decodePixelsSync.call(pass);
    const samples = new Array<number>(samplesPerPixel);
    for (let y = 0; y < height; y++)
      for (let x = 0; x < width; x++) {
        for (let i = 0; i < samplesPerPixel; i++) samples[i] = readSample(rows, y * rowBytes, x * samplesPerPixel + i, png.bits);
        rgba.set(toRgba(samples, png, transparentColor), ((top + y * stepY) * png.width + left + x * stepX) * 4);
      }
    passStart = passEnd;
  }
  return rgba;
}

function readSample(rows: Uint8Array, rowStart: number, index: number, bits: number): number {
  const at = rowStart + Math.floor((index * bits) / 8);
  return bits === 16 ? rows[at]! * 256 + rows[at + 1]! : (rows[at]! >> (8 - bits - ((index * bits) % 8))) % 2 ** bits;
}

function toRgba(samples: readonly number[], png: PngDecoder, transparentColor: readonly number[] | null): number[] {
  const first = samples[0]!;
  if (png.colors === 1 && png.palette.length > 0)
    return [...png.palette.slice(3 * first, 3 * first + 3), png.transparency.indexed?.[first] ?? 255];
  const bytes = samples.map((sample) => Math.round((sample * 255) / (2 ** png.bits - 1)));
  const isTransparent = transparentColor?.every((sample, i) => sample === samples[i]) ?? false;
  const alpha = png.hasAlphaChannel ? bytes.pop()! : isTransparent ? 0 : 255;
  return [bytes[0]!, bytes[1] ?? bytes[0]!, bytes[2] ?? bytes[0]!, alpha];
}
