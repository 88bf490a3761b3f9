// Draws a lecture cue as a slide in large type: the cluster, one sentence, the question and, once revealed, the answer.
import type { Micros } from '../../../base/units.ts';
import type { BookmarkQuestion } from '../../history/about.ts';
import type { Frame } from '../frame.ts';
import { stageText } from '../stage-text.ts';
import { letterOf } from '../words.ts';
import { COLOURS, type Colours, type Theme } from './colours.ts';
import { group, line, path, rect, text, wrap, type Mark } from './marks.ts';
import { stageMarks } from './stage-marks.ts';
import type { SvgFile } from './to-svg.ts';

export interface CueShown {
  readonly sentence: string;
  readonly question: BookmarkQuestion | null;
  readonly revealed: boolean;
}

export interface CueLook {
  readonly theme: Theme;
  readonly width: number;
  readonly height: number;
  /** Virtual time to draw, between two events. Defaults to the time of the frame's event. */
  readonly t?: Micros;
}

/** Smallest text size as a fraction of the width: 24 px at a width of 1920 px. */
const TEXT = 1 / 80;
const ASKED_SHARE = 0.36;

export function cuePicture(frame: Frame, shown: CueShown, { theme, width, height, t = frame.at }: CueLook): SvgFile {
  const c = COLOURS[theme];
  const size = width * TEXT;
  const { sentence, question, revealed } = shown;
  const head = size * 5.2;
  const side = question === null ? 0 : width * ASKED_SHARE;
  const stage = { width: width - side, height: height - head, text: size, least: size };
  const marks: Mark[] = [
    rect(0, 0, width, height, 0, { fill: c.surface }),
    ...sentenceMarks(sentence, width, head, size, c),
    group(0, head, stageMarks(frame, stage, t, c)),
  ];
  if (question !== null)
    marks.push(
      rect(width - side, head, side, height - head, 0, { fill: c.sunken }),
      group(width - side, head, questionMarks(question, revealed, side, height - head, size, c)),
    );
  const asked = question === null ? [] : [question.ask, ...question.answers.map((a, i) => `${letterOf(i)}: ${a.text}`)];
  const answer = question === null || !revealed ? [] : [...question.answers.filter((a) => a.right).map((a) => a.text), question.why];
  const says = [sentence, ...asked, ...answer, ...stageText({ ...frame, at: t })].filter(Boolean).join(' ');
  return { width, height, title: sentence, says, marks };
}

function sentenceMarks(sentence: string, width: number, height: number, size: number, c: Colours): Mark[] {
  const room = width - size * 2.4;
  // Use the largest font size at which the sentence fits.
  const [letters, lines] = [1.9, 1.5, 1.25]
    .map((scale, i) => [size * scale, wrap(sentence, size * scale, room, i + 2)] as const)
    .find(([, found], i) => i === 2 || !found.at(-1)?.endsWith('…'))!;
  const step = letters * 1.25;
  const top = (height - lines.length * step) / 2 + letters * 0.95;
  return [
    ...lines.map((words, i) => text(size * 1.2, top + i * step, words, letters, c.ink, { weight: 600 })),
    line(0, height, width, height, { stroke: c.line, width: 1.25 }),
  ];
}

/** Font sizes to try, largest first, as multiples of the smallest text size. */
const LETTERS = [1.7, 1.45, 1.25, 1.1, 1];

function questionMarks(question: BookmarkQuestion, revealed: boolean, width: number, height: number, size: number, c: Colours): Mark[] {
  const drawn = LETTERS.map((scale) => askedIn(question, revealed, width, size * scale, c));
  const best = drawn.find((d) => d.height <= height - size * 2) ?? drawn.at(-1)!;
  return [group(0, Math.max(size, (height - best.height) / 2), best.marks)];
}

const MOST_LINES = 8;

function askedIn(
  { ask, answers, why }: BookmarkQuestion,
  revealed: boolean,
  width: number,
  size: number,
  c: Colours,
): { readonly marks: Mark[]; readonly height: number } {
  const marks: Mark[] = [];
  const pad = size * 0.9;
  const step = size * 1.28;
  let y = 0;
  for (const words of wrap(ask, size * 1.15, width - 2 * pad, MOST_LINES)) {
    y += step * 1.15;
    marks.push(text(pad, y - size * 0.35, words, size * 1.15, c.ink, { weight: 700 }));
  }
  y += size * 0.7;
  answers.forEach((answer, i) => {
    const right = revealed && answer.right;
    const lines = wrap(answer.text, size * (right ? 1.04 : 1), width - 2 * pad - size * 2.8, MOST_LINES);
    const height = lines.length * step + size * 0.75;
    const ink = revealed && !right ? c.ink3 : c.ink;
    marks.push(
      rect(pad, y, width - 2 * pad, height, size * 0.4, { fill: c.surface, stroke: right ? c.ok : c.line, width: right ? 3 : 1.5 }),
    );
    const middle = y + size * 0.37 + step * 0.72;
    marks.push(
      right
        ? path(checkPath(pad + size * 0.6, middle - size * 0.72, size * 0.8), { stroke: c.ok, width: size * 0.16, round: true })
        : text(pad + size, middle, letterOf(i), size, revealed ? c.ink3 : c.ink2, { weight: 700, anchor: 'middle' }),
    );
    lines.forEach((words, k) => marks.push(text(pad + size * 2, middle + k * step, words, size, ink, { weight: right ? 700 : 400 })));
    y += height + size * 0.5;
  });
  if (revealed && why !== '')
    for (const words of wrap(why, size * 0.95, width - 2 * pad, MOST_LINES)) {
      y += step * 0.95;
      marks.push(text(pad, y, words, size * 0.95, c.ink));
    }
  return { marks, height: y + size * 0.4 };
}

const checkPath = (x: number, y: number, w: number): string =>
  `M${x.toFixed(1)} ${(y + w * 0.5).toFixed(1)}L${(x + w * 0.36).toFixed(1)} ${(y + w * 0.86).toFixed(1)}L${(x + w).toFixed(1)} ${(y + w * 0.14).toFixed(1)}`;
