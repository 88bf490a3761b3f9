// The invisible controls over the drawn records: a button for each disk, and a grid whose cells show their stored rows.
import { useId, useLayoutEffect, useRef, useState, type CSSProperties, type KeyboardEvent } from 'react';
import { nodeName, type Lsn, type NodeId } from '../../../base/index.ts';
import type { BoardScene } from '../../../core/view/board/board-scene.ts';
import type { CenteredBox } from '../../../core/view/drawing/shapes.ts';
import { describeRecord } from '../../../core/view/records/describe.ts';
import type { PlacedRecords, RecordRow } from '../../../core/view/records/layout.ts';
import type { RecordAnchor } from '../../../core/view/records/model.ts';
import { useRunState } from '../../state/engine/run-state.ts';
import { pointingHandlers } from '../../state/page/pointed-node.ts';
import { openDiskDialog, useUiState } from '../../state/ui-state.ts';
import { captionKeyOf } from '../guided/explain-frame.ts';
import { useScrollGestures } from '../log/use-scroll-gestures.ts';
import { canScrollRow, findAnchorAfter, findNearestInView, findNextPageAnchor, findRecordForKey } from './record-navigation.ts';

export interface RecordTargetsProps {
  readonly layout: PlacedRecords;
  readonly frame: BoardScene['frame'];
}

function scrollRowTo(node: NodeId, lsn: Lsn): void {
  useUiState.setState(({ recordAnchors }) => ({ recordAnchors: [...recordAnchors.filter((a) => a.node !== node), { node, lsn }] }));
}

function clearAnchors(): void {
  if (useUiState.getState().recordAnchors.length > 0) useUiState.setState({ recordAnchors: [] });
}

function toggleRecord(node: NodeId, lsn: Lsn): void {
  useUiState.setState(({ selectedRecord: old }) => ({ selectedRecord: old?.node === node && old.lsn === lsn ? null : { node, lsn } }));
}

const cellIdOf = (grid: string, node: NodeId, lsn: Lsn): string => `${grid}-${node}-${lsn}`;

export function RecordTargets({ layout, frame }: RecordTargetsProps) {
  const { rows } = layout;
  const id = useId();
  // Each step brings its own records back into view.
  const stepKey = useRunState((state) => captionKeyOf(state.frame));
  useLayoutEffect(() => clearAnchors, [stepKey]);
  // The grid keeps the focus itself, because scrolling removes its cells.
  const [cursor, setCursor] = useState<RecordAnchor>({ node: 1, lsn: Infinity });
  const row = rows.find(({ node }) => node === cursor.node) ?? rows[0]!;
  const activeLsn = findNearestInView(row, cursor.lsn);
  const onKeyDown = (event: KeyboardEvent): void => {
    const { key } = event;
    // While presenting, the page keys belong to the remote control.
    if (event.metaKey || event.altKey || (key.startsWith('Page') && useUiState.getState().lecture !== 'off')) return;
    const rowDistance = { ArrowUp: -1, ArrowDown: 1 }[key];
    const lsn = findRecordForKey(row, cursor.lsn, key);
    if (rowDistance !== undefined) setCursor({ node: (rows[rows.indexOf(row) + rowDistance] ?? row).node, lsn: Infinity });
    else if (lsn !== undefined) {
      setCursor({ node: row.node, lsn });
      if (findNearestInView(row, lsn) !== lsn) scrollRowTo(row.node, lsn);
    } else if (key === 'Enter' && activeLsn !== undefined) toggleRecord(row.node, activeLsn);
    else return;
    event.preventDefault();
  };
  return (
    <>
      <div
        className="record-targets"
        data-watchable
        role="grid"
        aria-label="Records on each disk. Enter shows a record’s stored row."
        aria-readonly
        aria-activedescendant={activeLsn === undefined ? undefined : cellIdOf(id, row.node, activeLsn)}
        tabIndex={0}
        data-key-target="records"
        style={{ left: layout.left, top: rows[0]!.top, width: layout.right - layout.left }}
        onKeyDown={onKeyDown}
        // After a click, the arrow keys still step through the run.
        onMouseDown={(event) => event.preventDefault()}
      >
        {rows.map((each) => (
          <Row key={each.node} row={each} frame={frame} gridId={id} left={layout.left} activeLsn={each === row ? activeLsn : undefined} />
        ))}
      </div>
      {rows.map(({ node, top, height }) => (
        <button
          key={node}
          type="button"
          className="board-target"
          title={`Show the state and the faults of the disk of ${nodeName(node)}`}
          aria-label={`Disk of ${nodeName(node)}`}
          aria-haspopup="dialog"
          data-disk={node}
          style={{ left: layout.x, top, width: layout.left - layout.x - layout.gap, height }}
          onClick={() => openDiskDialog(node)}
          {...pointingHandlers(node)}
        />
      ))}
    </>
  );
}

interface RowProps extends Pick<RecordTargetsProps, 'frame'> {
  readonly row: RecordRow;
  readonly gridId: string;
  /** The grid's position on the board. */
  readonly left: number;
  readonly activeLsn: Lsn | undefined;
}

function Row({ row, frame, gridId, left, activeLsn }: RowProps) {
  const { node, earlierBox, laterBox } = row;
  const ref = useRef<HTMLDivElement>(null);
  const hidesBallots = useUiState((c) => c.hidesBallots);
  const selectedLsn = useUiState(({ selectedRecord }) => (selectedRecord?.node === node ? selectedRecord.lsn : null));
  useScrollGestures(ref, {
    canScroll: (direction) => canScrollRow(row, direction),
    scrollBy: (distance) => canScrollRow(row, distance < 0 ? -1 : 1) && scrollRowTo(node, findAnchorAfter(row, distance)),
  });
  const positionOf = ({ x, y, w, h }: CenteredBox): CSSProperties => ({
    left: x - w / 2 - left,
    top: y - h / 2 - row.top,
    width: w,
    height: h,
  });
  const pageTarget = (title: string, box: CenteredBox, anchor: Lsn) => (
    <div aria-hidden className="board-target" title={title} style={positionOf(box)} onClick={() => scrollRowTo(node, anchor)} />
  );
  return (
    <div ref={ref} role="row" data-row={node} style={{ height: row.height }}>
      <span role="rowheader" className="unseen">
        {nodeName(node)}
      </span>
      {earlierBox && pageTarget('Earlier records', earlierBox, row.scrollBack!)}
      {row.records.map(({ record, box }) => (
        <div
          key={record.lsn}
          id={cellIdOf(gridId, node, record.lsn)}
          role="gridcell"
          className="board-target"
          aria-label={`${nodeName(node)}, record ${record.lsn}: ${describeRecord({ frame, hidesBallots }, record)}`}
          aria-selected={record.lsn === selectedLsn}
          data-active={record.lsn === activeLsn || undefined}
          style={positionOf(box)}
          onClick={() => toggleRecord(node, record.lsn)}
        />
      ))}
      {laterBox && pageTarget('Later records', laterBox, findNextPageAnchor(row))}
    </div>
  );
}
