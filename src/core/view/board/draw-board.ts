// Draws the board in one of its views. The guided view, lessons, the projector, embeds, slides and video all use this drawing.
import { protocolUiTextsOf } from '../../sim/protocol-catalog.ts';
import type { BoardView } from '../../history/run-annotations.ts';
import { describeClusterDiagram, describeCuts, describeDiskRecords } from '../describe-cluster.ts';
import type { ThemeColors } from '../drawing/colors.ts';
import { makeGroupShape, type ImageShape } from '../drawing/shapes.ts';
import { NO_HIGHLIGHT, NO_SELECTION } from '../space-time/causes.ts';
import { describeDiagramRange } from '../space-time/describe-diagram.ts';
import { drawSpaceTimeDiagram } from '../space-time/draw.ts';
import { placeDiagramLabels } from '../space-time/labels.ts';
import { layoutDiagram } from '../space-time/layout.ts';
import type { SpaceTimeData } from '../space-time/model.ts';
import type { DiagramScene } from '../space-time/scene.ts';
import { summarizeCluster, type BoardArea, type BoardScene } from './board-scene.ts';
import { describeBoardChart, drawBoardChart } from './draw-chart.ts';
import { drawBoardCluster, type BoardCluster } from './draw-cluster.ts';
import { describeQuorumOverlap } from './draw-groups.ts';
import { drawBoardLog, type PlacedLog } from './draw-log.ts';
import { describeTimeout } from './draw-node.ts';
import { describeBoardLog } from './describe-disks.ts';

export interface BoardDrawing {
  readonly shapes: readonly ImageShape[];
  /** Null if the view has no cluster. The cluster starts at the board's top left corner. */
  readonly cluster: BoardCluster | null;
  readonly log?: PlacedLog;
}

/** The cluster's share of the width, or of the height on a narrow board. */
const CLUSTER_SHARE = { beside: 0.44, above: 0.5, aboveManyRows: 0.46 } as const;

/** A run of a frozen engine has no data for a diagram or chart, and shows the cluster and the log instead. */
export function drawBoard(scene: BoardScene, view: BoardView, area: BoardArea): BoardDrawing {
  const { width, height, text } = area;
  const { spaceTime, trend } = scene.frame.board ?? {};
  if (view === 'chart' && trend !== undefined) return { shapes: drawBoardChart(scene, trend, area), cluster: null };
  if (view === 'space-time' && spaceTime !== undefined) return { shapes: [drawDiagram(spaceTime, area, scene.colors)], cluster: null };
  if (view === 'log') return { ...drawBoardLog(scene, area), cluster: null };
  if (view === 'cluster') {
    const cluster = drawBoardCluster(scene, area, true);
    return { shapes: cluster.shapes, cluster };
  }
  if (width < height * 1.55) {
    const split = height * (scene.frame.nodes.length > 5 ? CLUSTER_SHARE.aboveManyRows : CLUSTER_SHARE.above);
    const cluster = drawBoardCluster(scene, { ...area, height: split - text * 0.3 });
    const log = drawBoardLog(scene, { ...area, height: height - split - text * 0.2 }, 0, split + text * 0.2);
    return { shapes: [...cluster.shapes, ...log.shapes], cluster, log: log.log };
  }
  const split = width * CLUSTER_SHARE.beside;
  const cluster = drawBoardCluster(scene, { ...area, width: split - text * 0.7 });
  const log = drawBoardLog(scene, { ...area, width: width - split - text }, split + text);
  return { shapes: [...cluster.shapes, ...log.shapes], cluster, log: log.log };
}

/** Describes the board in sentences, for screen readers and as the alt text of images. */
export function describeBoard(scene: Pick<BoardScene, 'frame' | 'step' | 'hidesAnswers'>, view: BoardView): string[] {
  const { frame, step, hidesAnswers = false } = scene;
  const t = protocolUiTextsOf(frame.config);
  const { spaceTime, trend } = frame.board ?? {};
  if (view === 'chart' && trend !== undefined) return describeBoardChart(trend);
  if (view === 'space-time' && spaceTime !== undefined) {
    const { summary, happenings } = describeDiagramRange(spaceTime, spaceTime.from, spaceTime.to, false, t);
    return [summary, ...happenings];
  }
  const cluster = hidesAnswers
    ? [
        ...summarizeCluster({ frame, step }),
        ...frame.nodes.map((node) => describeDiskRecords(node, step?.takeover?.leader === node.id).join(' ')),
        ...describeCuts(frame),
      ]
    : [...describeClusterDiagram(frame), ...describeTimeout(scene), ...describeQuorumOverlap(scene)];
  return [...(view === 'log' ? [] : cluster), ...(view === 'cluster' ? [] : describeBoardLog(scene))];
}

/** Draws the whole range of `data`, with the playhead at its end. The diagram shrinks if its lanes need more than `height`. */
function drawDiagram(data: SpaceTimeData, { width, height, text }: BoardArea, colors: ThemeColors): ImageShape {
  const layout = layoutDiagram(data, { width, height, unit: text, unfolded: false });
  const duration = data.to - data.from;
  // The margin keeps the icons of a run's first events whole.
  const margin = data.from === 0 ? text * 0.8 : 0;
  const scale = ((width - layout.gutter - margin) / (duration + Math.max(100, duration * 0.06))) * 1000;
  const start = (data.from / 1000) * scale - margin;
  const limits = { left: start, playhead: (data.to / 1000) * scale, right: start + width - layout.gutter };
  const scene: DiagramScene = {
    data,
    layout,
    view: { scale, x: -start },
    highlight: NO_HIGHLIGHT,
    selection: NO_SELECTION,
    labels: placeDiagramLabels(data, layout, scale, new Set(), limits),
    colors,
    now: data.to,
    scrolled: 0,
    heartbeats: data.heartbeats,
    isImage: true,
  };
  return makeGroupShape(0, 0, drawSpaceTimeDiagram(scene), { scale: Math.min(1, height / layout.height) });
}
