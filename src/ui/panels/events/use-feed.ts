// Connects the event feed to the engine and the playhead. Updates are throttled during playback, and immediate after a step or seek.
import { useEffect, useRef, useState, useSyncExternalStore } from 'react';
import { useChoices } from '../../state/choices.ts';
import { engine } from '../../state/engine.ts';
import { VERY_FAST } from '../../state/frame-source.ts';
import { useRunState, type RunState } from '../../state/run-state.ts';
import type { EventFilter } from '../../../runtime/host/protocol.ts';
import { EventFeed, type Aim, type Stretch } from './feed.ts';
import { filterKey } from './filter.ts';

/** Refresh interval during playback. */
const EVERY_MILLIS = 300;
/** At very high speed each refresh replaces every row, so refresh less often to keep the rows readable. */
const VERY_FAST_EVERY_MILLIS = 1000;
/** Debounce delay for filter changes. */
const SETTLE_MILLIS = 120;

export function useFeed(follows: boolean): { readonly feed: EventFeed; readonly stretch: Stretch } {
  const [feed] = useState(() => new EventFeed((filter, before, limit) => engine.request('find-events', { filter, before, limit })));
  const stretch = useSyncExternalStore(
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
      const aim = aimOf(useRunState.getState(), useChoices.getState().eventFilter, following.current);
      if (aim !== null) feed.aim(aim);
    };
    const soon = (wait: number): void => {
      if (timing.timer === null) timing.timer = setTimeout(send, wait);
    };
    const cancel = (): void => {
      if (timing.timer !== null) clearTimeout(timing.timer);
      timing.timer = null;
    };
    const stopSaid = useRunState.subscribe((now, before) => {
      if (now.frame === before.frame && now.run === before.run && now.engine === before.engine) return;
      if (before.playing && !now.playing) cancel();
      const every = now.speed >= VERY_FAST ? VERY_FAST_EVERY_MILLIS : EVERY_MILLIS;
      soon(now.playing ? Math.max(0, every - (performance.now() - timing.last)) : 0);
    });
    const stopChoices = useChoices.subscribe((now, before) => {
      if (now.eventFilter === before.eventFilter) return;
      cancel();
      soon(SETTLE_MILLIS);
    });
    send();
    return () => {
      stopSaid();
      stopChoices();
      cancel();
    };
  }, [feed]);
  useEffect(() => {
    const aim = aimOf(useRunState.getState(), useChoices.getState().eventFilter, follows);
    if (aim !== null && follows) feed.aim(aim);
  }, [feed, follows]);
  return { feed, stretch };
}

/** Returns null until the engine is ready and has sent a frame. */
export function aimOf(
  { frame, run, live, engine: state }: Pick<RunState, 'frame' | 'run' | 'live' | 'engine'>,
  filter: EventFilter,
  follows: boolean,
): Aim | null {
  if (frame === null || state !== 'ready') return null;
  const branch = run?.branches.find((b) => b.current)?.id ?? 0;
  // Frames arrive more often than run updates, so at the tip the frame is more recent.
  const tip = live ? Math.max(frame.event, run?.tipEvent ?? 0) : Math.max(run?.tipEvent ?? 0, frame.event);
  return { key: `${run?.session ?? ''} ${branch} ${filterKey(filter)}`, filter, tip, shown: frame.event - 1, follows };
}
