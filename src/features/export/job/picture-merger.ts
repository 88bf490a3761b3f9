// The board stands still during parts of a motion. This file turns each series of equal video frames into one longer picture.
import type { VectorImage } from '../../../core/view/drawing/shapes.ts';

type WritePicture = (image: VectorImage, seconds: number) => Promise<void>;

export class PictureMerger {
  private readonly write: WritePicture;
  /** The last picture, which is written once its duration is known. `json` is its shapes. */
  private pending: { readonly image: VectorImage; readonly json: string; seconds: number } | null = null;

  constructor(write: WritePicture) {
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

  /** Call this after the last picture. */
  async flush(): Promise<void> {
    if (this.pending !== null) await this.write(this.pending.image, this.pending.seconds);
    this.pending = null;
  }
}
