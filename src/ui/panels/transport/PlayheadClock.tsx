// Shows the playhead's event number and its virtual time, which a paint callback updates outside React.
import { pluralize } from '../../../base/format.ts';
import { useLayoutEffect, useRef } from 'react';
import { onPaint } from '../../state/frame-source.ts';
import { useRunState } from '../../state/run-state.ts';
import { formatInteger, formatTime } from '../../../base/units.ts';

export function PlayheadClock({ short }: { readonly short: boolean }) {
  const event = useRunState((s) => s.frame?.event ?? 0);
  const tip = useRunState((s) => Math.max(s.run?.tipEvent ?? 0, s.frame?.event ?? 0));
  return (
    <div className="clock">
      <span className="clock-time mono">
        <VirtualTime /> <span className="clock-unit">ms</span>
      </span>
      {!short && (
        <span className="clock-event">
          {formatInteger(event)}
          <span className="clock-of"> of {pluralize(tip, 'event')}</span>
        </span>
      )}
    </div>
  );
}

function VirtualTime() {
  const ref = useRef<HTMLSpanElement>(null);
  useLayoutEffect(
    () =>
      onPaint((_, t) => {
        const text = formatTime(t);
        if (ref.current !== null && ref.current.textContent !== text) ref.current.textContent = text;
      }),
    [],
  );
  // Only the paint callback writes this element's text, never React.
  return <span ref={ref} data-testid="time" />;
}
