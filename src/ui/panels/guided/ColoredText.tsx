// Prose in which names have the colors of their things on the board.
import { findColoredRanges, type NameColors } from '../../../core/view/board/caption-colors.ts';
import type { ColoredRange } from '../../../core/view/drawing/shapes.ts';
import { TranslatableText } from '../../kit/TranslatableText.tsx';

export function ColoredText({ text, colors = new Map() }: { readonly text: string; readonly colors?: NameColors | undefined }) {
  return <ColoredSlice key={text} text={text} ranges={findColoredRanges(text, colors)} />;
}

interface ColoredSliceProps {
  readonly text: string;
  readonly ranges: readonly ColoredRange[];
  readonly from?: number;
  readonly to?: number;
}

export function ColoredSlice({ text, ranges, from = 0, to = text.length }: ColoredSliceProps) {
  const edges = ranges.flatMap(({ start, end }) => [start, end]).filter((at) => from < at && at < to);
  const starts = [...new Set([from, ...edges])];
  return starts.map((start, i) => {
    const color = ranges.find((range) => range.start <= start && start < range.end)?.color;
    const part = <TranslatableText key={start} text={text.slice(start, starts[i + 1] ?? to)} />;
    return color === undefined ? (
      part
    ) : (
      <b key={start} style={{ color }}>
        {part}
      </b>
    );
  });
}
