// How the event list scrolls: a virtual list that goes along with the moment shown, or keeps the place of whoever reads, and asks for more
// events near its ends.
import { useEffect, type RefObject } from 'react';
import { defaultRangeExtractor, useVirtualizer, type Virtualizer } from '@tanstack/react-virtual';
import { useRunState } from '../../state/run-state.ts';
import { useWidth } from '../../kit/use-width.ts';
import { MAX_FRUITLESS, type EventFeed, type Stretch } from './feed.ts';
import { rowKey, type EventListRow } from './rows.ts';

/** What a row takes until it is measured, in rem: near enough that rows which come in while the run plays never cover one another. */
const PAD_REM = 0.78;
const LINE_REM = 1.14;
const FOOT_REM = 1.13;
/** Width of time, actor and edges; mean width of a character. */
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

/** `keep`: a row that stays there even out of sight, because it has the focus; −1: none. */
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
    // Rows out of sight are for scrolling; while the run plays they would be laid out and thrown away.
    overscan: follows && playing ? 0 : 6,
    // Rows that come before the ones being read push nothing away, unless the list goes along with the newest.
    anchorTo: follows ? 'start' : 'end',
    rangeExtractor: (range) => {
      const indexes = defaultRangeExtractor(range);
      return keep < 0 || indexes.includes(keep) ? indexes : [...indexes, keep].sort((a, b) => a - b);
    },
    useFlushSync: false,
  });
}

/** While the list goes along with the moment shown, that moment stays in sight. `settled`: changes when rows turn out higher than thought. */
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
      // Not by a command of the virtual list: it would measure the element on every frame for a while.
      if (box.current !== null && box.current.scrollTop !== 0) box.current.scrollTo({ top: 0 });
      return;
    }
    const { range } = virtual;
    if (range === null || shownAt <= range.startIndex || shownAt >= range.endIndex - 1) virtual.scrollToIndex(shownAt, { align: 'center' });
    // Also when rows measured later have pushed it away.
  }, [box, follows, shownAt, settled, virtual, virtual.scrollOffset]);
}

/** Asks for the next page where the end of what is there comes near. */
export function useMoreNearEnds(virtual: ListScroller, feed: EventFeed, stretch: Stretch, count: number, follows: boolean): void {
  const lastSeen = virtual.range?.endIndex ?? 0;
  const firstSeen = virtual.range?.startIndex ?? 0;
  useEffect(() => {
    const wantsEarlier = lastSeen >= count - LOAD_WITHIN_ROWS && stretch.fruitless < MAX_FRUITLESS && stretch.error === '';
    if (wantsEarlier) feed.earlier();
    if (!follows && firstSeen < LOAD_WITHIN_ROWS) feed.later();
  }, [count, feed, firstSeen, follows, lastSeen, stretch]);
}
