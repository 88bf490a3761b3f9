// Grid of slots by nodes, with delegated event handlers and memoized cells. Arrow keys move a roving tab stop and scroll the visible slots
// at the edges.
import { useRef, useEffect, useEffectEvent, useState, memo, type KeyboardEvent } from 'react';
import { shallow } from 'zustand/shallow';
import { setHoveredCommand, selectItem } from '../../state/actions.ts';
import { useUiState } from '../../state/ui-state.ts';
import type { LogCellViewModel, Frame } from '../../../core/view/frame.ts';
import { protocolUiTextsOf } from '../../../core/sim/protocol-catalog.ts';
import { firstSlotToReveal, moveGridFocus, nodeOfLogRow, visibleSlotRange, nearestVisibleCell, type LogGridPosition } from './columns.ts';
import { CheckpointLabel, LogGridBackground, SlotNumberRow, GroundTruthLabel } from './GridParts.tsx';
import { useRunState } from '../../state/run-state.ts';
import type { GridSize } from './use-grid-size.ts';
import { scrollLogTo } from './use-log-scroll.ts';
import { notate, type Slot } from '../../../base/index.ts';
import { describeGroundTruthCell, describeLogCell, logCellLabel, logRowRoleLabel } from '../../../core/view/describe-log.ts';
import type { ProtocolUiStrings } from '../../../core/sim/protocol-texts.ts';

// A memoized cell of the log grid. The grid handles clicks and keys by event delegation.
interface LogCellProps {
  readonly cell: LogCellViewModel;
  readonly slot: Slot;
  readonly row: number;
  /** Node ID of the row, or null for the ground-truth row. */
  readonly node: number | null;
  /** Whether the cell holds the hovered command. */
  readonly highlighted: boolean;
  readonly selected: boolean;
  readonly isTabStop: boolean;
  readonly texts: ProtocolUiStrings;
}

/** Cell text with more characters than this is set more tightly. */
const MAX_FULL_SIZE_CHARS = 4;

const LogCell = memo(function LogCell(props: LogCellProps) {
  const { cell, slot, row, node, highlighted, selected, isTabStop, texts: t } = props;
  const text = logCellLabel(cell);
  return (
    <div
      role="gridcell"
      aria-colindex={slot + 1}
      className="log-cell"
      translate="no"
      data-state={cell.state}
      data-node={cell.ballot?.node}
      data-long={text.length > MAX_FULL_SIZE_CHARS || undefined}
      data-highlighted={highlighted || undefined}
      data-slot={slot}
      data-row={row}
      aria-selected={selected}
      aria-label={node === null ? describeGroundTruthCell(cell, slot, t) : describeLogCell(cell, slot, node, t)}
      tabIndex={isTabStop ? 0 : -1}
    >
      <span className="log-entry" data-ballot={cell.ballot ? notate(cell.ballot.text) : undefined}>
        {text}
      </span>
    </div>
  );
}, arePropsEqual);

function arePropsEqual({ cell: a, ...restA }: LogCellProps, { cell: b, ...restB }: LogCellProps): boolean {
  return areCellsEqual(a, b) && shallow(restA, restB);
}

/** Compares cells by value, because every view update from the worker contains new objects. */
export function areCellsEqual(a: LogCellViewModel, b: LogCellViewModel): boolean {
  return a.state === b.state && a.text === b.text && a.noop === b.noop && a.command === b.command && a.ballot?.text === b.ballot?.text;
}

interface GridFocus {
  readonly place: LogGridPosition;
  moveTo(next: LogGridPosition): void;
  handleFocus(cell: Element): void;
  handleBlur(): void;
}

/**
 * Roving tab stop of the log grid, keyed by slot and row so that it stays with its slot during scrolling. If the slot scrolls out of view,
 * focus moves to the nearest visible cell. Never takes focus back after the user has left the grid.
 */
