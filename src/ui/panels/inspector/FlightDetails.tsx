// Inspector view of a message: its fields, progress and actions. The message stays visible after it is delivered or lost.
import { formatSpan } from '../../../base/words.ts';
import { useLayoutEffect, useRef, useState } from 'react';
import { formatTime, isClient, nameOf, type EventNumber } from '../../../base/units.ts';
import { seek } from '../../state/actions.ts';
import { onPaint } from '../../state/frame-source.ts';
import { usePastFlight, type PastFlight } from '../../state/past-flight.ts';
import { useRunState } from '../../state/run-state.ts';
import type { FlightFrame, Frame } from '../../../core/view/frame.ts';
import { progressOf } from '../../../core/view/motion.ts';
import { ballotColour, SHAPE_NAMES } from '../../../core/view/palette.ts';
import { Button } from '../../kit/Button.tsx';
import { InTerms } from '../../kit/InTerms.tsx';
import { Section } from '../../kit/Panel.tsx';
import { Sign } from '../stage/Legend.tsx';
import { flightActs } from '../stage/acts.ts';
import { Acts } from './Acts.tsx';
import { Facts, Lead, NodeName } from './Facts.tsx';

interface FlightDetailsProps {
  readonly id: number;
  /** Event that sent the message, used to look it up when it is not in flight. */
  readonly sentBy: EventNumber | null;
  readonly frame: Frame;
}

export function FlightDetails({ id, sentBy, frame }: FlightDetailsProps) {
  const past = usePastFlight(id, sentBy);
  const found = frame.flights.find((f) => f.id === id);
  const [known, setKnown] = useState<FlightFrame | null>(found ?? null);
  if (found !== undefined && found !== known) setKnown(found);
  const readOnly = useRunState((s) => s.run?.readOnly === true);
  const f = found ?? past?.flight ?? known;
  if (f === null) return <Lead>This message is not under way at the moment shown.</Lead>;
  const gone = found === undefined;
  return (
    <div className="inspector-body">
      <div className="inspector-top">
        <p className="inspector-state" style={{ color: ballotColour(f.ballot) }}>
          <Sign shape={f.shape} answer={f.answer} />
          {f.type}
          {f.duplicate && <span className="inspector-tag">a copy</span>}
        </p>
        <p className="inspector-way">
          <Name of={f.from} /> to <Name of={f.to} />
          <span>
            <InTerms>{SHAPE_NAMES[f.shape]}</InTerms>, {f.answer ? 'an answer' : 'a question'}
          </span>
        </p>
        {gone ? <Gone flight={f} at={frame.at} ended={past?.ended ?? null} /> : <OnTheWay flight={f} />}
        <Moments sentBy={f.sentBy ?? sentBy} endedBy={past?.ended?.event ?? null} />
        <Acts label="Acts on this message" acts={flightActs(id, f.waits !== undefined)} disabled={gone || readOnly} />
      </div>
      <Section title="What it says">
        <Facts facts={f.fields} />
      </Section>
      <Section title="Its way">
        <Facts
          facts={[
            ['Sent', `${formatTime(f.sentAt)} ms`],
            ...wayFacts(f, past),
            ...(f.command === '' ? [] : [['Command', f.command] as const]),
          ]}
        />
      </Section>
    </div>
  );
}

const wayFacts = (f: FlightFrame, past: PastFlight | null): readonly (readonly [string, string])[] =>
  past === null || past.ended === null
    ? [
        ['Arrives', f.waits === undefined ? `${formatTime(f.arrivesAt)} ms, unless it is lost` : 'when it is delivered by hand'],
        ['Takes', formatSpan(f.arrivesAt - f.sentAt)],
      ]
    : [
        [past.ended.lost ? 'Lost' : 'Arrived', `${formatTime(past.ended.at)} ms`],
        ['Took', formatSpan(past.ended.at - f.sentAt)],
      ];

/** Buttons that seek to the message's send and to its delivery or loss. */
function Moments({ sentBy, endedBy }: { readonly sentBy: EventNumber | null; readonly endedBy: EventNumber | null }) {
  if (sentBy === null) return null;
  return (
    <div className="inspector-acts">
      <Button size="sm" onClick={() => void seek(sentBy + 1)} tooltip="Shows the cluster just after it was sent.">
        Show it sent
      </Button>
      {endedBy !== null && (
        <Button size="sm" onClick={() => void seek(endedBy + 1)} tooltip="Shows the cluster just after it arrived, or was lost.">
          Show its end
        </Button>
      )}
    </div>
  );
}

const Name = ({ of: address }: { readonly of: number }) => (isClient(address) ? <b>{nameOf(address)}</b> : <NodeName id={address} />);

interface GoneProps {
  readonly flight: FlightFrame;
  readonly at: number;
  readonly ended: PastFlight['ended'];
}

function Gone({ flight, at, ended }: GoneProps) {
  if (at < flight.sentAt) return <Lead>It has not been sent yet at the moment shown.</Lead>;
  if (ended === null) return <Lead>It has ended its way.</Lead>;
  return (
    <Lead>
      {ended.lost ? 'It was lost' : 'It arrived'} at {formatTime(ended.at)} ms.
    </Lead>
  );
}

/** Progress bar of an in-flight message, updated on each paint without a React render. */
function OnTheWay({ flight }: { readonly flight: FlightFrame }) {
  const bar = useRef<HTMLSpanElement>(null);
  const left = useRef<HTMLSpanElement>(null);
  useLayoutEffect(
    () =>
      onPaint((_, t) => {
        if (bar.current !== null) bar.current.style.transform = `scaleX(${progressOf(flight, t).toFixed(4)})`;
        const there = flight.waits !== undefined && t >= flight.arrivesAt;
        if (left.current !== null) left.current.textContent = there ? 'waits' : `${formatSpan(Math.max(0, flight.arrivesAt - t))} left`;
      }),
    [flight],
  );
  return (
    <div className="inspector-progress">
      <span className="inspector-track">
        <span ref={bar} style={{ background: ballotColour(flight.ballot) }} />
      </span>
      <span ref={left} className="inspector-left" />
    </div>
  );
}
