// A message of the run in full, wherever it is: under way, arrived or lost. Asked of the engine by the event that sent it.
import { useEffect, useState } from 'react';
import type { EventNumber } from '../../base/units.ts';
import type { Replies } from '../../runtime/host/protocol.ts';
import { engine } from './engine.ts';
import { useRunState } from './run-state.ts';

export type PastFlight = Replies['past-flight'];

/** Null until it has come, where it is in another branch, and where nothing is asked for. It is asked again when the message ends its way. */
export function usePastFlight(flight: number | null, sentBy: EventNumber | null): PastFlight | null {
  const underWay = useRunState((s) => flight !== null && s.frame?.flights.some((f) => f.id === flight) === true);
  const [found, setFound] = useState<PastFlight | null>(null);
  useEffect(() => {
    if (flight === null || sentBy === null) return undefined;
    let wanted = true;
    engine.request('past-flight', { flight, sentBy }).then(
      (past) => wanted && setFound(past),
      () => undefined, // what the frame says is all there is
    );
    return () => {
      wanted = false;
    };
  }, [flight, sentBy, underWay]);
  return found !== null && found.flight.id === flight ? found : null;
}
