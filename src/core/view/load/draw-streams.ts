// Draws the messages of each link as a stream of dots, or as a rate. Under load, a single message would last less than an animation frame.
import { formatInteger, type Address, type Micros } from '../../../base/index.ts';
import { LOAD_BIN_MICROS } from '../../metrics/load/load-bin.ts';
import type { BoardScene } from '../board/board-scene.ts';
import {
  boxOfAddress,
  boxShape,
  coversNodeOrClients,
  directionOf,
  overlapsAny,
  pointBetween,
  toPath,
  type ClusterLayout,
} from '../board/cluster-layout.ts';
import { ballotColor } from '../drawing/colors.ts';
import { pathShape, roundCoordinate, textShape, type CenteredBox, type ImageShape, type Point } from '../drawing/shapes.ts';
import { BOLD_WIDTH_FACTOR, estimateTextWidth } from '../drawing/text-width.ts';
import { STREAM_BINS, type LoadFrame, type MessageStream } from './load-frame.ts';

/** The virtual time in which a dot crosses its link. It is much longer than a message's delay, so that the eye can follow. */
const CROSSING_MICROS: Micros = (STREAM_BINS - 1) * LOAD_BIN_MICROS;
/** Sizes in multiples of the text size. */
const DOT_RADIUS = 0.25;
const LANE_OFFSET = 0.42;

type Lane = readonly [Point, Point];

/** Returns the line between the edges of two nodes, or of a node and the clients, moved `shift` to its right. */
function laneBetween(layout: ClusterLayout, from: Address, to: Address, shift: number): Lane {
  const [a, b] = [boxOfAddress(layout, from), boxOfAddress(layout, to)];
  const d = directionOf(a, b);
  const reach = (address: Address, { w, h }: CenteredBox): number =>
    address === 0 ? Math.min(w / 2 / Math.abs(d.x), h / 2 / Math.abs(d.y)) - layout.fontSize : layout.radius * 0.7;
  const move = ({ x, y }: Point, forward: number): Point => ({ x: x + d.x * forward - d.y * shift, y: y + d.y * forward + d.x * shift });
  return [move(a, reach(from, a)), move(b, -reach(to, b))];
}

/**
 * Returns how far each dot has come, from 0 to 1. A dot starts whenever the link's count passes a multiple of `messagesPerDot`, one bin late,
 * because only complete bins are known. Its position thus depends only on the time.
 */
export function placeDots({ counts }: MessageStream, { from, points, messagesPerDot }: LoadFrame, t: Micros): number[] {
  const openBinStart = from + points.length * LOAD_BIN_MICROS;
  return counts.flatMap(([start, end], i) => {
    const binStart = openBinStart + (i + 1 - counts.length) * LOAD_BIN_MICROS;
    const shares: number[] = [];
    for (let count = Math.ceil((start + 1) / messagesPerDot) * messagesPerDot; count <= end; count += messagesPerDot) {
      const share = (t - binStart - ((count - 0.5 - start) / (end - start)) * LOAD_BIN_MICROS) / CROSSING_MICROS;
      if (share >= 0 && share <= 1) shares.push(share);
    }
    return shares;
  });
}

interface StreamStyle {
  readonly color: string;
  readonly isReply: boolean;
}

/** As on the zoomed-in board, requests are filled and replies are outlined, and only the nodes' messages have a ballot's color. */
function styleOf({ frame, colors }: BoardScene, { from, to }: MessageStream): StreamStyle {
  if (from === 0 || to === 0) return { color: colors.ink2, isReply: to === 0 };
  const [sender, receiver] = [frame.nodes[from - 1]!, frame.nodes[to - 1]!];
  return { color: ballotColor(colors, sender.ballot), isReply: sender.role === 'follower' && receiver.role !== 'follower' };
}

