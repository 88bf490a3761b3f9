// At high speed or with many messages, the stage shows the number of in-flight messages per link direction instead of each message.
import { longestDelay } from '../../../core/sim/regions.ts';
import { FLOW_BEND, flowsOf, flowWidth, groundOf, TOLD_APART } from '../../../core/view/flights.ts';
import type { Frame } from '../../../core/view/frame.ts';
import { pointOn, svgPath, type Path } from '../../../core/view/ground.ts';
import { overlap, type Box, type StageLayout } from '../../../core/view/layout.ts';
import { ballotColour } from '../../../core/view/palette.ts';
import { boxOf, clientPlaces, type ClientGroup } from '../../../core/view/places.ts';
import { bent } from '../../../core/view/ways.ts';

/** Shortest wall-clock time across a link at which a viewer can follow a message. */
const FOLLOWED_MILLIS = 60;

/** Explains why the stage shows aggregate flows, or returns '' if it shows individual messages. */
export function flowsReason(frame: Frame, playing: boolean, speed: number): string {
  const crossing = longestDelay(frame.config) / 1000 / speed;
  if (playing && crossing < FOLLOWED_MILLIS) return 'Lines count messages: too fast to follow one by one';
  if (frame.flightCount > TOLD_APART) return `${frame.flightCount} under way: lines count them`;
  return '';
}

export interface FlowsProps {
  readonly frame: Frame;
  readonly groups: readonly ClientGroup[];
  readonly layout: StageLayout;
  readonly unit: number;
  /** Lines are drawn below the cards, and counts above them. */
  readonly part: 'lines' | 'counts';
}

export function Flows({ frame, groups, layout, unit, part }: FlowsProps) {
  const places = clientPlaces(groups);
  const lines = flowsOf(frame.flights).flatMap((flow): Line[] => {
    const from = boxOf(layout, places, flow.from);
    const to = boxOf(layout, places, flow.to);
    if (from === undefined || to === undefined) return [];
    const path = bent(from, to, FLOW_BEND, groundOf(layout));
    return [{ key: `${flow.from}>${flow.to}`, count: flow.count, color: ballotColour(flow.first.ballot), path }];
  });
  return (
    <g className="stage-flows" aria-hidden>
      {part === 'lines'
        ? lines.map(({ key, count, color, path }) => <path key={key} style={{ color }} d={svgPath(path)} strokeWidth={flowWidth(count)} />)
        : placeCounts(lines, layout, unit).map(({ key, count, color, x, y, w, h }) => (
            <g key={key} transform={`translate(${x} ${y})`} style={{ color, fontSize: `${unit}px` }}>
              <rect x={-w / 2} y={-h / 2} width={w} height={h} rx={h / 2} />
              <text y={unit * 0.36}>{count}</text>
            </g>
          ))}
    </g>
  );
}

interface Line {
  readonly key: string;
  readonly count: number;
  readonly color: string;
  readonly path: Path;
}

/** Omits a count that would overlap a card or a larger count. The line width still indicates it. */
function placeCounts(lines: readonly Line[], layout: StageLayout, unit: number): readonly (Line & Box)[] {
  const placed: (Line & Box)[] = [];
  for (const line of [...lines].sort((a, b) => b.count - a.count)) {
    const { x, y } = pointOn(line.path, 0.5);
    const digits = { x, y, w: unit * (String(line.count).length * 0.6 + 0.4), h: unit };
    if (![...layout.nodes.values(), ...placed].some((box) => overlap(digits, box)))
      placed.push({ ...line, x, y, w: digits.w + unit / 2, h: unit * 1.6 });
  }
  return placed;
}
