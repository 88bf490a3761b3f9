// An invisible grid over the drawn log. It selects cells for the inspector, and describes them to screen readers and below the rows.
import { useEffect, useEffectEvent, useRef, useState } from 'react';
import { capitalize, nodeName, type NodeId, type Slot } from '../../../base/index.ts';
import { termsOf } from '../../../core/sim/protocol/protocol-catalog.ts';
import { describeCheckpoint, listCellDetails } from '../../../core/view/board/describe-disks.ts';
import { cellAt, shownCellAt } from '../../../core/view/board/log-content.ts';
import { slotColumn, type LogLayout } from '../../../core/view/board/log-layout.ts';
import { describeGroundTruthCell, describeLogCell, describeMembershipAtSlot, explainEntryText } from '../../../core/view/describe-log.ts';
import type { DiskCell } from '../../../core/view/disk-contents.ts';
import type { Frame, LogViewModel } from '../../../core/view/frame.ts';
import { spellOutCell } from '../../../core/view/labels.ts';
import { nodeRoleLabel } from '../../../core/view/node-card.ts';
import { selectItem, setHoveredCommand } from '../../state/controls/actions.ts';
import { useRunState } from '../../state/engine/run-state.ts';
import { useUiState } from '../../state/ui-state.ts';
import { logWindowOf, type CellPosition } from './log-navigation.ts';
import { scrollLogTo } from './log-scrolling.ts';
import { cellBounds, useCellFocus } from './use-cell-focus.ts';

interface SlotGridProps {
  readonly frame: Frame;
  readonly layout: LogLayout;
}

/** A `node` of null is the global view. */
const gridCellAt = (log: LogViewModel, node: NodeId | null, slot: Slot): DiskCell =>
  node === null ? cellAt(log, null, slot) : shownCellAt({ step: null }, log, node, slot);

function describeCell({ config }: Frame, cell: DiskCell, node: NodeId | null, slot: Slot): string {
  const t = termsOf(config);
  if (node === null) return describeGroundTruthCell(cell, slot, t);
  const details = listCellDetails(cell, t);
  return describeLogCell(cell, slot, node, t) + (details.length === 0 ? '' : ` (${details.join('; ')})`);
}

/** Stops the log from following its end while the user reads it with the keyboard during playback. */
function usePausedFollowing(isReading: boolean, first: Slot): void {
  const isPaused = useRunState((s) => s.playing) && isReading;
  const currentFirst = useEffectEvent(() => first);
  useEffect(() => {
    if (!isPaused || useUiState.getState().logFirst !== null) return undefined;
    const held = currentFirst();
    scrollLogTo(held);
    return () => {
      if (useUiState.getState().logFirst === held) scrollLogTo(null);
    };
  }, [isPaused]);
}

