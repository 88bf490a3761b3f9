// Draws the stage in an exported image: links, in-flight messages, cards and clients at time `t`. Uses the same layout, paths and labels as
// the page. Selection and hover states are not drawn.
import type { Address, Micros } from '../../../base/units.ts';
import type { FlightFrame, Frame } from '../frame.ts';
import {
  cutBarPosition,
  FLIGHT_RADIUS,
  FLOW_BEND,
  groupIntoFlows,
  flowStrokeWidth,
  routingAreaOf,
  labelObstacles,
  heldMessagesOffset,
  messageSizeUnit,
  MAX_INDIVIDUAL_FLIGHTS,
  TRANSFER_RADIUS,
} from '../flight-layout.ts';
import { pointOnPath, toSvgPathData } from '../path-geometry.ts';
import { placeLabels, type MessageLabel, type Rect } from '../label-placement.ts';
import { layoutStage, type CenteredBox, type StageLayout, type StageSize } from '../stage-layout.ts';
import { flightProgress, flightOpacity } from '../flight-motion.ts';
import { flightShapePath } from '../palette.ts';
import { findStageBox, clientBoxIndexes, groupClients, type ClientSessionGroup } from '../stage-positions.ts';
import { describeFlightFrame } from '../describe-stage.ts';
import { routeCurvedPath, routeFlightPath, routeClientRequest } from '../flight-paths.ts';
import { drawNodeCard, drawCardDecorations, type CardDrawOptions } from './card-shapes.ts';
import { drawClientCard, drawClientOverflow } from './client-shapes.ts';
import { mixColors, ballotHexColor, type ThemeColors } from './colors.ts';
import { groupShape, lineShape, pathShape, rectShape, textShape, type ImageShape } from './shapes.ts';

interface StageContext {
  readonly frame: Frame;
  readonly layout: StageLayout;
  readonly groups: readonly ClientSessionGroup[];
  readonly places: ReadonlyMap<number, number>;
  readonly t: Micros;
  readonly c: ThemeColors;
}

export function drawStageShapes(frame: Frame, size: StageSize, t: Micros, c: ThemeColors): ImageShape[] {
  const groups = groupClients(frame.clients);
  const layout = layoutStage(
    size,
    frame.nodes.map((n) => n.id),
    groups.length,
  );
  const stage: StageContext = { frame, layout, groups, places: clientBoxIndexes(groups), t, c };
  const flows = frame.flightCount > MAX_INDIVIDUAL_FLIGHTS;
  const nodeCards = cards(stage, size.text);
  const messages = flows ? { ways: flowLines(stage), signs: flowCounts(stage) } : flights(stage);
  return [
    groupShape(0, 0, [...links(stage), ...drawPendingRequests(stage)]),
    ...messages.ways,
    ...nodeCards.map(drawNodeCard),
    ...clients(stage),
    ...messages.signs,
    ...nodeCards.map(drawCardDecorations),
  ];
}

function links({ frame, layout, c }: StageContext): ImageShape[] {
  const cut = new Set(frame.cuts.map(([a, b]) => `${a}>${b}`));
  const down = new Set(frame.nodes.filter((n) => n.status === 'crashed').map((n) => n.id));
  const ids = frame.nodes.map((n) => n.id);
  const pairs = ids.flatMap((a, i) => ids.slice(i + 1).map((b) => [a, b] as const));
  return pairs.flatMap(([a, b]) => {
    const [from, to] = [layout.nodes.get(a)!, layout.nodes.get(b)!];
    const [there, back] = [cut.has(`${a}>${b}`), cut.has(`${b}>${a}`)];
    if (there || back) {
      const route = lineShape(from.x, from.y, to.x, to.y, {
        stroke: mixColors(c.bad, 0.55, c.surface),
        width: 1.5,
        dash: [1, 6],
        round: true,
      });
      return [route, ...cutBar(there ? from : to, there ? to : from, messageSizeUnit(layout), there !== back, c)];
    }
    const quiet = down.has(a) || down.has(b);
    return [lineShape(from.x, from.y, to.x, to.y, quiet ? { stroke: c.lineSoft, width: 1, dash: [3, 5] } : { stroke: c.line, width: 1 })];
  });
}

