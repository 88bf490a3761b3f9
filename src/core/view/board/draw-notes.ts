// Places one line of status beside each node, outside the ring if possible, because the messages travel inside it.
import { groupBy, type NodeId } from '../../../base/index.ts';
import type { ThemeColors } from '../drawing/colors.ts';
import { lineShape, textShape, type CenteredBox, type ImageShape, type Point, type TextShape } from '../drawing/shapes.ts';
import { ANCHOR_SHARES, BOLD_WIDTH_FACTOR, estimateTextWidth } from '../drawing/text-width.ts';
import {
  circleShape,
  coversNodeOrClients,
  distanceToBox,
  findFreeBox,
  isOutsideRing,
  keepInArea,
  NOTE_HEIGHT,
  overlapsAny,
  type ClusterLayout,
} from './cluster-layout.ts';
import { NOTE_KINDS, type NodeNote } from './node-notes.ts';

/** A note in one of its wordings. */
interface StatusPart {
  readonly note: NodeNote;
  readonly wording: string;
}

export interface StatusLine {
  /** One or two notes, such as `leader 1.n1 · isolated`. */
  readonly parts: readonly StatusPart[];
  readonly box: CenteredBox;
}

/** Sizes in multiples of the text size. */
const DOT_PITCH = 0.85;
const SEPARATOR_WIDTH = 0.8;
const LINK_GAP = 0.2;
const MAX_WIDTH = { full: 21, compact: 13 } as const;
/** How far the edge of the area may push a line away from the middle of its node. */
const MAX_OFFSET = 3.2;
/** Inside a larger ring, a line would be in the way of most messages, so only one note goes there, in its shortest wording. */
const MAX_NODES_WITH_ROOM_INSIDE = 5;

/** Returns the places for a line of width `w`, best first. */
function listPlaces(layout: ClusterLayout, node: Point, w: number, isOutside: boolean): CenteredBox[] {
  const { center, radius, fontSize } = layout;
  const h = fontSize * NOTE_HEIGHT;
  const sign = isOutside ? 1 : -1;
  const [dx, dy] = [node.x < center.x - 1 ? -1 : 1, node.y < center.y ? -1 : 1];
  const at = (x: number, y: number): CenteredBox => keepInArea({ x: node.x + x, y: node.y + y, w, h: h * 0.9 }, layout);
  const stacked = (x: number): CenteredBox => at(x, sign * dy * (radius + fontSize * 0.25 + h / 2));
  const beside = (y: number): CenteredBox => at(sign * dx * (radius + fontSize * 0.5 + w / 2), y);
  const centered = [0, dx * fontSize * 2].map(stacked).filter((box) => Math.abs(box.x - node.x) <= fontSize * MAX_OFFSET);
  return [...centered, beside(0), beside((dy * h) / 2), beside((-dy * h) / 2)];
}

const isBold = ({ kind }: NodeNote): boolean => kind === 'role' || kind === 'repair' || kind === 'harm';

const measureWords = ({ smallFontSize }: ClusterLayout, note: NodeNote, wording: string): number =>
  estimateTextWidth(wording, smallFontSize) * (isBold(note) ? BOLD_WIDTH_FACTOR : 1);

const measurePart = (layout: ClusterLayout, { note, wording }: StatusPart): number =>
  measureWords(layout, note, wording) + layout.fontSize * (note.dots === undefined ? 0 : DOT_PITCH * (note.dots.count + 0.3));

export const measureStatus = (layout: ClusterLayout, parts: readonly StatusPart[]): number =>
  parts.reduce((w, part) => w + measurePart(layout, part), (parts.length - 1) * layout.fontSize * SEPARATOR_WIDTH);

/** Returns the ways to write a node's two most important notes, from the most complete to the shortest. */
export function listStatusWordings(notes: readonly NodeNote[]): StatusPart[][] {
  const [first, second] = notes.toSorted((a, b) => NOTE_KINDS.indexOf(a.kind) - NOTE_KINDS.indexOf(b.kind));
  if (first === undefined) return [];
  const partsOf = (note: NodeNote): StatusPart[] => note.wordings.map((wording) => ({ note, wording }));
  // The shortest wording of a role is the bare ballot, which would not be understood beside another note.
  const leading = partsOf(first).slice(0, first.kind === 'role' && first.wordings.length > 1 ? -1 : undefined);
  const pairs = (second === undefined ? [] : partsOf(second))
    .flatMap((b, j) => leading.map((a, i) => ({ parts: [a, b], shortened: i + j })))
    .sort((a, b) => a.shortened - b.shortened);
  // The node's own picture shows that it is down, but only the line can offer Restart.
  const { dots, ...kept } = second?.kind === 'repair' ? second : first;
  const singles = [...(dots === undefined ? [] : partsOf(first)), ...partsOf(kept)];
  return [...pairs.map(({ parts }) => parts), ...singles.map((part) => [part])];
}

