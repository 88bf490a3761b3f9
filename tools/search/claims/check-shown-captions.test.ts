// @module-tag slow
import { expect, it } from 'vitest';
import { eachByTier } from '../../../src/base/tier-testing.ts';
import { listScenarios, scenarioToRun, listFalseCaptions } from './check-run.ts';
import { RunRecord } from './run-record.ts';

const EVENTS = 600;

eachByTier(
  it,
  { slow: 4 },
  listScenarios().map(([name, text]) => ({ name, text })),
)('the captions of $name are true while they are undimmed', ({ text }) => {
  const { header, journal } = scenarioToRun(text);
  expect(listFalseCaptions(new RunRecord(header, journal, EVENTS))).toEqual([]);
});

it('finds the caption about fsync false if it is never dimmed', () => {
  const { header, journal } = scenarioToRun('cluster 5 clients=0\ntimeout n1\nrun 100ms\ncommand x=1 to n1');
  // A write that is sent by hand has a step at the end of the fsync, which would replace the caption.
  const record = new RunRecord({ ...header, scripted: journal.length }, journal, EVENTS);
  expect(listFalseCaptions(record, () => true).join()).toContain('vote: the node has replied');
});