function cutBar(from: CenteredBox, to: CenteredBox, unit: number, oneWay: boolean, c: ThemeColors): ImageShape[] {
  const [dx, dy] = [to.x - from.x, to.y - from.y];
  const length = Math.max(1, Math.sqrt(dx * dx + dy * dy));
  const [ux, uy] = [dx / length, dy / length];
  const { x, y } = cutBarPosition(from, to, oneWay);
  const h = unit * 0.85;
  // Converts offsets along and across the link to image coordinates.
  const place = (along: number, across: number): string =>
    `${(x + ux * along - uy * across).toFixed(1)} ${(y + uy * along + ux * across).toFixed(1)}`;
  const marks: ImageShape[] = [pathShape(`M${place(0, -h)}L${place(0, h)}`, { stroke: c.bad, width: 3, round: true })];
  if (oneWay)
    marks.push(
      pathShape(`M${place(-h * 1.5, -h * 0.55)}L${place(-h * 0.55, 0)}L${place(-h * 1.5, h * 0.55)}`, {
        stroke: c.bad,
        width: 2,
        round: true,
      }),
    );
  return marks;
}

/** Draws a thin line from each waiting client to the node it contacted, along the request's path. */
const drawPendingRequests = ({ groups, layout, places, c }: StageContext): ImageShape[] =>
  groups.flatMap((g) => {
    const from = findStageBox(layout, places, g.client);
    const to = layout.nodes.get(g.shown.to);
    if (g.waiting === 0 || from === undefined || to === undefined) return [];
    const route = toSvgPathData(routeClientRequest(from, to, routingAreaOf(layout)));
    return [pathShape(route, { stroke: c.lineStrong, width: 1, dash: [1, 6], round: true, opacity: 0.7 })];
  });

const cards = ({ frame, layout, t, c }: StageContext, small: number): CardDrawOptions[] =>
  frame.nodes.map((node) => ({
    node,
    cells: frame.strip?.rows.find((r) => r.node === node.id)?.cells ?? [],
    box: layout.nodes.get(node.id)!,
    unit: layout.unit,
    small,
    detail: layout.detail,
    nodes: frame.nodes.length,
    drop: heldMessagesOffset(layout.nodes.get(node.id)!, layout),
    t,
    c,
  }));

function clients({ groups, layout, t, c }: StageContext): ImageShape[] {
  if (layout.clients.length === 0) return [];
  const unit = layout.clients[0]!.h / (layout.clientDetail === 'box' ? 3.7 : 2);
  const shown = layout.hiddenClients > 0 ? layout.clients.length - 1 : layout.clients.length;
  const brief = layout.clientDetail === 'chip';
  const marks = groups.slice(0, shown).map((g, i) => drawClientCard(g, layout.clients[i]!, unit, brief, t, c));
  return layout.hiddenClients > 0 ? [...marks, drawClientOverflow(groups.slice(shown), layout.clients[shown]!, unit, c)] : marks;
}

/** Returns message paths, which are drawn below the cards, and message shapes and labels, which are drawn above them. */
function flights({ frame, layout, places, t, c }: StageContext): { readonly ways: ImageShape[]; readonly signs: ImageShape[] } {
  const unit = messageSizeUnit(layout);
  const area = routingAreaOf(layout);
  const labels: MessageLabel[] = [];
  const heartbeatRects: Rect[] = [];
  const ways: ImageShape[] = [];
  const marks: ImageShape[] = [];
  const shown = new Map<number, FlightFrame>();
  for (const f of frame.flights) {
    const [from, to] = [findStageBox(layout, places, f.from), findStageBox(layout, places, f.to)];
    if (from === undefined || to === undefined) continue;
    const route = routeFlightPath(f, from, to, area);
    const progress = flightProgress(f, t);
    const at = pointOnPath(route, progress);
    const visible = flightOpacity(f, t);
    ways.push(drawFlightPath(f, toSvgPathData(route), visible, c));
    marks.push(flight(f, at, unit, progress, visible, c));
    shown.set(f.id, f);
    if (f.shape === 'heartbeat')
      heartbeatRects.push({ left: at.x - unit / 2, right: at.x + unit / 2, top: at.y - unit / 2, bottom: at.y + unit / 2 });
    else labels.push({ key: f.id, text: f.label, x: at.x, y: at.y, unit });
  }
  for (const { key, x, y, shown: fits } of placeLabels(labels, layout, [...labelObstacles(frame, layout), ...heartbeatRects])) {
    if (!fits) continue;
    const f = shown.get(key)!;
    const label = textShape(x, y, f.label, unit, ballotHexColor(c, f.ballot), { weight: 600, anchor: 'middle', halo: c.surface });
    marks.push(flightOpacity(f, t) < 1 ? groupShape(0, 0, [label], { opacity: flightOpacity(f, t) }) : label);
  }
  return { ways, signs: marks };
}