function useGridFocus(grid: { readonly current: HTMLElement | null }, rows: number, first: number, columns: number): GridFocus {
  const [target, setTarget] = useState<LogGridPosition>({ row: 1, slot: 1 });
  const [reading, setReading] = useState(false);
  const movePending = useRef(false);
  const hasFocus = useRef(false);
  const place = nearestVisibleCell(target, rows, first, columns);
  usePauseFollowing(reading, first);
  useEffect(() => {
    const root = grid.current;
    if (root === null || !hasFocus.current) return;
    // Refocus only if the focused cell was removed or a focus move is pending.
    if (!movePending.current && document.activeElement !== document.body) return;
    const cell = root.querySelector<HTMLElement>(`[data-row="${place.row}"][data-slot="${place.slot}"]`);
    if (cell !== document.activeElement) cell?.focus({ preventScroll: true });
    // The focus move stays pending until the target slot has scrolled into view.
    if (place.slot === target.slot) movePending.current = false;
  });
  return {
    place,
    moveTo(next: LogGridPosition): void {
      hasFocus.current = true;
      movePending.current = true;
      setTarget(next);
    },
    handleFocus(cell: Element): void {
      hasFocus.current = true;
      if (cell.matches(':focus-visible')) setReading(true);
    },
    handleBlur(): void {
      hasFocus.current = false;
      movePending.current = false;
      setReading(false);
    },
  };
}

/** Stops the grid from following the end of the log during playback while the user navigates it by keyboard. */
function usePauseFollowing(reading: boolean, first: number): void {
  const holds = useRunState((s) => s.playing) && reading;
  const currentFirst = useEffectEvent(() => first);
  useEffect(() => {
    if (!holds || useUiState.getState().logFirst !== null) return undefined;
    const held = currentFirst();
    scrollLogTo(held);
    return () => {
      if (useUiState.getState().logFirst === held) scrollLogTo(null);
    };
  }, [holds]);
}

interface SlotGridProps {
  readonly frame: Frame;
  readonly size: GridSize;
  /** Reports the hovered or focused cell, which the footer describes. */
  readonly onActiveCellChange: (place: LogGridPosition | null) => void;
}

/** Rows are spaced more tightly above this node count. */
const MANY_NODES = 6;

