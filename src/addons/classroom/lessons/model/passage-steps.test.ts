import { expect, it } from 'vitest';
import { openSteppedScenario } from '../../../../core/steps/testing.ts';
import { getBuiltInLesson } from './built-in-lessons.ts';
import { choosePassageSteps } from './passage-steps.ts';
import { scenarioUpToLessonStop } from './stop-scenario.ts';
import { toMarker } from '../../../../core/steps/display/project-board.ts';

it('shows a power failure before its consequences, although they fill the limit', { tags: ['slow'] }, () => {
  const lesson = getBuiltInLesson('checkpoints');
  const [before, run] = [4, 5].map((stop) => openSteppedScenario(scenarioUpToLessonStop(lesson, stop)));
  const steps = choosePassageSteps([...run!.index.between(before!.start + 1, run!.start)].map(toMarker), false);
  expect(steps[0]!.label).toBe('Power failure');
  expect(steps.slice(1).map(({ kind }) => kind)).toEqual(['elected', 'checkpoint-sent', 'checkpoint-installed', 'retry']);
});

it('does not let a promise displace the adoption of values', { tags: ['slow'] }, () => {
  const [before, run] = [1, 2].map((stop) => openSteppedScenario(scenarioUpToLessonStop(getBuiltInLesson('retries'), stop)));
  const steps = [...run!.index.between(before!.start + 1, run!.start)].map(toMarker);
  expect(steps.map(({ kind }) => kind)).toContain('promise');
  expect(choosePassageSteps(steps, false).map(({ kind }) => kind)).toContain('adopt');
});

it('always shows a fault, but a setting only if there is room', () => {
  const run = openSteppedScenario('cluster 3 exact\nset sync=2ms\ntimeout n1\nrun 100ms\nisolate n3\ncommand x=1\nrun 100ms');
  const steps = [...run.index.between(1, run.start)].map(toMarker);
  const shown = choosePassageSteps(steps, false);
  expect(steps.filter(({ kind }) => kind === 'input').map((step) => [step.label, shown.includes(step)])).toEqual([
    ['Setting', false],
    ['Isolate', true],
  ]);
});
