// Tracks an event that the list must scroll to, because it was selected elsewhere or revealed by clearing the filter.
import { useEffect, useState, type RefObject } from 'react';
import type { EventNumber } from '../../../base/units.ts';
import { useUiState } from '../../state/ui-state.ts';
import type { EventFilter } from '../../../runtime/host/protocol.ts';
import type { EventFeed, LoadedEventRange } from './feed.ts';
import { eventFilterKey } from './filter.ts';
import type { FollowPlayheadState } from './follow.ts';
import type { EventListRow } from './rows.ts';
import type { EventListVirtualizer } from './use-list-scroll.ts';

export interface EventScrollTarget {
  readonly event: EventNumber | null;
  readonly set: (event: EventNumber | null) => void;
}

export const useSelectedEvent = (): EventNumber | null => useUiState((c) => (c.selection?.kind === 'event' ? c.selection.event : null));

export function useEventScrollTarget(): EventScrollTarget {
  const selected = useSelectedEvent();
  const [lastSelected, setLastSelected] = useState(selected);
  const [event, set] = useState<EventNumber | null>(null);
  if (lastSelected !== selected) {
    setLastSelected(selected);
    set(selected);
  }
  return { event, set };
}

/** Whether the event is within the loaded range but hidden by the filter. */
export const isHiddenByFilter = ({ items, low, high, loading }: LoadedEventRange, event: EventNumber): boolean =>
  loading === 'none' && event >= low && event < high && !items.some((i) => i.event === event);

/** Whether the range was loaded for this filter. The old range remains briefly after a filter change. */
const matchesFilter = ({ key }: LoadedEventRange, filter: EventFilter): boolean => key.endsWith(eventFilterKey(filter));

interface EventListHandles {
  readonly virtual: EventListVirtualizer;
  readonly rows: readonly EventListRow[];
  readonly feed: EventFeed;
  readonly stretch: LoadedEventRange;
  readonly follow: FollowPlayheadState;
  /** Event that the user jumped to from within the list. The list follows the playhead there, so no extra scroll is needed. */
  readonly jumpedTo: RefObject<EventNumber | null>;
}

export function useScrollToTargetEvent(
  { event, set }: EventScrollTarget,
  { virtual, rows, feed, stretch, follow, jumpedTo }: EventListHandles,
): void {
  useEffect(() => {
    if (event === null || stretch.loading !== 'none' || !matchesFilter(stretch, useUiState.getState().eventFilter)) return;
    const at = rows.findIndex((r) => r.type === 'event' && r.item.event === event);
    const { range } = virtual;
    const isVisible = at >= 0 && range !== null && at >= range.startIndex && at <= range.endIndex;
    if (jumpedTo.current === event || isVisible || isHiddenByFilter(stretch, event)) {
      jumpedTo.current = null;
      return set(null);
    }
    follow.set(false);
    if (at < 0) return feed.loadAround(event);
    virtual.scrollToIndex(at, { align: 'center' });
    set(null);
  }, [event, set, virtual, rows, feed, stretch, follow, jumpedTo]);
}
