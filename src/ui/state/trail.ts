// Records the playhead position before each step, so that one key press undoes a step of any kind. Any other movement (seek, play, user
// action) clears the history.
import type { EventNumber, Micros } from '../../base/units.ts';
import type { Request } from '../../runtime/host/protocol.ts';
import { engine } from './engine.ts';

/** An event and the playhead's exact time, which may lie between two events. */
export interface Stood {
  readonly event: EventNumber;
  readonly at: Micros;
}

const MOST = 500;
const trail: Stood[] = [];

const MOVES: ReadonlySet<Request['type']> = new Set([
  'start',
  'play',
  'seek',
  'seek-time',
  'run-until',
  'input',
  'undo',
  'switch-branch',
  'remove-branch',
  'restore-branches',
  'add-branch',
  'open-run',
  'open-trace',
  'open-scenario',
  'open-config',
  'move-run',
]);

engine.asked = (type) => {
  if (MOVES.has(type)) trail.length = 0;
};

/** Records the position from which a step was taken. */
export function leave(from: Stood | null): void {
  if (from !== null) trail.push(from);
  if (trail.length > MOST) trail.shift();
}

/** Clears the history. Used by commands that step backward on their own. */
export function forgetTrail(): void {
  trail.length = 0;
}

/** Seeks to the position before the last step. Returns false if the history is empty. */
export async function takeBack(): Promise<boolean> {
  const to = trail.pop();
  if (to === undefined) return false;
  const before = [...trail];
  const sought = engine.request('seek', { event: to.event, at: to.at });
  trail.push(...before);
  await sought;
  return true;
}
