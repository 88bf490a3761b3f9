// The area that a text covers, for keeping texts apart.

export interface TextBox {
  readonly left: number;
  readonly right: number;
  readonly top: number;
  readonly bottom: number;
}

/** The share of a text's width that lies to the left of its anchor. */
export const ANCHOR_SHARES = { start: 0, middle: 0.5, end: 1 } as const;

/** `gap` is the horizontal distance that the boxes must keep. */
export const boxesOverlap = (a: TextBox, b: TextBox, gap = 0): boolean =>
  a.left < b.right + gap && b.left < a.right + gap && a.top < b.bottom && b.top < a.bottom;
