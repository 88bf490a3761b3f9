import { between, makeStream, pick, type Stream } from '../../../base/prng.ts';
import { drain } from '../../../core/history/searching.ts';
import { Timeline } from '../../../core/history/timeline.ts';
import { openScenario } from '../../../core/scenario/open-scenario.ts';
import { DEFAULT_CONFIG, type Config } from '../../../core/sim/config.ts';
import type { Input } from '../../../core/sim/inputs.ts';
import { courseOf, type Course } from '../../../core/trace/exports/executed.ts';
import type { Story } from './story.ts';
import { tellStory } from './tell.ts';

/** Generates a short run with up to six random actions. Checkpoints are disabled so that the disks keep every vote. */
export function randomRun(seed: number): Course {
  const stream = makeStream(seed, 'what if');
  const nodes = pick(stream, [3, 3, 5]);
  const config: Config = {
    ...DEFAULT_CONFIG,
    seed,
    nodes,
    clients: pick(stream, [0, 2, 4]),
    electionTimeoutMicros: 80_000,
    checkpointEvery: 0,
    syncMicros: pick(stream, [500, 1_000, 8_000]),
  };
  const t = new Timeline({ config });
  for (let acts = between(stream, 1, 6); acts > 0; acts--) {
    for (let events = between(stream, 20, 400); events > 0; events--) t.forward();
    const at = between(stream, t.shown.at, t.nextAt() ?? t.shown.at);
    const input = randomAct(stream, t);
    const tried = t.shown.world.clone().apply(input, at);
    if (tried.worldNotes.some((n) => n.kind === 'refused')) continue;
    t.act(input, at);
    t.forward();
  }
  for (let events = 0; events < 300; events++) t.forward();
  return courseOf(t.run());
}

function randomAct(stream: Stream, { shown: { world } }: Timeline): Input {
  const node = between(stream, 1, world.nodes.length);
  const down = world.nodes.find((n) => n.status === 'crashed');
  const flight = world.flights()[0]?.id ?? 0;
  const leader = world.nodes.find((n) => n.node.role === 'leader')?.id ?? node;
  return pick<Input>(stream, [
    { kind: 'command', operation: { op: 'put', key: 'x', value: String(between(stream, 1, 99)) } },
    { kind: 'command', operation: { op: 'put', key: 'y', value: String(between(stream, 1, 99)) } },
    down === undefined ? { kind: 'crash', node: leader } : { kind: 'restart', node: down.id },
    down === undefined ? { kind: 'crash', node } : { kind: 'restart', node: down.id },
    { kind: 'drop', flight },
    { kind: 'delay', flight, byMicros: 15_000 },
    { kind: 'campaign', node },
    { kind: 'isolate', node },
    { kind: 'heal' },
  ]);
}

export const storyOf = (course: Course): Story => drain(tellStory(course));

/** Returns the run that a user gets by opening the scenario. */
export function readyWorld(text: string): Course {
  const opened = openScenario(text);
  if (!opened.ok) throw new Error(opened.error);
  const { header, journal, startEvent } = opened.value;
  return { header, journal, events: startEvent };
}
