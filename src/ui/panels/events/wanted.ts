// Tracks an event that the list must scroll to, because it was selected elsewhere or revealed by clearing the filter.
import { useEffect, useState, type RefObject } from 'react';
import type { EventNumber } from '../../../base/units.ts';
import { useChoices } from '../../state/choices.ts';
import type { EventFilter } from '../../../runtime/host/protocol.ts';
import type { EventFeed, Stretch } from './feed.ts';
import { filterKey } from './filter.ts';
import type { Follow } from './follow.ts';
import type { EventListRow } from './rows.ts';
import type { ListScroller } from './use-list-scroll.ts';

export interface Wanted {
  readonly event: EventNumber | null;
  readonly set: (event: EventNumber | null) => void;
}

export const useSelectedEvent = (): EventNumber | null => useChoices((c) => (c.selection?.kind === 'event' ? c.selection.event : null));

export function useWanted(): Wanted {
  const selected = useSelectedEvent();
  const [known, setKnown] = useState(selected);
  const [event, set] = useState<EventNumber | null>(null);
  if (known !== selected) {
    setKnown(selected);
    set(selected);
  }
  return { event, set };
}

/** Whether the event is within the loaded range but hidden by the filter. */
export const isLeftOut = ({ items, low, high, loading }: Stretch, event: EventNumber): boolean =>
  loading === 'none' && event >= low && event < high && !items.some((i) => i.event === event);

/** Whether the range was loaded for this filter. The old range remains briefly after a filter change. */
const isFor = ({ key }: Stretch, filter: EventFilter): boolean => key.endsWith(filterKey(filter));

interface ListToMove {
  readonly virtual: ListScroller;
  readonly rows: readonly EventListRow[];
  readonly feed: EventFeed;
  readonly stretch: Stretch;
  readonly follow: Follow;
  /** Event that the user jumped to from within the list. The list follows the playhead there, so no extra scroll is needed. */
  readonly led: RefObject<EventNumber | null>;
}

export function useWantedInSight({ event, set }: Wanted, { virtual, rows, feed, stretch, follow, led }: ListToMove): void {
  useEffect(() => {
    if (event === null || stretch.loading !== 'none' || !isFor(stretch, useChoices.getState().eventFilter)) return;
    const at = rows.findIndex((r) => r.type === 'event' && r.item.event === event);
    const { range } = virtual;
    const inSight = at >= 0 && range !== null && at >= range.startIndex && at <= range.endIndex;
    if (led.current === event || inSight || isLeftOut(stretch, event)) {
      led.current = null;
      return set(null);
    }
    follow.set(false);
    if (at < 0) return feed.reach(event);
    virtual.scrollToIndex(at, { align: 'center' });
    set(null);
  }, [event, set, virtual, rows, feed, stretch, follow, led]);
}
