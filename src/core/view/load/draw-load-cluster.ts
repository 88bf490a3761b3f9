// Draws the cluster of the zoomed-out board. The nodes have the same places as on the zoomed-in board.
import { formatInteger, pluralize, type Micros, type NodeId } from '../../../base/index.ts';
import type { WorldConfig } from '../../sim/types.ts';
import type { BoardArea, BoardScene } from '../board/board-scene.ts';
import { boxesOf, boxShape, circleShape, coversNodeOrClients, layOutCluster, type ClusterLayout } from '../board/cluster-layout.ts';
import { drawClusterTexts, listRepairTargets, placeClusterTexts } from '../board/cluster-texts.ts';
import { drawLabel, type Label } from '../board/draw-cell.ts';
import { drawPerson } from '../board/draw-clients.ts';
import type { BoardCluster } from '../board/draw-cluster.ts';
import { drawCuts, drawLinks } from '../board/draw-flows.ts';
import { drawPartition, listGroupNotes } from '../board/draw-groups.ts';
import { drawHighlights, drawNode } from '../board/draw-node.ts';
import { listNodeNotes, type NodeNote } from '../board/node-notes.ts';
import { makeGroupShape, textShape, type CenteredBox, type ImageShape } from '../drawing/shapes.ts';
import { estimateTextWidth } from '../drawing/text-width.ts';
import type { NodeViewModel } from '../frame.ts';
import { drawDots, drawRates, drawStreams, drawUsedLinks } from './draw-streams.ts';
import type { LoadFrame } from './load-frame.ts';
import { clientLimitStyle, limitStyle } from './row-painter.ts';

/** A node that is blocked for less time than this would only make its note flicker. */
const MIN_NOTED_BLOCK_MICROS: Micros = 100_000;

/** Leaves out the notes that change with every message. */
function listLastingNotes(scene: BoardScene, { diagnosis }: LoadFrame, node: NodeViewModel): NodeNote[] {
  const { sync } = node.disk;
  const isLongBlocked = node.blockedBySync !== undefined && sync !== null && sync.dueAt - sync.began >= MIN_NOTED_BLOCK_MICROS;
  const notes = listNodeNotes(scene, node, false).filter(
    ({ kind }) =>
      kind === 'role' ||
      kind === 'repair' ||
      kind === 'property' ||
      (kind === 'waiting' && isLongBlocked) ||
      (kind === 'activity' && node.disk.replay !== undefined),
  );
  const lagging: NodeNote = { kind: 'promise', color: scene.colors.warn, wordings: ['falling behind', 'behind'] };
  return diagnosis.lagging.includes(node.id) ? [lagging, ...notes] : notes;
}

/** Returns the load that the settings ask for. A closed loop of clients has no set rate. */
const formatSetLoad = ({ load, clients, openPerSecond }: WorldConfig): string =>
  clients === 0 ? 'No load' : load === 'open' ? `${formatInteger(clients * openPerSecond)}/s` : pluralize(clients, 'client');

function drawClients({ frame: { config }, colors: c }: BoardScene, load: LoadFrame, layout: ClusterLayout): ImageShape[] {
  const { fontSize, minFontSize, clients: box } = layout;
  const { waiting, unsent, isLosingCommands, diagnosis } = load;
  const isTall = box.h >= fontSize * 6;
  const hasRateRow = isTall && config.clients > 0 && config.load === 'open';
  const titleHeight = fontSize * (isTall ? 1.8 : 1.5);
  const isQueued = diagnosis.limits.some((limit) => limit !== 'clients');
  const rate = formatSetLoad(config);
  const lost = [`${formatInteger(unsent)} not sent`, `${formatInteger(unsent)} unsent`, `${Math.round(unsent / 1000)}k unsent`];
  const rows: Label[] = [
    ...(hasRateRow ? [{ wordings: [`${rate} offered`, rate], color: c.ink }] : []),
    {
      wordings: [`${formatInteger(waiting)} waiting`, `${formatInteger(waiting)} wait`],
      color: isQueued ? c.warn : c.ink,
      isBold: isQueued,
    },
    ...(unsent > 0 || hasRateRow ? [{ wordings: lost, color: isLosingCommands ? c.bad : c.ink3, isBold: isLosingCommands }] : []),
  ];
  const pitch = Math.min(fontSize * 1.4, (box.h - titleHeight - fontSize * 0.2) / (hasRateRow ? 3 : 2));
  const draw = (left: number, y: number, size: number, label: Label): ImageShape =>
    makeGroupShape(left, 0, drawLabel({ w: box.w - left, h: pitch, fontSize, minFontSize, colors: c }, y, size, label, 'start'));
  const titles = hasRateRow ? ['Clients', ''] : [rate, config.load === 'closed' ? `× ${config.clients}` : ''];
  return [
    boxShape(
      box,
      fontSize * 0.5,
      diagnosis.limits.includes('clients') ? clientLimitStyle(c, fontSize) : { fill: c.surface, stroke: c.line },
    ),
    drawPerson(0, 0, titleHeight, c.ink2),
    draw(titleHeight + fontSize * 0.1, titleHeight * 0.58, fontSize * 1.08, { wordings: titles, color: c.ink, isBold: true }),
    ...rows.map((label, i) => draw(fontSize * 0.4, titleHeight + (i + 0.55) * pitch, fontSize, label)),
  ];
}

