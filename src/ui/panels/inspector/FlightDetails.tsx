// Inspector view of a message: its fields, progress and actions. The message stays visible after it is delivered or lost.
import { explainRequestId } from '../../../core/narration/described-event.ts';
import { formatDuration, formatTime, isClient, formatAddress, nodeName, type EventNumber } from '../../../base/index.ts';
import { useLayoutEffect, useRef, useState } from 'react';
import type { MenuAction } from '../../kit/Menu.tsx';
import { onPaint } from '../../state/engine/frame-source.ts';
import type { MessageViewModel, Frame } from '../../../core/view/frame.ts';
import { messageProgress } from '../../../core/view/flight-motion.ts';
import { messageShapeLabel, messageShapePath } from '../../../core/view/symbols.ts';
import { Section } from '../../kit/Panel.tsx';
import { useMessageDetails, type MessageDetails } from '../../state/engine/message-details.ts';
import { describeDeferredMessage, getArrivedMessageActions, getMessageActions, listAllActions } from '../cluster/cluster-actions.ts';
import { termsOf } from '../../../core/sim/protocol/protocol-catalog.ts';
import { InspectorActions, InspectorSummary, NodeName, PropertyList, seekAction } from './PropertyList.tsx';
import { ballotCssColor } from '../../../core/view/drawing/colors.ts';

interface FlightDetailsProps {
  readonly id: number;
  /** Event that sent the message, used to look it up when it is not in flight. */
  readonly sentBy: EventNumber | null;
  readonly frame: Frame;
}

export function FlightDetails({ id, sentBy, frame }: FlightDetailsProps) {
  const past = useMessageDetails(id, sentBy);
  const found = frame.flights.find((f) => f.id === id);
  const deferred = frame.nodes.flatMap((node) => node.deferredMessages ?? []).find((f) => f.id === id);
  const current = found ?? deferred;
  const [lastSeen, setLastSeen] = useState<MessageViewModel | null>(current ?? null);
  if (current !== undefined && current !== lastSeen) setLastSeen(current);
  const f = current ?? past?.flight ?? lastSeen;
  if (f === null) return <InspectorSummary>This message is not in flight at the current event.</InspectorSummary>;
  const notInFlight = found === undefined;
  const canRewind = notInFlight && past?.ended?.lost === false && past.ended.event < frame.event;
  const actions = canRewind ? getArrivedMessageActions(id) : listAllActions(getMessageActions(f, frame));
  return (
    <div className="kit-sections inspector-body">
      <div className="inspector-top">
        <p className="inspector-state" style={{ color: ballotCssColor(f.ballot) }}>
          <svg className="kit-icon" viewBox="-8 -8 16 16" aria-hidden>
            <path d={messageShapePath(f.shape, 4.8)} fill={f.answer ? 'currentcolor' : 'none'} stroke="currentcolor" strokeWidth={1.6} />
          </svg>
          <span translate="no">{f.label.startsWith(f.type) ? f.type : `${f.type} (${f.content.name})`}</span>
          {f.duplicate && <span className="inspector-tag">duplicate</span>}
        </p>
        <p className="inspector-way">
          <EndpointName of={f.from} /> to <EndpointName of={f.to} />
          <span>
            {messageShapeLabel(f.shape, termsOf(frame.config))}, {f.answer ? 'reply' : 'request'}
          </span>
        </p>
        {notInFlight ? (
          <InspectorSummary>
            {deferred ? describeDeferredMessage(f.to) : describeNotInFlight(f, frame.at, past?.ended ?? null)}
          </InspectorSummary>
        ) : (
          <FlightProgress flight={f} />
        )}
        <InspectorActions actions={listSeekActions(f.sentBy, past?.ended?.event ?? null)} />
        <InspectorActions label="Actions on this message" actions={actions} disabled={notInFlight && !canRewind} />
      </div>
      <Section title="Contents">
        <PropertyList entries={f.fields} />
      </Section>
      <Section title="Delivery">
        <PropertyList
          entries={[
            ['Sent', `${formatTime(f.sentAt)} ms`],
            ...deliveryEntries(f, past, frame),
            ...(f.command === '' ? [] : [['Request ID', explainRequestId(f.command)] as const]),
          ]}
        />
      </Section>
    </div>
  );
}

function describeArrival({ waits, to, arrivesAt }: MessageViewModel, { nodes }: Frame): string {
  if (waits !== undefined) return 'when you deliver it';
  return `${nodes[to - 1]?.status === 'paused' ? `after ${nodeName(to)} resumes` : `${formatTime(arrivesAt)} ms`}, unless it is lost`;
}

const deliveryEntries = (f: MessageViewModel, past: MessageDetails | null, frame: Frame): readonly (readonly [string, string])[] =>
  past === null || past.ended === null
    ? [
        ['Arrives', describeArrival(f, frame)],
        ['Delay', formatDuration(f.arrivesAt - f.sentAt)],
      ]
    : [
        [past.ended.lost ? 'Lost' : 'Arrived', `${formatTime(past.ended.at)} ms`],
        ['Time in flight', formatDuration(past.ended.at - f.sentAt)],
      ];

/** Actions that seek to the message's send and to its delivery or loss. */
const listSeekActions = (sentBy: EventNumber, endedBy: EventNumber | null): MenuAction[] => [
  seekAction('Go to the send', sentBy, 'the message was sent'),
  ...(endedBy === null ? [] : [seekAction('Go to the outcome', endedBy, 'the message arrived or was lost')]),
];

const EndpointName = ({ of: address }: { readonly of: number }) =>
  isClient(address) ? <b>{formatAddress(address)}</b> : <NodeName id={address} />;

function describeNotInFlight({ sentAt }: MessageViewModel, at: number, ended: MessageDetails['ended']): string {
  if (at < sentAt) return 'This message has not been sent yet.';
  if (ended === null) return 'This message is no longer in flight.';
  return `This message ${ended.lost ? 'was lost' : 'arrived'} at ${formatTime(ended.at)} ms.`;
}

/** Progress bar of an in-flight message, updated on each paint without a React render. */
function FlightProgress({ flight }: { readonly flight: MessageViewModel }) {
  const bar = useRef<HTMLSpanElement>(null);
  const left = useRef<HTMLSpanElement>(null);
  useLayoutEffect(
    () =>
      onPaint((_, t) => {
        if (bar.current !== null) bar.current.style.transform = `scaleX(${messageProgress(flight, t).toFixed(4)})`;
        const isWaiting = flight.waits !== undefined && t >= flight.arrivesAt;
        if (left.current !== null)
          left.current.textContent = isWaiting ? 'waiting' : `${formatDuration(Math.max(0, flight.arrivesAt - t))} left`;
      }),
    [flight],
  );
  return (
    <div className="inspector-progress">
      <span className="inspector-track">
        <span ref={bar} style={{ background: ballotCssColor(flight.ballot) }} />
      </span>
      <span ref={left} className="inspector-left" />
    </div>
  );
}
