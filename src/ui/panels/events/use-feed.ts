// Connects the event feed to the engine and the playhead. Updates are throttled during playback, and immediate after a step or seek.
import { useEffect, useRef, useState, useSyncExternalStore } from 'react';
import { useUiState } from '../../state/ui-state.ts';
import { engine } from '../../state/engine-client.ts';
import { ANIMATION_CUTOFF_SPEED } from '../../state/frame-source.ts';
import { useRunState, type RunState } from '../../state/run-state.ts';
import type { EventFilter } from '../../../runtime/host/protocol.ts';
import { EventFeed, type EventFeedQuery, type LoadedEventRange } from './feed.ts';
import { eventFilterKey } from './filter.ts';

/** Refresh interval during playback. */
const REFRESH_MS = 300;
/** At very high speed each refresh replaces every row, so refresh less often to keep the rows readable. */
const VERY_FAST_REFRESH_MS = 1000;
const FILTER_DEBOUNCE_MS = 120;

export function useEventFeed(follows: boolean): { readonly feed: EventFeed; readonly stretch: LoadedEventRange } {
  const [feed] = useState(() => new EventFeed((filter, before, limit) => engine.request('find-events', { filter, before, limit })));
  const range = useSyncExternalStore(
    (changed) => feed.subscribe(changed),
    () => feed.stretch,
  );
  const following = useRef(follows);
  useEffect(() => {
    following.current = follows;
  }, [follows]);
  useEffect(() => {
    const timing = { last: 0, timer: null as ReturnType<typeof setTimeout> | null };
    const send = (): void => {
      timing.timer = null;
      timing.last = performance.now();
      const target = buildEventFeedQuery(useRunState.getState(), useUiState.getState().eventFilter, following.current);
      if (target !== null) feed.setTarget(target);
    };
    const schedule = (wait: number): void => {
      if (timing.timer === null) timing.timer = setTimeout(send, wait);
    };
    const cancel = (): void => {
      if (timing.timer !== null) clearTimeout(timing.timer);
      timing.timer = null;
    };
    const unsubscribeRun = useRunState.subscribe((now, before) => {
      if (now.frame === before.frame && now.run === before.run && now.engine === before.engine) return;
      if (before.playing && !now.playing) cancel();
      const intervalMs = now.speed >= ANIMATION_CUTOFF_SPEED ? VERY_FAST_REFRESH_MS : REFRESH_MS;
      schedule(now.playing ? Math.max(0, intervalMs - (performance.now() - timing.last)) : 0);
    });
    const unsubscribeFilter = useUiState.subscribe((now, before) => {
      if (now.eventFilter === before.eventFilter) return;
      cancel();
      schedule(FILTER_DEBOUNCE_MS);
    });
    send();
    return () => {
      unsubscribeRun();
      unsubscribeFilter();
      cancel();
    };
  }, [feed]);
  useEffect(() => {
    const target = buildEventFeedQuery(useRunState.getState(), useUiState.getState().eventFilter, follows);
    if (target !== null && follows) feed.setTarget(target);
  }, [feed, follows]);
  return { feed, stretch: range };
}

/** Returns null until the engine is ready and has sent a frame. */
export function buildEventFeedQuery(
  { frame, run, engine: state }: Pick<RunState, 'frame' | 'run' | 'live' | 'engine'>,
  filter: EventFilter,
  follows: boolean,
): EventFeedQuery | null {
  if (frame === null || state !== 'ready') return null;
  const branch = run?.branches.find((b) => b.current)?.id ?? 0;
  // The view data (`frame`) is updated more often than `run`, so it may already be past the run's last reported event.
  const tip = Math.max(run?.tipEvent ?? 0, frame.event);
  return { key: `${run?.session ?? ''} ${branch} ${eventFilterKey(filter)}`, filter, tip, shown: frame.event - 1, follows };
}
