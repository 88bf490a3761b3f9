// Divides the right part of the zoomed-out board between the queues and the charts. It depends only on the area and the number of rows.
import type { BoardArea } from '../board/board-scene.ts';
import type { Column } from '../board/log-layout.ts';
import { MIN_CHARTS_HEIGHT } from './draw-load-charts.ts';

export type RowColumns = Readonly<Record<'name' | 'range' | 'queue' | 'count' | 'note', Column>>;

export interface QueueLayout {
  readonly width: number;
  readonly fontSize: number;
  readonly minFontSize: number;
  readonly headerHeight: number;
  readonly rowHeight: number;
  /** Many disks are listed in several groups side by side, each of `diskRows` rows. */
  readonly diskRows: number;
  readonly diskWidth: number;
  readonly diskPitch: number;
  readonly diskColumns: RowColumns;
  readonly leaderTop: number;
  readonly leaderColumns: RowColumns;
  /** The charts take the rest of the area. */
  readonly chartsTop: number;
}

/** Sizes in multiples of the text size. */
const HEADER_HEIGHT = 1.5;
const RULE_HEIGHT = 0.5;
const CHARTS_GAP = 0.7;
const GROUP_GAP = 0.7;
const ROW_HEIGHT = { min: 1.3, comfortable: 1.5, max: 2.5 } as const;
const MIN_GROUP_WIDTH = 11;
const MIN_WIDTH = 34;
/** Rows grow only once the charts have this height. */
const COMFORTABLE_CHARTS_HEIGHT = 15.5;

/** The first entry whose `from` the row's width reaches is used. */
const COLUMN_WIDTHS = [
  { from: 50, name: 2.9, range: 12.6, count: 3.2, note: 10.6 },
  { from: 44, name: 2.6, range: 10.6, count: 2.9, note: 10.6 },
  { from: 32, name: 2.6, range: 8.4, count: 2.9, note: 7.4 },
  { from: 24, name: 2.6, range: 5.6, count: 2.7, note: 6 },
  { from: 16, name: 2.6, range: 5.6, count: 2.7, note: 0 },
  { from: 0, name: 2.6, range: 0, count: 2.7, note: 0 },
] as const;

function layOutColumns(width: number, fontSize: number): RowColumns {
  const { name, range, count, note } = COLUMN_WIDTHS.find(({ from }) => width >= from * fontSize - 0.01)!;
  const queueLeft = (name + range) * fontSize;
  const countLeft = width - (count + note) * fontSize;
  return {
    name: { left: 0, width: name * fontSize },
    range: { left: name * fontSize, width: range * fontSize },
    queue: { left: queueLeft, width: countLeft - queueLeft },
    count: { left: countLeft, width: count * fontSize },
    note: { left: width - note * fontSize, width: note * fontSize },
  };
}

export function layOutQueues(
  { width, height, fontSize: preferred, minFontSize: limit }: BoardArea,
  diskCount: number,
  leaderRows: number,
): QueueLayout {
  const largest = Math.min(preferred, Math.max(limit ?? 0, width / MIN_WIDTH));
  const smallest = Math.min(largest, limit ?? Math.max(10, preferred * 0.7));
  const options = [1, 2, 3]
    .filter((groups) => groups === 1 || width / groups >= smallest * MIN_GROUP_WIDTH)
    .map((groups) => {
      const rows = Math.ceil(diskCount / groups) + leaderRows;
      const fitting = height / (HEADER_HEIGHT + RULE_HEIGHT + CHARTS_GAP + rows * ROW_HEIGHT.min + MIN_CHARTS_HEIGHT.one);
      return { groups, rows, fontSize: Math.min(largest, fitting) };
    });
  const { groups, rows, fontSize } = options.find((option) => option.fontSize >= smallest) ?? options.at(-1)!;

  const lines = height / fontSize - HEADER_HEIGHT - RULE_HEIGHT - CHARTS_GAP;
  const rowsLeaving = (chartsHeight: number): number => (lines - chartsHeight) / rows;
  const chartsHeight = rowsLeaving(MIN_CHARTS_HEIGHT.two) >= ROW_HEIGHT.min ? MIN_CHARTS_HEIGHT.two + 0.01 : MIN_CHARTS_HEIGHT.one;
  const compact = Math.min(ROW_HEIGHT.comfortable, rowsLeaving(chartsHeight));
  const rowHeight = fontSize * Math.min(ROW_HEIGHT.max, Math.max(compact, rowsLeaving(COMFORTABLE_CHARTS_HEIGHT)));

  const diskRows = rows - leaderRows;
  const diskPitch = (width + fontSize * GROUP_GAP) / groups;
  const diskWidth = diskPitch - fontSize * GROUP_GAP;
  const leaderTop = fontSize * (HEADER_HEIGHT + RULE_HEIGHT) + diskRows * rowHeight;
  return {
    width,
    fontSize,
    minFontSize: Math.min(fontSize, limit ?? Math.max(10, fontSize * 0.85)),
    headerHeight: fontSize * HEADER_HEIGHT,
    rowHeight,
    diskRows,
    diskWidth,
    diskPitch,
    diskColumns: layOutColumns(diskWidth, fontSize),
    leaderTop,
    leaderColumns: layOutColumns(width, fontSize),
    chartsTop: leaderTop + leaderRows * rowHeight + fontSize * CHARTS_GAP,
  };
}
