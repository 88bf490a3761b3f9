// The switch between the slots and the records. It has buttons instead of radio buttons, so that the arrow keys still step after a click.
import type { CSSProperties } from 'react';
import { capitalize } from '../../../base/index.ts';
import { useMode } from '../../state/engine/run-mode.ts';
import { selectBoardView, useShowsRecords } from '../../state/page/board-view.ts';
import './disk-view-switch.css';

export function DiskViewSwitch({ style }: { readonly style: CSSProperties }) {
  const showsRecords = useShowsRecords();
  const { hasLog, terms } = useMode();
  return (
    <div className="disk-view-switch" data-watchable role="group" aria-label="View of the disks" style={style}>
      <button type="button" aria-pressed={!showsRecords} onClick={() => showsRecords && selectBoardView('both')}>
        {hasLog ? capitalize(terms.entry.plural) : 'Messages'}
      </button>
      <button type="button" aria-pressed={showsRecords} onClick={() => selectBoardView('records')}>
        Records
      </button>
    </div>
  );
}
