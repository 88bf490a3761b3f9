// Benchmark cases: a bare event queue loop, the simulation alone, with invariant checks and with history, plus seeks and the model checker.
// Uses only the platform clock, so it runs both in Node and in a browser worker.
import { Heap } from '../../src/base/heap.ts';
import { randomBelow, makeRandomStream } from '../../src/base/prng.ts';
import { ZERO_FAULT_COUNTS } from '../../src/addons/verification/model/search/bounds.ts';
import { drainGenerator } from '../../src/core/history/searching.ts';
import { exploreStates } from '../../src/addons/verification/explore/model/explore.ts';
import { Moment } from '../../src/core/history/moment.ts';
import { Timeline } from '../../src/core/history/timeline.ts';
import { loadAndSetUpScenario } from '../../src/core/scenario/open-scenario.ts';
import { PaxosChecks } from '../../src/protocols/paxos/checks/paxos-checks.ts';
import { DEFAULT_CONFIG, type WorldConfig } from '../../src/core/sim/config/config.ts';
import type { EventQueue, ScheduledEvent } from '../../src/core/sim/event-queue.ts';
import { makePaxosWorld } from '../../src/protocols/paxos/simulation/paxos-world.ts';
import type { MultiPaxos } from '../../src/protocols/paxos/simulation/multi-paxos.ts';
import { answerWhy } from '../../src/core/steps/why/answer-why.ts';
import { StepCursor } from '../../src/runtime/host/playback/step-cursor.ts';

/** The benchmarked cluster: the default config, under a load that keeps its pipelining window busy. */
export const BENCH_CONFIG: WorldConfig = {
  ...DEFAULT_CONFIG,
  clients: 6,
  thinkMicros: 2_000,
  lossPpm: 1_000,
};

export interface BenchParams {
  readonly events: number;
  readonly rounds: number;
  /** The most seeks, presses, questions or tables that one figure samples. Null means no limit. */
  readonly samples: number | null;
}

export const limitSamples = (count: number, { samples }: BenchParams): number => Math.min(count, samples ?? count);

/** One benchmark measurement, with an optional design target. */
export interface BenchMetric {
  readonly name: string;
  readonly value: number;
  readonly unit: string;
  /** The performance target for this measurement, if any. The `holds` field says whether the target was met. */
  readonly aim?: string;
  readonly holds?: boolean;
}

export function metricWithUpperLimit(limit: number, name: string, value: number, unit: string): BenchMetric {
  return { name, value, unit, aim: `at most ${limit}`, holds: value <= limit };
}

export const ENGINE_COST_NAME = 'world, checks and history';
export const RELATIVE_ENGINE_COST_NAME = `${ENGINE_COST_NAME} : bare loop`;

// Each section is measured in nanoseconds per event. Sections are interleaved, so that a temporary slowdown affects them equally.
const SECTIONS: readonly (readonly [string, (events: number) => void])[] = [
  ['bare heap loop', bareHeap],
  ['world', worldOnly],
  ['world and checks', worldAndChecks],
  [ENGINE_COST_NAME, withHistory],
];

export function benchmarkEventCost({ events, rounds }: BenchParams): BenchMetric[] {
  const nanos = SECTIONS.map(() => [] as number[]);
  for (const [, run] of SECTIONS) run(Math.min(events, 20_000)); // warm-up
  for (let round = 0; round < rounds; round++)
    SECTIONS.forEach(([, run], i) => {
      recordQueue(events);
      const startedAt = performance.now();
      run(events);
      nanos[i]!.push(((performance.now() - startedAt) * 1e6) / events);
    });
  const [bare, world, checked, total] = nanos.map((n) => Math.min(...n)) as [number, number, number, number];
  const figures: BenchMetric[] = [];
  SECTIONS.forEach(([name], i) => {
    const ns = [bare, world, checked, total][i]!;
    figures.push({ name, value: ns, unit: 'ns an event' }, { name: `${name}, events a second`, value: 1e9 / ns, unit: 'events/s' });
  });
  return [
    ...figures,
    { name: 'world : bare loop', value: world / bare, unit: '×' },
    { name: 'world and checks : bare loop', value: checked / bare, unit: '×' },
    { name: RELATIVE_ENGINE_COST_NAME, value: total / bare, unit: '×' },
    metricWithUpperLimit(0.5, 'checks, share of that', (checked - world) / total, ''),
    { name: 'history, share of that', value: (total - checked) / total, unit: '' },
  ];
}

