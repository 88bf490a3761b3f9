// Draws an external program's log as a space-time diagram: one vertical line per host, time running downward, an arrow per message, and
// each event's description at the right.
import type { OtherEvent, OtherLog } from '../../../core/trace/other-log.ts';
import { COLOURS, type Colours, type Theme } from '../../../core/view/picture/colours.ts';
import { line, path, short, text, type Mark } from '../../../core/view/picture/marks.ts';
import type { SvgFile } from '../../../core/view/picture/to-svg.ts';

const ROW = 24;
const TOP = 48;
const EDGE = 24;
const DOT = 5;
const WORDS = 520;
const MAX_WORDS = 90;
const MAX_HOST = 14;

export function otherLogPicture({ hosts, events }: OtherLog, title: string, theme: Theme): SvgFile {
  const colours = COLOURS[theme];
  const lane = Math.max(48, Math.min(96, 640 / hosts.length));
  const x = (host: string): number => EDGE + lane * (hosts.indexOf(host) + 0.5);
  const y = (row: number): number => TOP + ROW * (row + 0.5);
  const height = TOP + ROW * events.length + EDGE;
  const right = EDGE + lane * hosts.length;
  const colour = (host: string): string => colours.nodes[hosts.indexOf(host) % colours.nodes.length]!;
  const marks: Mark[] = [path(`M0 0H${right + WORDS}V${height}H0Z`, { fill: colours.surface })];
  for (const host of hosts) {
    marks.push(text(x(host), 28, cut(host, MAX_HOST), 13, colour(host), { anchor: 'middle', weight: 600 }));
    marks.push(line(x(host), 36, x(host), height - 12, { stroke: colours.line, width: 1 }));
  }
  events.forEach((e, row) =>
    marks.push(...e.from.map((from) => arrow(x(events[from]!.host), y(from), x(e.host), y(row), colour(events[from]!.host)))),
  );
  events.forEach((e, row) => marks.push(...eventMarks(e, x(e.host), y(row), right, colour(e.host), colours)));
  const says = events.map((e) => `${e.host}: ${e.says}`).join('\n');
  return { width: right + WORDS, height, title, says, marks };
}

function eventMarks({ says }: OtherEvent, x: number, y: number, right: number, colour: string, colours: Colours): readonly Mark[] {
  return [
    line(x + DOT, y, right, y, { stroke: colours.lineSoft, width: 1 }),
    path(`M${short(x - DOT)} ${y}a${DOT} ${DOT} 0 1 0 ${2 * DOT} 0a${DOT} ${DOT} 0 1 0 ${-2 * DOT} 0`, { fill: colour }),
    text(right + 8, y + 4, cut(says, MAX_WORDS), 12, colours.ink),
  ];
}

/** Draws an arrow from one event's dot to the edge of another's. */
function arrow(x0: number, y0: number, x1: number, y1: number, stroke: string): Mark {
  const [width, height] = [x1 - x0, y1 - y0];
  const length = Math.sqrt(width * width + height * height);
  const [dx, dy] = [width / length, height / length];
  const [ex, ey] = [x1 - dx * (DOT + 1), y1 - dy * (DOT + 1)];
  const wing = (side: number): string => `${short(ex - 7 * dx + side * 3 * dy)} ${short(ey - 7 * dy - side * 3 * dx)}`;
  return path(`M${short(x0)} ${short(y0)}L${short(ex)} ${short(ey)}M${wing(1)}L${short(ex)} ${short(ey)}L${wing(-1)}`, {
    stroke,
    width: 1.5,
    round: true,
  });
}

const cut = (words: string, most: number): string => (words.length > most ? `${words.slice(0, most - 1)}…` : words);
