import { expect, it } from 'vitest';
import type { VectorImage } from '../../../core/view/drawing/shapes.ts';
import { PictureMerger } from './picture-merger.ts';

const pictureAt = (x: number) => ({ shapes: [{ kind: 'rect', x, y: 0, w: 1, h: 1, r: 0 }] }) as unknown as VectorImage;

it('writes consecutive equal pictures once, with their total duration', async () => {
  const written: [VectorImage, number][] = [];
  const merger = new PictureMerger(async (image, seconds) => void written.push([image, seconds]));
  for (const x of [1, 1, 2, 1, 1, 1]) await merger.add(pictureAt(x), 0.5);
  await merger.flush();
  expect(written).toEqual([
    [pictureAt(1), 1],
    [pictureAt(2), 0.5],
    [pictureAt(1), 1.5],
  ]);
});
