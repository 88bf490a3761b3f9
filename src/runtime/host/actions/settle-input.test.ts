// @module-tag slow
import { describe, expect, it } from 'vitest';
import { scheduleMotion } from '../../../core/view/board/motion.ts';
import { HostTestPage } from '../testing.ts';

async function open(scenario: string): Promise<HostTestPage> {
  const page = await HostTestPage.open(undefined, { fallback: { title: 'Manual delivery', scenario } });
  await page.request('board', { view: 'both' });
  return page;
}

async function deliver(page: HostTestPage, from: number, to: number): Promise<number> {
  const { id } = page.frame.frame.flights.find((f) => f.from === from && f.to === to)!;
  await page.request('input', { input: { kind: 'deliver', flight: id }, settles: true });
  return id;
}

const listWaiting = (page: HostTestPage): string[] => page.frame.frame.flights.map(({ from, to }) => `${from}>${to}`);

describe.each(['multi-paxos', 'raft'])('a delivery in %s', (protocol) => {
  const election = `cluster 3 protocol=${protocol} clients=0 pre-vote=no by-hand=yes sync.n2=40ms\ntimeout n1\nrun 5ms`;

  it('continues through the fsync until the reply waits, and one undo reverts it', async () => {
    const page = await open(election);
    const origin = page.frame.frame;
    const flight = await deliver(page, 1, 2);
    expect(listWaiting(page)).toEqual(['1>3', '2>1']);
    expect(scheduleMotion(page.frame.motion!, origin, page.frame.frame).pictureAt(0.1)?.delivery?.flight).toBe(flight);
    await page.request('undo');
    expect(listWaiting(page)).toEqual(['1>2', '1>3']);
  });

  it.each(['crash', 'pause'])(
    'stops at the arrival after a %s of the receiver',
    { tags: protocol === 'raft' ? ['soak'] : [] },
    async (fault) => {
      const page = await open(`${election}\n${fault} n2`);
      const { event } = page.frame.frame;
      await deliver(page, 1, 2);
      expect([page.frame.frame.event, listWaiting(page)]).toEqual([event + 2, ['1>3']]);
    },
  );
});
