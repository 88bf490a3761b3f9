// The parts of two untyped libraries that the PDF writer uses.
declare module 'fontkit' {
  export interface Font {
    readonly unitsPerEm: number;
    glyphForCodePoint(codePoint: number): { readonly advanceWidth: number; readonly path: { toSVG(): string } };
    hasGlyphForCodePoint(codePoint: number): boolean;
  }
  /** `postscriptName` selects a font from a collection. */
  export function create(bytes: Uint8Array, postscriptName?: string): Font;
}

declare module 'bidi-js' {
  export default function createBidi(): {
    getEmbeddingLevels(text: string): { readonly levels: Uint8Array };
    getMirroredCharacter(character: string): string | null;
  };
}
