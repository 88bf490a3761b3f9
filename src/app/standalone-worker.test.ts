import { describe, expect, it } from 'vitest';
import { openNothing } from '../runtime/storage/in-memory.ts';
import { Device, Page, SCENARIO } from '../runtime/host/testing.ts';

async function recorded(): Promise<{ text: string; digest: string; tip: number }> {
  const page = await Page.open();
  await page.ask('play', { speed: 1 });
  await page.pass(1200);
  await page.ask('input', { input: { kind: 'crash', node: 1 } });
  await page.pass(600);
  await page.ask('pause');
  const { text } = await page.ask('save');
  const { digest, event } = await page.ask('digest');
  return { text, digest, tip: event };
}

const begins = (text: string, event: number | null = null) => ({
  fallback: { title: 'A ready world', scenario: SCENARIO, trace: { name: 'The run in this page', text, event } },
});

describe('standalone page', () => {
  it('opens the embedded trace at the requested event with the full recording', async () => {
    const { text, digest, tip } = await recorded();
    const page = await Page.open(new Device(), begins(text, 40));
    expect([page.run.title, page.frame.frame.event, page.frame.live]).toEqual(['A cluster', 40, false]);
    expect(page.run.tipEvent).toBe(tip);
    await page.ask('seek', { event: tip });
    expect((await page.ask('digest')).digest).toBe(digest);
    expect((await page.ask('save')).text).toBe(text);
    expect(page.said.filter((m) => m.type === 'notice')).toEqual([]);
  });

  it('stops at the end of the recording and continues when played again', async () => {
    const { text, digest, tip } = await recorded();
    const page = await Page.open(new Device(), begins(text, 0));
    await page.ask('play', { speed: 10, toTip: true });
    await page.pass(3000);
    expect([page.frame.playing, page.frame.live, page.run.tipEvent]).toEqual([false, true, tip]);
    expect((await page.ask('digest')).digest).toBe(digest);
    await page.ask('play', { speed: 1, toTip: true });
    await page.pass(600);
    expect(page.frame.playing).toBe(true);
    expect(page.run.tipEvent).toBeGreaterThan(tip);
  });

  it('reports a damaged trace and opens a built-in scenario instead', async () => {
    const { text } = await recorded();
    const page = await Page.open(new Device(), begins(text.slice(0, text.length / 2)));
    expect(page.run.title).toBe('A ready world');
    const notice = page.said.find((m) => m.type === 'notice')?.notice;
    expect(notice).toMatchObject({ tone: 'error', title: 'The run in this page was not opened' });
    expect(notice?.text).toMatch(/^Line \d+ ends too soon.*“A ready world” begins in its place\.$/);
  });

  it('stores the run in memory without a notice', async () => {
    const said: unknown[] = [];
    const { store, found } = await openNothing().open(null, {
      replay: () => Promise.reject(new Error('nothing is stored')),
      notice: (n) => said.push(n),
    });
    expect([store.kind, store.readOnly, found, said]).toEqual(['memory', false, { kind: 'nothing', notices: [] }, []]);
  });
});
