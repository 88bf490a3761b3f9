// Every position at which Next stops, including the substeps, can be left and found again.
import { expect, it } from 'vitest';
import { lessonToBookmarks } from '../addons/classroom/lessons/model/lesson-to-bookmarks.ts';
import { drainGenerator } from '../core/history/searching.ts';
import { parseLesson } from '../addons/classroom/lessons/model/parse-lesson.ts';
import { formatFragment, makeRandomStream, parseFragment, pickRandom, randomBelow } from '../base/index.ts';
import { propertySeeds } from '../base/seed-testing.ts';
import { eachByTier } from '../base/tier-testing.ts';
import { displayedPositionOf, positionOfStop } from '../core/view/board/sequence.ts';
import { FIRST_STEP, positionOf, type Step } from '../core/view/board/step.ts';
import { makeStepBookmark } from '../features/bookmarks/model/edit-bookmark.ts';
import { traceToLessonText } from '../features/export/job/lesson.ts';
import { HostTestPage } from '../runtime/host/testing.ts';
import { readTraceOrThrow } from '../runtime/traces/open-source.ts';
import { parseStepParams, toStepParams } from '../ui/state/sharing/step-address.ts';

/** A leader crashes during two writes, another takes over, and then the old leader restarts or the power fails. */
function writeScenario(seed: number): string {
  const stream = makeRandomStream(seed, 'positions');
  const protocol = seed % 2 === 1 ? 'multi-paxos' : 'raft';
  return [
    `cluster ${pickRandom(stream, [3, 5])} clients=0 pre-vote=no checkpoint=${pickRandom(stream, [0, 2])} protocol=${protocol} seed=${seed}`,
    ...['timeout n1', 'run until leader n1', 'command x=1 to n1', `run ${randomBelow(stream, 40)}ms`],
    ...['command y=2 to n1', `run ${10 + randomBelow(stream, 30)}ms`, 'crash n1', 'timeout n2', 'run until leader', 'run 40ms'],
    pickRandom(stream, ['restart n1', 'power failure']),
  ].join('\n');
}

eachByTier(
  it,
  { slow: 2 },
  propertySeeds(40),
)('finds each position again with Back, an address, a trace and a lesson, with seed %i', async (seed) => {
  const page = await HostTestPage.open(undefined, { fallback: { title: 'A failover', scenario: writeScenario(seed) } });
  const end = { event: page.run.tipEvent, index: 0 };
  await page.request('board', { view: 'both' });
  await page.request('seek', { event: 0 });
  const steps: Step[] = [page.frame.frame.board!.step!];
  while (steps.at(-1)!.event < end.event || steps.at(-1)!.substep !== undefined) {
    await page.request('show-step', { to: 'next' });
    steps.push(page.frame.frame.board!.step!);
  }
  const positions = steps.map(positionOf);
  expect(positions).toContainEqual({ ...end, substep: 1 });

  for (const position of positions.slice(0, -1).toReversed()) {
    await page.request('show-step', { to: 'previous' });
    expect(displayedPositionOf(page.frame.frame)).toEqual(position);
  }

  const addresses = positions.map((position) => parseFragment(`#${formatFragment(toStepParams(position))}`));
  expect(addresses.map((params, i) => ({ ...(parseStepParams(params) ?? FIRST_STEP), event: positions[i]!.event }))).toEqual(positions);

  for (const step of steps) await page.request('put-bookmark', { bookmark: makeStepBookmark(page.run.branches[0]!.id, step) });
  const file = { name: 'The lecture', text: (await page.request('save')).text };
  expect(readTraceOrThrow(file).run.bookmarks.map(positionOfStop)).toEqual(positions);
  expect(drainGenerator(lessonToBookmarks(parseLesson(traceToLessonText(file)).lesson!, 0)).bookmarks.map(positionOfStop)).toEqual(
    positions,
  );
});
