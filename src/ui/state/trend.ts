// Time-series metrics of the open run. Fetched while the charts are visible and refreshed, with throttling, as the run advances. Loaded
// with the charts.
import { create } from 'zustand';
import type { TrendFrame } from '../../runtime/host/protocol.ts';
import { sentenceOf } from './actions.ts';
import { engine } from './engine.ts';
import { useRunState } from './run-state.ts';

export interface TrendState {
  readonly trend: TrendFrame | null;
  /** Error message if the fetch failed, or ''. */
  readonly error: string;
}

export const useTrend = create<TrendState>()(() => ({ trend: null, error: '' }));

/** Minimum real time between fetches, to keep the charts from flickering. */
const EVERY_MILLIS = 700;

/** Keeps the metrics up to date. Returns a function that unsubscribes. */
export function followTrend(): () => void {
  const following = { ended: false, asking: false, wanted: false, timer: undefined as ReturnType<typeof setTimeout> | undefined };
  const ask = async (): Promise<void> => {
    following.asking = true;
    following.wanted = false;
    const answer = await engine.request('trend').then(
      (trend) => ({ trend, error: '' }),
      (error: unknown) => ({ error: sentenceOf(error) }),
    );
    if (following.ended) return;
    useTrend.setState(answer);
    following.timer = setTimeout(() => {
      following.asking = false;
      if (following.wanted) void ask();
    }, EVERY_MILLIS);
  };
  const want = (): void => {
    following.wanted = true;
    if (!following.asking) void ask();
  };
  const stop = useRunState.subscribe((now, before) => now.run !== before.run && want());
  want();
  return () => {
    following.ended = true;
    clearTimeout(following.timer);
    stop();
    useTrend.setState({ trend: null, error: '' });
  };
}
