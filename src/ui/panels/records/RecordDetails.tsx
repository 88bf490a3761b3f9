// Shows the stored row and the checksum of the selected record, above or below that record.
import { useEffect, type CSSProperties } from 'react';
import { X } from 'lucide-react';
import { nodeName } from '../../../base/index.ts';
import type { PlacedRecord, PlacedRecords } from '../../../core/view/records/layout.ts';
import type { LogRecord, RecordState } from '../../../core/view/records/model.ts';
import { ToolButton } from '../../kit/Button.tsx';
import { Status } from '../../kit/Status.tsx';
import { requestOrShowError } from '../../state/controls/actions.ts';
import { engine } from '../../state/engine/engine-client.ts';
import { useRunState } from '../../state/engine/run-state.ts';
import { useIsHiddenByQuestion } from '../../state/lecture/open-question.ts';
import { useStorageStatus } from '../../state/persistence/storage-status.ts';
import { useUiState, type SelectedRecord } from '../../state/ui-state.ts';
import { getPermissions, usePermission } from '../../state/page/permissions.ts';

const FLAW_NOTE =
  'The node cannot read this record, because its checksum is wrong. The simulation keeps the row readable for you, and names the flaw at its end.';
const NOTES: Readonly<Partial<Record<RecordState, string>>> = {
  unsynced: 'It is only in the disk’s write cache, so a crash can lose it.',
  torn: FLAW_NOTE,
  damaged: FLAW_NOTE,
};

const deselect = (): void => useUiState.setState({ selectedRecord: null });

interface RecordDetailsProps {
  readonly layout: PlacedRecords;
  /** The board's height, which can exceed that of the rows. */
  readonly bottom: number;
}

export function RecordDetails({ layout, bottom }: RecordDetailsProps) {
  const selected = useUiState((c) => c.selectedRecord);
  const placed = layout.rows.find(({ node }) => node === selected?.node)?.records.find(({ record }) => record.lsn === selected?.lsn);
  // The projector can get the selection before the frame that has its record.
  const hasLeftView = usePermission('controlsRun') && selected !== null && placed === undefined;
  useEffect(() => {
    if (hasLeftView) deselect();
  }, [hasLeftView]);
  if (selected === null || placed === undefined) return null;
  return (
    <section
      className="record-details"
      data-watchable
      aria-label="Selected record"
      tabIndex={0}
      style={placeBeside(placed, layout, bottom)}
    >
      <ToolButton icon={X} label="Close the record" onClick={deselect} />
      <Contents selected={selected} record={placed.record} />
    </section>
  );
}

/** Takes the side of the record that has more room. On a narrow board, the room above it includes the cluster. */
function placeBeside({ box }: PlacedRecord, { x, width, gap }: PlacedRecords, bottom: number): CSSProperties {
  const [above, below] = [box.y - box.h / 2 - gap, box.y + box.h / 2 + gap];
  if (bottom - below >= above) return { left: x, width, top: below, maxHeight: bottom - below };
  return { left: x, width, top: above, translate: '0 -100%', maxHeight: above };
}

function Contents({ selected, record }: { readonly selected: SelectedRecord; readonly record: LogRecord }) {
  const { node, lsn, row } = selected;
  useStoredRow(selected, record.state);
  const isStored = useStorageStatus() === 'stored' && row?.isInIndexedDb === true;
  const title = <b>{`Record ${lsn} of ${nodeName(node)}${isStored ? ', as stored in IndexedDB' : ''}`}</b>;
  // A row has more than its drawing, such as the node's commit index.
  if (useIsHiddenByQuestion('inspector')) return <Status>{title} is hidden until the question is answered.</Status>;
  if (row === null) return <Status>{title} is no longer on the disk.</Status>;
  return (
    <Status as="div">
      <p>{title}</p>
      {row !== undefined && (
        <>
          <dl>
            <dt>Checksum</dt>
            <dd className="mono">{row.sum}</dd>
            <dt>Row</dt>
            <dd className="mono">{row.text}</dd>
          </dl>
          {NOTES[record.state] && <p>{NOTES[record.state]}</p>}
        </>
      )}
    </Status>
  );
}

/** Loads the selected record's row, and loads it again at another position. The projector gets it from the presenter's window. */
function useStoredRow({ node, lsn }: SelectedRecord, state: RecordState): void {
  const position = useRunState(({ frame, playing, live }) => `${live} ${playing || frame?.event}`);
  useEffect(() => {
    if (!getPermissions().controlsRun) return undefined;
    let isCurrent = true;
    void requestOrShowError('Could not read the record', async () => {
      const { row } = await engine.request('stored-record', { node, lsn });
      if (isCurrent) useUiState.setState({ selectedRecord: { node, lsn, row } });
    });
    return () => void (isCurrent = false);
  }, [node, lsn, state, position]);
}
