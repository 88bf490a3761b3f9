// Places message labels above, below or beside their messages without overlapping cards or other labels. Labels that do not fit are hidden,
// and duplicate texts have the lowest priority. Hovering over a message never moves another label.
import type { Point } from './path-geometry.ts';
import type { ClusterLayout } from './stage-layout.ts';

export interface MessageLabel {
  readonly key: number;
  readonly text: string;
  readonly x: number;
  readonly y: number;
  readonly unit: number;
}

export interface PlacedLabel {
  readonly key: number;
  readonly x: number;
  readonly y: number;
  readonly shown: boolean;
}

export interface Rect {
  readonly left: number;
  readonly top: number;
  readonly right: number;
  readonly bottom: number;
}

const MAX_LABELS = { full: 18, medium: 10, small: 6, least: 5 } as const;
/** Mean character width, and the horizontal padding that keeps adjacent labels distinct, both relative to the text height. */
const CHARACTER_WIDTH = 0.6;
const LABEL_PADDING = 0.3;
/** Candidate label offsets from the message: [horizontal in label widths, vertical in multiples of the label's `unit`]. */
const CANDIDATE_OFFSETS = [
  [0, -1.25],
  [0, 2.05],
  [0.58, 0.35],
  [-0.58, 0.35],
  [0, -2.4],
  [0, 3.2],
] as const;
const SIDE_OFFSET = 1.5;

/**
 * `unlabeled` lists messages without a label, which must not be covered either. The `hovered` label is always shown, at the position with
 * the least overlap.
 */
export function placeLabels(
  labels: readonly MessageLabel[],
  layout: ClusterLayout,
  obstacles: readonly Rect[],
  unlabeled: readonly Pick<MessageLabel, 'x' | 'y' | 'unit'>[] = [],
  hovered: MessageLabel | null = null,
): PlacedLabel[] {
  const taken: Rect[] = [...layout.nodes.values(), ...layout.clients].map((b) => ({
    left: b.x - b.w / 2 - 2,
    top: b.y - b.h / 2 - 2,
    right: b.x + b.w / 2 + 2,
    bottom: b.y + b.h / 2 + 2,
  }));
  taken.push(...obstacles);
  for (const l of labels) taken.push(squareAround(l.x, l.y, l.unit * 0.8));
  for (const l of unlabeled) taken.push(squareAround(l.x, l.y, l.unit * 0.45));
  const placed: PlacedLabel[] = [];
  let shown = 0;
  for (const label of sortByPriority(labels)) {
    const at = shown < MAX_LABELS[layout.detail] ? findPosition(label, taken, layout).free : null;
    if (at === null) placed.push({ key: label.key, x: 0, y: 0, shown: false });
    else {
      placed.push({ key: label.key, x: at.x, y: at.y, shown: true });
      taken.push(at.rect);
      shown++;
    }
  }
  if (hovered === null || placed.some((p) => p.key === hovered.key && p.shown)) return placed;
  const { x, y } = findPosition(hovered, taken, layout).least;
  return [...placed.filter((p) => p.key !== hovered.key), { key: hovered.key, x, y, shown: true }];
}

// Sorts labels so that the first label with each text comes before all duplicates.
function sortByPriority(labels: readonly MessageLabel[]): MessageLabel[] {
  const seenTexts = new Set<string>();
  const ranked = labels.map((label) => {
    const isDuplicate = seenTexts.has(label.text);
    seenTexts.add(label.text);
    return { label, rank: isDuplicate ? 1 : 0 };
  });
  return ranked.sort((a, b) => a.rank - b.rank || a.label.key - b.label.key).map((r) => r.label);
}

interface LabelPosition extends Point {
  readonly rect: Rect;
}

/** The first position without overlap (`free`, or null) and the position with the least overlap (`least`). */
type PositionChoice = { readonly free: LabelPosition | null; readonly least: LabelPosition };

function findPosition(label: MessageLabel, taken: readonly Rect[], layout: ClusterLayout): PositionChoice {
  const width = label.text.length * CHARACTER_WIDTH * label.unit;
  let best = { place: null as LabelPosition | null, covered: Infinity };
  for (const [across, down] of CANDIDATE_OFFSETS) {
    const offsetX = across === 0 ? 0 : Math.sign(across) * (width / 2 + SIDE_OFFSET * label.unit);
    const x = clamp(label.x + offsetX, width / 2 + 4, layout.width - width / 2 - 4);
    const y = label.y + down * label.unit;
    const half = width / 2 + LABEL_PADDING * label.unit;
    const rect = { left: x - half, right: x + half, top: y - label.unit, bottom: y + label.unit * 0.3 };
    const place = { x, y, rect };
    best.place ??= place;
    if (rect.top < 0 || rect.bottom > layout.height) continue;
    const covered = taken.reduce((sum, r) => sum + overlapArea(r, rect), 0);
    if (covered === 0) return { free: place, least: place };
    if (covered < best.covered) best = { place, covered };
  }
  return { free: null, least: best.place! };
}

const clamp = (n: number, low: number, high: number): number => Math.min(high, Math.max(low, n));
const squareAround = (x: number, y: number, r: number): Rect => ({ left: x - r, right: x + r, top: y - r, bottom: y + r });
const overlapArea = (a: Rect, b: Rect): number =>
  Math.max(0, Math.min(a.right, b.right) - Math.max(a.left, b.left)) * Math.max(0, Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top));
