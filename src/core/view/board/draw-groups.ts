// Draws and names groups of nodes: the sides of a partition, and the two quorums that overlap at a takeover.
import { formatNodeList, memoizeByObject, nodeName, type NodeId } from '../../../base/index.ts';
import { termsOf } from '../../sim/protocol/protocol-catalog.ts';
import { describeSideQuorums, describeStandingLosses } from '../describe-cluster.ts';
import { ballotColor, mixColors, type ThemeColors } from '../drawing/colors.ts';
import { pathShape, rectShape, textShape, type CenteredBox, type ImageShape, type Point } from '../drawing/shapes.ts';
import { BOLD_WIDTH_FACTOR, estimateTextWidth, wrapToWidth } from '../drawing/text-width.ts';
import type { BallotViewModel, Frame, SideViewModel } from '../frame.ts';
import { answerOptionLetter } from '../labels.ts';
import type { BoardScene } from './board-scene.ts';
import {
  circleShape,
  directionOf,
  distanceBetween,
  findFreeBox,
  isOutsideRing,
  meanPoint,
  pointBetween,
  toPath,
  type ClusterLayout,
} from './cluster-layout.ts';
import { hides } from './conclusions.ts';
import type { NodeNote } from './node-notes.ts';

/** With more sides than this, those without a quorum have no caption. */
const MAX_NAMED_SIDES = 3;

/** A larger overlap has no notes, which would crowd the board. */
const MAX_NOTED_OVERLAP = 2;
const CAPTION_LINE_HEIGHT = 1.25;
/** Half the width of an arrowhead, in multiples of the text size. */
const ARROW_GAP = 0.5;
export const QUORUM_TINT = 0.2;
const ISLAND_TINT = 0.08;
/** In multiples of a node's radius. */
const ISLAND_RADIUS = 1.55;

const listNodes = (nodes: readonly NodeId[]): string => nodes.map(nodeName).join(' ');

interface QuorumOverlap {
  readonly quorums: readonly {
    readonly nodes: readonly NodeId[];
    readonly ballot: BallotViewModel | null;
    readonly words: readonly [nodes: string, action: string];
  }[];
  /** The nodes that are in both quorums. */
  readonly sharedNodes: readonly NodeId[];
}

/** At the step in which a leader is elected, returns its voters and the nodes that stored the last visible value chosen before. */
function findQuorumOverlap(scene: Pick<BoardScene, 'frame' | 'step' | 'hidden'>): QuorumOverlap | null {
  const { frame, step } = scene;
  const elected = step?.claims.find((claim) => claim.kind === 'elected');
  const leader = frame.nodes.find(({ id, role }) => id === elected?.leader && role === 'leader');
  const earlier = frame.board?.earlierQuorum;
  if (!elected || !leader || !earlier || elected.tally.nodes.length === 0 || hides(scene, 'quorums')) return null;
  const voters = elected.tally.nodes;
  // The overlap explains nothing if every voter has stored the value.
  if (voters.every((node) => earlier.nodes.includes(node))) return null;
  const quorums: QuorumOverlap['quorums'] = [
    { ...earlier, words: [listNodes(earlier.nodes), `stored ${termsOf(frame.config).slot.singular} ${earlier.slot}`] },
    { nodes: voters, ballot: leader.ballot, words: [listNodes(voters), `elected ${nodeName(leader.id)}`] },
  ];
  return { quorums, sharedNodes: voters.filter((node) => earlier.nodes.includes(node)) };
}

export function describeQuorumOverlap(scene: Pick<BoardScene, 'frame' | 'step'>): string[] {
  const overlap = findQuorumOverlap(scene);
  if (overlap === null) return [];
  const { quorums, sharedNodes } = overlap;
  return [
    ...quorums.map(({ words }) => `${words.join(' ')}.`),
    `In both quorums: ${sharedNodes.length > 0 ? formatNodeList(sharedNodes) : 'no node'}.`,
  ];
}

/** Draws a band around each node of a quorum. A node in both quorums has two bands. */
export function drawQuorums(scene: BoardScene, { nodes, radius }: ClusterLayout): ImageShape[] {
  const { colors: c } = scene;
  return (findQuorumOverlap(scene)?.quorums ?? []).flatMap((quorum, i) => {
    const fill = mixColors(ballotColor(c, quorum.ballot), QUORUM_TINT, c.surface);
    return quorum.nodes.map((id) => circleShape(nodes.get(id)!, radius * (i === 0 ? 1.42 : 1.24), { fill }));
  });
}

const sideOf = ({ sides }: Frame, node: NodeId): SideViewModel | undefined => sides?.find((side) => side.nodes.includes(node));

