import { DEFAULT_CONFIG, type WorldConfig } from '../sim/config/config.ts';
import type { SimulationInput, InputJournalEntry } from '../sim/inputs.ts';
import { Timeline, type TimelineOptions } from './timeline.ts';
import { makeAnyWorld } from '../sim/world.ts';

/** Creates a timeline with the default cluster. Branches are named after the input kind. */
export const makeTestTimeline = (
  change: Partial<WorldConfig> = {},
  options: TimelineOptions = {},
  script: readonly InputJournalEntry[] = [],
): Timeline => new Timeline({ config: { ...DEFAULT_CONFIG, ...change } }, script, { nameAction: (i) => i.kind, ...options });

/** Advances by `events` events. Throws if the run ends first. */
export function advanceTimeline(t: Timeline, events: number): void {
  for (let i = 0; i < events; i++) if (t.forward() === null) throw new Error(`the run ends at event ${t.shown.event}`);
}

/** Records a user input at the timeline's displayed event and executes the input. */
export function applyUserInput(t: Timeline, input: SimulationInput, at = t.shown.at): void {
  const done = t.act(input, at);
  if (!done.ok) throw new Error(done.error);
  t.forward();
}

/** Reference digest after `event` events, from a fresh world. The loop is independent of the product's replay code on purpose. */
export function referenceDigest(t: Timeline, event: number): number {
  const w = makeAnyWorld(t.header);
  let next = 0;
  while (w.events < event) {
    const entry = t.current.journal[next];
    if (entry?.event === w.events) {
      w.apply(entry.input, entry.at);
      next++;
    } else w.step();
  }
  return w.digest();
}

export const makeNodeCrashInput = (node: number): SimulationInput => ({ kind: 'crash', node });

/** Creates a root branch, a fork that crashes n1 at event 100, and a fork of that which crashes n2 at event 150. */
export function makeTwiceForkedTimeline(): Timeline {
  const t = makeTestTimeline();
  advanceTimeline(t, 300);
  t.seek(100);
  applyUserInput(t, makeNodeCrashInput(1));
  advanceTimeline(t, 100);
  t.seek(150);
  applyUserInput(t, makeNodeCrashInput(2));
  return t;
}
