// Shows the legend, or a description of the hovered cell. Its height is fixed to avoid layout shift.
import type { Frame } from '../../../core/view/frame.ts';
import type { LogGridPosition } from './columns.ts';
import { logCellAt } from './SlotGrid.tsx';
import {
  cellStateLabel,
  configurationStartSlots,
  describeLogCell,
  describeMembershipAtSlot,
  describeGroundTruthCell,
} from '../../../core/view/describe-log.ts';
import { protocolUiTextsOf } from '../../../protocols/catalog.ts';
import { capitalize } from '../../../base/format.ts';

const LEGEND_STATES = ['written', 'voted', 'chosen', 'applied'] as const;

export function LogFooter({ frame, place }: { readonly frame: Frame; readonly place: LogGridPosition | null }) {
  const t = protocolUiTextsOf(frame.config);
  const description = place === null ? '' : describePosition(frame, place);
  return (
    <div className="log-foot">
      {description !== '' ? (
        <p className="log-readout">{description}</p>
      ) : (
        <ul className="log-legend" aria-label="Legend">
          {LEGEND_STATES.map((state) => (
            <LegendItem key={state} state={state} label={cellStateLabel(state, t)} />
          ))}
          {hasFolded(frame) && <LegendItem state="folded" label={`under a ${t.checkpoint}`} />}
          {configurationStartSlots(frame.log).length > 0 && <LegendItem sign="govern" label="other members" />}
          <LegendItem sign="commit" label="leader’s commit index" />
          <LegendItem sign="window" label="window" />
          <li>{t.colorLegend}</li>
        </ul>
      )}
    </div>
  );
}

const LegendItem = ({ state, sign, label }: { readonly state?: string; readonly sign?: string; readonly label: string }) => (
  <li>
    <span className="log-sign" data-state={state} data-sign={sign} aria-hidden />
    {label}
  </li>
);

const hasFolded = ({ log }: Frame): boolean => log.rows.some((r) => r.cells.some((c) => c.state === 'folded'));

function describePosition(frame: Frame, place: LogGridPosition): string {
  const { row, slot } = place;
  const t = protocolUiTextsOf(frame.config);
  if (row === 0) return `${capitalize(t.slot)} ${slot}: ${describeSlot(frame, slot)}${describeMembershipAtSlot(frame.log, slot, t)}`;
  const cell = logCellAt(frame, place);
  const node = frame.nodes[row - 2];
  if (cell === undefined) return '';
  return node === undefined ? describeGroundTruthCell(cell, slot, t) : describeLogCell(cell, slot, node.id, t);
}

function describeSlot({ log }: Frame, slot: number): string {
  if (slot <= log.commitIndex) return `at or below the commit index ${log.commitIndex}.`;
  if (slot <= log.windowEnd) return 'in the window; the leader may have it open.';
  return 'beyond the window; nothing is proposed here before the commit index moves on.';
}