/** Returns the nodes whose clockwise neighbor is on another side. */
const listBorderNodes = (frame: Frame): NodeId[] =>
  frame.nodes.map(({ id }) => id).filter((id) => sideOf(frame, id) !== sideOf(frame, (id % frame.nodes.length) + 1));

/** Returns a name such as `side A` if the nodes of some side are not neighbors, and otherwise ''. */
const nameSide = (frame: Frame, index: number): string =>
  listBorderNodes(frame).length > frame.sides!.length ? `side ${answerOptionLetter(index)}` : '';

/** Returns where the ray from the center through a point leaves the area. */
function projectToEdge({ center, width, height }: ClusterLayout, through: Point): Point {
  const d = directionOf(center, through);
  const reach = (step: number, from: number, size: number): number => (step === 0 ? width + height : ((step > 0 ? size : 0) - from) / step);
  const length = Math.min(reach(d.x, center.x, width), reach(d.y, center.y, height));
  return { x: center.x + d.x * length, y: center.y + d.y * length };
}

/** Each node has a sector of the area, between two points on the area's edge. */
const sectorsOf = memoizeByObject((layout: ClusterLayout) => {
  const { center, nodes, height } = layout;
  const borderAfter = (id: NodeId): Point =>
    nodes.size === 2
      ? { x: center.x, y: id === 1 ? 0 : height }
      : projectToEdge(layout, pointBetween(nodes.get(id)!, nodes.get((id % nodes.size) + 1)!, 0.5));
  return new Map([...nodes.keys()].map((id) => [id, { from: borderAfter(id === 1 ? nodes.size : id - 1), to: borderAfter(id) }]));
});

/** Positive if `b` is clockwise from `a`. */
const turnAround = (center: Point, a: Point, b: Point): number => (a.x - center.x) * (b.y - center.y) - (a.y - center.y) * (b.x - center.x);

function isInSector(layout: ClusterLayout, node: NodeId, point: Point): boolean {
  const { from, to } = sectorsOf(layout).get(node)!;
  return turnAround(layout.center, from, point) >= 0 && turnAround(layout.center, point, to) > 0;
}

const listCorners = ({ x, y, w, h }: CenteredBox): Point[] => [
  { x: x - w / 2, y: y - h / 2 },
  { x: x + w / 2, y: y - h / 2 },
  { x: x + w / 2, y: y + h / 2 },
  { x: x - w / 2, y: y + h / 2 },
];

const lacksQuorum = ({ quorums }: SideViewModel): boolean =>
  quorums !== null && (quorums.election !== 'reached' || quorums.write !== 'reached');

const sideColor = (c: ThemeColors, side: SideViewModel): string => (lacksQuorum(side) ? c.bad : c.ink2);

/** Draws an island under each run of neighbors on one side. A wall across the board would put the clients on a side too. */
export function drawPartition({ frame, colors: c }: BoardScene, { nodes, radius, clients, fontSize }: ClusterLayout): ImageShape[] {
  if (frame.sides === undefined) return [];
  const borders = listBorderNodes(frame);
  const nodeAfter = (id: NodeId, steps: number): Point => nodes.get(((id + steps - 1) % nodes.size) + 1)!;
  const width = Math.min(2 * radius * ISLAND_RADIUS, ...borders.map((id) => distanceBetween(nodes.get(id)!, nodeAfter(id, 1)) * 0.9));
  const islands = borders.flatMap((last, i) => {
    const [previous, side] = [borders.at(i - 1)!, sideOf(frame, last)];
    if (side === undefined) return [];
    const points = Array.from({ length: (last - previous + nodes.size) % nodes.size }, (_, step) => nodeAfter(previous, step + 1));
    const fill = mixColors(sideColor(c, side), ISLAND_TINT, c.surface);
    const style = { fill, stroke: fill, round: true };
    return points.length === 1 ? circleShape(points[0]!, width / 2, style) : pathShape(`${toPath(...points)}Z`, { ...style, width });
  });
  const margin = rectShape(0, 0, clients.w + fontSize * 0.6, clients.h + fontSize * 0.6, fontSize, { fill: c.surface });
  return clients.w === 0 ? islands : [...islands, margin];
}

export function listGroupNotes(scene: BoardScene): (readonly [NodeId, NodeNote])[] {
  const { frame, colors } = scene;
  const both = findQuorumOverlap(scene)?.sharedNodes ?? [];
  const noteAll = (nodes: readonly NodeId[], wordings: readonly string[]): (readonly [NodeId, NodeNote])[] =>
    nodes.map((id) => [id, { kind: 'property', color: colors.ink, wordings }]);
  return [
    ...(frame.sides ?? []).flatMap((side, i) => (nameSide(frame, i) === '' ? [] : noteAll(side.nodes, [nameSide(frame, i)]))),
    ...noteAll(both.length <= MAX_NOTED_OVERLAP ? both : [], ['in both quorums', 'in both']),
  ];
}