/** Two candidates and two commands. */
const DUEL = `cluster 3 clients=0 window=1 alpha=1
timeout n1
timeout n3
command x=1 to n1
command x=2 to n3`;

/** Measures model checker states per second, including deduplication and trying every successor. */
export function benchmarkModelChecker({ events: states, rounds }: BenchParams): BenchMetric[] {
  const opened = loadAndSetUpScenario(DUEL);
  if (!opened.ok) throw new Error(opened.error);
  const { header, journal, startEvent } = opened.value;
  const moment = Moment.first(header);
  while (moment.event < startEvent) moment.step(journal);
  let best = 0;
  for (let round = 0; round < rounds; round++) {
    const startedAt = performance.now();
    const work = exploreStates(moment.world, moment.checks, {
      ...ZERO_FAULT_COUNTS,
      slots: 1,
      states,
    });
    const visited = drainGenerator(work).states;
    best = Math.max(best, (visited * 1000) / (performance.now() - startedAt));
  }
  return [{ name: 'explorer, states a second', value: best, unit: 'states/s' }];
}

/** The events that a real run scheduled, and when. The baseline benchmark replays them on a plain heap. */
interface QueueRecording {
  readonly scheduled: readonly ScheduledEvent<MultiPaxos>[];
  /** `upTo[i]` is the number of items scheduled by the end of event i. */
  readonly upTo: readonly number[];
}
const recordings = new Map<number, QueueRecording>();

// Records the event queue of a real run. Cached by event count.
function recordQueue(events: number): QueueRecording {
  const known = recordings.get(events);
  if (known !== undefined) return known;
  const world = makePaxosWorld({ config: BENCH_CONFIG });
  const { queue } = (world as unknown as { agenda: EventQueue<MultiPaxos> }).agenda as unknown as {
    queue: Heap<ScheduledEvent<MultiPaxos>>;
  };
  const scheduled: ScheduledEvent<MultiPaxos>[] = [...queue.all()];
  const upTo = [scheduled.length];
  const push = queue.push.bind(queue);
  queue.push = (item) => {
    scheduled.push(item);
    push(item);
  };
  for (let i = 0; i < events; i++) {
    world.step();
    upTo.push(scheduled.length);
  }
  recordings.set(events, { scheduled, upTo });
  return recordings.get(events)!;
}

// Baseline cost of any simulation: allocates the recorded events, enqueues them as the run did, and pops them in order.
function bareHeap(events: number): void {
  const { scheduled, upTo } = recordQueue(events);
  const heap = new Heap<ScheduledEvent<MultiPaxos>>();
  let next = 0;
  let popped = 0;
  for (let i = 0; i <= events; i++) {
    for (; next < upTo[i]!; next++) heap.push(cloneScheduled(scheduled[next]!));
    popped += heap.pop()!.sequence & 1;
  }
  if (popped < 0) throw new Error('unreachable, but the loop has a result');
}

function cloneScheduled(s: ScheduledEvent<MultiPaxos>): ScheduledEvent<MultiPaxos> {
  const { at, rank, sequence, cause, what } = s;
  if (what.kind === 'timer') return { at, rank, sequence, cause, what: { kind: 'timer', node: what.node, timer: what.timer } };
  if (what.kind === 'client') return { at, rank, sequence, cause, what: { kind: 'client', session: what.session, what: what.what } };
  if (what.kind === 'arrival') return { at, rank, sequence, cause, what: { kind: 'arrival', client: what.client } };
  if (what.kind !== 'deliver') return { at, rank, sequence, cause, what: { kind: what.kind, node: what.node } };
  const { id, from, to, message, sentAt, endsAt, arrivesAt, fate, sentBy } = what.flight;
  const flight = { id, from, to, message, sentAt, endsAt, arrivesAt, fate, sentBy };
  return { at, rank, sequence, cause, what: { kind: 'deliver', flight } };
}

function worldOnly(events: number): void {
  const world = makePaxosWorld({ config: BENCH_CONFIG });
  for (let i = 0; i < events; i++) world.step();
}

function worldAndChecks(events: number): void {
  const world = makePaxosWorld({ config: BENCH_CONFIG });
  const checks = new PaxosChecks(world);
  for (let i = 0; i < events; i++)
    if (checks.observe(world.step()!, world) !== null) throw new Error('An invariant was violated during the benchmark.');
}

