// @module-tag slow
import { expect, it } from 'vitest';
import { eachByTier } from '../../../base/tier-testing.ts';
import { findTransferAction, suggestTransfer } from '../../../core/view/transfer-suggestion.ts';
import { HostTestPage } from '../testing.ts';
import { openStory, pressNextUntil, stepOf } from './story-testing.ts';

async function openCluster(options: string): Promise<HostTestPage> {
  const page = await HostTestPage.open(undefined, {
    fallback: { title: 'A cluster', scenario: `cluster ${options} clients=0\nrun until leader` },
  });
  await page.request('board', { view: 'both' });
  return page;
}

const settle = (page: HostTestPage): Promise<unknown> => pressNextUntil(page, ({ kind }) => kind === 'summary');

eachByTier(it, { slow: 2 }, [
  ['story', () => openStory('story')],
  ['raft-story', () => openStory('raft-story')],
  ...['3', '5', '9', '3 sync=100ms'].flatMap((options) =>
    ['multi-paxos', 'raft'].map((protocol): [string, () => Promise<HostTestPage>] => [
      `${options} ${protocol}`,
      () => openCluster(`${options} protocol=${protocol}`),
    ]),
  ),
])('the suggestions lead from a checkpoint to a transfer in %s', async (_name, open) => {
  const page = await open();
  const checkpoint = async (): Promise<string | undefined> => {
    await page.request('input', { input: { kind: 'checkpoint', node: page.frame.frame.leader!.node } });
    return suggestTransfer(stepOf(page), page.frame.frame)[0];
  };
  await settle(page);
  await page.request('run-script', { script: 'send' });
  await settle(page);
  const { node } = findTransferAction(page.frame.frame)!;
  expect(await checkpoint()).toContain(`crash n${node}, send a write, take another`);
  const actions = {
    crash: () => page.request('input', { input: { kind: 'crash', node } }),
    write: () => page.request('run-script', { script: 'send' }),
    checkpoint: async () => expect(await checkpoint()).toContain(`transfer, restart n${node} after`),
    restart: () => page.request('input', { input: { kind: 'restart', node } }),
  };
  for (const [kind, act] of Object.entries(actions)) {
    await settle(page);
    expect(findTransferAction(page.frame.frame)).toEqual({ kind, node });
    await act();
  }
  await pressNextUntil(page, ({ kind }) => kind === 'checkpoint-installed' || kind === 'summary');
  expect(stepOf(page).claims[0]).toMatchObject({ kind: 'checkpoint-installed', node });
});

it('suggests no transfer in a cluster that needs every node', async () => {
  expect(findTransferAction((await openCluster('2')).frame.frame)).toBeNull();
});
