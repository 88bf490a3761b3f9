// @module-tag slow
// Plays a script in a real engine, and compares the captions on the screen with the announcements.
import { expect, it, vi } from 'vitest';
import { findBuiltInScenario } from '../../core/scenario/built-in-scenarios.ts';
import { HostTestPage } from '../../runtime/host/testing.ts';
import { useAnnouncements } from '../../ui/state/page/announcements.ts';
import { announceRunChange, type AnnouncedRunState } from './announcements.ts';

const SAMPLE_MS = 500;
const MAX_SAMPLES = 400;

/** Returns the page's state at regular times, from the start of Overwrite an entry to its summary. */
async function playOverwrite(): Promise<AnnouncedRunState[]> {
  const { title, text } = findBuiltInScenario('raft-five-chapters')!;
  const page = await HostTestPage.open(undefined, { fallback: { title, scenario: text } });
  await page.request('board', { view: 'both' });
  await page.request('run-script', { script: 'gap', asChapter: false });
  await page.request('play', { speed: 0.05, tempo: 1 });
  const states: AnnouncedRunState[] = [];
  while (states.length < MAX_SAMPLES && states.at(-1)?.frame?.board?.recentStep?.kind !== 'summary') {
    const { frame, playing, speed } = page.frame;
    states.push({ frame, playing, speed, tempo: 1, run: page.run });
    await page.advance(SAMPLE_MS);
  }
  return states;
}

it('announces every step of Raft’s Overwrite an entry while it is shown', async () => {
  const states = await playOverwrite();
  vi.useFakeTimers();
  const isAnnounced = new Map<string, boolean>();
  let before: AnnouncedRunState = { ...states[0]!, frame: null, playing: false };
  for (const state of states) {
    announceRunChange(state, before);
    before = state;
    vi.advanceTimersByTime(SAMPLE_MS);
    const headline = state.frame?.board?.recentStep?.headline;
    const { said } = useAnnouncements.getState();
    if (headline !== undefined)
      isAnnounced.set(
        headline,
        said.some(({ text }) => text.includes(headline)),
      );
  }
  vi.useRealTimers();
  expect([...isAnnounced.keys()]).toContainEqual(expect.stringContaining('redirects'));
  expect([...isAnnounced].filter(([, isSaid]) => !isSaid)).toEqual([]);
});
