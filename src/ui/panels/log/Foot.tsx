// Shows the legend, or a description of the hovered cell. Its height is fixed to avoid layout shift.
import { termsOf } from '../../../core/sim/terms.ts';
import type { Frame } from '../../../core/view/frame.ts';
import { InTerms } from '../../kit/InTerms.tsx';
import type { GridPlace } from './columns.ts';
import { cellAt } from './Grid.tsx';
import { governFrom, sayCell, sayGoverns, sayTruth } from '../../../core/view/log-words.ts';

const SIGNS = ['written', 'voted', 'chosen', 'applied'] as const;

export function Foot({ frame, place }: { readonly frame: Frame; readonly place: GridPlace | null }) {
  const said = place === null ? '' : sayPlace(frame, place);
  return (
    <div className="log-foot">
      {said !== '' ? (
        <p className="log-readout">{said}</p>
      ) : (
        <ul className="log-legend" aria-label="Legend">
          {SIGNS.map((state) => (
            <li key={state}>
              <span className="log-sign" data-state={state} aria-hidden />
              <InTerms>{state}</InTerms>
            </li>
          ))}
          {hasFolded(frame) && (
            <li>
              <span className="log-sign" data-state="folded" aria-hidden />
              <InTerms>under a checkpoint</InTerms>
            </li>
          )}
          {governFrom(frame.log).length > 0 && (
            <li>
              <span className="log-sign" data-sign="govern" aria-hidden />
              other members
            </li>
          )}
          <li>
            <span className="log-sign" data-sign="commit" aria-hidden />
            leader’s commit index
          </li>
          <li>
            <span className="log-sign" data-sign="window" aria-hidden />
            window
          </li>
          <li>
            <InTerms>colour: whose ballot</InTerms>
          </li>
        </ul>
      )}
    </div>
  );
}

const hasFolded = ({ log }: Frame): boolean => log.rows.some((r) => r.cells.some((c) => c.state === 'folded'));

function sayPlace(frame: Frame, place: GridPlace): string {
  const { row, slot } = place;
  const t = termsOf(frame.config);
  if (row === 0) return t(saySlot(frame, slot) + sayGoverns(frame.log, slot));
  const cell = cellAt(frame, place);
  const node = frame.nodes[row - 2];
  if (cell === undefined) return '';
  return node === undefined ? sayTruth(cell, slot, t) : sayCell(cell, slot, node.id, t);
}

function saySlot({ log }: Frame, slot: number): string {
  if (slot <= log.commitIndex) return `Slot ${slot}: at or below the commit index ${log.commitIndex}.`;
  if (slot <= log.windowEnd) return `Slot ${slot}: in the window; the leader may have it open.`;
  return `Slot ${slot}: beyond the window; nothing is proposed here before the commit index moves on.`;
}
