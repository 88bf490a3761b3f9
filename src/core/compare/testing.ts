// Builds the runs of a comparison, and reads all of its stops.
import { assert, makeRandomStream, pickRandom, randomBetween, type EventNumber, type RandomStream } from '../../base/index.ts';
import { Moment } from '../history/moment.ts';
import { drainGenerator } from '../history/searching.ts';
import { BUILT_IN_SCENARIOS } from '../scenario/built-in-scenarios.ts';
import { loadAndSetUpScenario } from '../scenario/open-scenario.ts';
import { isHeartbeat, type AnyWorld, type SimulationInput } from '../sim/index.ts';
import type { FlattenedRun } from '../trace/exports/replay-events.ts';
import type { ComparisonFrame, Pair } from './comparison.ts';
import { RunComparison } from './run-comparison.ts';

/** `scenario` is the ID of a built-in scenario, or a scenario's text. */
export function runScenario(scenario: string): FlattenedRun {
  const opened = loadAndSetUpScenario(BUILT_IN_SCENARIOS.find(({ id }) => id === scenario)?.text ?? scenario);
  assert(opened.ok, 'the scenario runs', opened);
  return { header: opened.value.header, journal: opened.value.journal, events: opened.value.startEvent };
}

/** Returns the state after `event` events, or the last one if the run ends earlier. It goes past a violation. */
export function replayTo({ header, journal }: FlattenedRun, event: EventNumber, moment = Moment.first(header)): Moment {
  while (moment.event < event && moment.step(journal) !== null);
  return moment;
}

function pickInput(stream: RandomStream, world: AnyWorld): SimulationInput {
  const { id: node, status } = pickRandom(stream, world.nodes);
  const flights = world.flights().filter(({ message, from, to }) => from !== to && !isHeartbeat(message));
  const drops = flights.slice(0, 4).map(({ id }): SimulationInput => ({ kind: 'drop', flight: id }));
  const inputs: SimulationInput[] = [
    ...drops,
    status === 'crashed' ? { kind: 'restart', node } : { kind: 'crash', node },
    { kind: 'isolate', node },
  ];
  if (!world.config.oneValue) inputs.push({ kind: 'command', operation: { op: 'put', key: 'x', value: '99' } }, { kind: 'campaign', node });
  return pickRandom(stream, inputs);
}

/** Returns a branch that leaves the run with a random input, and ends right after it. */
export function forkRandomly(run: FlattenedRun, seed: number): FlattenedRun {
  const stream = makeRandomStream(seed, 'fork');
  const { event, at, world } = replayTo(run, randomBetween(stream, Math.max(0, run.events - 300), run.events + 10));
  const journal = [...run.journal.filter((entry) => entry.event < event), { event, at, input: pickInput(stream, world) }];
  return { header: run.header, journal, events: event + 1 };
}

export function openComparisonOf([left, right]: Pair<FlattenedRun>): RunComparison {
  const result = drainGenerator(
    RunComparison.open([
      { name: 'Left', run: left },
      { name: 'Right', run: right },
    ]),
  );
  assert(result.ok, 'the runs can be compared', result);
  return result.value;
}

/** Returns the frames from the stop `from` to the last. */
export function listFrames(comparison: RunComparison, from = 0): ComparisonFrame[] {
  const frames = [comparison.frameAt(drainGenerator(comparison.reach(from)))];
  for (let { stop } = frames[0]!; stop < frames[0]!.lastStop;) frames.push(comparison.frameAt(++stop));
  return frames;
}
