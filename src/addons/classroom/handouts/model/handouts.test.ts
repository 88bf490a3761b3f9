import { expect, it } from 'vitest';
import { withNotation } from '../../../../base/index.ts';
import { getBuiltInLesson, listBuiltInLessons } from '../../lessons/model/index.ts';
import { rightAnswerOf, type Lesson } from '../../lessons/model/lesson.ts';
import { simulateToLessonStop } from '../../lessons/model/testing.ts';
import { toSvg } from '../../../../core/view/drawing/to-svg.ts';
import { markdownToPrintBlocks } from './markup-to-print.ts';
import { drawQuestionFigure, generateLessonFrames } from './worksheet.ts';
import { HANDOUT_FORMATS } from './handouts.ts';
import { renderInlineHtml, toBase64 } from './markup.ts';

const lesson = getBuiltInLesson('gaps');
const renderHandout = (id: string): string => [...HANDOUT_FORMATS.find((h) => h.id === id)!.make([lesson])].join('');
const questions = lesson.stops.flatMap((s) => (s.question === null ? [] : [s.question]));

it('captures a frame at each step of the lesson', { tags: ['slow'] }, () => {
  const frames = [...generateLessonFrames(lesson)];
  expect(frames.length).toBe(lesson.stops.length);
  frames.forEach((frame, stop) => {
    const { runner } = simulateToLessonStop(lesson, stop);
    expect([frame.event, frame.at]).toEqual([runner.events, runner.world.now]);
  });
});

it('draws the figure of a question without the caption and the global view', { tags: ['slow'] }, () => {
  const failover = getBuiltInLesson('leader-dies');
  const index = failover.stops.findIndex((stop) => stop.id === 'gap');
  const step = { ...failover.stops[index]!, worksheet: { details: [] } };
  const frame = [...generateLessonFrames(failover)][index]!;
  const draw = (...text: string[]) => drawQuestionFigure(failover, { step, text, ask: 'Why?' }, frame, 'both')!;
  const figure = draw();
  expect(toSvg(figure)).toContain('slot 5: no-op (2.n3, shaded)');
  expect(toSvg(figure)).not.toMatch(/global view|applied/);
  expect(toSvg(draw('See the “Chosen” row.'))).toContain('global view');
});

it('draws a figure in the course’s notation, unless the lesson’s text has the default names', { tags: ['slow'] }, () => {
  const draw = (source: Lesson): string => {
    const frame = withNotation({ names: 'S1' }, () => generateLessonFrames(source).next().value);
    const question = { step: { ...source.stops[0]!, worksheet: { details: [] } }, text: [], ask: 'Why?' };
    return toSvg(withNotation({ names: 'S1' }, () => drawQuestionFigure(source, question, frame!, 'both')!));
  };
  for (const builtIn of listBuiltInLessons()) expect(draw(builtIn), builtIn.id).not.toContain('S1');
  const own = draw({ ...lesson, stops: [{ ...lesson.stops[0]!, prose: ['S1 leads.'], question: null }] });
  expect(own).toContain('S1');
  expect(own).not.toMatch(/\bn1\b/);
});

it('keeps the formatting, lists, tables, links and images of a lesson in a print document', () => {
  const markdown = ['**a** [b](https://b.org)', '3. c\n   - d', '| e |\n|---|\n| `f` |', '![g](data:image/png;base64,AA==)'];
  expect(markdownToPrintBlocks(markdown)).toEqual([
    { kind: 'paragraph', text: [{ text: 'a', bold: true }, { text: ' ' }, { text: 'b' }, { text: ' (https://b.org)' }] },
    { kind: 'list', start: 3, items: [[{ text: 'c' }, { text: '\n' }, { text: '• d' }]] },
    { kind: 'table', rows: [[[{ text: 'e' }]], [[{ text: 'f', code: true }]]] },
    { kind: 'bitmap', dataUrl: 'data:image/png;base64,AA==', alt: '[Image: g]' },
  ]);
});

it('explains the correct and the wrong answers in the teacher notes', () => {
  const notes = renderHandout('notes');
  for (const q of questions) {
    expect(notes).toContain(renderInlineHtml(rightAnswerOf(q).reason));
    for (const o of q.options) if (!o.right) expect(notes).toContain(renderInlineHtml(o.feedback));
  }
});

it('encodes base64 with padding', () => {
  for (const text of ['', 'a', 'ab', 'abc', 'Paxos – ∅', '?>?>']) expect(toBase64(text)).toBe(Buffer.from(text).toString('base64'));
});
