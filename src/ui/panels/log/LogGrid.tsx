// Log panel: shows which slots are empty, voted for, chosen and applied, both globally and as each node knows them. Follows the end of the
// log until the user scrolls it.
import { useRef, useState, type ReactNode } from 'react';
import { ArrowRightToLine, ChevronLeft, ChevronRight, Rows3 } from 'lucide-react';
import { selectItem } from '../../state/actions.ts';
import { useUiState } from '../../state/ui-state.ts';
import { useRunState } from '../../state/run-state.ts';
import type { Frame } from '../../../core/view/frame.ts';
import { ToolButton } from '../ToolButton.tsx';
import { Chip } from '../../kit/Chip.tsx';
import { EmptyState } from '../../kit/EmptyState.tsx';
import { Panel } from '../../kit/Panel.tsx';
import {
  firstSlotToReveal,
  findNodeWithGap,
  listLogGapSlots,
  firstSlotAfterScroll,
  nextLogGapSlot,
  type LogGridPosition,
} from './columns.ts';
import { LogFooter } from './LogFooter.tsx';
import { SlotGrid } from './SlotGrid.tsx';
import { SlotScrollbar } from './SlotScrollbar.tsx';
import { useGridSize, type GridSize } from './use-grid-size.ts';
import { scrollLogTo, useSyncLogView } from './use-log-view.ts';
import { useLogScrollGestures } from './use-log-scroll.ts';
import { describeLogRow, describeGroundTruthCell, formatProposalWindow } from '../../../core/view/describe-log.ts';
import { protocolUiTextsOf } from '../../../protocols/catalog.ts';
import './log.css';

export function LogGrid({ heading }: { readonly heading?: ReactNode }) {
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
            <span ref={label} className="log-probe log-label" aria-hidden>
              <b>n8</b> {size.narrow ? 'paused' : 'damaged'}
            </span>
            <span ref={cell} className="log-probe log-probe-cell" aria-hidden>
              {widestCellText(frame)}
            </span>
            {frame === null ? (
              <EmptyState icon={Rows3} title="No log yet" text="It fills as soon as a leader proposes a command." />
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

/** Sample text for measuring the cell width: fits a short entry and the longest slot number. */
function widestCellText(frame: Frame | null): string {
  const digits = String((frame?.log.last ?? 0) + 100).length;
  return 'x=88'.padEnd(digits + 1, '8');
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
        tooltip={`Earlier ${t.entries} (the wheel and the arrow keys in the grid do the same)`}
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
        tooltip={follows ? 'The grid follows the end of the log. Press to keep it where it is.' : 'Follow the end of the log'}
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
      <h3>The log in words</h3>
      <p>
        Committed up to {t.slot} {frame.log.commitIndex}; {formatProposalWindow(frame.log)}. {open.join(' ')}
      </p>
      <ul>
        {frame.nodes.map((n) => (
          <li key={n.id}>{describeLogRow(n, frame.log)}</li>
        ))}
      </ul>
    </div>
  );
}
