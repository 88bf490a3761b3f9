// Decides which records each row shows, and where they are. When room is short, a record first loses its caption, then its lines.
import type { Lsn, NodeId } from '../../../base/index.ts';
import { modeOf, protocolInfoOf } from '../../sim/protocol/protocol-catalog.ts';
import type { BoardArea, BoardScene } from '../board/board-scene.ts';
import { measureNodeName } from '../board/log-layout.ts';
import type { CenteredBox, Point } from '../drawing/shapes.ts';
import { estimateTextWidth } from '../drawing/text-width.ts';
import { fitRecordText, type FittedRecordText, type RecordStyle } from './draw-record.ts';
import { isOnDisk, MAX_SHOWN_RECORDS, type DiskRecords, type LogRecord } from './model.ts';
import { listShownDisks, wordRecord } from './record-text.ts';
import { findRecordsSubject, type RecordsSubject } from './subject.ts';

export interface PlacedRecord {
  readonly record: LogRecord;
  readonly text: FittedRecordText;
  readonly box: CenteredBox;
}

export interface RecordRow {
  readonly node: NodeId;
  readonly disk: DiskRecords;
  readonly subject: RecordsSubject;
  readonly top: number;
  readonly height: number;
  readonly records: readonly PlacedRecord[];
  /** The number of records on the disk, and of those that are out of view on each side. */
  readonly total: number;
  readonly earlier: number;
  readonly later: number;
  /** Where those two numbers are drawn. */
  readonly earlierBox: CenteredBox | null;
  readonly laterBox: CenteredBox | null;
  /** The anchors that scroll the row by a page, or null if it has no more records on that side. */
  readonly scrollBack: Lsn | null;
  readonly scrollForward: Lsn | 'end' | null;
  /** The position of the line at the last fsync, or null if it is out of view. */
  readonly syncLineX: number | null;
}

/** All positions are relative to the board. */
interface RecordsGrid extends RecordStyle, Point {
  readonly width: number;
  readonly height: number;
  readonly headerHeight: number;
  readonly rowHeight: number;
  /** The height of the captions below the records, or 0. */
  readonly captionHeight: number;
  /** The distance from a row's top to its records. */
  readonly margin: number;
  readonly gap: number;
  /** The range that the records can take. The names are to its left, and the memory is to its right. */
  readonly left: number;
  readonly right: number;
  readonly memoryLeft: number;
}

export interface PlacedRecords extends RecordsGrid {
  readonly rows: readonly RecordRow[];
}

/** Heights as multiples of the smallest text. The first form whose `minRow` fits is used. */
const ROW_FORMS = [
  { minRow: 7.8, lines: 4, caption: 1.5, maxRecord: 6.2 },
  { minRow: 6.2, lines: 3, caption: 1.5, maxRecord: 5.2 },
  { minRow: 4.5, lines: 2, caption: 1.35, maxRecord: 3.4 },
  { minRow: 2.7, lines: 2, caption: 0, maxRecord: 3.4 },
  { minRow: 0, lines: 1, caption: 0, maxRecord: 2 },
] as const;

/** These are multiples of the smallest text too. */
const MAX_ROW_HEIGHT = 13;
const MIN_WIDE_WIDTH = 48;
/** The room after the line at the last fsync. New records appear there without moving the row. A whole log may use it. */
const TAIL_WIDTHS = { narrow: 4.6, wide: 8.2 } as const;

/** Only the records of a Multi-Paxos log regularly say how far it is chosen. */
export const needsMarkLine = ({ config }: BoardScene['frame']): boolean => protocolInfoOf(config).supportsLogGaps && modeOf(config).hasLog;

