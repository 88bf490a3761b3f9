// Opens about a thousand malformed trace files. Each is rejected with an error location and cause, or opens as a valid run.
import { describe, expect, it, onTestFinished } from 'vitest';
import { Moment } from '../../../core/history/moment.ts';
import { oversizedTraceFiles, malformedTraceFiles, type InvalidTraceFile } from '../../../core/trace/hostile-testing.ts';
import { HostTestPage } from '../testing.ts';

/** Limit on events executed per file: the events that one state digest verifies, plus the events executed to reach them. */
const MAX_EVENTS = 45_000;
/** These trace files have no state digests to verify, so all the events that they declare are executed. */
const UNCONFIRMED = /^a (tip of 1000000|hundred branches)\b/;
/** Modified traces that are still valid: only text or an irrelevant line order changed, or the branches are short enough to run. */
const MAY_OPEN =
  /^(line \d+( and the one before are swapped| comes last|: (name|title|text|author|notes|parent) is |: lectureEnd is nothing)|scrambled|a hundred branches|a tip of \d+ and no digest)/;

async function tryToOpen(page: HostTestPage, { name, text }: InvalidTraceFile): Promise<string | null> {
  try {
    await page.request('open-trace', { name, text });
    return null;
  } catch (error) {
    return (error as Error).message;
  }
}

/** Counts calls manually, because a test spy would retain the arguments of millions of calls. */
function countSteps(): { steps: number } {
  const counter = { steps: 0 };
  const { step } = Moment.prototype;
  Moment.prototype.step = function (journal) {
    counter.steps++;
    return step.call(this, journal);
  };
  onTestFinished(() => void (Moment.prototype.step = step));
  return counter;
}

async function pageWithRun(): Promise<HostTestPage> {
  const page = await HostTestPage.open();
  await page.request('play', { speed: 1 });
  await page.advance(500);
  await page.request('seek', { event: 60 });
  await page.request('input', { input: { kind: 'crash', node: 1 } });
  await page.request('step', { unit: 'message', direction: 1 });
  await page.request('about', { title: 'A run', author: 'Ada', notes: 'First.\nThen.' });
  await page.request('put-bookmark', { bookmark: { branch: page.run.branches[0]!.id, event: 40, title: 'Here', text: 'Look.' } });
  return page;
}

/** Opens each file derived from a valid trace, and returns how many were rejected. */
async function openAll(derive: (good: string) => Iterable<InvalidTraceFile>): Promise<number> {
  const page = await pageWithRun();
  const counter = countSteps();
  let refused = 0;
  let before = await page.request('digest');
  for (const file of derive((await page.request('save')).text)) {
    const { name } = file;
    counter.steps = 0;
    const message = await tryToOpen(page, file);
    expect(counter.steps, name).toBeLessThanOrEqual(UNCONFIRMED.test(name) ? 1_050_000 : MAX_EVENTS);
    if (message === null) {
      expect(name).toMatch(MAY_OPEN);
      before = await page.request('digest');
      continue;
    }
    refused++;
    expect(message, name).toMatch(/^(Line \d+|The file|[^:]{1,60}: )[^]*([Ee]xpected|is incomplete)[^]*\.$/);
    expect(message.length, name).toBeLessThan(600);
    expect(await page.request('digest'), name).toEqual(before);
  }
  return refused;
}

describe('hostile files are rejected with a short error, after bounded work, and leave the open run unchanged', () => {
  it('malformed files', { tags: ['slow'] }, async () => {
    expect(await openAll(malformedTraceFiles)).toBeGreaterThan(900);
  });

  it('huge files and endless runs', { tags: ['soak'] }, async () => {
    expect(await openAll(oversizedTraceFiles)).toBeGreaterThan(15);
  });
});
