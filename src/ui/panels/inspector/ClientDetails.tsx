// Inspector view of a client: each session's pending request and last response.
import { pluralize } from '../../../base/format.ts';
import type { ClientViewModel, Frame } from '../../../core/view/frame.ts';
import { describeClientFrame } from '../../../core/view/describe-stage.ts';
import { formatAddress } from '../../../base/units.ts';
import { Section } from '../../kit/Panel.tsx';
import { PropertyList, InspectorSummary, NodeName, type PropertyEntry } from './PropertyList.tsx';

export function ClientDetails({ id, frame }: { readonly id: number; readonly frame: Frame }) {
  const sessions = frame.clients.filter((c) => c.id === id);
  if (sessions.length === 0) return <InspectorSummary>{formatAddress(id)} has asked nothing at the moment shown.</InspectorSummary>;
  return (
    <div className="kit-sections inspector-body">
      {sessions.map((c, i) => (
        <Session key={c.session} client={c} frame={frame} first={i === 0} />
      ))}
    </div>
  );
}

function Session({ client: c, frame, first }: { readonly client: ClientViewModel; readonly frame: Frame; readonly first: boolean }) {
  const facts: PropertyEntry[] = [
    ['Request', `number ${c.sequence}: ${c.operation === '' ? 'none yet' : c.operation}`],
    ['Asks', <NodeName key="n" id={c.to} />],
    ...(c.state === 'idle'
      ? []
      : ([['Attempt', `${c.attempt}${c.attempt === 1 ? '' : ', the same request under the same number'}`]] as const)),
    ['Last answer', c.last === '' ? 'none yet' : c.last],
    ['Acknowledged', pluralize(c.acknowledged, 'command')],
  ];
  return (
    <Section title={first ? `${c.name}, ${STATE_LABELS[c.state]}` : `Session ${c.name}, ${STATE_LABELS[c.state]}`}>
      <InspectorSummary tone={c.state === 'unknown' ? 'warn' : 'plain'}>{describeClientFrame(c, frame.at)}</InspectorSummary>
      <PropertyList entries={facts} />
    </Section>
  );
}

const STATE_LABELS = { idle: 'waits for nothing', waiting: 'waits', unknown: 'outcome unknown' } as const;
