// The scene of one side, and an outline around each part of its board that differs from the other side.
import type { BoardPart, ComparisonFrame } from '../../../core/compare/comparison.ts';
import type { BoardScene } from '../../../core/view/board/board-scene.ts';
import { boxShape, padBox } from '../../../core/view/board/cluster-layout.ts';
import type { BoardDrawing } from '../../../core/view/board/draw-board.ts';
import { rowTop, slotColumn } from '../../../core/view/board/log-layout.ts';
import type { ThemeColors } from '../../../core/view/drawing/colors.ts';
import type { CenteredBox, RectShape } from '../../../core/view/drawing/shapes.ts';

/** In multiples of the text size. The line is solid, because on the board a dashed line means not synced, lost or crashed. */
const OUTLINE = { width: 0.15, padding: 0.25, radius: 0.35 } as const;

export function buildSideScene({ frames, outlines, at }: ComparisonFrame, side: 0 | 1, colors: ThemeColors): BoardScene {
  const frame = frames[side];
  const namedFlights = outlines[side].flatMap((part) => (part.kind === 'message' ? part.id : []));
  // A side without a step of its own has none, because an earlier step's messages and notes would look like a difference.
  return { frame, step: frame.board!.step, timeMicros: at, namedFlights, colors };
}

function findCellBox({ log, cluster }: BoardDrawing, { node, slot }: Extract<BoardPart, { kind: 'cell' }>): CenteredBox | undefined {
  if (log === undefined) return cluster?.votes?.find((vote) => vote.node === node)?.box;
  if (!log.slots.includes(slot)) return undefined;
  const { left, width } = slotColumn(log, slot);
  const top = rowTop(log, node === null ? log.disks.length : node - 1);
  // The outline runs in the gaps around the cell.
  const h = Math.min(log.rowHeight, log.cellHeight + log.cellGap);
  return { x: log.x + left + width / 2, y: log.y + top + log.rowHeight / 2, w: width, h };
}

/** Returns undefined for a part that the drawing does not have. */
function findBox(drawing: BoardDrawing, part: BoardPart, padding: number): CenteredBox | undefined {
  const { cluster } = drawing;
  const pad = (box: CenteredBox | undefined): CenteredBox | undefined => box && padBox(box, padding);
  switch (part.kind) {
    case 'node':
      return pad(cluster?.cards.get(part.node));
    case 'cell':
      return findCellBox(drawing, part);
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
