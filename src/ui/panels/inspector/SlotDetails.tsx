// Inspector view of a log slot: its votes, the chosen value and the reason for it, and each node's entry. The engine supplies the
// descriptions.
import { useEffect, useState } from 'react';
import { selectItem, errorMessageOf } from '../../state/actions.ts';
import { engine } from '../../state/engine-client.ts';
import type { CellFrame, Frame, SlotDetail } from '../../../core/view/frame.ts';
import { ProtocolText } from '../../kit/ProtocolText.tsx';
import { Section } from '../../kit/Panel.tsx';
import { BallotLabel, PropertyList, InspectorSummary, NodeName } from './PropertyList.tsx';

function useSlotDetail(slot: number, event: number): { readonly detail: SlotDetail | null; readonly refusal: string } {
  const [state, setState] = useState<{ detail: SlotDetail | null; refusal: string }>({ detail: null, refusal: '' });
  useEffect(() => {
    let isCurrent = true;
    engine.request('slot-detail', { slot }).then(
      (detail) => isCurrent && setState({ detail, refusal: '' }),
      (error: unknown) => isCurrent && setState((s) => ({ ...s, refusal: errorMessageOf(error) })),
    );
    return () => {
      isCurrent = false;
    };
  }, [slot, event]);
  return state;
}

export function SlotDetails({ slot, node, frame }: { readonly slot: number; readonly node: number | null; readonly frame: Frame }) {
  const { detail, refusal } = useSlotDetail(slot, frame.event);
  const i = slot - frame.log.first;
  const inView = i >= 0 && i < frame.log.count;
  return (
    <div className="inspector-body">
      <div className="inspector-top">
        {refusal !== '' && <InspectorSummary tone="bad">{refusal}</InspectorSummary>}
        {detail === null && refusal === '' && <InspectorSummary>Asking the engine.</InspectorSummary>}
        {detail?.lines.map((line, k) => (k === 0 ? <InspectorSummary key={k}>{line}</InspectorSummary> : <p key={k}>{line}</p>))}
      </div>
      {inView && (
        <Section title="At each node">
          <PropertyList
            short
            entries={frame.log.rows.map((row) => [
              <button
                key="n"
                type="button"
                className="inspector-link"
                onClick={() => selectItem({ kind: 'node', node: row.node })}
                data-current={row.node === node || undefined}
              >
                <NodeName id={row.node} />
              </button>,
              <CellSummary key="h" cell={row.cells[i]!} />,
            ])}
          />
        </Section>
      )}
    </div>
  );
}

const CELL_STATE_LABELS: Readonly<Record<CellFrame['state'], string>> = {
  empty: 'nothing',
  written: 'vote written, not synced',
  voted: 'vote synced',
  chosen: 'knows it chosen',
  applied: 'applied',
  folded: 'under the checkpoint, cut from the log',
  gap: 'gap: nothing here, though it has heard of slots above',
};

function CellSummary({ cell }: { readonly cell: CellFrame }) {
  if (cell.state === 'empty' || cell.state === 'gap' || cell.state === 'folded')
    return (
      <span className="inspector-none">
        <ProtocolText>{CELL_STATE_LABELS[cell.state]}</ProtocolText>
      </span>
    );
  return (
    <>
      <b>{cell.text}</b> <ProtocolText>{CELL_STATE_LABELS[cell.state]}</ProtocolText>
      {cell.ballot !== null && (
        <>
          , <ProtocolText>vote in</ProtocolText> <BallotLabel of={cell.ballot} />
        </>
      )}
    </>
  );
}
