// Places the notes around their nodes, outside the ring if possible, because the messages travel inside it.
import type { NodeId } from '../../../base/index.ts';
import type { ThemeColors } from '../drawing/colors.ts';
import { textShape, type CenteredBox, type ImageShape, type Point } from '../drawing/shapes.ts';
import { BOLD_WIDTH_FACTOR, estimateTextWidth } from '../drawing/text-width.ts';
import {
  boxesOf,
  boxShape,
  circleShape,
  coversNodeOrClients,
  distanceToBox,
  findFreeBox,
  keepInArea,
  NOTE_HEIGHT,
  overlapsAny,
  type ClusterLayout,
} from './cluster-layout.ts';
import { NOTE_KINDS, type NodeNote } from './node-notes.ts';

export interface PlacedNote {
  readonly node: Point;
  readonly note: NodeNote;
  readonly wording: string;
  readonly box: CenteredBox;
}

/** Sizes in multiples of the text size. */
const DOT_PITCH = 0.85;
const MAX_WIDTH = { full: 14, compact: 11 } as const;
/** How far the edge of the area may push a note away from the middle of its node. */
const MAX_OFFSET = 3.2;

/** A larger ring has only the shortest wordings. */
const MAX_NODES_WITH_WORDS = { outside: 9, inside: 5 } as const;

/** Returns the places for a note of width `w`, best first. */
function listPlaces(layout: ClusterLayout, node: Point, w: number, isOutside: boolean): CenteredBox[] {
  const { center, radius, fontSize } = layout;
  const pitch = fontSize * NOTE_HEIGHT;
  const sign = isOutside ? 1 : -1;
  const [dx, dy] = [node.x < center.x - 1 ? -1 : 1, node.y < center.y ? -1 : 1];
  const at = (x: number, y: number): CenteredBox => keepInArea({ x: node.x + x, y: node.y + y, w, h: pitch * 0.96 }, layout);
  const stacked = (row: number, x = 0): CenteredBox => at(x, sign * dy * (radius + fontSize * 0.25 + (row + 0.5) * pitch));
  const beside = (row: number): CenteredBox => at(sign * dx * (radius + fontSize * 0.4 + w / 2), dy * row * pitch);
  const centered = (box: CenteredBox): CenteredBox[] => (Math.abs(box.x - node.x) <= fontSize * MAX_OFFSET ? [box] : []);
  return [
    ...centered(stacked(0)),
    ...centered(stacked(1)),
    beside(0.5),
    beside(-0.5),
    ...centered(stacked(0, dx * fontSize * 2)),
    beside(1),
  ];
}

export function measureNote({ fontSize, smallFontSize }: ClusterLayout, { kind, dots }: NodeNote, wording: string): number {
  const extra = fontSize * ((kind === 'waiting' ? 0.9 : 0.2) + DOT_PITCH * (dots?.count ?? 0));
  return estimateTextWidth(wording, smallFontSize) * (kind === 'role' ? BOLD_WIDTH_FACTOR : 1) + extra;
}

function placeNote(layout: ClusterLayout, node: Point, note: NodeNote, taken: readonly CenteredBox[]): PlacedNote | null {
  const { fontSize, smallFontSize, nodes } = layout;
  const isNearestNode = (box: CenteredBox): boolean =>
    [...nodes.values()].every((other) => distanceToBox(other, box) >= distanceToBox(node, box));
  const widthOf = (wording: string): number => measureNote(layout, note, wording);
  const mayBeInside = nodes.size <= 3 || (note.kind !== 'activity' && (note.kind !== 'state' || nodes.size <= 5));
  for (const isOutside of mayBeInside ? [true, false] : [true])
    for (const wording of nodes.size > MAX_NODES_WITH_WORDS[isOutside ? 'outside' : 'inside'] ? note.wordings.slice(-1) : note.wordings) {
      const w = widthOf(wording);
      if (w > fontSize * MAX_WIDTH[layout.isCompact ? 'compact' : 'full'] && wording !== note.wordings.at(-1)) continue;
      const places = listPlaces(layout, node, w, isOutside);
      const box = places.find((place) => !overlapsAny(place, taken) && !coversNodeOrClients(layout, place) && isNearestNode(place));
      if (box !== undefined) return { node, note, wording, box };
    }
  // A candidate's dots go before its ballot.
  const { dots, ...withoutDots } = note;
  if (dots !== undefined) return placeNote(layout, node, withoutDots, taken);
  if (note.kind !== 'role') return null;
  // A role has the ballot, so it takes any free place that is nearer to its node than to another.
  const wording = note.wordings.at(-1)!;
  const box = findFreeBox(layout, { ...node, w: widthOf(wording), h: smallFontSize }, taken, isNearestNode);
  return box && { node, note, wording, box };
}

