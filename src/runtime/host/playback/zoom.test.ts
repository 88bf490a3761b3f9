// @module-tag slow
import { describe, expect, it } from 'vitest';
import { eachByTier } from '../../../base/tier-testing.ts';
import { FOUR_PHASES, steadyLoad } from '../../../core/steps/load/load-testing.ts';
import type { BoardFrame } from '../../../core/view/board/board-frame.ts';
import { pressNextUntil } from '../actions/story-testing.ts';
import { HostTestPage } from '../testing.ts';

const boardOf = (page: HostTestPage): BoardFrame => page.frame.frame.board!;

async function openLoaded(scenario: string, seconds: number): Promise<HostTestPage> {
  const page = await HostTestPage.open(undefined, { fallback: { title: 'Load', scenario } });
  await page.request('board', { view: 'both' });
  await page.request('seek-time', { at: seconds * 1_000_000 });
  return page;
}

/** Plays at the automatic speed, and returns the labels of the captions. */
async function play(page: HostTestPage, seconds: number): Promise<string[]> {
  const from = page.messages.length;
  await page.request('play', { speed: 1, tempo: 1 });
  await page.advance(seconds * 1000);
  await page.request('pause');
  const labels = page.messages.slice(from).flatMap((m) => (m.type === 'frame' ? [m.frame.board!.recentStep!.label] : []));
  return labels.filter((label, i) => label !== labels[i - 1]);
}

describe('under load', () => {
  it('the automatic speed shows a trend within ten seconds, zoomed out', async () => {
    const page = await openLoaded(`${steadyLoad('sync=40ms sync-policy=each client-timeout=60s')}\nrun 100ms`, 0.1);
    expect(await play(page, 10)).toContain('Overload');
    expect(page.frame.frame.at).toBeGreaterThan(2_000_000);
    expect(boardOf(page).zoom).toBe('out');
  });

  it('Play shows a crash as an outage and a recovery, and Next shows its election', async () => {
    const page = await openLoaded(FOUR_PHASES, 5.9);
    expect(await play(page, 15)).toEqual(['Keeping up', 'Leader crashes', 'Outage', 'Draining', 'Keeping up']);
    await page.request('seek-time', { at: 5_900_000 });
    await pressNextUntil(page, ({ kind }) => kind === 'election-request');
    expect(boardOf(page).zoom).toBe('in');
    await pressNextUntil(page, ({ kind }) => kind === 'load');
    expect(boardOf(page).zoom).toBe('out');
  });

  it('a power failure in a paused run is shown from the first step of its recovery', async () => {
    const page = await openLoaded(`${steadyLoad('sync=8ms')}\nrun 1s`, 1);
    await page.request('board', { view: 'records' });
    await page.request('input', { input: { kind: 'power-failure', tears: true } });
    expect(boardOf(page)).toMatchObject({ zoom: 'in', step: { kind: 'power-restored', substep: 1 } });
    const { event } = page.frame.frame;
    await pressNextUntil(page, ({ substep }) => substep === 3);
    expect(boardOf(page)).toMatchObject({ zoom: 'in', step: { event } });
    await pressNextUntil(page, ({ substep }) => substep === undefined);
    expect(boardOf(page).step).toMatchObject({ kind: 'input', event });
  });

  it('a write of the user zooms in and slows the clock, until the user zooms out', async () => {
    const page = await openLoaded(`${steadyLoad()}\nrun 2s`, 2);
    await page.request('run-script', { script: 'send' });
    expect(boardOf(page)).toMatchObject({ zoom: 'in', recentStep: { kind: 'request' } });
    await play(page, 3);
    expect(page.frame.frame.at).toBeLessThan(2_100_000);
    await page.request('zoom', { to: 'out' });
    expect(boardOf(page)).toMatchObject({ zoom: 'out', recentStep: { kind: 'load' } });
  });

  it('a motion is short only if it leaves the zoomed-out board', async () => {
    const page = await openLoaded(`${steadyLoad()}\nrun 2s`, 2);
    expect(boardOf(page).zoom).toBe('out');
    await page.request('run-script', { script: 'gap' });
    expect(boardOf(page).zoom).toBe('in');
    expect(page.frame.motion!.frames.length).toBeLessThanOrEqual(4);
    await page.request('show-step', { to: { event: page.frame.frame.event + 40, index: 0 } });
    expect(page.frame.motion!.frames.length).toBeGreaterThan(4);
  });

  it('the figures and the caption do not depend on the way to a position', { tags: ['soak'] }, async () => {
    const [played, sought] = [await openLoaded(FOUR_PHASES, 2.5), await openLoaded(FOUR_PHASES, 8)];
    await play(played, 4);
    await sought.request('seek', { event: played.frame.frame.event });
    expect(boardOf(sought)).toEqual(boardOf(played));
  });

  eachByTier(it, { slow: (input) => input.kind === 'crash' || ('field' in input && input.field === 'syncMicros') }, [
    { kind: 'set', field: 'openPerSecond', value: 60 },
    { kind: 'set', field: 'syncMicros', value: 30_000 },
    { kind: 'set', field: 'syncPolicy', value: 'each' },
    { kind: 'set', field: 'syncPolicy', value: 'early' },
    { kind: 'set', field: 'clients', value: 0 },
    { kind: 'set-node-sync', node: 2, micros: 50_000 },
    { kind: 'crash', node: 2 },
  ] as const)('the frame before the reply to %j has its caption, which a pause does not change', async (input) => {
    const page = await openLoaded(`${steadyLoad()}\nrun 2s`, 2);
    await page.request('play', { speed: 1, tempo: 1 });
    await page.advance(500);
    const from = page.messages.length;
    await page.request('input', { input });
    const shown = page.messages.slice(from).findLast((message) => message.type === 'frame')!;
    const { headline, sentences, event } = shown.frame.board!.recentStep!;
    expect(shown).toMatchObject({ playing: true, frame: { event, board: { omitsLaterSteps: true } } });
    await page.request('pause');
    await page.request('show-step', { to: { event, index: 0 } });
    expect(boardOf(page).step).toMatchObject({ headline, sentences });
    expect(boardOf(page).later).not.toEqual([]);
  });

  it('playback sends about a dozen frames per second, with the captions of a paused board', { tags: ['soak'] }, async () => {
    const page = await openLoaded(FOUR_PHASES, 1.5);
    const from = page.messages.length;
    await play(page, 12);
    const frames = page.messages.slice(from).flatMap((m) => (m.type === 'frame' && m.playing ? [m.frame] : []));
    expect(frames.length / 12).toBeGreaterThan(10);
    expect(frames.length / 12).toBeLessThan(15);
    for (const { event, board } of frames.filter((_, i) => i % 10 === 0)) {
      await page.request('seek', { event });
      const { headline, sentences } = board!.recentStep!;
      expect(boardOf(page).recentStep).toMatchObject({ headline, sentences });
      expect(boardOf(page).isCaptionPast).toBe(board!.isCaptionPast);
    }
  });

  it('the bar lists the earlier changes, however far back they lie', async () => {
    const page = await openLoaded(FOUR_PHASES, 9);
    expect(boardOf(page).earlier.map(({ label }) => label)).toEqual(expect.arrayContaining(['Overload', 'Draining', 'Outage']));
  });
});