/** Draws what a dot stands for, in a free corner. */
function drawKey(
  scene: BoardScene,
  load: LoadFrame,
  layout: ClusterLayout,
  showsRates: boolean,
): { shapes: ImageShape[]; boxes: CenteredBox[] } {
  const { width, height, minFontSize, fontSize } = layout;
  const size = Math.max(minFontSize, fontSize * 0.85);
  const wordings = showsRates
    ? ['messages per second', 'messages/s']
    : [`= ${pluralize(load.messagesPerDot, 'message')}`, `= ${load.messagesPerDot}`];
  const places = wordings.flatMap((content) => {
    const [w, h] = [estimateTextWidth(content, size) + size, size * 1.3];
    const corners = [width - w / 2, w / 2].flatMap((x) => [h / 2, height - h / 2].map((y) => ({ x, y, w, h })));
    return corners.map((box) => ({ content, box }));
  });
  const place = places.find(({ box }) => !coversNodeOrClients(layout, box, fontSize * 0.3));
  if (place === undefined || load.streams.length === 0) return { shapes: [], boxes: [] };
  const { content, box } = place;
  const left = box.x - box.w / 2;
  const dot = showsRates ? [] : drawDots([{ x: left + size * 0.35, y: box.y }], fontSize, scene.colors.ink3, null);
  return { shapes: [...dot, textShape(left + size, box.y + size * 0.35, content, size, scene.colors.ink3)], boxes: [box] };
}

export interface LoadCluster {
  readonly cluster: BoardCluster;
  /** Returns the cluster's shapes with the dots at another time. */
  readonly shapesAt: (streamTime: Micros) => ImageShape[];
}

export function drawLoadCluster(given: BoardScene, load: LoadFrame, area: BoardArea): LoadCluster {
  const { frame, colors: c } = given;
  // A step's highlights are true only at its own event.
  const scene = given.step?.event === frame.event ? given : { ...given, step: null };
  const layout = layOutCluster(area, frame.nodes.length);
  const showsRates = scene.showsRatesOnly === true || scene.isPrinted === true;
  const key = drawKey(scene, load, layout, showsRates);
  const nodeNotes = frame.nodes.flatMap((node) => listLastingNotes(scene, load, node).map((note): [NodeId, NodeNote] => [node.id, note]));
  const texts = placeClusterTexts(scene, layout, [...nodeNotes, ...listGroupNotes(scene)], key.boxes);
  const timers = load.diagnosis.limits.includes('elections') ? [...layout.nodes.values()] : [];
  const below = [
    [...drawPartition(scene, layout), ...drawHighlights(scene, layout)],
    timers.map((node) => circleShape(node, layout.radius * 1.17, limitStyle(c, layout.fontSize))),
    [...drawLinks(scene, layout), ...drawUsedLinks(scene, load, layout), ...drawCuts(scene, layout)],
  ];
  const rates = showsRates ? drawRates(scene, load, layout, [...key.boxes, ...boxesOf([...texts.lines, ...texts.captions])]) : null;
  const above = [
    frame.nodes.map((node) => drawNode(scene, layout, node)),
    drawClients(scene, load, layout),
    [...key.shapes, ...drawClusterTexts(scene, layout, texts)],
  ];
  const shapesAt = (streamTime: Micros): ImageShape[] =>
    [...below, rates ?? drawStreams({ ...scene, streamTime }, load, layout), ...above].map((shapes) => makeGroupShape(0, 0, shapes));
  return {
    cluster: {
      shapes: shapesAt(scene.timeMicros),
      cards: layout.nodes,
      layout,
      tokens: [],
      repairs: listRepairTargets(layout, texts.lines),
    },
    shapesAt,
  };
}
