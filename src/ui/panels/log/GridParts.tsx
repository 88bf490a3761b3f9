import type { CSSProperties } from 'react';
import { capitalize } from '../../../base/index.ts';
import type { Frame, LogViewModel } from '../../../core/view/frame.ts';
import { formatCheckpointValues } from '../../../core/view/labels.ts';
import { configurationStartSlots } from '../../../core/view/describe-log.ts';
import { useProtocolTexts } from '../../state/protocol-texts.ts';

interface SlotNumberRowProps {
  readonly frame: Frame;
  readonly slots: readonly number[];
  readonly selected: number | null;
  /** Slot whose column header receives focus when the user tabs into the grid, or null. */
  readonly tabStopSlot: number | null;
}

export function SlotNumberRow({ frame, slots, selected, tabStopSlot: stop }: SlotNumberRowProps) {
  return (
    <div role="row" className="log-row log-numbers" aria-rowindex={1}>
      <div role="columnheader" aria-colindex={1} className="log-corner">
        <span className="unseen">Node</span>
      </div>
      {slots.map((slot, i) => (
        <div
          key={slot}
          role="columnheader"
          aria-colindex={slot + 1}
          className="log-number"
          data-slot={slot}
          data-row={0}
          data-selected={selected === slot || undefined}
          data-reach={slotRegionOf(frame, slot)}
          tabIndex={stop === slot ? 0 : -1}
          style={columnStyle(2 + i, 1)}
        >
          {slot}
        </div>
      ))}
    </div>
  );
}

/** Label of the row that shows the ground truth. In a narrow grid, only screen readers get the qualifier. */
export function GroundTruthLabel({ short }: { readonly short: boolean }) {
  const t = useProtocolTexts();
  return (
    <>
      <b>{capitalize(t.chosen)}</b> <span className={short ? 'unseen' : undefined}>(global view)</span>
    </>
  );
}

const columnStyle = (column: number, span: number): CSSProperties => ({ gridColumn: `${column} / span ${span}` });

/** Writes a node's checkpoint across the cells that it replaces. */
export function CheckpointLabel({
  row,
  offset,
  count,
}: {
  readonly row: LogViewModel['rows'][number] | undefined;
  readonly offset: number;
  readonly count: number;
}) {
  const t = useProtocolTexts();
  const span = row?.cells.slice(offset, offset + count).findLastIndex(({ state }) => state === 'folded') ?? -1;
  if (span < 0) return null;
  return (
    <span className="log-checkpoint" style={columnStyle(2, span + 1)} aria-hidden>
      {row?.checkpoint ? `${t.checkpoint} up to ${row.checkpoint.index}: ${formatCheckpointValues(row.checkpoint)}` : t.checkpoint}
    </span>
  );
}

interface LogBandsProps {
  readonly frame: Frame;
  readonly first: number;
  readonly count: number;
  readonly selected: number | null;
}

/** Background of the log grid: marks the pipelining window, the commit index, membership changes and the selected slot. */
export function LogGridBackground({ frame, first, count, selected }: LogBandsProps) {
  const { commitIndex, windowEnd } = frame.log;
  const from = Math.max(first, commitIndex + 1);
  const to = Math.min(first + count - 1, windowEnd);
  const edge = commitIndex - first + 1;
  return (
    <div className="log-bands" aria-hidden>
      {to >= from && (
        <div className="log-window" data-open-end={windowEnd > to || undefined} style={columnStyle(2 + from - first, to - from + 1)} />
      )}
      {edge >= 0 && edge < count && <div className="log-commit" style={columnStyle(2 + edge, 1)} />}
      {configurationStartSlots({ ...frame.log, first, count }).map((slot) => (
        <div key={slot} className="log-govern" style={columnStyle(2 + slot - first, 1)} />
      ))}
      {selected !== null && selected >= first && selected < first + count && (
        <div className="log-chosen-slot" style={columnStyle(2 + selected - first, 1)} />
      )}
    </div>
  );
}

/** Classifies a slot as committed or within the pipelining window, to style its header. Undefined for later slots. */
function slotRegionOf({ log }: Frame, slot: number): string | undefined {
  if (slot <= log.commitIndex) return 'committed';
  return slot <= log.windowEnd ? 'window' : undefined;
}
