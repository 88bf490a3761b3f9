// Draws the view `records` in every mode: the cluster, and the records in the place of the log.
import { modeOf } from '../../sim/protocol/protocol-catalog.ts';
import { shownLoadOf, type BoardArea, type BoardScene } from '../board/board-scene.ts';
import { drawBoardCluster } from '../board/draw-cluster.ts';
import { splitBoard, type BoardDrawing } from '../board/draw-board.ts';
import { drawStreamingCluster } from '../load/draw-load-board.ts';
import { splitOneValueBoard } from '../one-value/draw-board.ts';
import { drawOneValueCluster } from '../one-value/draw-nodes.ts';
import { drawBoardRecords } from './draw.ts';

const hasRoles = ({ frame }: BoardScene): boolean => modeOf(frame.config).board === 'roles';

export function drawRecordsBoard(scene: BoardScene, area: BoardArea): BoardDrawing {
  const parts = hasRoles(scene) ? splitOneValueBoard(scene, area) : splitBoard(area, scene.frame.nodes.length);
  const { shapes: clusterShapes, cluster } = drawCluster(scene, parts.cluster);
  const { shapes, records } = drawBoardRecords(scene, parts.log, parts.x, parts.y);
  return { shapes: [...clusterShapes, ...shapes], cluster, records };
}

function drawCluster(scene: BoardScene, area: BoardArea): Pick<BoardDrawing, 'shapes' | 'cluster'> {
  const load = shownLoadOf(scene);
  if (load !== undefined) return drawStreamingCluster(scene, load, area);
  const cluster = hasRoles(scene) ? drawOneValueCluster(scene, area) : drawBoardCluster(scene, area);
  return { shapes: cluster.shapes, cluster };
}