export function SlotGrid({ frame, size, onActiveCellChange: onPlace }: SlotGridProps) {
  const selection = useUiState((c) => c.selection);
  const hoveredCommand = useUiState((c) => c.hoverCommand);
  const follows = useUiState((c) => c.logFirst === null);
  const { log, nodes } = frame;
  const part = visibleSlotRange(log.count, size.columns, follows);
  const first = log.first + part.offset;
  const slots = Array.from({ length: part.count }, (_, i) => first + i);
  const grid = useRef<HTMLDivElement>(null);
  const focus = useGridFocus(grid, nodes.length + 2, first, part.count);
  const selectedSlot = selection?.kind === 'slot' ? selection.slot : null;
  const selectedNode = selection?.kind === 'slot' ? selection.node : null;
  const rowOf = (cells: readonly LogCellViewModel[], row: number, node: number | null) =>
    slots.map((slot, i) => (
      <LogCell
        key={slot}
        texts={protocolUiTextsOf(frame.config)}
        cell={cells[i + part.offset]!}
        slot={slot}
        row={row}
        node={node}
        highlighted={hoveredCommand !== '' && cells[i + part.offset]!.command === hoveredCommand}
        selected={selectedSlot === slot && selectedNode === node}
        isTabStop={focus.place.row === row && focus.place.slot === slot}
      />
    ));
  const nodeIds = nodes.map((n) => n.id);
  const selectCell = ({ row, slot }: LogGridPosition): void => selectItem({ kind: 'slot', slot, node: nodeOfLogRow(row, nodeIds) });
  const onKeyDown = (e: KeyboardEvent): void => {
    if (e.metaKey || e.altKey) return;
    if (!e.ctrlKey && (e.key === 'Enter' || e.key === ' ')) selectCell(focus.place);
    else {
      const shown = { rows: nodes.length + 2, first, columns: part.count, last: log.last };
      const next = moveGridFocus(focus.place, e.key, shown, e.ctrlKey);
      if (next === null) return;
      const from = firstSlotToReveal(next.slot, first, part.count);
      const step = Math.abs(next.slot - focus.place.slot) === 1 ? Math.sign(from - first) : from - first;
      if (from !== first) scrollLogTo(Math.max(1, first + step));
      focus.moveTo(next);
    }
    e.preventDefault();
  };
  return (
    <div
      ref={grid}
      role="grid"
      aria-label={`Log: ${protocolUiTextsOf(frame.config).entries} by nodes`}
      aria-colcount={Math.max(log.last, first + part.count - 1) + 1}
      aria-rowcount={nodes.length + 2}
      className="log-grid"
      data-many={nodes.length > MANY_NODES || undefined}
      style={{ '--log-label': `${size.label}px`, '--log-columns': part.count, '--log-rows': nodes.length + 2 }}
      onClick={(e) => {
        const at = gridPositionOf(e.target);
        if (at === null) return;
        selectCell(at);
        focus.moveTo(at);
      }}
      onKeyDown={onKeyDown}
      onFocus={(e) => {
        onPlace(gridPositionOf(e.target));
        focus.handleFocus(e.target);
      }}
      onBlur={(e) => {
        onPlace(null);
        if (!e.currentTarget.contains(e.relatedTarget)) focus.handleBlur();
      }}
      onPointerOver={(e) => {
        const at = gridPositionOf(e.target);
        onPlace(at);
        setHoveredCommand(at === null ? '' : (logCellAt(frame, at)?.command ?? ''));
      }}
      onPointerLeave={() => {
        onPlace(null);
        setHoveredCommand('');
      }}
    >
      <LogGridBackground frame={frame} first={first} count={part.count} selected={selectedSlot} />
      <SlotNumberRow frame={frame} slots={slots} selected={selectedSlot} tabStopSlot={focus.place.row === 0 ? focus.place.slot : null} />
      <div role="row" className="log-row" data-truth="" aria-rowindex={2} style={{ gridRow: 2 }}>
        <div role="rowheader" aria-colindex={1} className="log-label">
          <GroundTruthLabel short={size.narrow} />
        </div>
        {rowOf(log.truth, 1, null)}
      </div>
      {nodes.map((n, r) => (
        <div key={n.id} role="row" className="log-row" data-status={n.status} aria-rowindex={r + 3} style={{ gridRow: r + 3 }}>
          <div role="rowheader" aria-colindex={1} className="log-label" data-node={n.id}>
            <b>n{n.id}</b> <span>{logRowRoleLabel(n, size.narrow)}</span>
          </div>
          {rowOf(log.rows[r]?.cells ?? [], r + 2, n.id)}
          <CheckpointLabel row={log.rows[r]} offset={part.offset} count={part.count} />
          {log.rows[r]?.endsEarlier === true && <EndsEarlierNote />}
        </div>
      ))}
    </div>
  );
}

function EndsEarlierNote() {
  return (
    <span className="log-ends-earlier" aria-hidden>
      ← This log ends further left
    </span>
  );
}

function gridPositionOf(target: EventTarget): LogGridPosition | null {
  const cell = (target as Element).closest<HTMLElement>('[data-slot]');
  return cell === null ? null : { row: Number(cell.dataset['row']), slot: Number(cell.dataset['slot']) };
}

/** The cell at a grid position. Undefined for the header row and for slots that the view data does not include. */
export function logCellAt({ log }: Frame, { row, slot }: LogGridPosition): LogCellViewModel | undefined {
  return row === 1 ? log.truth[slot - log.first] : log.rows[row - 2]?.cells[slot - log.first];
}
