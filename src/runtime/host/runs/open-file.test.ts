import { expect, it } from 'vitest';
import { HostTestPage, TEST_SCENARIO } from '../testing.ts';

const TEXT = 'cluster 3 protocol=raft quorum1=3';

const noticeTextsOf = (page: HostTestPage): string[] => page.messages.flatMap((m) => (m.type === 'notice' ? [m.notice.text] : []));

it('shows the warnings of an imported scenario, also if it fails', async () => {
  const page = await HostTestPage.open();
  await page.request('open-trace', { name: 'a.txt', text: TEXT });
  expect(noticeTextsOf(page)).toEqual(['Line 1: “quorum1=3” has no effect: Raft does not use this setting.']);
  const failing = page.request('open-trace', { name: 'a.txt', text: `${TEXT}\nexpect leader` });
  await expect(failing).rejects.toThrow(/does not hold.*Raft does not use this setting/);
});

it('shows no warnings for a scenario that the page generated', async () => {
  const page = await HostTestPage.open();
  await page.request('open-scenario', { title: '', scenario: TEXT });
  expect(page.notices).toEqual([]);
});

it('warns about goals that no live setting makes possible', async () => {
  const goals = ['gap', 'lease n1', 'checkpoint 4', 'sent PreVote'].map((goal) => `goal ${goal}\n`).join('');
  const page = await HostTestPage.open();
  await page.request('open-trace', { name: 'a.txt', text: `${goals}from below\ncluster 3 protocol=raft checkpoint=0 pre-vote=no` });
  expect(noticeTextsOf(page)).toEqual([
    'Goal: “gap” can never hold: a Raft log has no gaps. Goal: “lease n1” can never hold: leases are off (lease=0).',
  ]);
});

it('numbers an error after “from below” by the lines of the challenge', async () => {
  const text = 'goal leader\nfrom below\n\ncluster 3\ntimeout n1 oops';
  await expect((await HostTestPage.open()).request('open-trace', { name: 'c.txt', text })).rejects.toThrow('Line 5:');
});

it('sends the opened run and each change before the reply, even if the page does not paint', async () => {
  const page = await HostTestPage.open();
  page.paints = false;
  const before = page.run.id;
  await page.request('open-trace', { name: 'a.txt', text: TEST_SCENARIO });
  expect(page.run.id).not.toBe(before);
  const { tipEvent } = page.run;
  await page.request('step', { unit: 'event', direction: 1 });
  expect([page.frame.frame.event, page.run.tipEvent]).toEqual([tipEvent + 1, tipEvent + 1]);
});

it.each([
  ['the recorded run, if no run was created since', 0, 'first'],
  ['the latest run, if it was created after the record', -1, 'second'],
] as const)('a new tab resumes %s', async (_, offset, expected) => {
  const page = await HostTestPage.open();
  const first = page.run.id;
  await page.request('open-trace', { name: 'a.txt', text: TEST_SCENARIO });
  const second = page.run.id;
  const { begun } = (await page.request('runs')).find((run) => run.id === second)!;
  page.kill();
  const newTab = await HostTestPage.open(page.device, { wanted: first, wantedAt: begun + offset });
  expect(newTab.run.id).toBe({ first, second }[expected]);
});
