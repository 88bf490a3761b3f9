// Tests that a serialized state continues like the original, and detects format changes.
import { describe, expect, it } from 'vitest';
import { shapesIn } from '../../base/graph-text.ts';
import { openScenario } from '../../core/scenario/open-scenario.ts';
import { WORLDS } from '../../core/scenario/worlds.ts';
import { readMoment, SNAPSHOT_VERSION, writeMoment } from '../../core/history/snapshot.ts';
import { Timeline } from '../../core/history/timeline.ts';
import { FIELD_NAMES } from '../../core/sim/fields.ts';

const EVENTS = 1_000;

function lived(text: string): Timeline {
  const opened = openScenario(text);
  if (!opened.ok) throw new Error(opened.error);
  const t = new Timeline(opened.value.header, opened.value.journal);
  while (t.tipEvent < EVENTS && t.forward() !== null);
  return t;
}

describe('a serialized state', () => {
  const shapes = new Set<string>();

  it('continues like the original in every built-in scenario', () => {
    for (const { id, text } of WORLDS) {
      const { live, current } = lived(text);
      const written = writeMoment(live);
      for (const shape of shapesIn(written)) shapes.add(shape.replace(FIELD_NAMES.join(' '), '(settings)'));
      const again = readMoment(written);
      const original = live.clone();
      for (let i = 0; i < 200 && original.step(current.journal) !== null; i++) again.step(current.journal);
      expect([id, again.event, again.world.digest()]).toEqual([id, original.event, original.world.digest()]);
      expect([id, again.violation, again.counters]).toEqual([id, original.violation, original.counters]);
    }
  });

  // Adding, removing or changing a field would make older snapshots be misread. Increment `SNAPSHOT_VERSION` and update the test snapshot
  // with `-u`.
  it('has the shape recorded for this version', () => {
    expect({ version: SNAPSHOT_VERSION, shapes: [...shapes].sort() }).toMatchSnapshot();
  });
});
