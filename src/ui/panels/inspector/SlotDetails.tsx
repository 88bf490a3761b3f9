// Inspector view of a log slot: its votes, the chosen value and the reason for it, and each node's entry. The engine supplies the
// descriptions.
import { selectItem } from '../../state/actions.ts';
import { engine } from '../../state/engine-client.ts';
import type { LogCellViewModel, Frame } from '../../../core/view/frame.ts';
import { Section } from '../../kit/Panel.tsx';
import type { ProtocolUiStrings } from '../../../core/narration/protocol-texts.ts';
import { useProtocolTexts } from '../../state/protocol-texts.ts';
import { BallotLabel, PropertyList, InspectorSummary, NodeName } from './PropertyList.tsx';
import { useLatestReply } from './use-reply.ts';

export function SlotDetails({ slot, node, frame }: { readonly slot: number; readonly node: number | null; readonly frame: Frame }) {
  const { reply: detail, error } = useLatestReply(`${slot} ${frame.event}`, () => engine.request('slot-detail', { slot }));
  const i = slot - frame.log.first;
  const inView = i >= 0 && i < frame.log.count;
  return (
    <div className="kit-sections inspector-body">
      <div className="inspector-top">
        {error !== '' && <InspectorSummary tone="bad">{error}</InspectorSummary>}
        {detail === null && error === '' && <InspectorSummary>Asking the engine.</InspectorSummary>}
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

const cellSummaries = (t: ProtocolUiStrings): Readonly<Record<LogCellViewModel['state'], string>> => ({
  empty: 'nothing',
  written: `${t.vote} written, not synced`,
  voted: `${t.vote} synced`,
  chosen: `knows it ${t.chosen}`,
  applied: 'applied',
  folded: `under the ${t.checkpoint}, cut from the log`,
  gap: `gap: nothing here, though it has heard of ${t.entries} above`,
});

function CellSummary({ cell }: { readonly cell: LogCellViewModel }) {
  const t = useProtocolTexts();
  if (cell.state === 'empty' || cell.state === 'gap' || cell.state === 'folded')
    return <span className="inspector-none">{cellSummaries(t)[cell.state]}</span>;
  return (
    <>
      <b>{cell.text}</b> {cellSummaries(t)[cell.state]}
      {cell.ballot !== null && (
        <>
          , {t.stored.ballot} <BallotLabel of={cell.ballot} />
        </>
      )}
    </>
  );
}
