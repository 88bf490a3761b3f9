// Draws the board in any view. It adds the diagram, the zoomed-out board and Paxos for one value to `draw-board.ts`, and loads on demand.
import type { BoardView } from '../../history/run-annotations.ts';
import { modeOf, termsOf } from '../../sim/protocol-catalog.ts';
import type { ThemeColors } from '../drawing/colors.ts';
import { NO_HIGHLIGHT, NO_SELECTION } from '../space-time/causes.ts';
import { describeDiagramRange } from '../space-time/describe-diagram.ts';
import { drawSpaceTimeDiagram } from '../space-time/draw.ts';
import { placeDiagramLabels } from '../space-time/labels.ts';
import { layoutDiagram } from '../space-time/layout.ts';
import type { SpaceTimeData } from '../space-time/model.ts';
import type { DiagramScene } from '../space-time/scene.ts';
import { describeLoadBoard } from '../load/describe-load.ts';
import { drawLoadBoard } from '../load/draw-load-board.ts';
import { makeGroupShape, type ImageShape } from '../drawing/shapes.ts';
import { shownLoadOf, type BoardArea, type BoardScene } from './board-scene.ts';
import { describeBoard, drawBoard, type BoardDrawing } from './draw-board.ts';
import { describeOneValueBoard, drawOneValueBoard } from '../one-value/draw-board.ts';

/** A run of a frozen engine has no data for a diagram or of its load, and shows the cluster and the log instead. */
export function drawBoardView(scene: BoardScene, view: BoardView, area: BoardArea): BoardDrawing {
  if (modeOf(scene.frame.config).board === 'roles') return drawOneValueBoard(scene, view, area);
  const [spaceTime, load] = [scene.frame.board?.spaceTime, shownLoadOf(scene)];
  if (load !== undefined) return drawLoadBoard(scene, load, area);
  if (view === 'space-time' && spaceTime !== undefined) return { shapes: [drawDiagram(spaceTime, area, scene.colors)], cluster: null };
  return drawBoard(scene, view, area);
}

export function describeBoardView(scene: BoardScene, view: BoardView): string[] {
  const { frame } = scene;
  if (modeOf(frame.config).board === 'roles') return describeOneValueBoard(scene, view);
  const t = termsOf(frame.config);
  const [spaceTime, load] = [frame.board?.spaceTime, shownLoadOf(scene)];
  if (load !== undefined) return describeLoadBoard(scene, load);
  if (view === 'space-time' && spaceTime !== undefined) {
    const { summary, happenings } = describeDiagramRange(spaceTime, spaceTime.from, spaceTime.to, false, t);
    return [summary, ...happenings];
  }
  return describeBoard(scene, view);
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