interface GroupCaption {
  readonly lines: readonly string[];
  /** Shown if `lines` has no room. */
  readonly shortLines?: readonly string[];
  readonly color: string;
  /** The caption takes the nearest free place. */
  readonly near: Point;
  /** Set if the caption is left out unless it fits outside the ring. */
  readonly isOptional?: boolean;
  /** The caption stays within the sectors of this side, because elsewhere it would seem to describe another. */
  readonly side?: SideViewModel;
}

export interface PlacedCaption extends GroupCaption {
  readonly box: CenteredBox;
}

function shortQuorumLines({ quorums }: SideViewModel): string[] {
  if (quorums === null) return [];
  if (quorums.write !== 'reached') return ['no writes'];
  return quorums.election === 'reached' ? [] : ['no elections'];
}

function listGroupCaptions(scene: BoardScene, layout: ClusterLayout): GroupCaption[] {
  const { frame, colors: c } = scene;
  const { width, smallFontSize, nodes } = layout;
  const { sides = [] } = frame;
  const wrap = (content: string): string[] => wrapToWidth(content, smallFontSize, width * (layout.isCompact ? 0.28 : 0.3), 5);
  const corner = { x: width, y: 0 };
  const ofSides = sides.flatMap((side, i): GroupCaption[] => {
    if (sides.length > MAX_NAMED_SIDES && (side.quorums === null || lacksQuorum(side))) return [];
    // The status line of a node that is alone says that it is isolated.
    if (side.nodes.length === 1 && lacksQuorum(side)) return [];
    // A small board has no room beside the arrows for more than a few words.
    const quorumLines = layout.isCompact ? shortQuorumLines(side) : describeSideQuorums(side);
    const lines = [[nameSide(frame, i), side.size].filter(Boolean).join(': '), ...quorumLines];
    // Between the nodes, the caption would have to make way for every message.
    const middle = meanPoint(side.nodes.map((id) => nodes.get(id)!));
    const near = pointBetween(middle, projectToEdge(layout, middle), 0.7);
    return [{ lines, shortLines: quorumLines, color: sideColor(c, side), side, near, isOptional: layout.isCompact }];
  });
  // A small board has no room to name both the sides and the quorums.
  const quorums = layout.isCompact && sides.length > 0 ? [] : (findQuorumOverlap(scene)?.quorums ?? []);
  const losses = describeStandingLosses(frame);
  return [
    ...(losses === '' ? [] : [{ lines: wrap(losses), color: c.bad, near: corner }]),
    ...ofSides,
    ...quorums.map(({ words, ballot }) => ({
      lines: wrap(words.join(' ')).length === 1 ? [words.join(' ')] : words,
      color: ballotColor(c, ballot),
      near: corner,
      isOptional: true,
    })),
  ];
}

/** Places the captions of the groups and of the standing losses clear of `occupied`, and outside the ring if possible. */
export function placeGroupCaptions(scene: BoardScene, layout: ClusterLayout, occupied: readonly CenteredBox[]): PlacedCaption[] {
  const size = layout.smallFontSize;
  const taken = [...occupied];
  return listGroupCaptions(scene, layout).flatMap((caption) => {
    const { near, side, shortLines, isOptional = false } = caption;
    const isOnItsSide = (box: CenteredBox): boolean =>
      side === undefined || listCorners(box).every((corner) => side.nodes.some((id) => isInSector(layout, id, corner)));
    for (const lines of shortLines?.length ? [caption.lines, shortLines] : [caption.lines]) {
      const w = Math.max(...lines.map((line) => estimateTextWidth(line, size))) * BOLD_WIDTH_FACTOR;
      const wanted = { ...near, w, h: lines.length * size * CAPTION_LINE_HEIGHT };
      const box =
        findFreeBox(layout, wanted, taken, (place) => isOutsideRing(layout, place, size * ARROW_GAP) && isOnItsSide(place)) ??
        (isOptional ? null : findFreeBox(layout, wanted, taken, isOnItsSide));
      if (box === null) continue;
      taken.push(box);
      return { ...caption, lines, box };
    }
    return [];
  });
}

export const drawGroupCaption = (
  c: ThemeColors,
  { smallFontSize: size }: ClusterLayout,
  { lines, color, box }: PlacedCaption,
): ImageShape[] =>
  lines.map((line, i) =>
    textShape(box.x, box.y - box.h / 2 + size * (1 + i * CAPTION_LINE_HEIGHT), line, size, color, {
      weight: 500,
      anchor: 'middle',
      halo: c.surface,
    }),
  );
