// At high speed or with many messages, the stage shows the number of in-flight messages per link direction instead of each message.
import { maxLinkDelay } from '../../../core/sim/regions.ts';
import { FLOW_BEND, groupIntoFlows, flowStrokeWidth, routingAreaOf, MAX_INDIVIDUAL_FLIGHTS } from '../../../core/view/flight-layout.ts';
import type { Frame } from '../../../core/view/frame.ts';
import { pointOnPath, toSvgPathData, type BezierPath } from '../../../core/view/path-geometry.ts';
import { boxesOverlap, type CenteredBox, type StageLayout } from '../../../core/view/stage-layout.ts';
import { ballotCssColor } from '../../../core/view/palette.ts';
import { findStageBox, clientBoxIndexes, type ClientSessionGroup } from '../../../core/view/stage-positions.ts';
import { routeCurvedPath } from '../../../core/view/flight-paths.ts';

/** Shortest wall-clock time across a link at which a viewer can follow a message. */
const MIN_CROSSING_MS = 60;

/** Explains why the stage shows aggregate flows, or returns '' if it shows individual messages. */
export function explainFlowMode(frame: Frame, playing: boolean, speed: number): string {
  const crossing = maxLinkDelay(frame.config) / 1000 / speed;
  if (playing && crossing < MIN_CROSSING_MS) return 'Lines count messages: too fast to follow one by one';
  if (frame.flightCount > MAX_INDIVIDUAL_FLIGHTS) return `${frame.flightCount} under way: lines count them`;
  return '';
}

export interface MessageFlowsProps {
  readonly frame: Frame;
  readonly groups: readonly ClientSessionGroup[];
  readonly layout: StageLayout;
  readonly unit: number;
  /** Lines are drawn below the cards, and counts above them. */
  readonly part: 'lines' | 'counts';
}

export function MessageFlows({ frame, groups, layout, unit, part }: MessageFlowsProps) {
  const places = clientBoxIndexes(groups);
  const lines = groupIntoFlows(frame.flights).flatMap((flow): Line[] => {
    const from = findStageBox(layout, places, flow.from);
    const to = findStageBox(layout, places, flow.to);
    if (from === undefined || to === undefined) return [];
    const path = routeCurvedPath(from, to, FLOW_BEND, routingAreaOf(layout));
    return [{ key: `${flow.from}>${flow.to}`, count: flow.count, color: ballotCssColor(flow.first.ballot), path }];
  });
  return (
    <g className="stage-flows" aria-hidden>
      {part === 'lines'
        ? lines.map(({ key, count, color, path }) => (
            <path key={key} style={{ color }} d={toSvgPathData(path)} strokeWidth={flowStrokeWidth(count)} />
          ))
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
  readonly path: BezierPath;
}

/** Omits a count that would overlap a card or a larger count. The line width still indicates it. */
function placeCounts(lines: readonly Line[], layout: StageLayout, unit: number): readonly (Line & CenteredBox)[] {
  const placed: (Line & CenteredBox)[] = [];
  for (const line of [...lines].sort((a, b) => b.count - a.count)) {
    const { x, y } = pointOnPath(line.path, 0.5);
    const digits = { x, y, w: unit * (String(line.count).length * 0.6 + 0.4), h: unit };
    if (![...layout.nodes.values(), ...placed].some((box) => boxesOverlap(digits, box)))
      placed.push({ ...line, x, y, w: digits.w + unit / 2, h: unit * 1.6 });
  }
  return placed;
}
