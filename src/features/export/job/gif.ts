// GIF encoder. All frames share one palette derived from the theme, which avoids flicker. Only changed pixels are written for each frame.
import { GIFEncoder, nearestColorIndex } from 'gifenc';
import { mixColors, THEME_COLORS, type ImageTheme } from '../../../core/view/drawing/colors.ts';
import type { VideoExportJob, VideoFrameEncoder } from './export-types.ts';

type Rgb = [number, number, number];

const BLEND_STEPS = [1, 0.8, 0.6, 0.42, 0.28, 0.16, 0.08] as const;
const MAX_COLORS = 255;
const TRANSPARENT_INDEX = MAX_COLORS;

/** Returns the theme's colors and their blends with the background. The last entry is the transparent index, used for unchanged pixels. */
export function buildGifPalette(theme: ImageTheme): Rgb[] {
  const c = THEME_COLORS[theme];
  const foregrounds = [c.ink, c.ink2, c.ink3, c.lineStrong, ...c.nodes, c.warn, c.bad, c.ok];
  const colors = new Set([c.bg, c.surface, c.raised, c.sunken, c.line, c.lineSoft, c.cell, c.badSoft, c.warnSoft, c.onNode]);
  for (const step of BLEND_STEPS)
    for (const foreground of foregrounds) if (colors.size < MAX_COLORS) colors.add(mixColors(foreground, step, c.surface));
  for (const node of c.nodes) for (const step of [0.5, 0.25]) if (colors.size < MAX_COLORS) colors.add(mixColors(c.onNode, step, node));
  for (let i = 1; colors.size < MAX_COLORS; i++) colors.add(mixColors(c.ink, i / 160, c.surface));
  return [...colors, '#000000'].map((hex) => [1, 3, 5].map((i) => parseInt(hex.slice(i, i + 2), 16)) as Rgb);
}

export function makeGifEncoder(canvas: OffscreenCanvas, { theme }: VideoExportJob): VideoFrameEncoder {
  const { width, height } = canvas;
  const gif = makeGifWriter(width, height, theme);
  return {
    add: (seconds) => Promise.resolve(gif.add(canvas.getContext('2d')!.getImageData(0, 0, width, height).data, seconds)),
    end: () => Promise.resolve(new Blob([gif.end() as Uint8Array<ArrayBuffer>], { type: 'image/gif' })),
  };
}

interface GifWriter {
  readonly add: (rgba: Uint8Array | Uint8ClampedArray, seconds: number) => void;
  readonly end: () => Uint8Array;
}

export function makeGifWriter(width: number, height: number, theme: ImageTheme): GifWriter {
  const palette = buildGifPalette(theme);
  const indexOf = makeColorLookup(palette.slice(0, TRANSPARENT_INDEX));
  const gif = GIFEncoder();
  let last: Uint32Array | null = null;
  let waiting: { readonly index: Uint8Array; readonly first: boolean; delay: number } | null = null;
  let elapsedSeconds = 0;
  let encodedMs = 0;
  const write = (): void => {
    if (waiting === null) return;
    const { index, first, delay } = waiting;
    gif.writeFrame(index, width, height, {
      delay,
      dispose: 1,
      ...(first ? { palette, repeat: 0 } : { transparent: true, transparentIndex: TRANSPARENT_INDEX }),
    });
    waiting = null;
  };
  return {
    add(rgba: Uint8Array | Uint8ClampedArray, seconds: number): void {
      const now = new Uint32Array(rgba.buffer, rgba.byteOffset, width * height);
      const index = indexChangedPixels(last, now, indexOf);
      // GIF delays are in hundredths of a second, so carry the rounding error to the next frame.
      elapsedSeconds += seconds;
      const delay = Math.round(elapsedSeconds * 100) * 10 - encodedMs;
      encodedMs += delay;
      if (index === null) waiting!.delay += delay;
      else {
        write();
        waiting = { index, first: last === null, delay };
      }
      last = now;
    },
    end(): Uint8Array {
      write();
      gif.finish();
      return gif.bytes();
    },
  };
}

/** Returns the palette index for a pixel whose bytes are red, green, blue and alpha. */
type ColorLookup = (pixel: number) => number;

/** Caches by exact color. gifenc's `applyPalette` caches by rounded color, so white can become light gray where text was erased. */
function makeColorLookup(palette: readonly Rgb[]): ColorLookup {
  const indexes = new Map<number, number>();
  return (pixel) => {
    let index = indexes.get(pixel);
    if (index === undefined) {
      index = nearestColorIndex(palette, [pixel & 0xff, (pixel >> 8) & 0xff, (pixel >> 16) & 0xff]);
      indexes.set(pixel, index);
    }
    return index;
  };
}

/** Returns the GIF frame with its unchanged pixels made transparent, or null if no pixel changed. */
function indexChangedPixels(last: Uint32Array | null, now: Uint32Array, indexOf: ColorLookup): Uint8Array | null {
  let index: Uint8Array | null = null;
  for (let i = 0; i < now.length; i++) {
    if (last?.[i] === now[i]) continue;
    index ??= new Uint8Array(now.length).fill(TRANSPARENT_INDEX);
    index[i] = indexOf(now[i]!);
  }
  return index;
}
