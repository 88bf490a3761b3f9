// @module-tag slow
import { expect, it } from 'vitest';
import { isRuleSandboxLoaded } from '../consensus/rule-sandbox.ts';
import { makeTestJobContext } from '../runtime/jobs/testing.ts';
import { WORKER_JOB_LOADERS } from './jobs.ts';

it('loads the sandbox only for a job whose run has rule code', async () => {
  const job = await WORKER_JOB_LOADERS.readRunTable();
  const countRows = async (trace: string) => (await job({ trace, event: 1 }, makeTestJobContext<never>().context)).rows.length;
  expect([await countRows('cluster 3\nrun until leader'), isRuleSandboxLoaded()]).toEqual([3, false]);
  expect([
    await countRows('cluster 3\nrules api=1\ncode const isDuplicate = () => false;\nrun until leader'),
    isRuleSandboxLoaded(),
  ]).toEqual([3, true]);
});
