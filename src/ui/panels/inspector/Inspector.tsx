// Shows the details of the selected item and the actions available for it.
import { MousePointerClick } from 'lucide-react';
import { formatAddress } from '../../../base/units.ts';
import { useUiState, type SelectedItem } from '../../state/ui-state.ts';
import { useRunState } from '../../state/run-state.ts';
import type { Frame } from '../../../core/view/frame.ts';
import { EmptyState } from '../../kit/EmptyState.tsx';
import { Panel } from '../../kit/Panel.tsx';
import { protocolUiTextsOf } from '../../../protocols/catalog.ts';
import type { ProtocolUiStrings } from '../../../core/narration/protocol-texts.ts';
import { useProtocolTexts } from '../../state/protocol-texts.ts';
import { capitalize } from '../../../base/format.ts';
import { ClientDetails } from './ClientDetails.tsx';
import { EventDetails } from './EventDetails.tsx';
import { FlightDetails } from './FlightDetails.tsx';
import { NodeDetails } from './NodeDetails.tsx';
import { RecoveryDetails } from './RecoveryDetails.tsx';
import { SlotDetails } from './SlotDetails.tsx';
import './inspector.css';

export function Inspector() {
  const selection = useUiState((c) => c.selection);
  const frame = useRunState((s) => s.frame);
  const title = selection === null ? 'Selected' : titleOf(selection, protocolUiTextsOf(frame?.config));
  return (
    <Panel title={title} className="inspector">
      {selection === null || frame === null ? <NoSelection /> : <Details selection={selection} frame={frame} />}
    </Panel>
  );
}

function titleOf(s: SelectedItem, t: ProtocolUiStrings): string {
  switch (s.kind) {
    case 'node':
      return `Node n${s.node}`;
    case 'flight':
      return 'Message';
    case 'slot':
      return `${capitalize(t.slot)} ${s.slot}`;
    case 'client':
      return `Client ${formatAddress(s.client)}`;
    case 'event':
      return `Event ${s.event}`;
    case 'recovery':
      return `Recovery of n${s.node}`;
  }
}

function NoSelection() {
  const t = useProtocolTexts();
  return (
    <EmptyState
      icon={MousePointerClick}
      title="Nothing is selected"
      text={`Click a node, a message or a client in the cluster, or ${t.anEntry} in the log: what it holds, and what can be done with it, is shown here.`}
    />
  );
}

function Details({ selection, frame }: { readonly selection: SelectedItem; readonly frame: Frame }) {
  switch (selection.kind) {
    case 'node':
      return <NodeDetails key={selection.node} id={selection.node} frame={frame} />;
    case 'flight':
      return <FlightDetails key={selection.flight} id={selection.flight} sentBy={selection.sentBy ?? null} frame={frame} />;
    case 'slot':
      return <SlotDetails key={selection.slot} slot={selection.slot} node={selection.node} frame={frame} />;
    case 'client':
      return <ClientDetails key={selection.client} id={selection.client} frame={frame} />;
    case 'event':
      return <EventDetails key={selection.event} event={selection.event} />;
    case 'recovery':
      return <RecoveryDetails key={`${selection.node} ${selection.event}`} node={selection.node} event={selection.event} />;
  }
}
