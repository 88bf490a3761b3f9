// A course folder of release 4e22f16, which has no list, keeps its addresses and its notation.
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { withProgress } from '../../src/cli/progress-reporter.ts';
import { readCourse } from '../../src/cli/site/read-course.ts';

it('publishes a released course folder at the same addresses', async () => {
  const reading = await withProgress('site', false, (reporter) => readCourse(join(import.meta.dirname, 'testdata/course'), reporter));
  expect(reading).toMatchObject({ errors: [], omissions: [] });
  expect(reading.course).toMatchObject({
    title: 'Consensus',
    notation: 'names=S1 ballots=2.5',
    items: [
      { id: 'start', kind: 'Run', title: 'Start' },
      { id: 'lesson', kind: 'Lesson', title: 'One vote' },
    ],
  });
});
