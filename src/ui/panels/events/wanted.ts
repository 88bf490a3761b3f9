// The event that the list is to bring into sight: one that was selected elsewhere, or is asked for though the filter left it out.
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

/** Whether the stretch would have the event, if the filter let it in. */
export const isLeftOut = ({ items, low, high, loading }: Stretch, event: EventNumber): boolean =>
  loading === 'none' && event >= low && event < high && !items.some((i) => i.event === event);

/** After the filter has changed, the old stretch is there for a moment. */
const isFor = ({ key }: Stretch, filter: EventFilter): boolean => key.endsWith(filterKey(filter));

interface ListToMove {
  readonly virtual: ListScroller;
  readonly rows: readonly EventListRow[];
  readonly feed: EventFeed;
  readonly stretch: Stretch;
  readonly follow: Follow;
  /** Where the list itself leads: the moment shown will be there, and is followed. */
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
