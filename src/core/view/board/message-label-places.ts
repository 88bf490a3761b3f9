// Finds the place of a label beside its arrows. The place does not follow the arrowheads, so the label stays still while they move.
import { memoizeByObject } from '../../../base/index.ts';
import type { CenteredBox, Point } from '../drawing/shapes.ts';
import {
  coversNodeOrClients,
  directionOf,
  distanceBetween,
  distanceToBox,
  findFreeBox,
  keepInArea,
  meanPoint,
  overlapsAny,
  padBox,
  type ClusterLayout,
} from './cluster-layout.ts';
import { pointOnTrack, type Track } from './message-track.ts';

interface LabelSurroundings {
  /** What a label never covers: other labels, buttons and, in a picture that stands still, arrowheads. */
  readonly taken: readonly CenteredBox[];
  /** What it covers only for lack of room: the other texts and, in a picture that stands still, dots. */
  readonly avoided: readonly CenteredBox[];
  /** The tracks of all arrows. */
  readonly tracks: readonly Track[];
  /** The size of the chips that move along a track. A label leaves room for them to pass. */
  readonly chips: ReadonlyMap<Track, Size>;
}

type Size = Pick<CenteredBox, 'w' | 'h'>;

const NO_CHIPS: Size = { w: 0, h: 0 };

/** Sizes in multiples of the text size. The gap to an arrow has room for a lane of dots. */
const ARROW_GAP = 1;
const CLEARANCE = 0.25;
/** The places along an arrow that a label tries. The first is beside the solid part of an arrow that has just been sent. */
const SHARES = [0.4, 0.55, 0.25, 0.7, 0.85];
/** A label's sideways offsets from an arrow: 0 is on it, and ±1 is beside it. On a short link, ±1.3 keeps the label away from the nodes. */
const SIDE_OFFSETS = [1, -1, 0, 1.3, -1.3];
/** A place costs its distance from the middle of its arrows, in text sizes, plus these penalties. */
const PENALTIES = { coveredTrack: 9, blockedChips: 9, coveredStart: 6, nearOtherTrack: 4, coveredText: 14, besideNode: 8 } as const;
/** The distance from the center of the ring counts this much. Outside, a label would seem to be a node's status. */
const CENTER_WEIGHT = 0.6;
/** An arrow that has just been sent is short, and a label over this part of its track would hide it. */
const START_OF_SHAFT = 0.25;
const SAMPLE_COUNT = 16;

const samplesOf = memoizeByObject((track: Track) =>
  Array.from({ length: SAMPLE_COUNT + 1 }, (_, i) => pointOnTrack(track, i / SAMPLE_COUNT)),
);

/** Returns the point of a track that is nearest to a box. Along a parallel edge, that is the one nearest to its middle. */
export function findNearestPoint(track: Track, box: CenteredBox): Point {
  const costOf = (point: Point): number => distanceToBox(point, box) + distanceBetween(point, box) / 10;
  const costs = samplesOf(track).map(costOf);
  return samplesOf(track)[costs.indexOf(Math.min(...costs))]!;
}

function listPlaces(layout: ClusterLayout, track: Track, { w, h }: Size, chips = NO_CHIPS): CenteredBox[] {
  return SHARES.flatMap((share) => {
    const { x, y } = pointOnTrack(track, share);
    const d = directionOf(pointOnTrack(track, share - 0.05), pointOnTrack(track, share + 0.05));
    const across = (size: Size): number => (Math.abs(d.y) * size.w + Math.abs(d.x) * size.h) / 2;
    const reach = across({ w, h }) + Math.max(layout.fontSize * ARROW_GAP, across(chips) + layout.fontSize * CLEARANCE * 2);
    return SIDE_OFFSETS.map((side) => keepInArea({ x: x - d.y * side * reach, y: y + d.x * side * reach, w, h }, layout));
  });
}

/** `own` has the tracks of the label's arrows. Returns null if the label has no room beside them, unless it `mayBeAnywhere`. */
export function findLabelPlace(
  layout: ClusterLayout,
  { w, h }: Size,
  own: readonly Track[],
  { taken, avoided, tracks, chips }: LabelSurroundings,
  mayBeAnywhere: boolean,
): CenteredBox | null {
  const { fontSize } = layout;
  const gap = fontSize * CLEARANCE;
  const middle = keepInArea({ ...meanPoint(own.map((track) => pointOnTrack(track, SHARES[0]!))), w, h }, layout);
  const between = keepInArea({ ...meanPoint(own.map((track) => pointOnTrack(track, SHARES[1]!))), w, h }, layout);
  const isWithin = (distance: number, box: CenteredBox, track: Track): boolean =>
    samplesOf(track).some(({ x, y }) => Math.abs(x - box.x) <= box.w / 2 + distance && Math.abs(y - box.y) <= box.h / 2 + distance);
  const blocksChips = (box: CenteredBox, track: Track): boolean => {
    const size = chips.get(track);
    return size !== undefined && isWithin(0, { ...box, w: box.w + size.w, h: box.h + size.h }, track);
  };
  const penaltyOf = (box: CenteredBox, track: Track): number =>
    (isWithin(gap, box, track) ? PENALTIES.coveredTrack / (own.includes(track) ? own.length : 1) : 0) +
    (blocksChips(box, track) ? PENALTIES.blockedChips : 0) +
    (distanceToBox(pointOnTrack(track, START_OF_SHAFT), box) <= gap ? PENALTIES.coveredStart : 0) +
    (!own.includes(track) && isWithin(fontSize * ARROW_GAP, box, track) ? PENALTIES.nearOtherTrack : 0);
  // A node right beside a label looks like the sender.
  const isBesideNode = (box: CenteredBox): boolean =>
    [...layout.nodes.values()].some((node) => distanceToBox(node, box) < layout.radius + fontSize * ARROW_GAP);
  let best: CenteredBox | null = null;
  let bestCost = Infinity;
  for (const box of [middle, between, ...own.flatMap((track) => listPlaces(layout, track, middle, chips.get(track)))]) {
    const distance = (distanceBetween(box, middle) + CENTER_WEIGHT * distanceBetween(box, layout.center)) / fontSize;
    if (distance >= bestCost || coversNodeOrClients(layout, box, gap) || overlapsAny(padBox(box, gap), taken)) continue;
    const cost = tracks.reduce(
      (sum, track) => sum + penaltyOf(box, track),
      distance + (overlapsAny(box, avoided) ? PENALTIES.coveredText : 0) + (isBesideNode(box) ? PENALTIES.besideNode : 0),
    );
    if (cost < bestCost) [best, bestCost] = [box, cost];
  }
  if (best !== null || !mayBeAnywhere) return best;
  return findFreeBox(layout, middle, [...taken, ...avoided]) ?? findFreeBox(layout, middle, taken);
}