/** A line with a ballot, a harm or a button is never left out for another text. */
export const isEssentialStatus = ({ parts }: Pick<StatusLine, 'parts'>): boolean =>
  parts.some(({ note: { kind } }) => kind === 'role' || kind === 'repair' || kind === 'harm' || kind === 'promise');

function placeStatus(
  layout: ClusterLayout,
  node: Point,
  wordings: readonly StatusPart[][],
  taken: readonly CenteredBox[],
): StatusLine | null {
  const { fontSize, smallFontSize, nodes } = layout;
  const isNearestNode = (box: CenteredBox): boolean =>
    [...nodes.values()].every((other) => distanceToBox(other, box) >= distanceToBox(node, box));
  const shortest = wordings.at(-1)!;
  // The place above or below a node can lie on the way to its neighbor.
  const isClearOfLinks = (box: CenteredBox): boolean => isNearestNode(box) && isOutsideRing(layout, box, fontSize * LINK_GAP);
  for (const { isOutside, isAllowed } of [
    { isOutside: true, isAllowed: isClearOfLinks },
    { isOutside: false, isAllowed: isClearOfLinks },
    { isOutside: true, isAllowed: isNearestNode },
    { isOutside: false, isAllowed: isNearestNode },
  ])
    for (const parts of isOutside || nodes.size <= MAX_NODES_WITH_ROOM_INSIDE ? wordings : [shortest]) {
      const w = measureStatus(layout, parts);
      if (w > fontSize * MAX_WIDTH[layout.isCompact ? 'compact' : 'full'] && parts !== shortest) continue;
      const places = listPlaces(layout, node, w, isOutside);
      const box = places.find((place) => !overlapsAny(place, taken) && !coversNodeOrClients(layout, place) && isAllowed(place));
      if (box !== undefined) return { parts, box };
    }
  if (!isEssentialStatus({ parts: shortest })) return null;
  const box = findFreeBox(layout, { ...node, w: measureStatus(layout, shortest), h: smallFontSize }, taken, isNearestNode);
  return box && { parts: shortest, box };
}

/** The places do not depend on the messages, so a line stays still while they pass. A line without room is left out. */
export function placeStatusLines(
  layout: ClusterLayout,
  notes: readonly (readonly [NodeId, NodeNote])[],
  occupied: readonly CenteredBox[],
): StatusLine[] {
  const placed: StatusLine[] = [];
  const taken = [...occupied];
  const byPriority = notes.toSorted(([, a], [, b]) => NOTE_KINDS.indexOf(a.kind) - NOTE_KINDS.indexOf(b.kind));
  for (const [node, own] of groupBy(byPriority, ([id]) => id)) {
    const found = placeStatus(layout, layout.nodes.get(node)!, listStatusWordings(own.map(([, note]) => note)), taken);
    if (found === null) continue;
    placed.push(found);
    taken.push(found.box);
  }
  return placed;
}

/** Returns the line's parts, each with its own box. */
export function splitStatusLine(layout: ClusterLayout, { parts, box }: StatusLine): (StatusPart & Pick<StatusLine, 'box'>)[] {
  return parts.map((part, i) => {
    const w = measurePart(layout, part);
    return { ...part, box: { ...box, x: box.x + ((i === 0 ? -1 : 1) * (box.w - w)) / 2, w } };
  });
}

/** A halo keeps the text readable where a link, a dot or the edge of a partition's side crosses it. */
export function drawStatusLine(c: ThemeColors, layout: ClusterLayout, line: StatusLine): ImageShape[] {
  const { fontSize, smallFontSize: size } = layout;
  const baseline = line.box.y + size * 0.35;
  return splitStatusLine(layout, line).flatMap(({ note, wording, box }, i) => {
    const { kind, color, dots } = note;
    const left = box.x - box.w / 2;
    const right = left + measureWords(layout, note, wording);
    // Widths are estimates, so a text is anchored at the side on which it has a neighbor.
    let anchor: TextShape['anchor'] = i === 0 ? 'end' : 'start';
    if (kind === 'repair' || (line.parts.length === 1 && dots === undefined)) anchor = 'middle';
    const style = { weight: isBold(note) ? 600 : 500, halo: c.surface } as const;
    const drawDot = (_: unknown, k: number): ImageShape =>
      circleShape({ x: right + (k + 0.8) * fontSize * DOT_PITCH, y: box.y }, fontSize * 0.3, {
        fill: k < dots!.filled ? color : c.surface,
        stroke: color,
        width: fontSize * 0.1,
      });
    return [
      ...(i === 0 ? [] : [textShape(left - (fontSize * SEPARATOR_WIDTH) / 2, baseline, '·', size, c.ink2, { anchor: 'middle' })]),
      textShape(left + (right - left) * ANCHOR_SHARES[anchor], baseline, wording, size, color, { ...style, anchor }),
      ...(kind === 'repair'
        ? [
            lineShape(left + size * 0.1, baseline + size * 0.2, right - size * 0.1, baseline + size * 0.2, {
              stroke: color,
              width: size * 0.08,
            }),
          ]
        : []),
      ...Array.from({ length: dots?.count ?? 0 }, drawDot),
    ];
  });
}
