// Log panel: shows which slots are empty, voted for, chosen and applied, both globally and as each node knows them. Follows the end of the
// log until the user scrolls it.
import { useRef, useState, type ReactNode, type PointerEvent } from 'react';
import { ArrowRightToLine, ChevronLeft, ChevronRight, Rows3 } from 'lucide-react';
import { Chip } from '../../kit/Chip.tsx';
import { EmptyState } from '../../kit/EmptyState.tsx';
import { selectItem } from '../../state/actions.ts';
import { useUiState } from '../../state/ui-state.ts';
import { useRunState } from '../../state/run-state.ts';
import type { Frame, LogViewModel } from '../../../core/view/frame.ts';
import { ToolButton } from '../../kit/Button.tsx';
import { Panel } from '../../kit/Panel.tsx';
import {
  firstSlotToReveal,
  findNodeWithGap,
  listLogGapSlots,
  firstSlotAfterScroll,
  nextLogGapSlot,
  maxFirstSlot,
  type LogGridPosition,
} from './columns.ts';
import { capitalize } from '../../../base/index.ts';
import { GroundTruthLabel } from './GridParts.tsx';
import { SlotGrid, logCellAt } from './SlotGrid.tsx';
import { useGridSize, type GridSize } from './use-grid-size.ts';
import { scrollLogTo, useSyncLogView, useLogScrollGestures } from './use-log-scroll.ts';
import {
  describeLogRow,
  describeGroundTruthCell,
  formatProposalWindow,
  describeLogCell,
  describeMembershipAtSlot,
  explainEntryText,
} from '../../../core/view/describe-log.ts';
import { describeCheckpoint } from '../../../core/view/board/describe-disks.ts';
import { formatCellKey } from '../../../core/view/labels.ts';
import { protocolUiTextsOf } from '../../../core/sim/protocol-catalog.ts';
import { useIsHiddenByQuestion } from '../../state/open-question.ts';
import { Board } from '../guided/Board.tsx';
import './log.css';

/** Shows the key to the cells, or a description of the hovered cell. Its height is fixed to avoid layout shift. */
function LogFooter({ frame, place }: { readonly frame: Frame; readonly place: LogGridPosition | null }) {
  const description = place === null ? '' : describePosition(frame, place);
  return (
    <div className="log-foot">
      <p className={description === '' ? 'log-legend' : 'log-readout'}>{description || formatCellKey(protocolUiTextsOf(frame.config))}</p>
    </div>
  );
}

function describePosition(frame: Frame, place: LogGridPosition): string {
  const { row, slot } = place;
  const t = protocolUiTextsOf(frame.config);
  if (row === 0) return `${capitalize(t.slot)} ${slot}: ${describeSlot(frame, slot)}${describeMembershipAtSlot(frame.log, slot, t)}`;
  const cell = logCellAt(frame, place);
  const node = frame.nodes[row - 2];
  if (cell === undefined) return '';
  const state = node === undefined ? describeGroundTruthCell(cell, slot, t) : describeLogCell(cell, slot, node.id, t);
  return `${state} ${cell.state === 'folded' && node && frame.log.rows[row - 2]?.checkpoint ? describeCheckpoint(node.id, frame.log.rows[row - 2]!.checkpoint!, t) : explainEntryText(cell.text).replace(/^∅/, 'A no-op')}`.trimEnd();
}

function describeSlot({ log }: Frame, slot: number): string {
  if (slot <= log.commitIndex) return `at or below the commit index ${log.commitIndex}.`;
  if (slot <= log.windowEnd) return 'inside the window, so the leader may propose here.';
  return 'beyond the window. The leader cannot propose here until the commit index advances.';
}

/** Scrollbar for the visible slots. Not focusable, because the grid's keys and buttons do the same job. */
function SlotScrollbar({ log, columns }: { readonly log: LogViewModel; readonly columns: number }) {
  const track = useRef<HTMLDivElement>(null);
  const grabbed = useRef<number | null>(null);
  const end = Math.max(log.last + 3, log.first + columns - 1, 1);
  const toPercent = (slots: number): string => `${Math.min(100, (100 * slots) / end)}%`;
  const slotAt = (e: PointerEvent): number => {
    const box = track.current!.getBoundingClientRect();
    return ((e.clientX - box.left) / Math.max(1, box.width)) * end;
  };
  const move = (e: PointerEvent): void => {
    if (grabbed.current === null) return;
    const first = Math.max(1, Math.round(slotAt(e) - grabbed.current) + 1);
    scrollLogTo(first >= maxFirstSlot(log.last, columns) ? null : first);
  };
  const release = (): void => {
    grabbed.current = null;
  };
  if (end <= columns) return <div className="log-bar" data-whole="" aria-hidden />;
  return (
    <div
      ref={track}
      className="log-bar"
      aria-hidden
      onPointerDown={(e) => {
        const at = slotAt(e);
        const inside = at >= log.first - 1 && at < log.first - 1 + columns;
        grabbed.current = inside ? at - (log.first - 1) : columns / 2;
        e.currentTarget.setPointerCapture(e.pointerId);
        move(e);
      }}
      onPointerMove={move}
      onPointerUp={release}
      onPointerCancel={release}
    >
      <div className="log-bar-committed" style={{ width: toPercent(log.commitIndex) }} />
      {log.gaps.map((g) => (
        <div key={g} className="log-bar-gap" style={{ left: toPercent(g - 0.5) }} />
      ))}
      <div className="log-bar-thumb" style={{ left: `min(${toPercent(log.first - 1)}, 100% - 0.75rem)`, width: toPercent(columns) }} />
    </div>
  );
}