export function SlotGrid({ frame, layout }: SlotGridProps) {
  const { log, slots } = layout;
  const t = termsOf(frame.config);
  const selection = useUiState((c) => (c.selection?.kind === 'slot' ? c.selection : null));
  const hoveredCommand = useUiState((c) => c.hoverCommand);
  const ref = useRef<HTMLDivElement>(null);
  const rows = [...frame.nodes, null];
  const focus = useCellFocus(ref, logWindowOf(layout), rows.length);
  const [hovered, setHovered] = useState<{ readonly row: number; readonly column: number } | null>(null);
  const [isReading, setReading] = useState(false);
  usePausedFollowing(isReading, slots[0]!);
  const select = ({ row, slot }: CellPosition): void => {
    focus.moveTo({ row, slot });
    selectItem({ kind: 'slot', slot, node: rows[row]?.id ?? null });
  };
  const renderCell = (node: NodeId | null, row: number, slot: Slot, column: number) => {
    const cell = gridCellAt(log, node, slot);
    return (
      <div
        key={column}
        role="gridcell"
        className="log-cell"
        translate="no"
        aria-colindex={slot + 1}
        aria-selected={selection?.slot === slot && selection.node === node}
        aria-label={describeCell(frame, cell, node, slot)}
        data-row={node ?? 0}
        data-slot={slot}
        data-state={cell.state}
        data-highlighted={(hoveredCommand !== '' && cell.command === hoveredCommand) || undefined}
        tabIndex={focus.position.row === row && focus.position.slot === slot ? 0 : -1}
        style={cellBounds(layout, { row, slot })}
        onClick={() => select({ row, slot })}
        onPointerEnter={() => {
          setHovered({ row, column });
          setHoveredCommand(cell.command);
        }}
        onPointerLeave={() => {
          setHovered(null);
          setHoveredCommand('');
        }}
      >
        <span hidden>{cell.state === 'gap' ? 'gap' : spellOutCell(cell)}</span>
      </div>
    );
  };
  const described = hovered === null ? isReading && focus.position : { row: hovered.row, slot: slots[0]! + hovered.column };
  return (
    <>
      <div
        ref={ref}
        role="grid"
        className="log-grid"
        aria-label={`Log: ${t.entry.plural} by nodes`}
        aria-colcount={Math.max(log.last, slots.at(-1)!) + 1}
        onFocus={({ target }) => setReading(target.matches(':focus-visible'))}
        onBlur={({ currentTarget, relatedTarget }) => currentTarget.contains(relatedTarget) || setReading(false)}
        onKeyDown={(event) => {
          if (event.ctrlKey || event.metaKey || (event.key !== 'Enter' && event.key !== ' ')) return focus.onKeyDown(event);
          event.preventDefault();
          select(focus.position);
        }}
      >
        <SlotHeaders frame={frame} layout={layout} />
        {rows.map((node, row) => (
          <div key={row} role="row" className="log-row" data-status={node?.status}>
            <div role="rowheader" aria-colindex={1} className="unseen">
              {node === null ? `${capitalize(t.choose.participle)} (global view)` : `${nodeName(node.id)} ${nodeRoleLabel(node)}`}
            </div>
            {slots.map((slot, column) => renderCell(node?.id ?? null, row, slot, column))}
          </div>
        ))}
      </div>
      {described && <CellReadout frame={frame} layout={layout} position={described} />}
    </>
  );
}

const REGION_DESCRIPTIONS = {
  committed: 'At or below the commit index.',
  window: 'Inside the window, so the leader may propose here.',
  later: 'Beyond the window. The leader cannot propose here until the commit index advances.',
} as const;

/** The line under each heading tells whether the slot is committed, or inside the leader's window. */
function SlotHeaders({ frame, layout }: SlotGridProps) {
  const { log, slots, titleHeight, headerHeight } = layout;
  const t = termsOf(frame.config);
  return (
    <div role="row">
      <div role="columnheader" aria-colindex={1} className="unseen">
        Node
      </div>
      {slots.map((slot, column) => {
        const region = slot <= log.commitIndex ? 'committed' : slot <= log.windowEnd ? 'window' : 'later';
        return (
          <div
            key={column}
            role="columnheader"
            className="log-number"
            aria-colindex={slot + 1}
            title={REGION_DESCRIPTIONS[region] + describeMembershipAtSlot(log, slot, t)}
            data-region={region}
            style={{ ...slotColumn(layout, slot), top: titleHeight, height: headerHeight - titleHeight }}
            onClick={() => selectItem({ kind: 'slot', slot, node: null })}
          >
            <span className="unseen">{slot}</span>
          </div>
        );
      })}
    </div>
  );
}

/** Covers the note below the rows with the description of a cell. */
function CellReadout({ frame, layout, position: { row, slot } }: SlotGridProps & { readonly position: CellPosition }) {
  const node = frame.nodes[row]?.id ?? null;
  const cell = gridCellAt(layout.log, node, slot);
  const checkpoint = cell.state === 'folded' && layout.disks[row]?.checkpoint;
  return (
    <p className="log-readout" style={{ lineHeight: `${layout.noteHeight}px` }}>
      {checkpoint && node !== null
        ? describeCheckpoint(node, checkpoint, termsOf(frame.config))
        : `${describeCell(frame, cell, node, slot)} ${cell.noop ? 'A no-op changes nothing.' : explainEntryText(cell.text)}`}
    </p>
  );
}