function layOutGrid({ frame }: BoardScene, area: BoardArea, x: number, y: number): RecordsGrid {
  const { width, fontSize: preferred, minFontSize: limit = 0, controls } = area;
  const count = frame.nodes.length;
  const height = area.height - (controls?.footerHeight ?? 0);
  const largestFitting = Math.min((height - (controls?.switchHeight ?? 0)) / (count + (controls ? 0 : 1.5)) / 1.35, width / 24);
  const minFontSize = Math.min(
    largestFitting,
    Math.max(limit, Math.min(preferred * 0.8, Math.max(10, Math.min(11, width / 38), width / 60))),
  );
  const headerHeight = Math.max(controls?.switchHeight ?? 0, minFontSize * (height >= minFontSize * (count * 4.5 + 3) ? 2.4 : 1.7));
  const rowHeight = Math.min(minFontSize * MAX_ROW_HEIGHT, (height - headerHeight) / count);
  const maxLines = needsMarkLine(frame) ? 4 : 3;
  const form = ROW_FORMS.find(({ minRow, lines }) => lines <= maxLines && rowHeight >= minRow * minFontSize);
  const { lines, caption, maxRecord } = form ?? ROW_FORMS[4];
  const captionHeight = caption * minFontSize;
  const recordHeight = Math.min(maxRecord * minFontSize, (rowHeight - captionHeight) * 0.86);
  const isNarrow = width < minFontSize * MIN_WIDE_WIDTH;
  const gap = minFontSize * (isNarrow ? 0.4 : 0.5);
  const nameWidths = frame.nodes.map(({ id }) => measureNodeName({ cellHeight: recordHeight, minFontSize, cellGap: gap }, id));
  const nameWidth = Math.max(minFontSize * (isNarrow ? 2.7 : 3.2), Math.min(width / 5, Math.max(...nameWidths)));
  const memoryLeft = x + width - minFontSize * (!isNarrow ? 8.4 : lines === 1 ? 6.4 : 7.8);
  return {
    x,
    y,
    width,
    height: headerHeight + count * rowHeight,
    lines,
    isNarrow,
    minFontSize,
    fontSize: minFontSize * (isNarrow || lines === 1 ? 1 : lines === 2 ? 1.12 : 1.3),
    recordHeight,
    headerHeight,
    rowHeight,
    captionHeight,
    margin: (rowHeight - captionHeight - recordHeight) * (caption > 0 ? 0.62 : 0.5),
    gap,
    left: x + nameWidth,
    right: memoryLeft - gap * 1.5,
    memoryLeft,
  };
}

/** Lays out the records in an area whose top left corner is at `x` and `y`. */
export function layOutRecords(scene: BoardScene, area: BoardArea, x: number, y: number): PlacedRecords {
  const grid = layOutGrid(scene, area, x, y);
  return { ...grid, rows: listShownDisks(scene).map((disk, i) => new RowPlanner(scene, grid, disk).place(i)) };
}

/** The indexes of a row's first and last record in view. */
type Range = readonly [first: number, last: number];

/** Chooses and places the records of one row. */
class RowPlanner {
  private readonly scene: BoardScene;
  private readonly grid: RecordsGrid;
  private readonly disk: DiskRecords;
  private readonly subject: RecordsSubject;
  /** Only the records that are considered for the row are measured. */
  private readonly texts: (FittedRecordText | undefined)[] = [];
  /** The index of the first record after the line at the last fsync. */
  private readonly tailStart: number;
  /** The index of the newest synced record that says how far the log is chosen. */
  private readonly lastMarked: number;
  private readonly total: number;
  private readonly counterWidth: number;

  constructor(scene: BoardScene, grid: RecordsGrid, disk: DiskRecords) {
    this.scene = scene;
    this.grid = grid;
    this.disk = disk;
    this.subject = findRecordsSubject(scene, disk);
    this.tailStart = disk.records.findLastIndex(({ lsn, state }) => lsn <= disk.lastSynced || state === 'truncated') + 1;
    this.lastMarked = disk.records.findLastIndex(
      ({ state, chosenUpTo }) => chosenUpTo !== undefined && (state === 'synced' || state === 'kept'),
    );
    this.total = disk.earlier + disk.records.filter(isOnDisk).length + disk.later;
    const digits = '0'.repeat(Math.max(2, String(this.total).length));
    this.counterWidth = estimateTextWidth(`‹ ${digits}`, grid.minFontSize) + grid.minFontSize * 0.6;
  }

  place(row: number): RecordRow {
    const { grid, disk, subject, total, tailStart, counterWidth } = this;
    const { records } = disk;
    const [first, last] = this.chooseRange(disk.anchor);
    const top = grid.y + grid.headerHeight + row * grid.rowHeight;
    const boxAt = (left: number, w: number): CenteredBox => ({
      x: left + w / 2,
      y: top + grid.margin + grid.recordHeight / 2,
      w,
      h: grid.recordHeight,
    });
    const [earlier, later] = [this.countBefore(first), total - this.countBefore(last + 1)];
    let left = grid.left + (earlier > 0 ? counterWidth + grid.gap : 0);
    let syncLineX: number | null = null;
    const placed: PlacedRecord[] = [];
    for (let i = first; i <= last + 1; i++) {
      if (i === tailStart && this.isSyncLineInWindow()) {
        syncLineX = left + grid.gap * 0.25;
        left += grid.gap * 1.5;
      }
      if (i > last) break;
      placed.push({ record: records[i]!, text: this.textOf(i), box: boxAt(left, this.textOf(i).width) });
      left += this.textOf(i).width + grid.gap;
    }
    return {
      node: disk.node,
      disk,
      subject,
      top,
      height: grid.rowHeight,
      records: placed,
      total,
      earlier,
      later,
      earlierBox: earlier > 0 ? boxAt(grid.left, counterWidth) : null,
      laterBox: later > 0 ? boxAt(grid.right - counterWidth, counterWidth) : null,
      scrollBack: earlier > 0 ? (records[first < last ? first : first - 1]?.lsn ?? 0) : null,
      scrollForward: later > 0 ? this.findNextPage(last) : null,
      syncLineX,
    };
  }

