import { DEFAULT_CONFIG, type Config } from '../sim/config.ts';
import type { Input, JournalEntry } from '../sim/inputs.ts';
import { makeWorld } from '../sim/world.ts';
import { Timeline, type TimelineOptions } from './timeline.ts';

/** Creates a timeline with the default cluster. Branches are named after the input kind. */
export const make = (change: Partial<Config> = {}, options: TimelineOptions = {}, script: readonly JournalEntry[] = []): Timeline =>
  new Timeline({ config: { ...DEFAULT_CONFIG, ...change } }, script, { nameAct: (i) => i.kind, ...options });

/** Advances by `events` events. Throws if the run ends first. */
export function run(t: Timeline, events: number): void {
  for (let i = 0; i < events; i++) if (t.forward() === null) throw new Error(`the run ends at event ${t.shown.event}`);
}

/** Journals a user input at the displayed point and executes it. */
export function act(t: Timeline, input: Input, at = t.shown.at): void {
  const done = t.act(input, at);
  if (!done.ok) throw new Error(done.error);
  t.forward();
}

/** Reference digest after `event` events, computed from a fresh world without keyframes. */
export function straight(t: Timeline, event: number): number {
  const w = makeWorld(t.header);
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

export const crash = (node: number): Input => ({ kind: 'crash', node });

/** Creates a root branch, a fork that crashes n1 at event 100, and a fork of that which crashes n2 at event 150. */
export function twiceForked(): Timeline {
  const t = make();
  run(t, 300);
  t.seek(100);
  act(t, crash(1));
  run(t, 100);
  t.seek(150);
  act(t, crash(2));
  return t;
}
