// Draws the Records view: one row for each node, with the records on its disk in the order written, and its memory at the right.
import { currentNotation } from '../../../base/index.ts';
import { isNodeDown, type BoardArea, type BoardScene } from '../board/board-scene.ts';
import { drawEntryBox, drawLabel, drawRing, tintOf, type CellBox, type Label } from '../board/draw-cell.ts';
import { drawNameBadge } from '../board/draw-log-rows.ts';
import { replayOf } from '../board/replay-state.ts';
import type { ThemeColors } from '../drawing/colors.ts';
import { lineShape, makeGroupShape, rectShape, segmentShapes, textShape, type CenteredBox, type ImageShape } from '../drawing/shapes.ts';
import { BOLD_WIDTH_FACTOR, estimateTextWidth } from '../drawing/text-width.ts';
import { elapsedFraction } from '../flight-motion.ts';
import { memoizeLast } from '../load/memoize-last.ts';
import { drawCaptions } from './draw-captions.ts';
import { drawRecord } from './draw-record.ts';
import { layOutRecords, type PlacedRecords, type RecordRow } from './layout.ts';
import { wordMemory } from './memory.ts';

interface RecordsDrawing {
  readonly shapes: readonly ImageShape[];
  readonly records: PlacedRecords;
}

/** While the clock runs, one frame is drawn many times, and only its fsyncs move. */
const rememberStill = memoizeLast<RecordsDrawing>();

/** Draws the records in an area whose top left corner is at `x` and `y`. */
export function drawBoardRecords(scene: BoardScene, area: BoardArea, x = 0, y = 0): RecordsDrawing {
  const { frame, step, colors, timeMicros: _time, streamTime: _stream, moves: _moves, traffic: _traffic, ...options } = scene;
  const { shapes, records } = rememberStill([frame, step, colors, currentNotation(), JSON.stringify([options, area, x, y])], () => {
    const layout = layOutRecords(scene, area, x, y);
    const rules = layout.rows.map(({ top }) => [x, top, x + layout.width, top]);
    const layers = [
      [...segmentShapes(rules, { stroke: colors.lineSoft }), ...drawHeader(scene, layout, area.controls?.switchWidth ?? 0)],
      ...layout.rows.map((row) => drawRow(scene, layout, row)),
    ];
    return {
      shapes: [
        makeGroupShape(
          0,
          0,
          layers.map((layer) => makeGroupShape(0, 0, layer)),
        ),
      ],
      records: layout,
    };
  });
  return {
    shapes: [
      ...shapes,
      makeGroupShape(
        0,
        0,
        records.rows.flatMap((row) => drawSyncProgress(scene, records, row)),
      ),
    ],
    records,
  };
}

const cellBoxOf = ({ fontSize, minFontSize }: PlacedRecords, colors: ThemeColors, w: number, h: number): CellBox => ({
  w,
  h,
  fontSize,
  minFontSize,
  colors,
});

const atBox = ({ x, y, w, h }: CenteredBox, shapes: readonly ImageShape[]): ImageShape => makeGroupShape(x - w / 2, y - h / 2, shapes);

export const drawSyncLine = (x: number, top: number, height: number, size: number, { ink }: ThemeColors): ImageShape =>
  lineShape(x, top, x, top + height, { stroke: ink, width: size * 0.18 });

/** After the title comes the direction of the log, and then the key to the marks if the rows have no captions. */
function drawHeader({ colors: c }: BoardScene, layout: PlacedRecords, switchWidth: number): ImageShape[] {
  const { x, y, width, headerHeight, memoryLeft, minFontSize: size, captionHeight, gap } = layout;
  const [middle, titleSize] = [y + headerHeight / 2, Math.min(size * 1.25, headerHeight * 0.66)];
  const box = cellBoxOf(layout, c, size * 1.15, size * 1.15);
  const direction = { text: 'in the order written →', sample: [] };
  const key = [
    { text: 'last fsync', sample: [drawSyncLine(box.w * 0.7, 0, box.h, size, c)] },
    { text: 'not synced', sample: [drawEntryBox({ ...box, fontSize: size * 0.8 }, c.ink2, true)] },
  ];
  let left = x + (switchWidth === 0 ? 0 : switchWidth + gap);
  const widthOfTitle = (text: string): number => estimateTextWidth(text, titleSize * BOLD_WIDTH_FACTOR);
  const title = ['On disk', 'Disk'].find((text) => left + widthOfTitle(text) <= memoryLeft) ?? '';
  const shapes: ImageShape[] = [textShape(left, middle + titleSize * 0.36, title, titleSize, c.ink, { weight: 600 })];
  left += widthOfTitle(title) + size * 0.6;
  for (const { text, sample } of captionHeight > 0 ? [direction] : [...key, direction]) {
    const textLeft = left + (sample.length === 0 ? 0 : box.w + size * 0.35);
    const right = textLeft + estimateTextWidth(text, size);
    if (right > memoryLeft) break;
    shapes.push(makeGroupShape(left, middle - box.h / 2, sample), textShape(textLeft, middle + size * 0.36, text, size, c.ink3));
    left = right + size * 0.8;
  }
  const memoryTitle = { wordings: ['In memory', 'Memory'], color: c.ink, isBold: true };
  const memoryBox = cellBoxOf(layout, c, x + width - memoryLeft, headerHeight);
  return [...shapes, makeGroupShape(memoryLeft, 0, drawLabel(memoryBox, middle, titleSize, memoryTitle))];
}

