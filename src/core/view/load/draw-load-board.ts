// Draws the zoomed-out board: the cluster with streams of messages, the queues, and two charts.
import { currentNotation } from '../../../base/index.ts';
import type { BoardArea, BoardScene } from '../board/board-scene.ts';
import { splitBoard, type BoardDrawing } from '../board/draw-board.ts';
import type { ThemeColors } from '../drawing/colors.ts';
import { makeGroupShape, type ImageShape } from '../drawing/shapes.ts';
import { drawLoadCharts } from './draw-load-charts.ts';
import { drawLoadCluster, type LoadCluster } from './draw-load-cluster.ts';
import { countLeaderRows, drawQueues, placeDiskRow } from './draw-queues.ts';
import type { LoadFrame } from './load-frame.ts';
import { layOutQueues } from './queue-layout.ts';
import { memoizeLast } from './memoize-last.ts';

const rememberCharts = memoizeLast<readonly ImageShape[]>();
const rememberQueues = memoizeLast<readonly ImageShape[]>();
const rememberCluster = memoizeLast<LoadCluster>();

/** The charts change only once per bin, although each frame brings a new copy of their data. */
function drawChartsOnce({ from, to, points, recent, marks }: LoadFrame, area: BoardArea, colors: ThemeColors): readonly ImageShape[] {
  const history = { from, to, points, recent, marks };
  return rememberCharts([JSON.stringify([history, area, colors, currentNotation()])], () => drawLoadCharts(history, area, colors));
}

/** Lists everything that a drawing depends on, except the time of the streams. */
const listInputs = ({ frame, step, colors, streamTime: _, ...options }: BoardScene, load: LoadFrame, size: object): unknown[] => [
  frame,
  load,
  step,
  colors,
  currentNotation(),
  JSON.stringify([size, options]),
];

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
  const { chartsTop, fontSize, minFontSize, diskWidth: w, rowHeight: h } = layout;
  const charts = drawChartsOnce(load, { width: area.width, height: area.height - chartsTop, fontSize, minFontSize }, scene.colors);
  const queues = rememberQueues(listInputs(scene, load, layout), () => drawQueues(scene, load, layout));
  return {
    shapes: [makeGroupShape(x, y, queues), makeGroupShape(x, y + chartsTop, charts)],
    disks: nodes.map(({ id }, i) => {
      const corner = placeDiskRow(layout, i);
      return { node: id, box: { x: x + corner.x + w / 2, y: y + corner.y + h / 2, w, h } };
    }),
  };
}

/** Draws the cluster with its streams at the scene's time. */
export function drawStreamingCluster(scene: BoardScene, load: LoadFrame, area: BoardArea): Pick<BoardDrawing, 'shapes' | 'cluster'> {
  const { cluster, shapesAt } = rememberCluster(listInputs(scene, load, area), () => drawLoadCluster(scene, load, area));
  return { shapes: shapesAt(scene.streamTime ?? scene.timeMicros), cluster };
}

export function drawLoadBoard(scene: BoardScene, load: LoadFrame, area: BoardArea): BoardDrawing {
  const parts = splitBoard(area, scene.frame.nodes.length);
  const streams = drawStreamingCluster(scene, load, parts.cluster);
  const top = area.controls?.switchHeight ?? 0;
  const { shapes, disks } = drawLoadPanel(scene, load, { ...parts.log, height: parts.log.height - top }, parts.x, parts.y + top);
  return { shapes: [...streams.shapes, ...shapes], cluster: streams.cluster, disks, switchCorner: { x: parts.x, y: parts.y } };
}
