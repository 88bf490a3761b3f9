// Fetches the full details of an in-flight, delivered or lost message from the engine, identified by the event that sent it.
import { useEffect, useState } from 'react';
import type { EventNumber } from '../../base/units.ts';
import type { Replies } from '../../runtime/host/protocol.ts';
import { engine } from './engine.ts';
import { useRunState } from './run-state.ts';

export type PastFlight = Replies['past-flight'];

/**
 * Returns null while loading, if no message is given, or if the message is in another branch. Refetches when the message is delivered or
 * lost.
 */
export function usePastFlight(flight: number | null, sentBy: EventNumber | null): PastFlight | null {
  const underWay = useRunState((s) => flight !== null && s.frame?.flights.some((f) => f.id === flight) === true);
  const [found, setFound] = useState<PastFlight | null>(null);
  useEffect(() => {
    if (flight === null || sentBy === null) return undefined;
    let wanted = true;
    engine.request('past-flight', { flight, sentBy }).then(
      (past) => wanted && setFound(past),
      () => undefined, // Fall back to the data in the frame.
    );
    return () => {
      wanted = false;
    };
  }, [flight, sentBy, underWay]);
  return found !== null && found.flight.id === flight ? found : null;
}
