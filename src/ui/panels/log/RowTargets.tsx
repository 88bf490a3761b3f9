// The invisible controls over a drawn log. A row highlights its node, its label leads to the records, and the whole area scrolls.
import { useEffect, useRef, useState, type KeyboardEvent, type PointerEvent, type ReactNode } from 'react';
import { nodeName } from '../../../base/index.ts';
import type { PlacedLog } from '../../../core/view/board/draw-log.ts';
import { countHiddenSlots, rowTop, slotColumn } from '../../../core/view/board/log-layout.ts';
import { usePointedNode } from '../../state/page/pointed-node.ts';
import { showRecordsOnClick } from '../records/show-records.ts';
import { logWindowOf, maxFirstSlot } from './log-navigation.ts';
import { scrollLogBy, useScrolledSlots } from './log-scrolling.ts';
import { useScrollGestures } from './use-scroll-gestures.ts';
import { useTerms } from '../../state/engine/run-mode.ts';
import './row-targets.css';

interface RowTargetsProps {
  readonly layout: PlacedLog;
  /** Whether the log follows its end unless it is scrolled. */
  readonly followsEnd: boolean;
  /** The targets of the cells. Those of a node's row have the attribute `data-row`. */
  readonly children: ReactNode;
}

function pointAtRowOf(target: EventTarget | null): void {
  const node = target instanceof HTMLElement ? Number(target.dataset['row'] ?? 0) : 0;
  usePointedNode.setState({ node: node === 0 ? null : node });
}

export function RowTargets({ layout, followsEnd, children }: RowTargetsProps) {
  const { x, y, width, height, columns, rowHeight, log, slots, headerHeight } = layout;
  const t = useTerms();
  const ref = useRef<HTMLDivElement>(null);
  const window = logWindowOf(layout);
  useScrollGestures(ref, {
    canScroll: (direction) => (direction < 0 ? window.first > window.start : window.first < maxFirstSlot(window)),
    scrollBy: (distance) => scrollLogBy(window, distance, followsEnd),
  });
  useScrolledSlots(window);
  const pointed = usePointedNode((s) => s.node);
  // An element that is removed gets no event when the pointer leaves.
  useEffect(() => () => pointAtRowOf(null), []);
  const [focusedRow, setFocusedRow] = useState(0);
  const page = Math.max(1, slots.length - 1);
  const onKeyDown = (event: KeyboardEvent<HTMLElement>): void => {
    const rows = { ArrowUp: -1, ArrowDown: 1 }[event.key];
    const distance = { ArrowLeft: -1, ArrowRight: 1, PageUp: -page, PageDown: page, Home: -Infinity, End: Infinity }[event.key];
    if (event.metaKey || event.altKey || (rows ?? distance) === undefined) return;
    event.preventDefault();
    if (rows !== undefined) event.currentTarget.parentElement!.querySelectorAll('button')[focusedRow + rows]?.focus();
    if (distance !== undefined) scrollLogBy(window, distance, followsEnd);
  };
  const hidden = countHiddenSlots(layout);
  const pageTarget = (title: string, slot: number, distance: number) => (
    <div
      aria-hidden
      className="log-page-target"
      title={title}
      style={{ ...slotColumn(layout, slot), height: headerHeight }}
      onClick={() => scrollLogBy(window, distance, followsEnd)}
    />
  );
  return (
    <div
      ref={ref}
      className="log-targets"
      style={{ left: x, top: y, width, height }}
      onPointerMove={(event: PointerEvent) => pointAtRowOf(event.target)}
      onPointerLeave={() => pointAtRowOf(null)}
      onFocus={({ target }) => target.matches(':focus-visible') && pointAtRowOf(target)}
      onBlur={() => pointAtRowOf(null)}
    >
      {log.rows.map(({ node }, row) => (
        <div
          key={node}
          aria-hidden
          className="log-row-target"
          data-row={node}
          data-pointed={pointed === node || undefined}
          style={{ top: rowTop(layout, row), height: rowHeight }}
        />
      ))}
      <div role="toolbar" aria-label="Disks" aria-orientation="vertical" data-own-keys>
        {log.rows.map(({ node }, row) => (
          <button
            key={node}
            type="button"
            className="log-disk-target"
            data-watchable
            title={`Show the records of ${nodeName(node)}`}
            aria-label={`Records of ${nodeName(node)}`}
            data-row={node}
            data-disk={node}
            tabIndex={row === Math.min(focusedRow, log.rows.length - 1) ? 0 : -1}
            style={{ top: rowTop(layout, row), width: columns.slots.left, height: rowHeight }}
            onFocus={() => setFocusedRow(row)}
            onKeyDown={onKeyDown}
            onClick={showRecordsOnClick}
          />
        ))}
      </div>
      {children}
      {hidden.earlier > 0 && pageTarget(`Earlier ${t.entry.plural}`, slots[0]!, -page)}
      {hidden.later > 0 && pageTarget(`Later ${t.entry.plural}`, slots.at(-1)!, page)}
    </div>
  );
}
