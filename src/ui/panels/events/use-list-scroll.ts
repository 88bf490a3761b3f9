// Scrolling for the virtual event list: follows the playhead or holds the user's position, and loads more events near either end.
import { useEffect, type RefObject } from 'react';
import { defaultRangeExtractor, useVirtualizer, type Virtualizer } from '@tanstack/react-virtual';
import { useRunState } from '../../state/run-state.ts';
import { useWidth } from '../../kit/use-width.ts';
import { MAX_FRUITLESS, type EventFeed, type Stretch } from './feed.ts';
import { rowKey, type EventListRow } from './rows.ts';

/** Row height estimates in rem, accurate enough that rows added during playback do not overlap before they are measured. */
const PAD_REM = 0.78;
const LINE_REM = 1.14;
const FOOT_REM = 1.13;
/** Combined width of the time, actor and padding; average character width. */
const BESIDE_REM = 8.2;
const CHARACTER_REM = 0.41;
const USUAL_REM = 31;

function heightOf(row: EventListRow, width: number): number {
  if (row.type !== 'event') return PAD_REM + LINE_REM;
  const { text, rules, cause } = row.item;
  const perLine = Math.max(12, (width - BESIDE_REM) / CHARACTER_REM);
  return PAD_REM + Math.ceil(text.length / perLine) * LINE_REM + (rules.length > 0 || cause !== null ? FOOT_REM : 0);
}

const LOAD_WITHIN_ROWS = 12;

export type ListScroller = Virtualizer<HTMLDivElement, Element>;

/** `pinnedIndex` is a row that stays mounted offscreen because it has focus, or -1. */
export function useRowScroller(
  box: RefObject<HTMLDivElement | null>,
  rows: readonly EventListRow[],
  follows: boolean,
  keep: number,
): ListScroller {
  const { width, rem } = useWidth(box);
  const playing = useRunState((s) => s.playing);
  return useVirtualizer<HTMLDivElement, Element>({
    count: rows.length,
    getScrollElement: () => box.current,
    estimateSize: (i) => heightOf(rows[i]!, width === 0 ? USUAL_REM : width / rem) * rem,
    getItemKey: (i) => rowKey(rows[i]!),
    // No overscan during playback, where offscreen rows would be laid out and discarded.
    overscan: follows && playing ? 0 : 6,
    // Unless the list is following, anchor to the end so that prepended rows do not shift the visible ones.
    anchorTo: follows ? 'start' : 'end',
    rangeExtractor: (range) => {
      const indexes = defaultRangeExtractor(range);
      return keep < 0 || indexes.includes(keep) ? indexes : [...indexes, keep].sort((a, b) => a - b);
    },
    useFlushSync: false,
  });
}

/** Keeps the playhead row visible while following. `layoutKey` changes when measured row heights change. */
export function useShownInSight(
  virtual: ListScroller,
  box: RefObject<HTMLDivElement | null>,
  shownAt: number,
  follows: boolean,
  settled: unknown,
): void {
  useEffect(() => {
    if (!follows || shownAt < 0) return;
    if (shownAt === 0) {
      // Scroll directly, because the virtualizer's method would measure the element on every frame for a while.
      if (box.current !== null && box.current.scrollTop !== 0) box.current.scrollTo({ top: 0 });
      return;
    }
    const { range } = virtual;
    if (range === null || shownAt <= range.startIndex || shownAt >= range.endIndex - 1) virtual.scrollToIndex(shownAt, { align: 'center' });
    // Also rerun when later measurements shift the scroll offset.
  }, [box, follows, shownAt, settled, virtual, virtual.scrollOffset]);
}

/** Loads another page when the viewport nears either end of the loaded rows. */
export function useMoreNearEnds(virtual: ListScroller, feed: EventFeed, stretch: Stretch, count: number, follows: boolean): void {
  const lastSeen = virtual.range?.endIndex ?? 0;
  const firstSeen = virtual.range?.startIndex ?? 0;
  useEffect(() => {
    const wantsEarlier = lastSeen >= count - LOAD_WITHIN_ROWS && stretch.fruitless < MAX_FRUITLESS && stretch.error === '';
    if (wantsEarlier) feed.earlier();
    if (!follows && firstSeen < LOAD_WITHIN_ROWS) feed.later();
  }, [count, feed, firstSeen, follows, lastSeen, stretch]);
}
