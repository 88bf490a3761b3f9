// Places the labels of the load charts' dotted lines in one row. A label always lies above its own lines, and above no other line.
import { estimateTextWidth } from '../drawing/text-width.ts';
import { positionOfTime, type TimeAxis } from '../drawing/time-chart.ts';
import type { ActionMark } from './load-frame.ts';

/** Sizes in multiples of the text size. A label extends beyond its lines by `OVERHANG`. */
const PADDING = 0.8;
const OVERHANG = 0.5;
const GAP = 0.3;

interface MarkLabel {
  readonly content: string;
  readonly start: number;
  readonly width: number;
}

/** The marks that share a label. */
interface MarkGroup {
  readonly marks: readonly ActionMark[];
  readonly content: string;
}

/** Ordered from long to short. The last ones name only the latest marks. */
function listContents(marks: readonly ActionMark[]): string[] {
  const short = marks.map(({ wordings }) => wordings.at(-1)!);
  return [
    marks.map(({ wordings }) => wordings[0]).join(', '),
    ...short.map((_, first) => [...(first === 0 ? [] : ['…']), ...short.slice(first)].join(', ')),
  ];
}

const toShortestGroup = (marks: readonly ActionMark[]): MarkGroup => ({ marks, content: listContents(marks).at(-1)! });

/** Returns the label's width, and the range of starts at which it covers its lines and stays inside the chart. */
function measure({ marks, content }: MarkGroup, axis: TimeAxis): { width: number; minStart: number; maxStart: number } {
  const left = positionOfTime(axis, marks[0]!.at) - axis.fontSize * OVERHANG;
  const right = Math.min(axis.right, positionOfTime(axis, marks.at(-1)!.at) + axis.fontSize * OVERHANG);
  const width = Math.max(right - left, estimateTextWidth(content, axis.fontSize) + axis.fontSize * PADDING);
  return { width, minStart: Math.max(0, Math.min(left, right - width)), maxStart: Math.min(left, axis.right - width + 1e-6) };
}

/** Whether all labels have room when each is as far left as it can be. */
function haveRoom(groups: readonly MarkGroup[], axis: TimeAxis): boolean {
  let free = 0;
  return groups.every((group) => {
    const { width, minStart, maxStart } = measure(group, axis);
    const start = Math.max(free, minStart);
    free = start + width + axis.fontSize * GAP;
    return start <= maxStart;
  });
}

/** Marks share a label only if even their shortest labels would overlap. */
function groupMarks(marks: readonly ActionMark[], axis: TimeAxis): MarkGroup[] {
  const groups: MarkGroup[] = [];
  for (const mark of marks) {
    groups.push(toShortestGroup([mark]));
    while (groups.length > 1 && !haveRoom(groups, axis)) {
      // The closest two of the last three are joined, so that a crowd does not absorb a distant mark.
      const distanceBefore = (i: number): number => groups.at(i)!.marks[0]!.at - groups.at(i - 1)!.marks.at(-1)!.at;
      const first = groups.length > 2 && distanceBefore(-2) < distanceBefore(-1) ? groups.length - 3 : groups.length - 2;
      groups.splice(first, 2, toShortestGroup([...groups[first]!.marks, ...groups[first + 1]!.marks]));
    }
  }
  return groups;
}

export function placeMarkLabels(marks: readonly ActionMark[], axis: TimeAxis): MarkLabel[] {
  const groups = groupMarks(marks, axis);
  // The latest actions get the free room first.
  for (const [i, group] of [...groups.entries()].reverse()) {
    const wordings = listContents(group.marks).map((content) => ({ ...group, content }));
    groups[i] = wordings.find((wording) => haveRoom(groups.with(i, wording), axis)) ?? group;
  }
  const gap = axis.fontSize * GAP;
  const labels = groups.map((group) => ({ content: group.content, ...measure(group, axis) }));
  const lastStarts: number[] = [];
  for (const [i, { width, maxStart }] of [...labels.entries()].reverse())
    lastStarts[i] = Math.min(maxStart, (lastStarts[i + 1] ?? Infinity) - gap - width);
  let free = 0;
  return labels.map(({ content, width, minStart }, i) => {
    const lines = groups[i]!.marks;
    const centered = (positionOfTime(axis, lines[0]!.at) + positionOfTime(axis, lines.at(-1)!.at) - width) / 2;
    const start = Math.max(free, minStart, Math.min(centered, lastStarts[i]!));
    free = start + width + gap;
    return { content, start, width };
  });
}
