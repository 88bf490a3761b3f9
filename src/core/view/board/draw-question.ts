// Draws the panel of a slide that holds a question, its options and, once revealed, the answer.
import type { BookmarkQuestion } from '../../history/run-annotations.ts';
import type { ThemeColors } from '../drawing/colors.ts';
import { makeGroupShape, pathShape, rectShape, textShape, type ImageShape, type ShapesWithHeight } from '../drawing/shapes.ts';
import { BOLD_WIDTH_FACTOR, wrapToWidth } from '../drawing/text-width.ts';
import { answerOptionLetter } from '../labels.ts';

/**
 * The layouts to try, in order: the panel's share of the slide's width, and the font size as a multiple of the slide's small text. The last
 * layout fits the longest question that a bookmark can hold.
 */
const LAYOUTS = [
  [0.36, 1.7],
  [0.36, 1.45],
  [0.36, 1.25],
  [0.36, 1.1],
  [0.36, 1],
  [0.46, 1],
  [0.56, 1],
  [0.56, 0.85],
  [0.56, 0.7],
] as const;

interface SlideBody {
  readonly width: number;
  readonly height: number;
  /** The size of small text. */
  readonly text: number;
}

/** The layout always has room for the answer, so that revealing it moves nothing. */
export function drawQuestionPanel(
  question: BookmarkQuestion,
  revealed: boolean,
  { width, height, text }: SlideBody,
  colors: ThemeColors,
): { readonly width: number; readonly shapes: readonly ImageShape[] } {
  const draw = ([share, scale]: (typeof LAYOUTS)[number]): ShapesWithHeight =>
    drawQuestion(question, revealed, width * share, text * scale, colors);
  const layout = LAYOUTS.find((candidate) => draw(candidate).height <= height - text * 2) ?? LAYOUTS.at(-1)!;
  const panel = draw(layout);
  return { width: width * layout[0], shapes: [makeGroupShape(0, (height - panel.height) / 2, panel.shapes)] };
}

function drawQuestion(
  { ask, answers, why }: BookmarkQuestion,
  revealed: boolean,
  width: number,
  size: number,
  c: ThemeColors,
): ShapesWithHeight {
  const shapes: ImageShape[] = [];
  const pad = size * 0.9;
  const room = width - 2 * pad;
  const step = size * 1.28;
  let y = 0;
  for (const line of wrapToWidth(ask, size * 1.15 * BOLD_WIDTH_FACTOR, room, Infinity)) {
    y += step * 1.15;
    shapes.push(textShape(pad, y - size * 0.35, line, size * 1.15, c.ink, { weight: 700 }));
  }
  y += size * 0.7;
  for (const [i, answer] of answers.entries()) {
    const isMarked = revealed && answer.right;
    // Every option is wrapped as if it were bold, so that its line breaks do not reveal the answer.
    const lines = wrapToWidth(answer.text, size * BOLD_WIDTH_FACTOR, room - size * 2.3, Infinity);
    const height = lines.length * step + size * 0.75;
    const ink = revealed && !isMarked ? c.ink3 : c.ink;
    const baseline = y + size * 0.37 + step * 0.72;
    shapes.push(
      rectShape(pad, y, room, height, size * 0.4, { fill: c.surface, stroke: isMarked ? c.ok : c.line, width: isMarked ? 3 : 1.5 }),
      isMarked
        ? pathShape(checkPath(pad + size * 0.6, baseline - size * 0.72, size * 0.8), { stroke: c.ok, width: size * 0.16, round: true })
        : textShape(pad + size, baseline, answerOptionLetter(i), size, revealed ? c.ink3 : c.ink2, { weight: 700, anchor: 'middle' }),
      ...lines.map((line, k) => textShape(pad + size * 2, baseline + k * step, line, size, ink, { weight: isMarked ? 700 : 400 })),
    );
    y += height + size * 0.5;
  }
  for (const line of wrapToWidth(why, size * 0.95, room, Infinity)) {
    y += step * 0.95;
    if (revealed) shapes.push(textShape(pad, y, line, size * 0.95, c.ink));
  }
  return { shapes, height: y + size * 0.4 };
}

const checkPath = (x: number, y: number, w: number): string =>
  `M${x.toFixed(1)} ${(y + w * 0.5).toFixed(1)}L${(x + w * 0.36).toFixed(1)} ${(y + w * 0.86).toFixed(1)}L${(x + w).toFixed(1)} ${(y + w * 0.14).toFixed(1)}`;
