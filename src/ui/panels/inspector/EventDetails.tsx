// Inspector view of an event: its description, the specification rules it applies, and links to the event and its cause.
import { formatTime, formatAddress } from '../../../base/units.ts';
import { seekToEvent, selectItem, showRecovery } from '../../state/actions.ts';
import { engine } from '../../state/engine-client.ts';
import { Button } from '../../kit/Button.tsx';
import { PropertyList, InspectorSummary } from './PropertyList.tsx';
import { useLatestReply } from './use-reply.ts';

export function EventDetails({ event }: { readonly event: number }) {
  const { reply, error } = useLatestReply(event, () => engine.request('events', { from: event, count: 1 }));
  if (reply === null) return <InspectorSummary>{error === '' ? 'Asking the engine.' : error}</InspectorSummary>;
  const [e] = reply;
  if (e === undefined) return <InspectorSummary>{`There is no event ${event} in this branch.`}</InspectorSummary>;
  const { cause } = e;
  return (
    <div className="kit-sections inspector-body">
      <div className="inspector-top">
        <InspectorSummary>{e.text}</InspectorSummary>
        <div className="kit-actions-tight">
          <Button size="sm" onClick={() => void seekToEvent(event + 1)} tooltip="Shows the cluster just after this event.">
            Go there
          </Button>
          {cause !== null && (
            <Button size="sm" onClick={() => selectItem({ kind: 'event', event: cause })} tooltip="The event that made this one happen.">
              Because of {e.causeText}
            </Button>
          )}
          {e.recovered?.map((node) => (
            <Button key={node} size="sm" tooltip="Record by record, from its disk." onClick={() => showRecovery(node, event)}>
              How n{node} came back
            </Button>
          ))}
        </div>
      </div>
      <PropertyList
        entries={[
          ['When', `${formatTime(e.at)} ms`],
          ['Who', e.actor === 0 ? 'the world' : formatAddress(e.actor)],
          ['Rules', e.rules.length === 0 ? 'none' : e.rules.join(' ')],
        ]}
      />
    </div>
  );
}
