// Inspector view of a node: status, actions, protocol state, disk and stored log.
import { capitalize } from '../../../base/format.ts';
import { useRunState } from '../../state/run-state.ts';
import type { Frame, NodeViewModel } from '../../../core/view/frame.ts';
import { describeNodeStatus } from '../../../core/view/describe-stage.ts';
import { Section } from '../../kit/Panel.tsx';
import { InspectorActions } from './InspectorActions.tsx';
import { DiskDetails } from './DiskDetails.tsx';
import { BallotLabel, PropertyList, InspectorSummary, NodeName, type PropertyEntry } from './PropertyList.tsx';
import { LastRecovery } from './LastRecovery.tsx';
import { getNodeActions } from '../stage/stage-actions.ts';
import { protocolUiTextsOf } from '../../../protocols/catalog.ts';
import type { ProtocolUiStrings } from '../../../core/narration/protocol-texts.ts';
import { optionalNodeProperties } from './node-properties.ts';
import { StoredLog } from './StoredLog.tsx';

export function NodeDetails({ id, frame }: { readonly id: number; readonly frame: Frame }) {
  const node = frame.nodes.find((n) => n.id === id);
  const readOnly = useRunState((s) => s.run?.readOnly === true);
  if (node === undefined)
    return (
      <InspectorSummary>
        There is no n{id} in this world; it has {frame.nodes.length === 1 ? 'one node' : `n1 to n${frame.nodes.length}`}.
      </InspectorSummary>
    );
  return (
    <div className="kit-sections inspector-body">
      <div className="inspector-top">
        <p className="inspector-state">
          <span className="inspector-dot" data-node={id} data-status={node.status} aria-hidden />
          {capitalize(describeNodeStatus(node))}
        </p>
        <InspectorSummary tone={node.status === 'damaged' ? 'bad' : 'plain'}>
          {node.waitsFor === '' ? 'Waits for nothing.' : node.waitsFor}
        </InspectorSummary>
        <InspectorActions label={`Acts on n${id}`} actions={getNodeActions(node, frame)} disabled={readOnly} />
      </div>
      <Section title="What it knows" note={node.status === 'crashed' ? 'from its disk: its memory is gone' : undefined}>
        <PropertyList entries={protocolStateEntries(node, frame)} />
      </Section>
      <LastRecovery node={id} event={frame.event} />
      <DiskDetails node={node} config={frame.config} disabled={readOnly} />
      <StoredLog node={id} written={node.disk.written} synced={node.disk.synced} />
    </div>
  );
}

function protocolStateEntries(n: NodeViewModel, frame: Frame): PropertyEntry[] {
  const t = protocolUiTextsOf(n);
  const facts: PropertyEntry[] = [[capitalize(t.promised.status), <BallotLabel key="b" of={n.promised} none="nothing yet" />]];
  if (n.status !== 'crashed')
    facts.push([
      'Takes for leader',
      n.leader === 0 ? <span className="inspector-none">nobody</span> : n.leader === n.id ? 'itself' : <NodeName key="n" id={n.leader} />,
    ]);
  facts.push([`${capitalize(t.chosen)} up to`, describeSlotLag(n.commitIndex, frame.log.commitIndex, t)]);
  if (n.witness === true) facts.push(['State', 'none: a witness only votes']);
  else if (n.status !== 'crashed') facts.push(['Applied up to', describeSlotLag(n.appliedIndex, n.commitIndex, t)]);
  if (n.promises !== null)
    facts.push([capitalize(t.promises), `${n.promises.from.map((x) => `n${x}`).join(', ') || 'none'} of ${n.promises.needed} needed`]);
  if (n.queued > 0) facts.push(['Requests that wait', String(n.queued)]);
  facts.push(...optionalNodeProperties(n, frame));
  if (n.cutTo.length > 0) facts.push(['Links cut to', n.cutTo.map((x) => `n${x}`).join(', ')]);
  return facts;
}

function describeSlotLag(slot: number, reference: number, t: ProtocolUiStrings): string {
  const at = slot === 0 ? 'nothing' : `${t.slot} ${slot}`;
  return slot < reference ? `${at}, ${reference - slot} behind` : at;
}