/** Draws all dots of one style as one path, whose segments have no length but round ends. */
export function drawDots(dots: readonly Point[], fontSize: number, color: string, innerColor: string | null): ImageShape[] {
  const d = dots
    .map(({ x, y }) => `M${roundCoordinate(x)} ${roundCoordinate(y)}L${roundCoordinate(x + 0.02)} ${roundCoordinate(y)}`)
    .join('');
  const stroke = (paint: string, radius: number): ImageShape => pathShape(d, { stroke: paint, width: 2 * fontSize * radius, round: true });
  return [stroke(color, DOT_RADIUS), ...(innerColor === null ? [] : [stroke(innerColor, DOT_RADIUS * 0.58)])];
}

export function drawStreams(scene: BoardScene, load: LoadFrame, layout: ClusterLayout): ImageShape[] {
  // Among many small nodes, dots of the usual size would merge.
  const fontSize = Math.min(layout.fontSize, layout.radius * 0.58);
  const groups = new Map<string, StreamStyle & { readonly dots: Point[] }>();
  for (const stream of load.streams) {
    const style = styleOf(scene, stream);
    const key = `${style.color} ${style.isReply}`;
    if (!groups.has(key)) groups.set(key, { ...style, dots: [] });
    const lane = laneBetween(layout, stream.from, stream.to, fontSize * LANE_OFFSET);
    groups
      .get(key)!
      .dots.push(...placeDots(stream, load, scene.streamTime ?? scene.timeMicros).map((share) => pointBetween(...lane, share)));
  }
  return [...groups.values()].flatMap(({ dots, color, isReply }) =>
    dots.length === 0 ? [] : drawDots(dots, fontSize, color, isReply ? scene.colors.surface : null),
  );
}

/** Draws the links that carry messages, so that the streams of the clients and of a large cluster have a line too. */
export function drawUsedLinks({ colors }: BoardScene, { streams }: LoadFrame, layout: ClusterLayout): ImageShape[] {
  const paths = new Set(streams.map(({ from, to }) => toPath(...laneBetween(layout, Math.min(from, to), Math.max(from, to), 0))));
  return paths.size === 0 ? [] : [pathShape([...paths].join(''), { stroke: colors.line })];
}

/** Returns the messages per second in the last complete bin. */
export function rateOf({ counts }: MessageStream): number {
  const [start, end] = counts.at(-1)!;
  return ((end - start) * 1_000_000) / LOAD_BIN_MICROS;
}

/** Draws each stream as a line with its rate, which is nearer to the receiver. A rate without room is left out. */
export function drawRates(scene: BoardScene, load: LoadFrame, layout: ClusterLayout, occupied: readonly CenteredBox[]): ImageShape[] {
  const { fontSize, minFontSize } = layout;
  const size = Math.max(minFontSize, fontSize * 0.85);
  const streams = load.streams.filter((stream) => rateOf(stream) > 0).sort((a, b) => rateOf(b) - rateOf(a));
  const taken = [...occupied];
  const [lines, labels]: [ImageShape[], ImageShape[]] = [[], []];
  for (const stream of streams) {
    const { color } = styleOf(scene, stream);
    const lane = laneBetween(layout, stream.from, stream.to, fontSize * LANE_OFFSET);
    const width = fontSize * (0.08 + (0.3 * rateOf(stream)) / rateOf(streams[0]!));
    lines.push(pathShape(toPath(...lane), { stroke: color, width, opacity: 0.4 }));
    const content = `${formatInteger(rateOf(stream))}/s`;
    const [w, h] = [estimateTextWidth(content, size) * BOLD_WIDTH_FACTOR + size * 0.7, size * 1.4];
    const box = [0.68, 0.6, 0.52]
      .map((share) => ({ ...pointBetween(...lane, share), w, h }))
      .find((place) => !overlapsAny(place, taken) && !coversNodeOrClients(layout, place));
    if (box === undefined) continue;
    taken.push(box);
    labels.push(
      boxShape(box, h / 2, { fill: scene.colors.surface, stroke: color, width: fontSize * 0.08 }),
      textShape(box.x, box.y + size * 0.35, content, size, color, { weight: 600, anchor: 'middle' }),
    );
  }
  return [...lines, ...labels];
}
