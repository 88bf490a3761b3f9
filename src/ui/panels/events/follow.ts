// Tracks whether the event list follows the playhead. Manual scrolling stops following; scrolling to the top of a live run or clicking the
// button resumes it.
import { useCallback, useMemo, useRef, useState } from 'react';

export interface Follow {
  readonly follows: boolean;
  readonly set: (follows: boolean) => void;
  /** Records wheel, scroll bar or key input, so that the next scroll counts as manual. */
  readonly byHand: () => void;
  /** Whether the user caused the latest scroll. */
  readonly wasByHand: () => boolean;
}

/** A scroll counts as manual if it occurs within this time after user input. */
const HAND_MILLIS = 400;

export function useFollow(): Follow {
  const [follows, set] = useState(true);
  const last = useRef(Number.NEGATIVE_INFINITY);
  const byHand = useCallback(() => {
    last.current = performance.now();
  }, []);
  const wasByHand = useCallback(() => performance.now() - last.current < HAND_MILLIS, []);
  return useMemo(() => ({ follows, set, byHand, wasByHand }), [follows, byHand, wasByHand]);
}