function drawRow(scene: BoardScene, layout: PlacedRecords, row: RecordRow): ImageShape[] {
  const { frame, colors: c, selectedRecord } = scene;
  const { x, left, right, gap, margin, recordHeight, minFontSize } = layout;
  const { subject, syncLineX } = row;
  const top = row.top + margin;
  const overhang = Math.min(margin * 0.8, minFontSize * 0.35);
  const records = row.records.map(({ record, text, box }) => {
    const isSelected = selectedRecord?.node === row.node && selectedRecord.lsn === record.lsn;
    const hasRing = isSelected || subject.ringed.includes(record.lsn);
    return atBox(box, drawRecord(record, text, layout, c, { hasRing, isFaded: !isSelected && subject.isFaded(record) }));
  });
  const drawCounter = (box: CenteredBox | null, text: string): ImageShape[] =>
    box === null ? [] : [textShape(box.x, box.y + minFontSize * 0.36, text, minFontSize, c.ink2, { anchor: 'middle' })];
  const node = frame.nodes[row.node - 1]!;
  return [
    makeGroupShape(x, top, drawNameBadge({ ...cellBoxOf(layout, c, left - x - gap, recordHeight), fontSize: minFontSize * 1.35 }, node)),
    makeGroupShape(0, 0, records),
    makeGroupShape(layout.memoryLeft, top, drawMemory(scene, layout, row)),
    makeGroupShape(0, 0, drawCaptions(scene, layout, row)),
    ...(syncLineX === null ? [] : [drawSyncLine(syncLineX, top - overhang, recordHeight + 2 * overhang, minFontSize, c)]),
    ...drawCounter(row.earlierBox, `‹ ${row.earlier}`),
    ...drawCounter(row.laterBox, `${row.later} ›`),
    ...(row.total === 0 && records.length === 0
      ? [textShape(left, top + recordHeight / 2 + minFontSize * 0.36, 'no records', minFontSize, c.ink3)]
      : []),
    ...(subject.isWholeDisk ? [makeGroupShape(left, top, [drawRing(cellBoxOf(layout, c, right - left, recordHeight), c.ink2)])] : []),
  ];
}

const MAX_MEMORY_LINES = 3;

function drawMemory(scene: BoardScene, layout: PlacedRecords, { node: id }: RecordRow): ImageShape[] {
  const { frame, colors: c } = scene;
  const { x, width, memoryLeft, recordHeight: h, fontSize, minFontSize, lines } = layout;
  const node = frame.nodes[id - 1]!;
  const box = cellBoxOf(layout, c, x + width - memoryLeft - 1, h);
  const labels: readonly Label[] = wordMemory(scene, node).slice(0, Math.min(lines, MAX_MEMORY_LINES));
  const pitch = Math.min((h / labels.length) * 0.92, fontSize * 1.25);
  const isLost = isNodeDown(node) && replayOf(scene, id) === undefined;
  const style = isLost
    ? { stroke: c.bad, dash: [minFontSize * 0.11, minFontSize * 0.26], round: true }
    : { fill: c.sunken, stroke: c.line };
  return [
    rectShape(0, 0, box.w, h, Math.min(fontSize * 0.45, h * 0.28), style),
    ...labels.flatMap((label, i) => {
      const size = i === 0 && label.color !== c.ink2 && label.color !== c.ink3 ? fontSize : minFontSize;
      return drawLabel(box, h / 2 + (i - (labels.length - 1) / 2) * pitch, size, label);
    }),
  ];
}

/** A bar along the bottom of the records that the running fsync covers. */
function drawSyncProgress({ frame, colors: c, timeMicros }: BoardScene, layout: PlacedRecords, row: RecordRow): ImageShape[] {
  const { sync } = frame.nodes[row.node - 1]!.disk;
  const covered = row.records.filter(({ record }) => record.state === 'unsynced' && record.lsn <= (row.disk.syncingUpTo ?? 0));
  if (sync === null || covered.length === 0) return [];
  const [first, last] = [covered[0]!.box, covered.at(-1)!.box];
  const thickness = Math.min(layout.minFontSize * 0.26, layout.recordHeight * 0.1);
  const inset = layout.minFontSize * 0.4;
  const [left, right] = [first.x - first.w / 2 + inset, last.x + last.w / 2 - inset];
  const bar = { x: (left + right) / 2, y: first.y + first.h / 2, w: right - left, h: thickness };
  return drawSyncBar(bar, elapsedFraction(sync.began, sync.dueAt, timeMicros), c);
}

export function drawSyncBar({ x, y, w, h }: CenteredBox, share: number, c: ThemeColors): ImageShape[] {
  const bar = (filled: number, fill: string): ImageShape => rectShape(x - w / 2, y - h / 2, w * filled, h, h / 2, { fill });
  return [bar(1, tintOf(c, c.warn, 'strong')), bar(share, c.warn)];
}
