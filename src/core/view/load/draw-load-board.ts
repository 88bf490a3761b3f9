// Draws the zoomed-out board: the cluster with streams of messages, the queues, and two charts.
import { currentNotation } from '../../../base/index.ts';
import type { BoardArea, BoardScene } from '../board/board-scene.ts';
import { splitBoard, type BoardDrawing } from '../board/draw-board.ts';
import type { ThemeColors } from '../drawing/colors.ts';
import { makeGroupShape, type ImageShape } from '../drawing/shapes.ts';
import { drawLoadCharts } from './draw-load-charts.ts';
import { drawLoadCluster } from './draw-load-cluster.ts';
import { countLeaderRows, drawQueues, placeDiskRow } from './draw-queues.ts';
import type { LoadFrame } from './load-frame.ts';
import { layOutQueues, type QueueLayout } from './queue-layout.ts';

/** The charts change once per bin, but are drawn on every animation frame. The page does not render the same array again. */
let lastCharts: { readonly key: string; readonly shapes: readonly ImageShape[] } | null = null;

function drawChartsOnce({ from, to, points, recent, marks }: LoadFrame, area: BoardArea, colors: ThemeColors): readonly ImageShape[] {
  const history = { from, to, points, recent, marks };
  const key = JSON.stringify([history, area, colors, currentNotation()]);
  if (lastCharts?.key !== key) lastCharts = { key, shapes: drawLoadCharts(history, area, colors) };
  return lastCharts.shapes;
}

/** One frame can be drawn many times while only its dots move. */
let lastQueues: { readonly inputs: readonly unknown[]; readonly shapes: readonly ImageShape[] } | null = null;

function drawQueuesOnce(scene: BoardScene, load: LoadFrame, layout: QueueLayout): readonly ImageShape[] {
  const { frame, step, colors, highlight, hidden } = scene;
  const inputs = [frame, load, step, colors, currentNotation(), JSON.stringify([layout, highlight, hidden])];
  if (lastQueues?.inputs.every((input, i) => input === inputs[i]) !== true)
    lastQueues = { inputs, shapes: drawQueues(scene, load, layout) };
  return lastQueues.shapes;
}

/** Draws the queues and the charts in an area whose top left corner is at `x` and `y`. */
export function drawLoadPanel(
  scene: BoardScene,
  load: LoadFrame,
  area: BoardArea,
  x = 0,
  y = 0,
): Required<Pick<BoardDrawing, 'shapes' | 'disks'>> {
  const { nodes } = scene.frame;
  const layout = layOutQueues(area, nodes.length, countLeaderRows(load));
  const { chartsTop, text, minText, diskWidth: w, rowHeight: h } = layout;
  const charts = drawChartsOnce(load, { width: area.width, height: area.height - chartsTop, text, minText }, scene.colors);
  return {
    shapes: [makeGroupShape(x, y, drawQueuesOnce(scene, load, layout)), makeGroupShape(x, y + chartsTop, charts)],
    disks: nodes.map(({ id }, i) => {
      const corner = placeDiskRow(layout, i);
      return { node: id, box: { x: x + corner.x + w / 2, y: y + corner.y + h / 2, w, h } };
    }),
  };
}

export function drawLoadBoard(scene: BoardScene, load: LoadFrame, area: BoardArea): BoardDrawing {
  const parts = splitBoard(area, scene.frame.nodes.length);
  const cluster = drawLoadCluster(scene, load, parts.cluster);
  const { shapes, disks } = drawLoadPanel(scene, load, parts.log, parts.x, parts.y);
  return { shapes: [...cluster.shapes, ...shapes], cluster, disks };
}