  /** The row ends at its anchor. Without one, it shows the end of the log, unless that would hide the step's subject. */
  private chooseRange(anchor?: Lsn): Range {
    const { records } = this.disk;
    if (records.length === 0) return [0, -1];
    if (anchor !== undefined)
      return this.growFrom(
        Math.max(
          0,
          records.findLastIndex(({ lsn }) => lsn <= anchor),
        ),
      );
    const atEnd = this.growFrom(records.length - 1);
    const ringed = records.findLastIndex(({ lsn }) => this.subject.ringed.includes(lsn));
    // A crash can lose more records than fit, and the picture is about where the loss begins.
    const firstLost = records.findIndex(({ state }) => state === 'lost' || state === 'torn');
    const truncated = records.findLastIndex(({ state }) => state === 'truncated');
    const focused = records.findIndex(({ lsn }) => lsn === this.disk.focus);
    const focus = [focused, ringed, truncated, firstLost - 1].find((i) => i >= 0);
    if (focus === undefined || focus >= atEnd[0]) return atEnd;
    const withNext = this.growFrom(focus + 1);
    return withNext[0] <= focus ? withNext : this.growFrom(focus);
  }

  /** Returns the anchor of the page that follows the record at `last`. */
  private findNextPage(last: number): Lsn | 'end' {
    const { records, later, focus } = this.disk;
    let next = Math.min(last + 1, records.length - 1);
    while (next < records.length - 1 && this.fits(last, next + 1)) next++;
    const isEnd = focus === undefined && later === 0 && next === records.length - 1 && this.chooseRange()[1] === next;
    return isEnd ? 'end' : records[next]!.lsn;
  }

  /** Adds earlier records while they fit, and later ones if that reaches the start of the log. */
  private growFrom(index: number): Range {
    let [first, last] = [index, index];
    while (first > 0 && this.fits(first - 1, last)) first--;
    // The start of the log needs no counter, so it can fit although a shorter range does not.
    if (this.disk.earlier === 0 && this.fits(0, last)) first = 0;
    while (first === 0 && last < this.disk.records.length - 1 && this.fits(first, last + 1)) last++;
    return [first, last];
  }

  private fits(first: number, last: number): boolean {
    const { grid, counterWidth, tailStart } = this;
    const widthOf = (from: number, to: number): number => {
      let width = 0;
      for (let i = from; i <= to; i++) width += this.textOf(i).width + grid.gap;
      return width;
    };
    const [hasEarlier, hasLater] = [this.countBefore(first) > 0, this.countBefore(last + 1) < this.total];
    const minTail = hasEarlier && !hasLater ? grid.minFontSize * TAIL_WIDTHS[grid.isNarrow ? 'narrow' : 'wide'] : 0;
    const tail = Math.max(widthOf(Math.max(first, tailStart), last), minTail);
    const counters = (Number(hasEarlier) + Number(hasLater)) * (counterWidth + grid.gap);
    const width = counters + widthOf(first, Math.min(last, tailStart - 1)) + grid.gap * 1.5 + tail;
    return last - first < MAX_SHOWN_RECORDS && width <= grid.right - grid.left + grid.gap;
  }

  private isSyncLineInWindow(): boolean {
    const { records, earlier, later, lastSynced } = this.disk;
    if (this.tailStart === 0) return earlier === 0 && records.length > 0;
    return later === 0 || lastSynced <= records.at(-1)!.lsn;
  }

  /** Returns the number of records on the disk before an index of the window. */
  private countBefore(index: number): number {
    const { records, earlier } = this.disk;
    let count = earlier;
    for (let i = 0; i < index; i++) if (isOnDisk(records[i]!)) count++;
    return count;
  }

  private textOf(index: number): FittedRecordText {
    const { scene, disk, grid, lastMarked } = this;
    return (this.texts[index] ??= fitRecordText(wordRecord(scene, disk.records[index]!, grid, index === lastMarked), grid));
  }
}
