// Draws an external program's log as a space-time diagram: one vertical line per host, time running downward, an arrow per message, and
// each event's host and description at the right.
import { THEME_COLORS, type ImageTheme } from '../../../../core/view/drawing/colors.ts';
import {
  lineShape,
  pathShape,
  roundCoordinate,
  textShape,
  type ImageShape,
  type VectorImage,
} from '../../../../core/view/drawing/shapes.ts';
import type { VectorClockLog } from './causal-order.ts';
import { truncateText } from '../../../../base/index.ts';

const ROW_HEIGHT = 24;
const LABEL_HEIGHT = 18;
const MARGIN = 24;
const DOT_RADIUS = 5;
/** A generous estimate of the average character width. */
const CHARACTER_WIDTH = 7.5;
const MAX_DESCRIPTION_LENGTH = 110;
const MAX_HOST_LENGTH = 32;

export function drawExternalLogImage({ hosts, events }: VectorClockLog, title: string, theme: ImageTheme): VectorImage {
  const colors = THEME_COLORS[theme];
  const labels = shortenHostNames(hosts);
  const labelWidth = CHARACTER_WIDTH * Math.max(...labels.map((label) => label.length)) + 12;
  const lane = Math.max(20, Math.min(96, Math.floor(560 / hosts.length)));
  // Labels that are wider than a lane are staggered over several rows.
  const labelRows = Math.min(hosts.length, Math.ceil(labelWidth / lane));
  const top = MARGIN + LABEL_HEIGHT * labelRows;
  const x = (host: string): number => MARGIN + lane * hosts.indexOf(host) + DOT_RADIUS;
  const y = (row: number): number => top + ROW_HEIGHT * (row + 0.5);
  const height = top + ROW_HEIGHT * events.length + MARGIN;
  const right = x(hosts.at(-1)!) + MARGIN;
  const longest = events.reduce((length, event) => Math.max(length, event.description.length), 0);
  const width = Math.ceil(right + labelWidth + CHARACTER_WIDTH * Math.min(longest, MAX_DESCRIPTION_LENGTH) + MARGIN);
  const color = (host: string): string => colors.nodes[hosts.indexOf(host) % colors.nodes.length]!;
  const shapes: ImageShape[] = [pathShape(`M0 0H${width}V${height}H0Z`, { fill: colors.surface })];
  hosts.forEach((host, i) =>
    shapes.push(
      textShape(x(host) - DOT_RADIUS, MARGIN + LABEL_HEIGHT * (i % labelRows) + 6, labels[i]!, 12, color(host), { weight: 600 }),
      lineShape(x(host), MARGIN + LABEL_HEIGHT * (i % labelRows) + 12, x(host), height - 12, { stroke: colors.line, width: 1 }),
    ),
  );
  // Paint the labels over the lines of the other hosts.
  shapes.sort((a, b) => Number(a.kind === 'text') - Number(b.kind === 'text'));
  events.forEach((e, row) =>
    shapes.push(...e.from.map((from) => arrow(x(events[from]!.host), y(from), x(e.host), y(row), lane, color(events[from]!.host)))),
  );
  events.forEach(({ host, description }, row) =>
    shapes.push(
      lineShape(x(host) + DOT_RADIUS, y(row), right - 6, y(row), { stroke: colors.lineSoft, width: 1 }),
      pathShape(dotPath(x(host), y(row), DOT_RADIUS), { fill: color(host) }),
      textShape(right, y(row) + 4, labels[hosts.indexOf(host)]!, 12, color(host), { weight: 600 }),
      textShape(right + labelWidth, y(row) + 4, truncateText(description, MAX_DESCRIPTION_LENGTH), 12, colors.ink),
    ),
  );
  return { width, height, title, description: events.map((e) => `${e.host}: ${e.description}`).join('\n'), shapes };
}

/** If names are too long, drops their common prefix before truncating, so that the labels still differ. */
function shortenHostNames(hosts: readonly string[]): readonly string[] {
  const [first = ''] = hosts;
  let common = 0;
  if (hosts.length > 1 && hosts.some((host) => host.length > MAX_HOST_LENGTH))
    while (hosts.every((host) => host.length > common + 1 && host[common] === first[common])) common++;
  return hosts.map((host) => truncateText(common > 0 ? `…${host.slice(common)}` : host, MAX_HOST_LENGTH));
}

const dotPath = (x: number, y: number, r: number): string =>
  `M${roundCoordinate(x - r)} ${y}a${r} ${r} 0 1 0 ${2 * r} 0a${r} ${r} 0 1 0 ${-2 * r} 0`;

/** Draws an arrow from one event's dot to the edge of another's. An arrow that could pass through a third dot is curved. */
function arrow(x0: number, y0: number, x1: number, y1: number, lane: number, stroke: string): ImageShape {
  const bend = Math.abs(x1 - x0) > lane && y1 - y0 > ROW_HEIGHT ? ROW_HEIGHT : 0;
  const [controlX, controlY] = [(x0 + x1) / 2, (y0 + y1) / 2 + bend];
  const [width, height] = [x1 - controlX, y1 - controlY];
  const length = Math.sqrt(width * width + height * height);
  const [dx, dy] = [width / length, height / length];
  const [ex, ey] = [x1 - dx * (DOT_RADIUS + 1), y1 - dy * (DOT_RADIUS + 1)];
  const point = (x: number, y: number): string => `${roundCoordinate(x)} ${roundCoordinate(y)}`;
  const wing = (side: number): string => point(ex - 7 * dx + side * 3 * dy, ey - 7 * dy - side * 3 * dx);
  return pathShape(`M${point(x0, y0)}Q${point(controlX, controlY)} ${point(ex, ey)}M${wing(1)}L${point(ex, ey)}L${wing(-1)}`, {
    stroke,
    width: 1.5,
    round: true,
  });
}
