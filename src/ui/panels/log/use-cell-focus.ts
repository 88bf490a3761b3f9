// The cells of the log are one tab stop. The arrow keys move between them, and scroll the log at its edges.
import { useLayoutEffect, useState, type CSSProperties, type KeyboardEvent, type RefObject } from 'react';
import { rowTop, slotColumn, type LogLayout } from '../../../core/view/board/log-layout.ts';
import { firstSlotToReveal, moveCellFocus, type CellPosition, type LogWindow } from './log-navigation.ts';
import { scrollLogTo } from './log-scrolling.ts';

export const cellBounds = (layout: LogLayout, { row, slot }: CellPosition): CSSProperties => ({
  ...slotColumn(layout, slot),
  top: rowTop(layout, row),
  height: layout.rowHeight,
});

interface CellFocus {
  /** The visible cell that is the tab stop. */
  readonly position: CellPosition;
  readonly moveTo: (position: CellPosition) => void;
  readonly onKeyDown: (event: KeyboardEvent) => void;
}

/** Key the cells by column, not by slot, so that scrolling never removes the focused element. */
export function useCellFocus(container: RefObject<HTMLElement | null>, window: LogWindow, rowCount: number): CellFocus {
  const [target, moveTo] = useState<CellPosition>({ row: 0, slot: 1 });
  const row = Math.min(target.row, rowCount - 1);
  const slot = Math.max(window.first, Math.min(target.slot, window.first + window.count - 1));
  useLayoutEffect(() => {
    const root = container.current;
    if (root?.contains(document.activeElement)) root.querySelector<HTMLElement>('[tabindex="0"]')?.focus();
  }, [container, row, slot, window.first]);
  const onKeyDown = (event: KeyboardEvent): void => {
    const next = event.metaKey || event.altKey ? null : moveCellFocus({ row, slot }, event, window, rowCount);
    if (next === null) return;
    event.preventDefault();
    const first = firstSlotToReveal(window, next.slot);
    if (first !== window.first) scrollLogTo(first);
    moveTo(next);
  };
  return { position: { row, slot }, moveTo, onKeyDown };
}
