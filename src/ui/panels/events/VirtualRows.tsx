// Virtualized body of the event list. Rows are keyed by event, so the scroll position holds when rows are added at either end.
import { useMemo, useRef, useState } from 'react';
import { formatTime } from '../../../base/units.ts';
import { hoverCommand } from '../../state/actions.ts';
import { useChoices } from '../../state/choices.ts';
import { useRunState } from '../../state/run-state.ts';
import type { EventFeed, Stretch } from './feed.ts';
import { asksForSomething } from './filter.ts';
import type { Follow } from './follow.ts';
import { onRowClick, onRowKey, type RowActs } from './row-acts.ts';
import { Row, WayBack } from './RowParts.tsx';
import { foldRows, makeRows, type EventListRow, type EventListRows } from './rows.ts';
import { useMoreNearEnds, useRowScroller, useShownInSight } from './use-list-scroll.ts';
import { useSelectedEvent, useWantedInSight, type Wanted } from './wanted.ts';
import { useWay } from './way.ts';

interface VirtualRowsProps {
  readonly feed: EventFeed;
  readonly stretch: Stretch;
  readonly follow: Follow;
  readonly wanted: Wanted;
}

export function VirtualRows({ feed, stretch, follow, wanted }: VirtualRowsProps) {
  const [open, setOpen] = useState<ReadonlySet<number>>(new Set());
  const { rows, shownAt } = useRows(stretch, open);
  const box = useRef<HTMLDivElement>(null);
  const [active, setActive] = useState<number | null>(null);
  const activeAt = active === null ? -1 : placeOf(rows, active);
  const virtual = useRowScroller(box, rows, follow.follows, activeAt);
  const total = virtual.getTotalSize();
  useShownInSight(virtual, box, shownAt, follow.follows, `${total} ${shownAt} ${stretch.high}`);
  useMoreNearEnds(virtual, feed, stretch, rows.length, follow.follows);
  const led = useRef<number | null>(null);
  useWantedInSight(wanted, { virtual, rows, feed, stretch, follow, led });
  const way = useWay();
  const digits = useRunState((s) => formatTime(s.run?.tipAt ?? s.frame?.at ?? 0).length);
  const stop = activeAt >= 0 ? active : firstEvent(rows, Math.max(0, shownAt));
  const acts: RowActs = {
    follow: (event) => {
      led.current = event;
      follow.set(true);
    },
    activate: setActive,
    moveTo: (event, by) => {
      const to = nextEvent(rows, placeOf(rows, event), by);
      if (to === null) return;
      follow.set(false);
      setActive(to.event);
      virtual.scrollToIndex(to.place, { align: 'auto' });
      requestAnimationFrame(() =>
        box.current?.querySelector<HTMLElement>(`[data-event="${to.event}"] .event-main`)?.focus({ preventScroll: true }),
      );
    },
  };
  return (
    <div className="events-frame" style={{ '--events-digits': digits }}>
      <div
        ref={box}
        className="events-scroll"
        // Make the container focusable for keyboard scrolling if no row is.
        tabIndex={stop === null ? 0 : undefined}
        onWheel={follow.byHand}
        onTouchMove={follow.byHand}
        onPointerDown={(e) => e.target === e.currentTarget && follow.byHand()}
        onPointerMove={(e) => e.target === e.currentTarget && e.buttons > 0 && follow.byHand()}
        onScroll={(e) => follow.wasByHand() && follow.set(isAtNewest(e.currentTarget, stretch))}
        onKeyDown={(e) => onRowKey(acts, e)}
        onClick={(e) => onRowClick(acts, e)}
        onPointerOver={(e) => hoverCommand((e.target as Element).closest<HTMLElement>('[data-event]')?.dataset['command'] ?? '')}
        onPointerLeave={() => hoverCommand('')}
      >
        <ol className="events-rows" style={{ height: total }} aria-label="Events, newest first">
          {virtual.getVirtualItems().map((item) => (
            <li
              key={item.key}
              ref={virtual.measureElement}
              data-index={item.index}
              className="events-row"
              style={{ transform: `translateY(${item.start}px)` }}
              aria-setsize={-1}
              aria-posinset={item.index + 1}
            >
              <Row
                row={rows[item.index]!}
                stop={stop}
                stretch={stretch}
                feed={feed}
                way={way}
                onOpen={(first) => setOpen(new Set([...open, first]))}
              />
            </li>
          ))}
        </ol>
      </div>
      {!follow.follows && <WayBack stretch={stretch} follow={follow} />}
    </div>
  );
}

/** Builds the rows for the current playhead position. */
function useRows(stretch: Stretch, open: ReadonlySet<number>): EventListRows {
  const shown = useRunState((s) => (s.frame?.event ?? 0) - 1);
  const live = useRunState((s) => s.live);
  const playing = useRunState((s) => s.playing);
  // Search results omit the playhead row, which is not a match.
  const searching = useChoices((c) => asksForSomething(c.eventFilter));
  const still = !playing && !searching;
  const selected = useSelectedEvent();
  return useMemo(() => {
    const { rows, shownAt } = makeRows(stretch, shown, live, still);
    const folded = foldRows(rows, selected, open);
    return { rows: folded, shownAt: shownAt < 0 ? shownAt : folded.indexOf(rows[shownAt]!) };
  }, [stretch, shown, live, still, selected, open]);
}

/** Whether the list is scrolled to the top of a live run, with the newest events loaded. */
function isAtNewest(box: HTMLElement, stretch: Stretch): boolean {
  const { run, frame, live } = useRunState.getState();
  return box.scrollTop < 4 && live && stretch.high >= Math.max(run?.tipEvent ?? 0, frame?.event ?? 0) - 1;
}

const placeOf = (rows: readonly EventListRow[], event: number): number =>
  rows.findIndex((r) => r.type === 'event' && r.item.event === event);

function nextEvent(rows: readonly EventListRow[], place: number, by: 1 | -1): { readonly event: number; readonly place: number } | null {
  let to = place + by;
  while (rows[to]?.type === 'moment' || rows[to]?.type === 'more') to += by;
  const row = rows[to];
  return row?.type === 'event' ? { event: row.item.event, place: to } : null;
}

function firstEvent(rows: readonly EventListRow[], from: number): number | null {
  const row = rows.slice(from, from + 2).find((r) => r.type === 'event');
  return row?.type === 'event' ? row.item.event : null;
}
