// Finds the partition that a line drawn through the cluster stands for.
import { isClient, type Address, type NodeId } from '../../../base/units.ts';
import type { Point } from '../drawing/shapes.ts';

export type Segment = readonly [Point, Point];

const isLeftOf = ([from, to]: Segment, point: Point): boolean =>
  (to.x - from.x) * (point.y - from.y) < (to.y - from.y) * (point.x - from.x);

/** Returns the nodes on each side of the extended line, the smaller side first. Returns null until the line crosses a link. */
export function splitNodesByLine(centers: ReadonlyMap<Address, Point>, line: Segment): readonly (readonly NodeId[])[] | null {
  const nodes = [...centers.keys()].filter((address) => !isClient(address)).sort((a, b) => a - b);
  const left = nodes.filter((node) => isLeftOf(line, centers.get(node)!));
  const right = nodes.filter((node) => !left.includes(node));
  const links = left.flatMap((a) => right.map((b): Segment => [centers.get(a)!, centers.get(b)!]));
  if (links.every((link) => isLeftOf(link, line[0]) === isLeftOf(link, line[1]))) return null;
  return left.length <= right.length ? [left, right] : [right, left];
}
