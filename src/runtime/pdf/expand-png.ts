// Expands a PNG of any color type and depth to 8-bit RGBA.
import { convertIndexedToRgb, decode, type DecodedPng } from 'fast-png';

export interface RgbaImage {
  readonly width: number;
  readonly height: number;
  readonly data: Uint8Array;
}

/** @throws if the image is damaged. An interlaced image must have at least 8 bits per sample, because fast-png 8.0 misreads any other. */
export function expandPng(bytes: Uint8Array): RgbaImage {
  const png = decode(bytes);
  const { width, height, transparency } = png;
  const { samples, channels, max } = unpackSamples(png);
  const colors = channels < 3 ? 1 : 3;
  const data = new Uint8Array(width * height * 4);
  for (let from = 0, to = 0; to < data.length; from += channels, to += 4) {
    for (let i = 0; i < 3; i++) data[to + i] = Math.round((samples[from + (i % colors)]! * 255) / max);
    const isTransparent = transparency?.every((sample, i) => sample === samples[from + i]) ?? false;
    data[to + 3] = channels > colors ? Math.round((samples[from + colors]! * 255) / max) : isTransparent ? 0 : 255;
  }
  return { width, height, data };
}

function unpackSamples(png: DecodedPng): { readonly samples: ArrayLike<number>; readonly channels: number; readonly max: number } {
  const { channels, depth, palette } = png;
  if (channels === 1 && palette !== undefined) return { samples: convertIndexedToRgb(png), channels: palette[0]!.length, max: 255 };
  const max = 2 ** depth - 1;
  if (depth >= 8) return { samples: png.data, channels, max };
  // The library unpacks samples of less than a byte only as indexes into a palette.
  return { samples: convertIndexedToRgb({ ...png, palette: Array.from({ length: max + 1 }, (_, gray) => [gray]) }), channels, max };
}