function drawFlightPath(f: FlightFrame, route: string, visible: number, c: ThemeColors): ImageShape {
  const style = { stroke: ballotHexColor(c, f.ballot), width: 1.4, opacity: (f.shape === 'heartbeat' ? 0.14 : 0.34) * visible };
  return pathShape(route, f.answer ? style : { ...style, dash: [4, 4] });
}

function flight(
  f: FlightFrame,
  at: { readonly x: number; readonly y: number },
  unit: number,
  progress: number,
  visible: number,
  c: ThemeColors,
): ImageShape {
  const color = ballotHexColor(c, f.ballot);
  const transfer = f.type === 'InstallCheckpoint';
  const half = unit * TRANSFER_RADIUS * 0.9;
  const sign: ImageShape[] = [
    pathShape(flightShapePath(f.shape, unit * (transfer ? TRANSFER_RADIUS : FLIGHT_RADIUS)), {
      fill: f.answer ? color : c.surface,
      stroke: color,
      width: 2.2,
      round: true,
    }),
  ];
  if (transfer) sign.push(rectShape(-half, half - 2 * half * progress, 2 * half, 2 * half * progress, 0, { fill: color, opacity: 0.75 }));
  return groupShape(at.x, at.y, sign, { says: `${describeFlightFrame(f)}.`, ...(visible < 1 ? { opacity: visible } : {}) });
}

function flowLines({ frame, layout, places, c }: StageContext): ImageShape[] {
  return groupIntoFlows(frame.flights).flatMap((flow) => {
    const [from, to] = [findStageBox(layout, places, flow.from), findStageBox(layout, places, flow.to)];
    if (from === undefined || to === undefined) return [];
    const d = toSvgPathData(routeCurvedPath(from, to, FLOW_BEND, routingAreaOf(layout)));
    return [pathShape(d, { stroke: ballotHexColor(c, flow.first.ballot), width: flowStrokeWidth(flow.count), opacity: 0.45, round: true })];
  });
}

/** Draws each flow's message count. Omits a count that would cover a card; the line width still indicates it. */
function flowCounts({ frame, layout, places, c }: StageContext): ImageShape[] {
  const unit = messageSizeUnit(layout);
  const covers = (x: number, y: number): boolean =>
    [...layout.nodes.values()].some((b) => Math.abs(x - b.x) < b.w / 2 + unit / 2 && Math.abs(y - b.y) < b.h / 2 + unit / 2);
  const boxes = (from: Address, to: Address) => [findStageBox(layout, places, from), findStageBox(layout, places, to)] as const;
  return groupIntoFlows(frame.flights).flatMap((flow) => {
    const [from, to] = boxes(flow.from, flow.to);
    if (from === undefined || to === undefined) return [];
    const { x, y } = pointOnPath(routeCurvedPath(from, to, FLOW_BEND, routingAreaOf(layout)), 0.5);
    if (covers(x, y)) return [];
    const countText = String(flow.count);
    const width = unit * (countText.length * 0.6 + 0.9);
    const color = ballotHexColor(c, flow.first.ballot);
    return [
      rectShape(x - width / 2, y - unit * 0.8, width, unit * 1.6, unit * 0.8, { fill: c.surface, stroke: color, width: 1.4 }),
      textShape(x, y + unit * 0.36, countText, unit, color, { weight: 700, anchor: 'middle' }),
    ];
  });
}
