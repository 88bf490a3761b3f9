import { expect, it } from 'vitest';
import { drainGenerator } from '../../../../core/history/searching.ts';
import { findStamp, withStamp } from '../../../../core/trace/document-stamp.ts';
import { HostTestPage } from '../../../../runtime/host/testing.ts';
import { makeVariantFile } from './assignment-jobs.ts';
import { findBestBranch } from './best-branch.ts';
import { readGradingAssignment } from './load-assignment.ts';
import { SubmissionGrader } from './submission-grader.ts';

const CHALLENGE = `goal crashed n1
points 0.1
goal crashed n2
points 0.2
goal crashed n3
points 0.3
goal crashed n4
points 0
from below
cluster 5 exact election=lazy
timeout n1
run until leader n1`;

/** Each attempt is a branch from the start that crashes the listed nodes. The last attempt is displayed. */
async function makeAttempts(attempts: readonly (readonly number[])[], text = CHALLENGE): Promise<HostTestPage> {
  const page = await HostTestPage.open();
  await page.request('open-trace', { name: 'task', text });
  const { event } = await page.request('digest');
  for (const nodes of attempts) {
    await page.request('seek', { event });
    for (const node of nodes) await page.request('input', { input: { kind: 'crash', node } });
  }
  return page;
}

/** Returns the goals that grading accepts in the submission, as the numbers of their nodes. */
async function submit(page: HostTestPage, challenge = CHALLENGE): Promise<{ crashed: number[]; isDisplayed: boolean }> {
  const stamp = { id: 'task', editor: 'teacher', revision: 2 };
  const { trace, other } = drainGenerator(findBestBranch(withStamp((await page.request('save')).text, stamp)));
  expect(findStamp(trace)).toEqual(stamp);
  const grader = new SubmissionGrader(readGradingAssignment('task', challenge, () => ''));
  const { goals } = await grader.grade({ name: 'run', text: trace }, (work) => Promise.resolve(drainGenerator(work)));
  return { crashed: goals.flatMap(({ event }, i) => (event === null ? [] : i + 1)), isDisplayed: other === null };
}

it.each([
  ['every goal', [[1, 2, 3, 4], [5]], [1, 2, 3, 4], false],
  ['most points, not most goals', [[3], [1, 4]], [3], false],
  ['most goals among equal points', [[3, 4], [3]], [3, 4], false],
  [
    'the displayed branch if the sums differ only by rounding',
    [
      [1, 2],
      [3, 4],
    ],
    [3, 4],
    true,
  ],
  [
    'the displayed branch among equals',
    [
      [4, 3],
      [1, 2],
    ],
    [1, 2],
    true,
  ],
  ['the newest among other equals', [[1, 2], [3, 4], [5]], [3, 4], false],
])('hands in %s', async (_name, attempts, crashed, isDisplayed) =>
  expect(await submit(await makeAttempts(attempts))).toEqual({ crashed, isDisplayed }),
);

it('never hands in a branch that forks before the start', async () => {
  const page = await makeAttempts([[1]]);
  await page.request('seek', { event: 1 });
  for (const node of [1, 2, 3, 4]) await page.request('input', { input: { kind: 'crash', node } });
  expect(await submit(page)).toEqual({ crashed: [1], isDisplayed: false });
});

it('counts no goal after an action that a correction has forbidden', async () => {
  const page = await makeAttempts([[1]]);
  const [{ branch, event, title, text }] = page.run.bookmarks as [(typeof page.run.bookmarks)[number]];
  await page.request('seek', { event });
  await page.request('input', { input: { kind: 'campaign', node: 2 } });
  await page.request('input', { input: { kind: 'crash', node: 3 } });
  await page.request('put-bookmark', { bookmark: { branch, event, title, text: text.replace(' elections', '') } });
  expect(await submit(page)).toEqual({ crashed: [1], isDisplayed: false });
});

it('keeps a variant verifiable', async () => {
  const challenge = `variants on\n${CHALLENGE}`;
  const { text } = await (await makeAttempts([], challenge)).request('save');
  const page = await makeAttempts([[2], [5]], makeVariantFile({ trace: text, student: 'ada' }));
  expect(await submit(page, challenge)).toEqual({ crashed: [2], isDisplayed: false });
});
