// Virtualized body of the event list. Rows are keyed by event, so the scroll position holds when rows are added at either end.
import { useEffect, useMemo, useRef, useState, type KeyboardEvent, type MouseEvent, type RefObject } from 'react';
import { formatTime, currentNotation, longestNameLength, type EventNumber } from '../../../base/index.ts';
import type { EventFilter } from '../../../runtime/host/protocol.ts';
import { setHoveredCommand, seekToEvent, selectItem } from '../../state/controls/actions.ts';
import { showRecovery } from '../../state/playback/show-recovery.ts';
import { useRunState } from '../../state/engine/run-state.ts';
import { useUiState, openRulesDialog } from '../../state/ui-state.ts';
import { EventListItem, ResumeFollowButton, useSelectedMessageEvents, type EventFeedProps } from './EventListItem.tsx';
import type { LoadedEventRange } from './feed.ts';
import { eventFilterKey, isFilterActive } from './filter.ts';
import {
  useEventVirtualizer,
  useKeepPlayheadVisible,
  useLoadMoreEvents,
  type FollowPlayheadState,
  type EventListVirtualizer,
} from './use-list-scroll.ts';
import { collapseEventRows, buildEventRows, type EventListRow, type EventListRows } from './rows.ts';

interface EventRowActions {
  /** Makes the list follow the playhead, which is about to move to this event. */
  readonly follow: (event: number) => void;
  /** Makes this event's row the one that the Tab key focuses. */
  readonly activate: (event: number) => void;
  readonly moveTo: (event: number, by: 1 | -1) => void;
}

/** Selects the event and seeks to just after it. */
function jumpToEvent({ follow }: EventRowActions, event: number): void {
  selectItem({ kind: 'event', event });
  follow(event);
  void seekToEvent(event + 1);
}

function handleEventRowClick(actions: EventRowActions, e: MouseEvent): void {
  const target = e.target as Element;
  const row = target.closest<HTMLElement>('[data-event]');
  if (row === null) return;
  const event = Number(row.dataset['event']);
  const { act, cause, rules } = target.closest<HTMLElement>('[data-act]')?.dataset ?? {};
  actions.activate(event);
  if (act === 'cause') jumpToEvent(actions, Number(cause));
  else if (act === 'rules') openRulesDialog(rules!.split(' '));
  else if (act === 'recovery') void showRecovery(event);
  else if (act === 'seek' || e.shiftKey) jumpToEvent(actions, event);
  else selectItem({ kind: 'event', event });
}

function handleEventRowKey(actions: EventRowActions, e: KeyboardEvent): void {
  const target = e.target as Element;
  const row = target.closest<HTMLElement>('[data-event]');
  if (row === null || e.ctrlKey || e.metaKey || e.altKey) return;
  const event = Number(row.dataset['event']);
  if (e.key === 'Enter' && target.closest('[data-act=select]') !== null) jumpToEvent(actions, event);
  else if (e.key === 'ArrowDown' || e.key === 'ArrowUp') actions.moveTo(event, e.key === 'ArrowDown' ? 1 : -1);
  else return;
  e.preventDefault();
}

/** A scroll counts as manual if it occurs within this time after wheel, touch or scroll bar input. */
const USER_SCROLL_WINDOW_MS = 400;

interface VirtualEventRowsProps extends EventFeedProps {
  readonly follow: FollowPlayheadState;
  readonly scrollTarget: EventScrollTarget;
}