/** No note covers `tokens`. A note without room is left out. */
export function placeNotes(
  layout: ClusterLayout,
  notes: readonly (readonly [NodeId, NodeNote])[],
  tokens: readonly CenteredBox[],
): PlacedNote[] {
  const placed: PlacedNote[] = [];
  const taken = [...tokens];
  for (const [node, note] of notes.toSorted(([, a], [, b]) => NOTE_KINDS.indexOf(a.kind) - NOTE_KINDS.indexOf(b.kind))) {
    const found = placeNote(layout, layout.nodes.get(node)!, note, taken);
    if (found === null) continue;
    placed.push(found);
    taken.push(found.box);
  }
  return placed;
}

/** Takes the notes out from under passing tokens. A role or a promise finds another place meanwhile, and any other note is left out. */
export function moveNotesClearOfTokens(layout: ClusterLayout, placed: readonly PlacedNote[], tokens: readonly CenteredBox[]): PlacedNote[] {
  const isCovered = ({ box }: PlacedNote): boolean => overlapsAny({ ...box, h: layout.smallFontSize }, tokens);
  const isEssential = ({ note }: PlacedNote): boolean => note.kind === 'role' || note.kind === 'promise';
  const essential = placed.filter((item) => isEssential(item) && !isCovered(item));
  for (const { node, note } of placed.filter((item) => isEssential(item) && isCovered(item))) {
    const moved = placeNote(layout, node, note, [...tokens, ...boxesOf(essential)]);
    if (moved !== null) essential.push(moved);
  }
  return [...essential, ...placed.filter((item) => !isEssential(item) && !isCovered(item) && !overlapsAny(item.box, boxesOf(essential)))];
}

/** A halo keeps the text readable where a link or the edge of a partition's side crosses it. */
export function drawNote(
  c: ThemeColors,
  { fontSize, smallFontSize }: ClusterLayout,
  { note, wording, box }: PlacedNote,
  hasHalo = false,
): ImageShape[] {
  const { kind, color, dots = { filled: 0, count: 0 } } = note;
  const baseline = box.y + smallFontSize * 0.35;
  if (kind === 'waiting')
    return [
      boxShape(box, box.h / 2, { fill: c.highlight, stroke: color, width: fontSize * 0.1, dash: [fontSize * 0.3, fontSize * 0.2] }),
      textShape(box.x, baseline, wording, smallFontSize, c.ink, { weight: 500, anchor: 'middle' }),
    ];
  const dotsWidth = dots.count * fontSize * DOT_PITCH;
  const drawDot = (i: number): ImageShape => {
    const x = box.x + box.w / 2 - dotsWidth + (i + 0.5) * fontSize * DOT_PITCH;
    return circleShape({ x, y: box.y }, fontSize * 0.3, {
      fill: i < dots.filled ? color : c.surface,
      stroke: color,
      width: fontSize * 0.1,
    });
  };
  return [
    textShape(box.x - dotsWidth / 2, baseline, wording, smallFontSize, color, {
      weight: kind === 'role' ? 700 : 500,
      anchor: 'middle',
      ...(hasHalo && { halo: c.surface }),
    }),
    ...Array.from({ length: dots.count }, (_, i) => drawDot(i)),
  ];
}
