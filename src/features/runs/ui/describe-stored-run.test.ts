// @module-tag slow
import { expect, it } from 'vitest';
import type { StoredRunSummary } from '../../../runtime/host/protocol.ts';
import { describeAmongNamesakes } from './describe-stored-run.ts';

const at = (hour: number): number => new Date(2026, 2, 3, hour).getTime();
const makeRun = (hour: number, fields: Partial<StoredRunSummary> = {}): StoredRunSummary => ({
  id: String(hour),
  title: 'Elect n5',
  begun: at(hour),
  used: at(hour),
  events: 10,
  at: 0,
  bytes: 0,
  touched: true,
  ...fields,
});

it('numbers the attempts at an assignment in the order in which they started', () => {
  const runs = [makeRun(12, { attempt: { student: 'Ada' } }), makeRun(11), makeRun(10, { attempt: { student: '' } })];
  expect(runs.map((run) => describeAmongNamesakes(run, runs, at(13)))).toEqual([
    'Attempt 2 of 2 · Ada · started today, 12:00',
    '',
    'Attempt 1 of 2 · started today, 10:00',
  ]);
});
