// GIF encoder. All frames share one palette derived from the theme, which avoids flicker. Only changed pixels are written for each frame.
import { applyPalette, GIFEncoder } from 'gifenc';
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
  const solid = palette.slice(0, TRANSPARENT_INDEX);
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
      const index = last === null ? applyPalette(rgba, solid) : indexChangedPixels(last, now, solid);
      // GIF delays are in hundredths of a second, so carry the rounding error to the next frame.
      elapsedSeconds += seconds;
      const delay = Math.round(elapsedSeconds * 100) * 10 - encodedMs;
      encodedMs += delay;
      if (index === null && waiting !== null) waiting.delay += delay;
      else {
        write();
        waiting = { index: index ?? new Uint8Array(now.length).fill(TRANSPARENT_INDEX), first: last === null, delay };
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

/** Returns the GIF frame with its unchanged pixels made transparent, or null if no pixel changed. Only the others need a palette search. */
function indexChangedPixels(last: Uint32Array, now: Uint32Array, palette: Rgb[]): Uint8Array | null {
  const positions: number[] = [];
  for (let i = 0; i < now.length; i++) if (last[i] !== now[i]) positions.push(i);
  if (positions.length === 0) return null;
  const pixels = new Uint32Array(positions.map((position) => now[position]!));
  const index = new Uint8Array(now.length).fill(TRANSPARENT_INDEX);
  applyPalette(new Uint8Array(pixels.buffer), palette).forEach((color, i) => (index[positions[i]!] = color));
  return index;
}
