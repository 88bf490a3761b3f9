// Assembles the cluster diagram of an exported image at time `t`. The page assembles the same parts in the same order, but animates the
// in-flight messages instead of drawing them from shapes.
import type { Micros } from '../../../base/units.ts';
import { describeClientFrame, describeInFlightMessage, describeNodeFrame } from '../describe-stage.ts';
import {
  messageSymbolPath,
  isCheckpointTransfer,
  labelObstacles,
  MAX_INDIVIDUAL_MESSAGES,
  messageSizeUnit,
  routingAreaOf,
  checkpointTransferFillRect,
} from '../flight-layout.ts';
import { messageOpacity, messageProgress } from '../flight-motion.ts';
import { routeMessagePath } from '../flight-paths.ts';
import type { MessageViewModel, Frame } from '../frame.ts';
import { placeLabels, type MessageLabel } from '../label-placement.ts';
import { pointOnPath, toSvgPathData } from '../path-geometry.ts';
import { layoutCluster, type ClusterDiagramSize } from '../stage-layout.ts';
import { clientBoxIndexes, findNodeOrClientBox, groupClients } from '../stage-positions.ts';
import { drawNodeCard } from './card-shapes.ts';
import { drawClientCard, drawClientOverflow, visibleClients } from './client-shapes.ts';
import { ballotColor, type ThemeColors } from './colors.ts';
import { drawAggregatedMessages, drawNetworkLinks, drawPendingRequests } from './link-shapes.ts';
import { makeGroupShapeAtBox, makeGroupShape, pathShape, rectShape, textShape, type ImageShape } from './shapes.ts';
import type { ClusterDrawContext } from './stage-context.ts';
import { drawMessagesAwaitingSync, drawNodeStatusTags } from './tag-shapes.ts';

export function drawClusterShapes(frame: Frame, size: ClusterDiagramSize, t: Micros, c: ThemeColors): ImageShape[] {
  const clients = groupClients(frame.clients);
  const nodeIds = frame.nodes.map((n) => n.id);
  const layout = layoutCluster(size, nodeIds, clients.length);
  const stage: ClusterDrawContext = { frame, layout, clients, t, c };
  const flows = frame.flightCount > MAX_INDIVIDUAL_MESSAGES ? drawAggregatedMessages(stage) : null;
  const { lines, symbols } = flows === null ? drawFlights(stage) : { lines: flows.lines, symbols: flows.counts };
  return [
    ...drawNetworkLinks(stage).flatMap((link) => link.shapes),
    ...drawPendingRequests(stage),
    ...lines,
    ...frame.nodes.map((n) => makeGroupShapeAtBox(layout.nodes.get(n.id)!, drawNodeCard(stage, n), describeNodeFrame(n))),
    ...visibleClients(stage).map((g, i) =>
      makeGroupShapeAtBox(layout.clients[i]!, drawClientCard(stage, g, layout.clients[i]!), describeClientFrame(g.shown, t)),
    ),
    ...drawClientOverflow(stage),
    ...symbols,
    ...frame.nodes.flatMap((n) => drawMessagesAwaitingSync(stage, n)),
    ...frame.nodes.flatMap((n) => drawNodeStatusTags(stage, n)),
  ];
}

/** Returns the messages' paths, which go below the cards, and their symbols and labels, which go above the cards. */
function drawFlights(stage: ClusterDrawContext): { lines: ImageShape[]; symbols: ImageShape[] } {
  const { frame, layout, clients, t, c } = stage;
  const unit = messageSizeUnit(layout);
  const indexes = clientBoxIndexes(clients);
  const labels: MessageLabel[] = [];
  const heartbeats: MessageLabel[] = [];
  const lines: ImageShape[] = [];
  const symbols: ImageShape[] = [];
  const faded = (f: MessageViewModel) => (messageOpacity(f, t) < 1 ? { opacity: messageOpacity(f, t) } : {});
  for (const f of frame.flights) {
    const [from, to] = [findNodeOrClientBox(layout, indexes, f.from), findNodeOrClientBox(layout, indexes, f.to)];
    if (from === undefined || to === undefined) continue;
    const route = routeMessagePath(f, from, to, routingAreaOf(layout));
    const { x, y } = pointOnPath(route, messageProgress(f, t));
    const opacity = (f.shape === 'heartbeat' ? 0.14 : 0.34) * messageOpacity(f, t);
    lines.push(
      pathShape(toSvgPathData(route), { stroke: ballotColor(c, f.ballot), width: 1.4, opacity, ...(!f.answer && { dash: [4, 4] }) }),
    );
    symbols.push(makeGroupShape(x, y, drawFlightSymbol(stage, f), { description: `${describeInFlightMessage(f)}.`, ...faded(f) }));
    (f.shape === 'heartbeat' ? heartbeats : labels).push({ key: f.id, text: f.label, x, y, unit });
  }
  for (const { key, x, y, shown } of placeLabels(labels, layout, labelObstacles(frame, layout), heartbeats)) {
    const f = frame.flights.find((flight) => flight.id === key)!;
    const label = textShape(0, 0, f.label, unit, ballotColor(c, f.ballot), { weight: 600, anchor: 'middle', halo: c.surface });
    if (shown) symbols.push(makeGroupShape(x, y, [label], faded(f)));
  }
  return { lines, symbols };
}

function drawFlightSymbol({ layout, t, c }: ClusterDrawContext, f: MessageViewModel): ImageShape[] {
  const unit = messageSizeUnit(layout);
  const color = ballotColor(c, f.ballot);
  const symbol = pathShape(messageSymbolPath(f, unit), { fill: f.answer ? color : c.surface, stroke: color, width: 2.2, round: true });
  if (!isCheckpointTransfer(f)) return [symbol];
  const { x, y, width, height } = checkpointTransferFillRect(unit, messageProgress(f, t));
  return [symbol, rectShape(x, y, width, height, 0, { fill: color, opacity: 0.75 })];
}
