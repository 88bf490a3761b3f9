// Draws and describes the board of Paxos for one value. The view `log` is the acceptors' table, and there is no chart.
import { phrase } from '../../../base/index.ts';
import type { BoardView } from '../../history/run-annotations.ts';
import type { BoardArea, BoardScene } from '../board/board-scene.ts';
import { hides } from '../board/conclusions.ts';
import { splitBoard, type BoardDrawing } from '../board/draw-board.ts';
import { describeCuts, describeInFlightMessage, summarizeNode } from '../describe-cluster.ts';
import { makeGroupShape } from '../drawing/shapes.ts';
import type { NodeViewModel } from '../frame.ts';
import { describeOneValueMemory } from './describe-state.ts';
import { drawOneValueCluster } from './draw-nodes.ts';
import { describeShownChoice, drawTable, shownVoteOf } from './draw-table.ts';
import { layOutTableAlone } from './layout.ts';
import { drawLatestRows } from '../row-diagram/draw.ts';
import { describeLatestRows } from '../row-diagram/rows.ts';

/** The cluster's share of the width, or of the height on a narrow board. */
const CLUSTER_SHARE = { beside: 0.64, above: 0.6 } as const;
/** The room that the cluster and the diagram need together, in multiples of the text size. */
const MIN_WIDTH_BESIDE = { fewNodes: 56, manyNodes: 72 } as const;
const GAP_BESIDE = 2;
const MANY_NODES = 8;
const MIN_HEIGHT_ABOVE = { small: 25, large: 46 } as const;

/** Returns the cluster's part of the area, or null if it needs all of it. */
function findClusterArea({ frame: { config, nodes } }: BoardScene, area: BoardArea): BoardArea | null {
  const { width, height, fontSize, minFontSize = fontSize } = area;
  if (width >= minFontSize * MIN_WIDTH_BESIDE[nodes.length < MANY_NODES ? 'fewNodes' : 'manyNodes'] && width > height * 1.2)
    return { ...area, width: width * CLUSTER_SHARE.beside };
  const isSmall = config.proposers > 0 && nodes.length - config.nodes <= 2 && config.nodes <= 3 && !config.byHand;
  return height >= fontSize * MIN_HEIGHT_ABOVE[isSmall ? 'small' : 'large'] ? { ...area, height: height * CLUSTER_SHARE.above } : null;
}

/** Divides the board for the records. The cluster keeps the width that it has beside the diagram. */
export function splitOneValueBoard(scene: BoardScene, area: BoardArea): ReturnType<typeof splitBoard> {
  const cluster = findClusterArea(scene, area);
  if (cluster === null || cluster.width === area.width) return splitBoard(area, scene.frame.nodes.length);
  const x = cluster.width + area.fontSize * GAP_BESIDE;
  return { cluster, log: { ...area, width: area.width - x }, x, y: 0 };
}

export function drawOneValueBoard(scene: BoardScene, view: BoardView, area: BoardArea): BoardDrawing {
  if (view === 'log') return { shapes: drawTable(scene, layOutTableAlone(area, scene.frame)), cluster: null };
  const part = view === 'cluster' || scene.frame.board?.history === undefined ? null : findClusterArea(scene, area);
  const switchHeight = view === 'cluster' ? 0 : (area.controls?.switchHeight ?? 0);
  if (part === null) {
    const height = area.height - switchHeight;
    const cluster = drawOneValueCluster(scene, { ...area, height });
    return { shapes: cluster.shapes, cluster, ...(switchHeight > 0 && { switchCorner: { x: 0, y: height } }) };
  }
  const cluster = drawOneValueCluster(scene, part);
  const [x, y] = part.width < area.width ? [part.width + area.fontSize * GAP_BESIDE, 0] : [0, part.height + area.fontSize * 0.3];
  const diagram = drawLatestRows(scene, { ...area, width: area.width - x, height: area.height - y - switchHeight });
  return { shapes: [...cluster.shapes, makeGroupShape(x, y + switchHeight, diagram)], cluster, switchCorner: { x, y } };
}

function describeNode(scene: BoardScene, node: NodeViewModel): string {
  const { text, ballot } = shownVoteOf(scene, node);
  const vote =
    ballot === null ? `It has not ${phrase('voted')}.` : `It has ${phrase('voted for')} ${text} ${phrase('in ballot')} ${ballot.text}.`;
  const isAcceptor = node.oneValue!.role === 'acceptor';
  return [
    summarizeNode(node),
    ...(isAcceptor && node.status === 'crashed' ? [`It has promised ${node.promised?.text ?? 'nothing'}.`] : []),
    ...(isAcceptor ? [vote] : []),
    ...(node.disk.sync === null ? [] : ['An fsync is running.']),
    ...describeOneValueMemory(node, node.oneValue!),
  ].join(' ');
}

export function describeOneValueBoard(scene: BoardScene, view: BoardView): string[] {
  const { frame } = scene;
  const diagram = describeLatestRows(scene);
  const state = [`${describeShownChoice(scene)}.`, ...frame.nodes.map((node) => describeNode(scene, node))];
  if (view === 'log') return state;
  const flights = frame.flights.filter(({ sentBy }) => sentBy !== frame.event - 1 || !hides(scene, 'decisions'));
  const traffic = `In flight: ${flights.map(describeInFlightMessage).join('; ') || 'nothing'}.`;
  return [...state, ...describeCuts(frame), traffic, ...(view === 'cluster' || frame.board?.history === undefined ? [] : [diagram])];
}