function withHistory(events: number): void {
  const timeline = new Timeline({ config: BENCH_CONFIG });
  for (let i = 0; i < events; i++) timeline.forward();
}

/** Frees the recorded queues, so that they do not count toward a run's memory. */
export const clearRecordedEventQueues = (): void => recordings.clear();

/** Seeks to random events, as the scrubber does, each followed by one step. */
export function benchmarkSeeks(params: BenchParams): BenchMetric[] {
  const timeline = new Timeline({ config: BENCH_CONFIG });
  const count = Math.max(params.events, 100_000);
  for (let i = 0; i < count; i++) timeline.forward();
  return measureRandomSeeks(timeline, `${Math.round(count / 1000)} thousand events`, limitSamples(1000, params));
}

export function measureRandomSeeks(timeline: Timeline, length: string, seeks: number): BenchMetric[] {
  const stream = makeRandomStream(2, 'bench');
  const durations: number[] = [];
  for (let i = 0; i < seeks; i++) {
    const event = randomBelow(stream, timeline.tipEvent);
    const startedAt = performance.now();
    timeline.seek(event);
    timeline.forward();
    durations.push(performance.now() - startedAt);
  }
  timeline.seek(timeline.tipEvent);
  return seekLatencyMetrics(`seek in ${length}`, durations);
}

/** The number of events that a sampled position keeps from an end of the run, so that steps exist on that side of it. */
const marginOf = (timeline: Timeline): number => Math.min(10_000, timeline.tipEvent >> 1);

/** Measures the engine's work for Next at random positions, with no steps cached: finding the step, seeking, and building the board and its motion. */
export function measureNextStep(timeline: Timeline, length: string, presses: number): BenchMetric[] {
  const stream = makeRandomStream(3, 'bench');
  const durations = Array.from({ length: presses }, () => {
    timeline.seek(randomBelow(stream, timeline.tipEvent - marginOf(timeline)));
    const startedAt = performance.now();
    const cursor = new StepCursor(timeline);
    const step = cursor.next()!;
    const from = timeline.shown.event;
    timeline.seek(step.event);
    cursor.select(step, from);
    cursor.takeMotion(cursor.board({ view: 'both', onlyAtSteps: false }, 'paused'));
    return performance.now() - startedAt;
  });
  timeline.seek(timeline.tipEvent);
  const p95 = durations.toSorted((a, b) => a - b)[Math.floor(presses * 0.95)]!;
  return [
    { name: `Next in ${length}, first press`, value: durations[0]!, unit: 'ms' },
    metricWithUpperLimit(100, `Next in ${length}, p95`, p95, 'ms'),
  ];
}

/** Measures the engine's work for "Why?" about a cell, a node or a client at random positions, with no steps cached. */
export function measureWhy(timeline: Timeline, length: string, questions: number): BenchMetric[] {
  const stream = makeRandomStream(4, 'bench');
  const durations = Array.from({ length: questions }, (_, i) => {
    timeline.seek(marginOf(timeline) + randomBelow(stream, timeline.tipEvent - marginOf(timeline)));
    const { world } = timeline.shown;
    const cell = { kind: 'slot', slot: world.node(1).node.commitIndex - randomBelow(stream, 8), node: 2 } as const;
    const question = [cell, { kind: 'node', node: 1 } as const, { kind: 'client', client: world.sessions[0]!.client } as const][i % 3]!;
    const startedAt = performance.now();
    answerWhy(new StepCursor(timeline).inquiry(), question);
    return performance.now() - startedAt;
  });
  timeline.seek(timeline.tipEvent);
  return [{ name: `Why? in ${length}, p95`, value: durations.toSorted((a, b) => a - b)[Math.floor(questions * 0.95)]!, unit: 'ms' }];
}

/** Computes the p50 and p95 of seek durations given in milliseconds. */
export function seekLatencyMetrics(name: string, millis: readonly number[]): BenchMetric[] {
  const durations = [...millis].sort((a, b) => a - b);
  const seeks = durations.length;
  const [p50, p95] = [durations[seeks >> 1]!, durations[Math.floor(seeks * 0.95)]!];
  return [{ name: `${name}, p50`, value: p50, unit: 'ms' }, metricWithUpperLimit(10, `${name}, p95`, p95, 'ms')];
}
