// Types for the parts of gifenc that are used. The package ships without types.
declare module 'gifenc' {
  export interface FrameOptions {
    readonly palette?: readonly (readonly [number, number, number])[];
    /** Frame duration in milliseconds. */
    readonly delay?: number;
    readonly repeat?: number;
    readonly transparent?: boolean;
    readonly transparentIndex?: number;
    readonly dispose?: number;
  }
  export interface Encoder {
    writeFrame(index: Uint8Array, width: number, height: number, options: FrameOptions): void;
    finish(): void;
    bytes(): Uint8Array;
  }
  export function GIFEncoder(): Encoder;
  export function nearestColorIndex(
    palette: readonly (readonly [number, number, number])[],
    color: readonly [number, number, number],
  ): number;
}
