// @module-tag slow
// Tests that a serialized state continues like the original, and detects format changes.
import { beforeAll, describe, expect, it } from 'vitest';
import { listSerializedShapes } from '../../base/graph-serializer.ts';
import { loadAndSetUpScenario } from '../../core/scenario/open-scenario.ts';
import { BUILT_IN_SCENARIOS } from '../../core/scenario/built-in-scenarios.ts';
import { TEST_SCENARIOS } from '../../core/scenario/scenarios-testing.ts';
import { deserializeSimState, SNAPSHOT_VERSION, serializeSimState } from '../../core/history/snapshot.ts';
import { Timeline } from '../../core/history/timeline.ts';
import { CONFIG_FIELD_NAMES } from '../../core/sim/config/fields.ts';

const EVENTS = 1_000;

function runScenario(text: string): Timeline {
  const opened = loadAndSetUpScenario(text);
  if (!opened.ok) throw new Error(opened.error);
  const t = new Timeline(opened.value.header, opened.value.journal);
  while (t.tipEvent < EVENTS && t.forward() !== null);
  return t;
}

describe('a serialized state', () => {
  let runs: { id: string; timeline: Timeline; written: ReturnType<typeof serializeSimState> }[];
  beforeAll(() => {
    const scenarios = [...BUILT_IN_SCENARIOS.map(({ id, text }) => [id, text] as const), ...Object.entries(TEST_SCENARIOS)];
    runs = scenarios.map(([id, text]) => {
      const timeline = runScenario(text);
      return { id, timeline, written: serializeSimState(timeline.live) };
    });
  });

  it('continues like the original in every scenario', () => {
    for (const { id, timeline, written } of runs) {
      const { live, current } = timeline;
      const again = deserializeSimState(written);
      const original = live.clone();
      for (let i = 0; i < 200 && original.step(current.journal) !== null; i++) again.step(current.journal);
      expect([id, again.event, again.world.digest()]).toEqual([id, original.event, original.world.digest()]);
      expect([id, again.violation, again.counters]).toEqual([id, original.violation, original.counters]);
    }
  });

  // Adding, removing or changing a field would make older snapshots be misread. Increment `SNAPSHOT_VERSION` and update the test snapshot
  // with `-u`.
  it('has the shape recorded for this version', () => {
    const listed = runs.flatMap(({ written }) => [...listSerializedShapes(written)]);
    const shapes = new Set(listed.map((shape) => shape.replace(CONFIG_FIELD_NAMES.join(' '), '(settings)')));
    expect({ version: SNAPSHOT_VERSION, shapes: [...shapes].sort() }).toMatchSnapshot();
  });
});
