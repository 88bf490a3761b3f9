// Merges consecutive identical video frames into one frame with their total duration, so that it is painted and encoded only once.
import type { VectorImage } from '../../../core/view/drawing/shapes.ts';

type WriteFrame = (image: VectorImage, seconds: number) => Promise<void>;

export class PictureMerger {
  private readonly write: WriteFrame;
  /** The frame that is held back until a different one arrives. `json` is its serialized shapes, for comparison. */
  private pending: { readonly image: VectorImage; readonly json: string; seconds: number } | null = null;

  constructor(write: WriteFrame) {
    this.write = write;
  }

  async add(image: VectorImage, seconds: number): Promise<void> {
    const json = JSON.stringify(image.shapes);
    if (this.pending?.json === json) this.pending.seconds += seconds;
    else {
      await this.flush();
      this.pending = { image, json, seconds };
    }
  }

  /** Writes the frame that is held back. Call this at the end of the video. */
  async flush(): Promise<void> {
    if (this.pending !== null) await this.write(this.pending.image, this.pending.seconds);
    this.pending = null;
  }
}
