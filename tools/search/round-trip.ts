// Save/load round trip: executes a run, forks it, adds bookmarks, saves it, then reopens and replays it. Every branch must have the same
// digests at each interval and at its tip, and saving again must give the same run. Runs in Node and in a browser (e2e/storage/round-trips.ts).
import { digestText, formatDigest } from '../../src/base/digest.ts';
import { makeRunAnnotations } from '../../src/core/history/run-annotations.ts';
import type { Branch } from '../../src/core/history/branch.ts';
import type { Moment } from '../../src/core/history/moment.ts';
import { restoreTimeline } from '../../src/core/history/restore.ts';
import { drainGenerator } from '../../src/core/history/searching.ts';
import type { Run } from '../../src/core/history/run.ts';
import type { TimelineObserver } from '../../src/core/history/timeline-options.ts';
import { Timeline } from '../../src/core/history/timeline.ts';
import { listBuiltInLessons, lastLessonStopPerRun, scenarioUpToLessonStop } from '../../src/addons/classroom/lessons/model/index.ts';
import { loadAndSetUpScenario } from '../../src/core/scenario/open-scenario.ts';
import { BUILT_IN_SCENARIOS } from '../../src/core/scenario/built-in-scenarios.ts';
import type { InputJournalEntry, RunHeader } from '../../src/core/sim/inputs.ts';
import { runFuzzSeed } from '../../src/addons/verification/model/search/run-seed.ts';
import { readTrace, writeTrace, type TraceDigest } from '../../src/core/trace/trace-file.ts';

export interface RoundTripResult {
  readonly name: string;
  readonly events: number;
  readonly compared: number;
  /** Checksum of all digests. Must be the same on every platform. */
  readonly sum: string;
  /** Description of the mismatch, or null if the round trip succeeded. */
  readonly wrong: string | null;
}

/** Number of events between compared digests. */
const DIGEST_INTERVAL = 100;
/** Number of events to run past the start of a built-in scenario or lesson. */
const EXTRA_EVENTS = 1_500;
const FORK_EVENTS = 120;

type Digests = Map<number, TraceDigest[]>;

/** Saves, reopens and replays the random run generated from `seed`. */
export function checkSeededRunSaveLoad(seed: number): RoundTripResult {
  const { header, journal, events } = runFuzzSeed(seed);
  return roundTrip(`seed ${seed}`, header, journal, events);
}

/** Every built-in scenario, and every run of every lesson up to its last lesson stop. */
export const ROUND_TRIP_SCENARIOS: readonly {
  readonly name: string;
  readonly scenario: string;
}[] = [
  ...BUILT_IN_SCENARIOS.map((w) => ({
    name: `world ${w.id}`,
    scenario: w.text,
  })),
  ...listBuiltInLessons().flatMap((l) =>
    lastLessonStopPerRun(l).map((last, run) => ({
      name: `lesson ${l.title}${run === 0 ? '' : `, run ${run + 1}`}`,
      scenario: scenarioUpToLessonStop(l, last),
    })),
  ),
];

export function checkScenarioRoundTrip({ name, scenario }: (typeof ROUND_TRIP_SCENARIOS)[number]): RoundTripResult {
  const opened = loadAndSetUpScenario(scenario);
  if (!opened.ok) return { name, events: 0, compared: 0, sum: '', wrong: opened.error };
  const { header, journal, startEvent } = opened.value;
  return roundTrip(name, header, journal, startEvent + EXTRA_EVENTS);
}

function roundTrip(name: string, header: RunHeader, journal: readonly InputJournalEntry[], events: number): RoundTripResult {
  const expectedDigests = new Map<number, TraceDigest[]>();
  const t = new Timeline(header, journal, {
    annotations: { ...makeRunAnnotations(name), author: 'é', notes: '“\ufffd”' },
    observer: makeDigestRecorder(expectedDigests),
  });
  play(t, events);
  recordTipDigest(t, expectedDigests);
  const { tipEvent } = t;
  t.seek(Math.floor((tipEvent * 2) / 3));
  t.act({ kind: 'command', operation: { op: 'put', key: 'x', value: name } }, t.shown.at);
  play(t, t.tipEvent + FORK_EVENTS);
  recordTipDigest(t, expectedDigests);
  for (const b of t.branches.all())
    t.putBookmark({
      branch: b.id,
      event: b.tipEvent,
      title: b.name,
      text: name,
    });
  const text = writeTrace(t.run(), expectedDigests);
  const compared = [...expectedDigests.values()].reduce((n, list) => n + list.length, 0);
  const sum = formatDigest(digestText(JSON.stringify([...expectedDigests])));
  return {
    name,
    events: t.tipEvent + tipEvent,
    compared,
    sum,
    wrong: findMismatch(text, expectedDigests),
  };
}

function findMismatch(text: string, expectedDigests: Digests): string | null {
  const file = readTrace(text);
  if (!file.ok) return file.error;
  const replayedDigests: Digests = new Map();
  const restored = drainGenerator(
    restoreTimeline(file.value.run, {
      observer: makeDigestRecorder(replayedDigests),
    }),
  );
  if (!restored.ok) return restored.error;
  for (const [branch, list] of expectedDigests)
    for (const [i, { event, digest }] of list.entries()) {
      const found = replayedDigests.get(branch)?.[i];
      const same = found?.event === event ? found.digest : tipDigest(restored.value, branch, event);
      if (same !== digest) return `Branch ${branch} differs at event ${event}.`;
    }
  const resaved = readTrace(writeTrace(restored.value.run(), expectedDigests));
  return resaved.ok && asText(resaved.value.run) === asText(file.value.run) ? null : 'The run changed when it was saved again.';
}

const asText = ({ journal, ...rest }: Run): string => JSON.stringify([rest, ...journal]);

function tipDigest(t: Timeline, branch: number, event: number): number | null {
  const b = t.branches.get(branch);
  return b?.tipEvent === event ? t.endOf(b).world.digest() : null;
}

function recordTipDigest(t: Timeline, digests: Digests): void {
  if (t.tipEvent % DIGEST_INTERVAL !== 0)
    digests.set(t.current.id, [...(digests.get(t.current.id) ?? []), { event: t.tipEvent, digest: t.live.world.digest() }]);
}

function play(t: Timeline, events: number): void {
  while (t.tipEvent < events && t.forward() !== null);
}

const makeDigestRecorder = (digests: Digests): TimelineObserver => ({
  onEvent: ({ id }: Branch, _record: unknown, { event, world }: Moment): void => {
    if (event % DIGEST_INTERVAL !== 0) return;
    if (!digests.has(id)) digests.set(id, []);
    digests.get(id)!.push({ event, digest: world.digest() });
  },
  onFork: () => undefined,
  onBranchDeleted: () => undefined,
});
