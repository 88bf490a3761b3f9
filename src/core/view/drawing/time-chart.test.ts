import { expect, it } from 'vitest';
import { THEME_COLORS } from './colors.ts';
import { drawTimeChart, findOutlierCutoff } from './time-chart.ts';

const AXIS = { from: 0, to: 5, left: 0, right: 100, fontSize: 10, colors: THEME_COLORS.light };

function draw(values: readonly (number | null)[]): { line: string | undefined; texts: string[] } {
  const shapes = drawTimeChart(
    { binMicros: 1, lines: [{ values, color: 'red' }], format: String, cap: findOutlierCutoff(values) },
    AXIS,
    0,
    100,
  );
  return {
    line: shapes.flatMap((shape) => (shape.kind === 'path' && shape.stroke === 'red' ? shape.d : []))[0],
    texts: shapes.flatMap((shape) => (shape.kind === 'text' ? shape.text : [])),
  };
}

it('leaves a gap at an unknown value', () => {
  expect(draw([10, 8, null, 9, 10])).toEqual({ line: 'M10 0L30 20M70 10L90 0', texts: ['0', '10'] });
  expect(draw([null, null])).toEqual({ line: undefined, texts: ['0'] });
});

it('cuts off a short burst, but not a steady rise', () => {
  expect(draw([20, 20, 900, 20, 20]).texts).toEqual(['0', '30', '↑ 900']);
  expect(draw([50, 60, 70, 80, 100]).texts).toEqual(['0', '100']);
  expect(draw([12, 12, 90, 180, 300]).texts).toEqual(['0', '300']);
});
