// Tracks whether the event list follows the playhead. Manual scrolling stops following; scrolling to the top of a live run or clicking the
// button resumes it.
import { useCallback, useMemo, useRef, useState } from 'react';

export interface FollowPlayheadState {
  readonly follows: boolean;
  readonly set: (follows: boolean) => void;
  /** Records wheel, scroll bar or key input, so that the next scroll counts as manual. */
  readonly markUserScroll: () => void;
  readonly wasUserScroll: () => boolean;
}

/** A scroll counts as manual if it occurs within this time after user input. */
const USER_SCROLL_WINDOW_MS = 400;

export function useFollowPlayhead(): FollowPlayheadState {
  const [follows, set] = useState(true);
  const last = useRef(Number.NEGATIVE_INFINITY);
  const markUserScroll = useCallback(() => {
    last.current = performance.now();
  }, []);
  const wasUserScroll = useCallback(() => performance.now() - last.current < USER_SCROLL_WINDOW_MS, []);
  return useMemo(() => ({ follows, set, markUserScroll, wasUserScroll }), [follows, markUserScroll, wasUserScroll]);
}
