// The story's pace for a visitor who presses nothing. The host runs on a simulated clock.
import { describe, expect, it } from 'vitest';
import { openStory, pressNextUntil, storyOf } from '../actions/story-testing.ts';
import type { HostTestPage } from '../testing.ts';

const AUTOMATIC = { speed: 0.05, tempo: 1 };
const SAMPLE_MS = 200;
const MINUTE_MS = 60_000;

/** Returns the playing time until the condition holds, or a minute. */
async function countMillisUntil(page: HostTestPage, holds: () => boolean): Promise<number> {
  let millis = 0;
  for (; millis < MINUTE_MS && !holds(); millis += SAMPLE_MS) await page.advance(SAMPLE_MS);
  return millis;
}

describe.each(['five-chapters', 'raft-five-chapters'])('left alone, %s', (id) => {
  it('sends its first message within 8 seconds, and announces its first value within 45', async () => {
    const page = await openStory(id);
    await page.request('play', AUTOMATIC);
    const untilMessage = await countMillisUntil(page, () => page.frame.frame.flights.length > 0);
    const untilValue = untilMessage + (await countMillisUntil(page, () => page.frame.frame.board!.recentStep!.kind === 'learned'));
    expect(untilMessage).toBeLessThan(8_000);
    expect(untilValue).toBeLessThan(45_000);
    expect(page.frame.frame.log.truth.map((cell) => cell?.text)).toContain('x=1');
    expect(page.run.acts, 'the user has not acted').toBe(0);

    await page.request('pause');
    const stepped = await openStory(id);
    await pressNextUntil(stepped, ({ kind }) => kind === 'learned');
    await page.request('seek', { event: stepped.frame.frame.event });
    expect(await page.request('digest'), 'the same run as with Next').toEqual(await stepped.request('digest'));
  });
});

it.each([
  ['a setting', { kind: 'set', field: 'syncMicros', value: 2_000 }, 1],
  ['a fault', { kind: 'crash', node: 3 }, 0],
] as const)('plays on into the write only if the election had no fault: %s', { tags: ['slow'] }, async (_name, input, chapter) => {
  const page = await openStory('story');
  await pressNextUntil(page, ({ kind }) => kind === 'elected');
  await page.request('input', { input });
  await page.request('play', { ...AUTOMATIC, tempo: 10 });
  await page.advance(4_000);
  expect(storyOf(page).current).toBe(chapter);
});
