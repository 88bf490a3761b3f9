// The scene of one side, and an outline around each part of its board that differs from the other side.
import type { BoardPart, ComparisonFrame } from '../../../core/compare/comparison.ts';
import { modeOf } from '../../../core/sim/protocol/protocol-catalog.ts';
import type { BoardHighlight, BoardScene } from '../../../core/view/board/board-scene.ts';
import { boxShape, padBox } from '../../../core/view/board/cluster-layout.ts';
import type { BoardDrawing } from '../../../core/view/board/draw-board.ts';
import { rowTop, slotColumn, type Column } from '../../../core/view/board/log-layout.ts';
import type { ThemeColors } from '../../../core/view/drawing/colors.ts';
import type { CenteredBox, RectShape } from '../../../core/view/drawing/shapes.ts';

/** In multiples of the text size. The line is solid, because on the board a dashed line means not synced, lost or crashed. */
const OUTLINE = { width: 0.15, padding: 0.25, radius: 0.35 } as const;

/** Replaces the step's subject in the log. Otherwise only the side with the step would fade its other slots, and equal slots would differ. */
const NO_HIGHLIGHT: BoardHighlight = { nodes: [], slots: [], clients: [] };

export function buildSideScene({ frames, namedMessages, at }: ComparisonFrame, side: 0 | 1, colors: ThemeColors): BoardScene {
  const frame = frames[side];
  const highlight = modeOf(frame.config).hasLog ? NO_HIGHLIGHT : null;
  // A side without a step of its own has none, because an earlier step's messages and notes would look like a difference.
  return { frame, step: frame.board!.step, highlight, timeMicros: at, namedFlights: namedMessages[side], colors };
}

/** The outline runs in the gaps around the cell. */
function boxInLog(log: NonNullable<BoardDrawing['log']>, { left, width }: Column, row: number): CenteredBox {
  const h = Math.min(log.rowHeight, log.cellHeight + log.cellGap);
  return { x: log.x + left + width / 2, y: log.y + rowTop(log, row) + log.rowHeight / 2, w: width, h };
}

function findCellBox({ log, cluster }: BoardDrawing, { node, slot }: Extract<BoardPart, { kind: 'cell' }>): CenteredBox | undefined {
  if (log === undefined) return cluster?.votes?.find((vote) => vote.node === node)?.box;
  if (!log.slots.includes(slot)) return undefined;
  return boxInLog(log, slotColumn(log, slot), node === null ? log.disks.length : node - 1);
}

/** Returns undefined for a part that the drawing does not have. */
function findBox(drawing: BoardDrawing, part: BoardPart, padding: number): CenteredBox | undefined {
  const { cluster, log } = drawing;
  const pad = (box: CenteredBox | undefined): CenteredBox | undefined => box && padBox(box, padding);
  switch (part.kind) {
    case 'node':
      return pad(cluster?.cards.get(part.node));
    case 'cell':
      return findCellBox(drawing, part);
    case 'promise':
    case 'memory': {
      if (log === undefined || log.columns[part.kind].width === 0) return pad(cluster?.cards.get(part.node));
      const column = log.columns[part.kind];
      // The state's text extends to the edge of the log.
      return boxInLog(log, part.kind === 'memory' ? { ...column, width: column.width + padding } : column, part.node - 1);
    }
    case 'command':
      return cluster?.commands?.find(
        ({ row }) => row.client === part.client && row.since === part.since && row.operation === part.operation,
      )?.box;
    case 'message':
      return pad(cluster?.tokens.find(({ message }) => message.id === part.id)?.box);
  }
}

/** Boxes that are less than `gap` above each other get one outline. */
function mergeColumns(boxes: readonly CenteredBox[], gap: number): CenteredBox[] {
  const merged: CenteredBox[] = [];
  for (const box of boxes.toSorted((a, b) => a.x - b.x || a.y - b.y)) {
    const above = merged.at(-1);
    if (above?.x !== box.x || above.w !== box.w || box.y - above.y - (box.h + above.h) / 2 > gap) merged.push(box);
    else {
      const [top, bottom] = [above.y - above.h / 2, box.y + box.h / 2];
      merged[merged.length - 1] = { ...box, y: (top + bottom) / 2, h: bottom - top };
    }
  }
  return merged;
}

export function outlineDifferences(drawing: BoardDrawing, parts: readonly BoardPart[], fontSize: number, colors: ThemeColors): RectShape[] {
  const padding = fontSize * OUTLINE.padding;
  const boxes = parts.flatMap((part) => findBox(drawing, part, padding) ?? []);
  const style = { stroke: colors.ink, width: fontSize * OUTLINE.width };
  return mergeColumns(boxes, padding).map((box) => boxShape(box, fontSize * OUTLINE.radius, style));
}
