// Draws the requests that a leader has not proposed yet, as a queue beside it. The oldest request is nearest to the leader.
import { mixColors } from '../drawing/colors.ts';
import { textShape, type CenteredBox, type ImageShape, type Point } from '../drawing/shapes.ts';
import { BOLD_WIDTH_FACTOR, estimateTextWidth } from '../drawing/text-width.ts';
import type { NodeViewModel } from '../frame.ts';
import { isNodeDown, shownLoadOf, type BoardScene } from './board-scene.ts';
import {
  boxShape,
  coversNodeOrClients,
  distanceToBox,
  findFreeBox,
  isOutsideRing,
  keepInArea,
  overlapsAny,
  padBox,
  type ClusterLayout,
} from './cluster-layout.ts';

/** A request's value, or the count that ends the queue. */
interface QueueItem {
  readonly text: string;
  readonly isValue: boolean;
}

export interface PlacedQueue {
  readonly box: CenteredBox;
  readonly items: readonly (QueueItem & { readonly box: CenteredBox })[];
}

/** Sizes in multiples of the text size. */
const ITEM_HEIGHT = 1.45;
const ITEM_PADDING = 0.35;
const ITEM_GAP = 0.2;
const NODE_GAP = 0.6;
const MAX_WIDTH = { full: 16, compact: 9 } as const;
const TINT = 0.12;

/** Returns the ways to draw a queue, from the most values to only a count. */
function listForms({ queued, firstQueued = [] }: NodeViewModel): QueueItem[][] {
  const withValues = firstQueued.map((_, omitted) => {
    const values = firstQueued.slice(0, firstQueued.length - omitted).map((text) => ({ text, isValue: true }));
    return [...values, { text: values.length < queued ? `+${queued - values.length} queued` : 'queued', isValue: false }];
  });
  return [...withValues, [{ text: `${queued} queued`, isValue: true }]];
}

const measureItem = ({ smallFontSize, fontSize }: ClusterLayout, { text, isValue }: QueueItem): number =>
  estimateTextWidth(text, smallFontSize) * (isValue ? BOLD_WIDTH_FACTOR : 1) + fontSize * ITEM_PADDING * (isValue ? 2 : 1);

function measureForm(layout: ClusterLayout, form: readonly QueueItem[]): Pick<CenteredBox, 'w' | 'h'> {
  const gaps = (form.length - 1) * layout.fontSize * ITEM_GAP;
  return { w: form.reduce((w, item) => w + measureItem(layout, item), gaps), h: layout.fontSize * ITEM_HEIGHT };
}

/** Returns the places beside, below and above a node, best first. The top node's queue is on its right, away from the clients' arrows. */
function listPlaces(layout: ClusterLayout, node: Point, size: Pick<CenteredBox, 'w' | 'h'>): CenteredBox[] {
  const { center, radius, fontSize } = layout;
  const outward = node.x < center.x - 1 ? -1 : 1;
  const reach = radius + fontSize * NODE_GAP;
  const at = (x: number, y: number): CenteredBox => keepInArea({ ...size, x: node.x + x, y: node.y + y }, layout);
  const beside = (side: number): CenteredBox[] => [0, -1, 1].map((row) => at(side * (reach + size.w / 2), row * size.h));
  const stacked = [1, -1].map((side) => at(outward * (size.w / 2 - radius), side * (reach + size.h / 2)));
  return [...beside(outward), ...stacked, ...beside(-outward)];
}

function arrangeItems(layout: ClusterLayout, node: Point, form: readonly QueueItem[], box: CenteredBox): PlacedQueue {
  let left = box.x - box.w / 2;
  const items = (box.x + box.w / 2 < node.x ? form.toReversed() : form).map((item) => {
    const w = measureItem(layout, item);
    const x = left + w / 2;
    left += w + layout.fontSize * ITEM_GAP;
    return { ...item, box: { ...box, x, w } };
  });
  return { box, items };
}

/** Values stand only outside the ring, because the messages travel inside it. A count takes the nearest free place. */
function placeQueue(layout: ClusterLayout, leader: NodeViewModel, taken: readonly CenteredBox[]): PlacedQueue | null {
  const node = layout.nodes.get(leader.id)!;
  const maxWidth = layout.fontSize * MAX_WIDTH[layout.isCompact ? 'compact' : 'full'];
  const isNearestNode = (box: CenteredBox): boolean =>
    [...layout.nodes.values()].every((other) => distanceToBox(other, box) >= distanceToBox(node, box));
  const isFree = (box: CenteredBox): boolean =>
    !overlapsAny(box, taken) && !coversNodeOrClients(layout, box) && isNearestNode(box) && isOutsideRing(layout, box, 0);
  const forms = listForms(leader);
  for (const form of forms) {
    const size = measureForm(layout, form);
    const box = size.w > maxWidth ? undefined : listPlaces(layout, node, size).find(isFree);
    if (box !== undefined) return arrangeItems(layout, node, form, box);
  }
  const count = forms.at(-1)!;
  const box = findFreeBox(layout, { ...node, ...measureForm(layout, count) }, taken, isNearestNode);
  return box && arrangeItems(layout, node, count, box);
}

/** The zoomed-out board has the leader's queue in its chart. */
export function placeQueues(scene: BoardScene, layout: ClusterLayout, occupied: readonly CenteredBox[]): PlacedQueue[] {
  if (shownLoadOf(scene) !== undefined) return [];
  const queues: PlacedQueue[] = [];
  // A queue right beside the clients' list would seem to continue it.
  const taken = [...occupied, padBox(layout.clients, layout.fontSize)];
  for (const node of scene.frame.nodes) {
    if (node.firstQueued === undefined || isNodeDown(node)) continue;
    const queue = placeQueue(layout, node, [...taken, ...queues.map(({ box }) => box)]);
    if (queue !== null) queues.push(queue);
  }
  return queues;
}

export function drawQueue(
  { colors: c }: BoardScene,
  { fontSize, smallFontSize: size }: ClusterLayout,
  { items }: PlacedQueue,
): ImageShape[] {
  const style = { fill: mixColors(c.warn, TINT, c.surface), stroke: c.warn, width: fontSize * 0.08 };
  return items.flatMap(({ text, isValue, box }) => [
    ...(isValue ? [boxShape(box, fontSize * 0.3, style)] : []),
    textShape(box.x, box.y + size * 0.35, text, size, c.warn, {
      anchor: 'middle',
      ...(isValue ? { weight: 600 } : { weight: 500, halo: c.surface }),
    }),
  ]);
}
