import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { insertEngineDirective } from '../../core/scenario/engine-line.ts';
import { executeScenario } from '../../core/scenario/execute-scenario.ts';
import { parseScenario } from '../../core/scenario/parse-scenario.ts';
import { findViolationCause } from '../../core/trace/describe-engine-faults.ts';
import { replayFlattenedRun, type FlattenedRun } from '../../core/trace/exports/replay-events.ts';

/** Runs the scenario on engine 5, as far as it goes there. */
function runOnEngine5(path: string): FlattenedRun {
  const scenario = parseScenario(insertEngineDirective(readFileSync(new URL(path, import.meta.url), 'utf8'), 5));
  if (!scenario.ok) throw new Error(scenario.error);
  const { header, journal, startEvent } = executeScenario(scenario.value).opened;
  return { header, journal, events: Math.min(startEvent, 2_000) };
}

it.each([
  ['leader-behind-checkpoint', ['wait-for-checkpoint']],
  ['raft-learner-election', ['learner-blocks-election']],
  ['membership-waiting-change', ['drain-while-waiting']],
  ['membership-dead-members', ['trust-silent-members']],
  ['raft-change-to-dead-members', ['trust-silent-members']],
  ['membership-abandoned-change', expect.arrayContaining(['revive-abandoned-change'])],
  ['membership-idle', ['idle-window']],
  ['follower-lease-without-promise', ['ignore-follower-lease']],
  ['catch-up', []],
])('engine 5 reports its faults in the golden scenario %s', (name, faults) => {
  const { world } = [...replayFlattenedRun(runOnEngine5(`../../core/scenario/testdata/${name}.txt`))].at(-1)!;
  expect(world.knownFaults.map(({ fault }) => fault)).toEqual(faults);
});

it.each(['discard-chosen-stop', 'checkpoint-hides-change'])('engine 5 names %s as the cause of a violation', (fault) => {
  expect(findViolationCause(runOnEngine5(`testdata/${fault}.txt`))).toContain(`known fault of engine 5, “${fault}”`);
});