export function VirtualEventRows({ feed, range, follow, scrollTarget }: VirtualEventRowsProps) {
  const [open, setOpen] = useState<ReadonlySet<number>>(new Set());
  const { rows, playheadIndex: shownAt } = useRows(range, open);
  const box = useRef<HTMLDivElement>(null);
  const [active, setActive] = useState<number | null>(null);
  const activeAt = active === null ? -1 : indexOfEvent(rows, active);
  const virtual = useEventVirtualizer(box, rows, follow.follows, activeAt);
  const total = virtual.getTotalSize();
  useKeepPlayheadVisible(virtual, box, shownAt, follow.follows, `${total} ${shownAt} ${range.high}`);
  useLoadMoreEvents(virtual, feed, range, rows.length, follow.follows);
  const jumpedToRef = useScrollToTargetEvent(virtual, rows, { feed, range, follow, scrollTarget });
  const messagePath = useSelectedMessageEvents();
  const digits = useRunState((s) => formatTime(s.run?.tipAt ?? s.frame?.at ?? 0).length);
  const tabStop = activeAt >= 0 ? active : firstEvent(rows, Math.max(0, shownAt));
  const lastInputAt = useRef(Number.NEGATIVE_INFINITY);
  const markUserScroll = (): void => void (lastInputAt.current = performance.now());
  const wasUserScroll = (): boolean => performance.now() - lastInputAt.current < USER_SCROLL_WINDOW_MS;
  const actions: EventRowActions = {
    follow: (event) => {
      jumpedToRef.current = event;
      follow.set(true);
    },
    activate: setActive,
    moveTo: (event, by) => {
      const to = nextEvent(rows, indexOfEvent(rows, event), by);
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
    <div className="events-frame" style={{ '--events-digits': digits, '--events-name': longestNameLength(currentNotation()) }}>
      <div
        ref={box}
        className="events-scroll"
        // Make the container focusable for keyboard scrolling if no row is.
        tabIndex={tabStop === null ? 0 : undefined}
        onWheel={markUserScroll}
        onTouchMove={markUserScroll}
        onPointerDown={(e) => e.target === e.currentTarget && markUserScroll()}
        onPointerMove={(e) => e.target === e.currentTarget && e.buttons > 0 && markUserScroll()}
        onScroll={(e) => wasUserScroll() && follow.set(isAtNewest(e.currentTarget, range))}
        onKeyDown={(e) => handleEventRowKey(actions, e)}
        onClick={(e) => handleEventRowClick(actions, e)}
        onPointerOver={(e) => setHoveredCommand((e.target as Element).closest<HTMLElement>('[data-event]')?.dataset['command'] ?? '')}
        onPointerLeave={() => setHoveredCommand('')}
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
              <EventListItem
                row={rows[item.index]!}
                tabStop={tabStop}
                range={range}
                feed={feed}
                messagePath={messagePath}
                onOpen={(first) => setOpen(new Set([...open, first]))}
              />
            </li>
          ))}
        </ol>
      </div>
      {!follow.follows && <ResumeFollowButton range={range} follow={follow} />}
    </div>
  );
}

function useRows(range: LoadedEventRange, open: ReadonlySet<number>): EventListRows {
  const shown = useRunState((s) => (s.frame?.event ?? 0) - 1);
  const live = useRunState((s) => s.live);
  const playing = useRunState((s) => s.playing);
  // While a filter is active, hide the row that marks the playback position, because it is not a match.
  const searching = useUiState((c) => isFilterActive(c.eventFilter));
  const showPlayhead = !playing && !searching;
  const selected = useSelectedEvent();
  return useMemo(() => {
    const { rows, playheadIndex: shownAt } = buildEventRows(range, shown, live, showPlayhead);
    const folded = collapseEventRows(rows, selected, open);
    return { rows: folded, playheadIndex: shownAt < 0 ? shownAt : folded.indexOf(rows[shownAt]!) };
  }, [range, shown, live, showPlayhead, selected, open]);
}

/** Whether the list is scrolled to the top, the playhead is at the end of the run, and the newest events are loaded. */
function isAtNewest(box: HTMLElement, range: LoadedEventRange): boolean {
  const { run, frame, live } = useRunState.getState();
  return box.scrollTop < 4 && live && range.high >= Math.max(run?.tipEvent ?? 0, frame?.event ?? 0) - 1;
}

const indexOfEvent = (rows: readonly EventListRow[], event: number): number =>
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

// Tracks an event that the list must scroll to, because it was selected elsewhere or revealed by clearing the filter.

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

/**
 * Scrolls the list to the target event. The caller stores an event in the returned ref when the user seeks to it from the list. That
 * event is skipped, because the list already follows the playhead to it.
 */
function useScrollToTargetEvent(
  virtual: EventListVirtualizer,
  rows: readonly EventListRow[],
  props: VirtualEventRowsProps,
): RefObject<EventNumber | null> {
  const { feed, range: loaded, follow } = props;
  const { event, set } = props.scrollTarget;
  const jumpedToRef = useRef<EventNumber | null>(null);
  useEffect(() => {
    if (event === null || loaded.loading !== 'none' || !matchesFilter(loaded, useUiState.getState().eventFilter)) return;
    const at = indexOfEvent(rows, event);
    const { range } = virtual;
    const isVisible = at >= 0 && range !== null && at >= range.startIndex && at <= range.endIndex;
    if (jumpedToRef.current === event || isVisible || isHiddenByFilter(loaded, event)) {
      jumpedToRef.current = null;
      return set(null);
    }
    follow.set(false);
    if (at < 0) return feed.loadAround(event);
    virtual.scrollToIndex(at, { align: 'center' });
    set(null);
  }, [event, set, virtual, rows, feed, loaded, follow]);
  return jumpedToRef;
}
