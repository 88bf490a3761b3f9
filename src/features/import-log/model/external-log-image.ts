// Draws an external program's log as a space-time diagram: one vertical line per host, time running downward, an arrow per message, and
// each event's description at the right.
import type { VectorClockLog } from '../../../core/trace/external-log.ts';
import { THEME_COLORS, type ImageTheme } from '../../../core/view/drawing/image-themes.ts';
import { lineShape, pathShape, roundCoordinate, textShape, type ImageShape } from '../../../core/view/drawing/shapes.ts';
import type { VectorImage } from '../../../core/view/drawing/to-svg.ts';

const ROW_HEIGHT = 24;
const HEADER_HEIGHT = 48;
const MARGIN = 24;
const DOT_RADIUS = 5;
const DESCRIPTION_WIDTH = 520;
const MAX_DESCRIPTION_LENGTH = 90;
const MAX_HOST_LENGTH = 14;

export function drawExternalLogImage({ hosts, events }: VectorClockLog, title: string, theme: ImageTheme): VectorImage {
  const colors = THEME_COLORS[theme];
  const lane = Math.max(48, Math.min(96, 640 / hosts.length));
  const x = (host: string): number => MARGIN + lane * (hosts.indexOf(host) + 0.5);
  const y = (row: number): number => HEADER_HEIGHT + ROW_HEIGHT * (row + 0.5);
  const height = HEADER_HEIGHT + ROW_HEIGHT * events.length + MARGIN;
  const right = MARGIN + lane * hosts.length;
  const color = (host: string): string => colors.nodes[hosts.indexOf(host) % colors.nodes.length]!;
  const shapes: ImageShape[] = [pathShape(`M0 0H${right + DESCRIPTION_WIDTH}V${height}H0Z`, { fill: colors.surface })];
  for (const host of hosts) {
    shapes.push(textShape(x(host), 28, truncate(host, MAX_HOST_LENGTH), 13, color(host), { anchor: 'middle', weight: 600 }));
    shapes.push(lineShape(x(host), 36, x(host), height - 12, { stroke: colors.line, width: 1 }));
  }
  events.forEach((e, row) =>
    shapes.push(...e.from.map((from) => arrow(x(events[from]!.host), y(from), x(e.host), y(row), color(events[from]!.host)))),
  );
  events.forEach(({ host, says }, row) =>
    shapes.push(
      lineShape(x(host) + DOT_RADIUS, y(row), right, y(row), { stroke: colors.lineSoft, width: 1 }),
      pathShape(dotPath(x(host), y(row), DOT_RADIUS), { fill: color(host) }),
      textShape(right + 8, y(row) + 4, truncate(says, MAX_DESCRIPTION_LENGTH), 12, colors.ink),
    ),
  );
  const description = events.map((e) => `${e.host}: ${e.says}`).join('\n');
  return { width: right + DESCRIPTION_WIDTH, height, title, description, shapes };
}

const dotPath = (x: number, y: number, r: number): string =>
  `M${roundCoordinate(x - r)} ${y}a${r} ${r} 0 1 0 ${2 * r} 0a${r} ${r} 0 1 0 ${-2 * r} 0`;

/** Draws an arrow from one event's dot to the edge of another's. */
function arrow(x0: number, y0: number, x1: number, y1: number, stroke: string): ImageShape {
  const [width, height] = [x1 - x0, y1 - y0];
  const length = Math.sqrt(width * width + height * height);
  const [dx, dy] = [width / length, height / length];
  const [ex, ey] = [x1 - dx * (DOT_RADIUS + 1), y1 - dy * (DOT_RADIUS + 1)];
  const point = (x: number, y: number): string => `${roundCoordinate(x)} ${roundCoordinate(y)}`;
  const wing = (side: number): string => point(ex - 7 * dx + side * 3 * dy, ey - 7 * dy - side * 3 * dx);
  return pathShape(`M${point(x0, y0)}L${point(ex, ey)}M${wing(1)}L${point(ex, ey)}L${wing(-1)}`, { stroke, width: 1.5, round: true });
}

const truncate = (content: string, maxLength: number): string =>
  content.length > maxLength ? `${content.slice(0, maxLength - 1)}…` : content;
