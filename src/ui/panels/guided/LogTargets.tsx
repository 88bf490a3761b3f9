// The controls over the board's log: its rows, and a grid whose cells name their content and ask "Why?".
import { memo, useLayoutEffect, useMemo, useRef } from 'react';
import type { NodeId, Slot } from '../../../base/index.ts';
import { describeGridCell } from '../../../core/view/board/describe-disks.ts';
import type { Frame } from '../../../core/view/frame.ts';
import type { PlacedLog } from '../../../core/view/board/draw-log.ts';
import { useRunState } from '../../state/engine/run-state.ts';
import { askWhy, useWhyQuestion } from '../../state/controls/why-question.ts';
import { logWindowOf } from '../log/log-navigation.ts';
import { scrollLogTo } from '../log/log-scrolling.ts';
import { RowTargets } from '../log/RowTargets.tsx';
import { cellBounds, useCellFocus } from '../log/use-cell-focus.ts';
import { useTerms } from '../../state/engine/run-mode.ts';
import { captionKeyOf } from './explain-frame.ts';
import { usePermission } from '../../state/page/permissions.ts';

interface LogTargetsProps {
  readonly layout: PlacedLog;
  readonly frame: Frame;
  readonly canAsk: boolean;
}

interface GridRow {
  /** Null for the global view. */
  readonly node: NodeId | null;
  readonly cells: readonly { readonly slot: Slot; readonly label: string }[];
}

interface GridProps {
  readonly layout: PlacedLog;
  /** Empty if the board does not offer "Why?". */
  readonly rows: readonly GridRow[];
}

function listGridRows(frame: Frame, { log, slots }: PlacedLog): GridRow[] {
  // Beyond the next free slot, there is nothing to ask about.
  const usedSlots = slots.filter((slot, column) => column === 0 || slot <= log.last + 1);
  return [...log.rows.map(({ node }) => node), null].map((node) => ({
    node,
    cells: usedSlots.map((slot) => ({ slot, label: describeGridCell(frame, log, node, slot) })),
  }));
}

/** Most frames change neither the log's geometry nor its cells. */
const renderKeyOf = ({ layout: { log, disks, ...geometry }, rows }: GridProps): string =>
  JSON.stringify([geometry, log.last, disks.length, rows]);

const MemoizedTargets = memo(
  function Targets({ layout, rows }: GridProps) {
    return (
      <RowTargets layout={layout} followsEnd={false}>
        {rows.length > 0 && <CellGrid layout={layout} rows={rows} />}
      </RowTargets>
    );
  },
  (a, b) => a.rows === b.rows || renderKeyOf(a) === renderKeyOf(b),
);

export function LogTargets({ layout, frame, canAsk }: LogTargetsProps) {
  const rows = useMemo(() => (canAsk ? listGridRows(frame, layout) : []), [canAsk, frame, layout]);
  // Each step brings its own slots back into view.
  const stepKey = useRunState((state) => captionKeyOf(state.frame));
  useLayoutEffect(() => {
    scrollLogTo(null);
    return () => scrollLogTo(null);
  }, [stepKey]);
  // The projector's window has no engine that could supply other slots.
  return usePermission('controlsRun') && <MemoizedTargets layout={layout} rows={rows} />;
}

function CellGrid({ layout, rows }: GridProps) {
  const t = useTerms();
  const asked = useWhyQuestion(({ open }) => (open?.isVisitingCause === false ? open.question : null));
  const ref = useRef<HTMLDivElement>(null);
  // The focus moves by columns, and a range of no-ops is one column.
  const firstColumn = layout.slots[0]!;
  const { position, moveTo, onKeyDown } = useCellFocus(ref, { ...logWindowOf(layout), count: rows[0]!.cells.length }, rows.length);
  return (
    <div ref={ref} role="grid" aria-label={`Log: ${t.entry.plural} by nodes. Enter asks why.`} aria-readonly>
      {rows.map(({ node, cells }, row) => (
        <div key={row} role="row">
          {cells.map(({ slot, label }, column) => (
            <button
              key={column}
              type="button"
              role="gridcell"
              className="board-target board-why"
              aria-label={label}
              data-row={node ?? 0}
              data-selected={(asked?.kind === 'slot' && asked.slot === slot && asked.node === node) || undefined}
              tabIndex={position.row === row && position.slot === firstColumn + column ? 0 : -1}
              style={cellBounds(layout, { row, slot })}
              onKeyDown={onKeyDown}
              onClick={(event) => {
                moveTo({ row, slot: firstColumn + column });
                void askWhy({ kind: 'slot', slot, node }, event.detail === 0 ? event.currentTarget : null);
              }}
            />
          ))}
        </div>
      ))}
    </div>
  );
}
