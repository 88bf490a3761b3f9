// Draws the cluster and the log. The guided view, lessons, the projector, embeds, slides and video all use this drawing.
import type { BoardView } from '../../history/run-annotations.ts';
import { describeClusterDiagram, describeCuts, describeDiskRecords } from '../describe-cluster.ts';
import type { ImageShape } from '../drawing/shapes.ts';
import { summarizeCluster, type BoardArea, type BoardScene } from './board-scene.ts';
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

/** Draws both parts, unless `view` names one of them. `drawBoardView` also draws the diagram and the chart. */
export function drawBoard(scene: BoardScene, view: BoardView, area: BoardArea): BoardDrawing {
  const { width, height, text } = area;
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
export function describeBoard(scene: Pick<BoardScene, 'frame' | 'step' | 'hidesAnswers' | 'canAsk'>, view: BoardView): string[] {
  const { frame, step, hidesAnswers = false } = scene;
  const cluster = hidesAnswers
    ? [
        ...summarizeCluster({ frame, step }),
        ...frame.nodes.map((node) => describeDiskRecords(node, step?.takeover?.leader === node.id).join(' ')),
        ...describeCuts(frame),
      ]
    : [...describeClusterDiagram(frame), ...describeTimeout(scene), ...describeQuorumOverlap(scene)];
  return [...(view === 'log' ? [] : cluster), ...(view === 'cluster' ? [] : describeBoardLog(scene))];
}
