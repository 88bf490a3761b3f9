import { expect, it } from 'vitest';
import { parseHighlightField } from './lesson-fields.ts';

it('reads a highlight that chooses the board’s view', () => {
  expect(parseHighlightField('only log slot 3: the gap')).toEqual({ panel: 'log', view: 'log', slots: [3], label: 'the gap' });
  expect(parseHighlightField('only records n2: its log')).toEqual({ panel: 'log', view: 'records', nodes: [2], label: 'its log' });
  expect(parseHighlightField('only the chart: latency')).toEqual({ panel: 'numbers', view: 'chart', label: 'latency' });
  expect(parseHighlightField('only events: all')).toBe('Found “events”; expected one of: cluster, records, log, space-time, chart.');
});