export function LogGrid({ heading }: { readonly heading?: ReactNode }) {
  if (!useIsHiddenByQuestion('global-view')) return <FullLog heading={heading} />;
  // The grid's marks, tools and descriptions all depend on the global view. The board's log can do without it.
  return (
    <Panel title="Log" heading={heading} className="log-question">
      <Board view="log" />
    </Panel>
  );
}

function FullLog({ heading }: { readonly heading: ReactNode }) {
  const frame = useRunState((s) => s.frame);
  const box = useRef<HTMLDivElement>(null);
  const label = useRef<HTMLSpanElement>(null);
  const cell = useRef<HTMLSpanElement>(null);
  const size = useGridSize(box, label, cell);
  useSyncLogView(size.columns);
  const [place, setPlace] = useState<LogGridPosition | null>(null);
  useLogScrollGestures(box, size.columns);
  return (
    <Panel
      title="Log"
      heading={heading}
      flush
      note={frame === null ? undefined : formatProposalWindow(frame.log)}
      actions={frame !== null && <LogActions frame={frame} size={size} />}
    >
      <div className="log" data-narrow={size.narrow || undefined}>
        <div className="log-scroll">
          <div ref={box} className="log-box">
            <span ref={label} className="log-probe" aria-hidden>
              <span className="log-label">
                <b>n8</b> <span>paused</span>
              </span>
              <span className="log-label">
                <GroundTruthLabel short={size.narrow} />
              </span>
            </span>
            <span ref={cell} className="log-probe log-probe-cell" aria-hidden>
              {widestCellText(frame)}
            </span>
            {frame === null ? (
              <EmptyState icon={Rows3} title="No log yet" text="Entries appear when a leader proposes a command." />
            ) : (
              size.columns > 0 && <SlotGrid frame={frame} size={size} onActiveCellChange={setPlace} />
            )}
          </div>
        </div>
        {frame !== null && <SlotScrollbar log={frame.log} columns={size.columns} />}
        {frame !== null && <LogFooter frame={frame} place={place} />}
        {frame !== null && <LogTextAlternative frame={frame} />}
      </div>
    </Panel>
  );
}

/** Sample text for measuring the cell width: a short entry and the highest ballot, with the widest digits. */
function widestCellText(frame: Frame | null): string {
  const ballots = frame?.nodes.map(({ promised }) => promised?.text ?? '') ?? [];
  const longest = ballots.reduce(
    (a, b) => (b.length > a.length ? b : a),
    frame === null ? '' : protocolUiTextsOf(frame.config).exampleBallot,
  );
  return `x=88 ${longest.replace(/\d/g, '8')}`.padEnd(String((frame?.log.last ?? 0) + 100).length + 1, '8');
}

function LogActions({ frame, size }: { readonly frame: Frame; readonly size: GridSize }) {
  const t = protocolUiTextsOf(frame.config);
  const follows = useUiState((c) => c.logFirst === null);
  const { log } = frame;
  const page = Math.max(1, size.columns - 2);
  return (
    <>
      <GapChip frame={frame} columns={size.columns} />
      <ToolButton
        icon={ChevronLeft}
        className="for-mouse"
        label={`Earlier ${t.entries}`}
        tooltip={`Earlier ${t.entries} (or use the mouse wheel or the arrow keys)`}
        disabled={log.first <= 1}
        onClick={() => scrollLogTo(firstSlotAfterScroll(log.first, -page, log.last, size.columns))}
      />
      <ToolButton
        icon={ChevronRight}
        className="for-mouse"
        label={`Later ${t.entries}`}
        disabled={follows}
        onClick={() => scrollLogTo(firstSlotAfterScroll(log.first, page, log.last, size.columns))}
      />
      <ToolButton
        icon={ArrowRightToLine}
        label="Follow the end of the log"
        tooltip={follows ? 'Stop following the end of the log' : 'Follow the end of the log'}
        pressed={follows}
        onClick={() => scrollLogTo(follows ? log.first : null)}
      />
    </>
  );
}

function GapChip({ frame, columns }: { readonly frame: Frame; readonly columns: number }) {
  const selected = useUiState((c) => (c.selection?.kind === 'slot' ? c.selection.slot : null));
  const { first } = frame.log;
  const gaps = listLogGapSlots(frame.log);
  if (gaps.length === 0) return null;
  const show = (): void => {
    const slot = nextLogGapSlot(gaps, selected);
    const from = firstSlotToReveal(slot, first, columns);
    if (from !== first) scrollLogTo(from);
    selectItem({ kind: 'slot', slot, node: findNodeWithGap(frame.log, slot) ?? frame.leader?.node ?? null });
  };
  const gapCountLabel = gaps.length === 1 ? '1 gap' : `${gaps.length} gaps`;
  return (
    <Chip
      tone="bad"
      onClick={show}
      aria-label={`${gapCountLabel} in the log: select ${protocolUiTextsOf(frame.config).slot} ${nextLogGapSlot(gaps, selected)}`}
    >
      {gapCountLabel}
    </Chip>
  );
}

function LogTextAlternative({ frame }: { readonly frame: Frame }) {
  const t = protocolUiTextsOf(frame.config);
  const open = frame.log.truth.flatMap((c, i) => (c.state === 'chosen' ? [describeGroundTruthCell(c, frame.log.first + i, t)] : []));
  return (
    <div className="unseen">
      <h3>Log description</h3>
      <p>
        {capitalize(t.chosen)} up to {t.slot} {frame.log.commitIndex}; {formatProposalWindow(frame.log)}. {open.join(' ')}
      </p>
      <ul>
        {frame.nodes.map((n) => (
          <li key={n.id}>{describeLogRow(n, frame.log)}</li>
        ))}
      </ul>
    </div>
  );
}
