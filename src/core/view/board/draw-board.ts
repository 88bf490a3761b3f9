// Draws the cluster and the log. The guided view, lessons, the projector, embeds, slides and video all use this drawing.
import type { NodeId } from '../../../base/units.ts';
import type { BoardView } from '../../history/run-annotations.ts';
import { describeClusterDiagram, describeCuts, describeDiskRecords } from '../describe-cluster.ts';
import type { CenteredBox, ImageShape, Point } from '../drawing/shapes.ts';
import type { PlacedRecords } from '../records/layout.ts';
import { summarizeCluster, type BoardArea, type BoardScene } from './board-scene.ts';
import { drawBoardCluster, type BoardCluster } from './draw-cluster.ts';
import { describeQuorumOverlap } from './draw-groups.ts';
import { drawBoardLog, type PlacedLog } from './draw-log.ts';
import { describeTimeout } from './draw-node.ts';
import { listShownHarms } from './shown-harms.ts';
import { describeBoardLog } from './describe-disks.ts';

export interface BoardDrawing {
  readonly shapes: readonly ImageShape[];
  /** Null if the view has no cluster. The cluster starts at the board's top left corner. */
  readonly cluster: BoardCluster | null;
  readonly log?: PlacedLog;
  readonly records?: PlacedRecords;
  /** Where the page's switch goes on a board that has neither a log nor records. */
  readonly switchCorner?: Point;
  /** The rows of the disks on the zoomed-out board, which has no log. */
  readonly disks?: readonly { readonly node: NodeId; readonly box: CenteredBox }[];
}

/** The cluster's share of the width, or of the height on a narrow board. */
const CLUSTER_SHARE = { beside: 0.472, above: 0.5, aboveManyRows: 0.46 } as const;
/** The page draws the edges of two cards between the cluster and the log beside it. In multiples of the font size. */
const GAP_BESIDE = 2.2;

/** Returns the areas of the cluster and of the log, with the log's top left corner. */
export function splitBoard(area: BoardArea, nodeCount: number): Readonly<Record<'cluster' | 'log', BoardArea>> & Point {
  const { width, height, fontSize } = area;
  if (area.isStacked === true || width < height * 1.55) {
    const split = height * (nodeCount > 5 ? CLUSTER_SHARE.aboveManyRows : CLUSTER_SHARE.above);
    const y = split + fontSize * 0.2;
    return { cluster: { ...area, height: split - fontSize * 0.3 }, log: { ...area, height: height - split - fontSize * 0.2 }, x: 0, y };
  }
  const clusterWidth = width * CLUSTER_SHARE.beside;
  const x = clusterWidth + fontSize * GAP_BESIDE;
  return { cluster: { ...area, width: clusterWidth }, log: { ...area, width: width - x }, x, y: 0 };
}

/** Draws both parts, unless `view` names one of them. `drawBoardView` also draws the diagram and the zoomed-out board. */
export function drawBoard(scene: BoardScene, view: BoardView, area: BoardArea): BoardDrawing {
  if (view === 'log') return { ...drawBoardLog(scene, area), cluster: null };
  if (view === 'cluster') {
    const cluster = drawBoardCluster(scene, area, true);
    return { shapes: cluster.shapes, cluster };
  }
  const parts = splitBoard(area, scene.frame.nodes.length);
  const cluster = drawBoardCluster(scene, parts.cluster);
  const log = drawBoardLog(scene, parts.log, parts.x, parts.y);
  return { shapes: [...cluster.shapes, ...log.shapes], cluster, log: log.log };
}

/** Describes the board in sentences, for screen readers and as the alt text of images. */
export function describeBoard(
  scene: Pick<BoardScene, 'frame' | 'step' | 'hidesAnswers' | 'newLeader' | 'canAsk'>,
  view: BoardView,
): string[] {
  const { frame, step, hidesAnswers = false } = scene;
  const cluster = hidesAnswers
    ? [
        ...summarizeCluster({ frame, step }),
        ...frame.nodes.map((node) => describeDiskRecords(node, (scene.newLeader ?? step?.takeover?.leader) === node.id).join(' ')),
        ...describeCuts(frame),
      ]
    : [...describeClusterDiagram(frame), ...describeTimeout(scene), ...describeQuorumOverlap(scene)];
  const harms = listShownHarms(scene).map(({ wordings }) => wordings[0]);
  return [...harms, ...(view === 'log' ? [] : cluster), ...(view === 'cluster' ? [] : describeBoardLog(scene))];
}
