import { describe, expect, it } from 'vitest';
import { withNotation } from '../../../base/index.ts';
import { ballotColor } from '../drawing/colors.ts';
import { splitByColor, type VectorImage } from '../drawing/shapes.ts';
import { toSvg } from '../drawing/to-svg.ts';
import { openFailover, sceneAtEnd, scenesOfSteps } from './cluster-testing.ts';
import { composeSlide, drawLectureSlide, layOutLectureSlide, type LectureSlideContent } from './draw-slide.ts';

describe('the caption of a slide', () => {
  const scenes = scenesOfSteps(openFailover('multi-paxos', 3));
  const { frame, step, colors } = scenes.find((scene) => scene.step!.kind === 'propose')!;
  const color = ballotColor(colors, { node: 1 });
  const question = { ask: 'What happens next? '.repeat(40), answers: [], why: '' };
  const draw = (change: Partial<LectureSlideContent> = {}): VectorImage =>
    drawLectureSlide(frame, { ...composeSlide(step, null, false), ...change }, { theme: 'light', view: 'both' });
  const coloredWords = ({ shapes }: VectorImage): string[] =>
    shapes.flatMap((shape) => (shape.kind === 'text' ? splitByColor(shape) : [])).flatMap(({ text, fill }) => (fill === color ? text : []));

  it('gives names the colors of their things', () => {
    expect(coloredWords(draw())).toEqual(expect.arrayContaining(['x=1', 'Accept']));
    expect(toSvg(draw())).toContain(`proposes <tspan fill="${color}">x=1</tspan> in`);
  });

  it('colors names across line breaks, in the notation of the course', () => {
    const slide = withNotation({ words: 'proposal' }, () =>
      draw({ sentence: 'A title', reason: 'with proposal number 1.n1, '.repeat(12) }),
    );
    expect(coloredWords(slide).join(' ')).toBe('proposal number 1.n1 '.repeat(12).trim());
  });

  it('keeps its colors while a video moves on to the next step', () => {
    const moving = drawLectureSlide(scenes.at(-1)!.frame, composeSlide(step, null, false), {
      theme: 'light',
      view: 'both',
      captionFrame: frame,
    });
    expect(coloredWords(moving)).toEqual(coloredWords(draw()));
  });

  it.each(['Short?', 'A long question? '.repeat(40)])('shows the explanation only with the answer', (ask) => {
    const bookmark = { title: 'Asked', explanation: 'Majorities overlap.', question: { ...question, ask, why: 'It is safe.' } };
    const isDrawn = (revealed: boolean) => JSON.stringify(draw(composeSlide(step, bookmark, revealed)).shapes).includes('overlap');
    expect([false, true].map(isDrawn)).toEqual([false, true]);
  });

  it('has no colors while a question is open', () => {
    expect([false, true].map((revealed) => coloredWords(draw({ sentence: 'About x=1', reason: '', question, revealed })))).toEqual([
      [],
      ['x=1'],
    ]);
  });
});

it.each([
  ['both', 2],
  ['log', 1],
  ['cluster', 1],
] as const)('puts the view %s on %i cards', (view, count) => {
  const { frame, colors } = sceneAtEnd('cluster 3\ntimeout n1\nrun 100ms');
  const { shapes } = layOutLectureSlide(frame, composeSlide(null, null, false), { theme: 'light', view }).board;
  const parts = shapes.flatMap((shape) => (shape.kind === 'group' ? shape.shapes : []));
  expect(parts.filter((shape) => shape.kind === 'rect' && shape.fill === colors.surface)).toHaveLength(count);
});
