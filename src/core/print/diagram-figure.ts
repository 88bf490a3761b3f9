// Draws the space-time diagram for print.
import { protocolUiTextsOf } from '../../protocols/catalog.ts';
import { drawDiagramShapes } from '../view/drawing/diagram-shapes.ts';
import { makeGroupShape } from '../view/drawing/shapes.ts';
import type { Frame } from '../view/frame.ts';
import { describeDiagramRange } from '../view/space-time/describe-diagram.ts';
import type { DiagramMessage, SpaceTimeData } from '../view/space-time/model.ts';
import { drawDiagramKey } from './diagram-key.ts';
import { FIGURE_WIDTH, MIN_FIGURE_TEXT_SIZE, PRINT_COLORS, type FigurePart } from './figure-style.ts';

/** The diagram's line widths suit this text size, so the diagram is drawn large and scaled down. */
const SCREEN_TEXT_SIZE = 12;
const SCALE = MIN_FIGURE_TEXT_SIZE / SCREEN_TEXT_SIZE;
/** A lane of this height has room for a message's label above a box with slot numbers. */
const LANE_HEIGHT = 35;
const CLIENT_LANE_HEIGHT = 21;
const AXIS_HEIGHT = 16;

export function drawDiagramFigure({ config }: Frame, complete: SpaceTimeData): FigurePart {
  const t = protocolUiTextsOf(config);
  const data = skipIdleStart(endMessagesInRange(complete));
  const height = AXIS_HEIGHT + (data.clients.length === 0 ? 0 : CLIENT_LANE_HEIGHT) + data.nodes.length * LANE_HEIGHT;
  const diagram = drawDiagramShapes(data, { width: FIGURE_WIDTH / SCALE, height: height / SCALE, text: SCREEN_TEXT_SIZE }, PRINT_COLORS);
  const top = diagram.height * SCALE + 3;
  const key = drawDiagramKey(data, diagram, t);
  const { summary, nodes, happenings } = describeDiagramRange(data, data.from, data.to, false, t);
  return {
    width: FIGURE_WIDTH,
    height: top + key.height,
    shapes: [makeGroupShape(0, 0, diagram.shapes, { scale: SCALE }), makeGroupShape(0, top, key.shapes)],
    description: [summary, ...nodes, ...happenings].join(' '),
  };
}

/** Starts shortly before the first message or marker, because the figure is narrow. */
function skipIdleStart(data: SpaceTimeData): SpaceTimeData {
  const times = [
    ...data.flights.filter((flight) => flight.endsAt > data.from).map((flight) => flight.sentAt),
    ...data.events.filter((event) => (event.marks ?? []).length > 0 || event.becomes !== undefined).map((event) => event.at),
  ];
  const first = times.reduce((earliest, at) => Math.min(earliest, at), data.to);
  return first === data.to ? data : { ...data, from: Math.max(data.from, Math.floor(first - (data.to - first) * 0.08)) };
}

/** Draws each message that is still in flight only as far as it has come, and omits those that have only just been sent. */
const endMessagesInRange = (data: SpaceTimeData): SpaceTimeData => ({
  ...data,
  flights: data.flights
    .filter((flight) => flight.sentAt < data.to)
    .map((flight): DiagramMessage => (flight.endsAt <= data.to ? flight : { ...flight, end: 'under way', endedBy: null, endsAt: data.to })),
  syncs: data.syncs.filter((sync) => sync.writtenAt < data.to).map((sync) => ({ ...sync, endsAt: Math.min(sync.endsAt, data.to) })),
});
