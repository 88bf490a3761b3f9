// Decides how much room the brackets below the global view get, and on which line each one is.
import { lastSlotOfBracket, type BracketViewModel } from '../bracket.ts';
import type { BoardLog } from './board-frame.ts';
import { toColumnNumber } from './no-op-range.ts';

export interface BracketRoom {
  readonly lineCount: number;
  readonly lineHeight: number;
  /** The height that the rows give up. If it is 0, the brackets use the line of the log's key. */
  readonly height: number;
}

/** Heights as multiples of the smallest text. The first option that leaves `minRowHeight` for each row is used. */
const ROOM_OPTIONS = [
  { lineCount: 2, lineHeight: 2.3, minRowHeight: 4 },
  { lineCount: 2, lineHeight: 1.4, minRowHeight: 3 },
  { lineCount: 1, lineHeight: 1.4, minRowHeight: 3 },
] as const;

/** With more rows, or lower ones, the log is too crowded for brackets. */
const SHARED_LINE = { maxRows: 6, minRowHeight: 1.8 } as const;

/** The room does not depend on the brackets, so nothing moves when one appears. */
export function reserveBracketRoom(roomForRows: number, rowCount: number, textSize: number, keyHeight: number): BracketRoom {
  for (const { lineCount, lineHeight, minRowHeight } of ROOM_OPTIONS) {
    const height = lineCount * lineHeight * textSize;
    if (roomForRows - height >= rowCount * minRowHeight * textSize) return { lineCount, lineHeight: lineHeight * textSize, height };
  }
  const canShare = rowCount <= SHARED_LINE.maxRows && roomForRows >= rowCount * SHARED_LINE.minRowHeight * textSize;
  return { lineCount: canShare ? 1 : 0, lineHeight: keyHeight, height: 0 };
}

export interface PlacedBracket {
  readonly bracket: BracketViewModel;
  readonly line: number;
  /** Column numbers, in which a folded range counts as one slot. */
  readonly from: number;
  readonly to: number;
  /** Set if a later bracket covers the end. */
  readonly isCut: boolean;
}

/**
 * Puts each bracket on the first line where it overlaps no earlier one. If there is none, it cuts short the oldest brackets in its way.
 * The columns in view play no part, so scrolling moves no bracket to another line.
 */
export function placeBrackets(brackets: readonly BracketViewModel[], log: Pick<BoardLog, 'noOpRange'>, lineCount: number): PlacedBracket[] {
  if (lineCount === 0) return [];
  let placed: PlacedBracket[] = [];
  for (const bracket of brackets) {
    const [from, to] = [toColumnNumber(log, bracket.first), toColumnNumber(log, lastSlotOfBracket(bracket))];
    const overlaps = (other: PlacedBracket, line: number): boolean => other.line === line && other.from <= to && other.to >= from;
    const latestOverlaps = Array.from({ length: lineCount }, (_, line) => placed.findLastIndex((other) => overlaps(other, line)));
    const line = latestOverlaps.indexOf(Math.min(...latestOverlaps));
    placed = placed.flatMap((other) => {
      if (!overlaps(other, line)) return other;
      return other.from < from ? { ...other, to: from - 1, isCut: true } : [];
    });
    placed.push({ bracket, line, from, to, isCut: false });
  }
  return placed;
}
