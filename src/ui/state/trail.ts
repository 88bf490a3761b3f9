// The way back: where the run stood before each step, so that one press takes back the last one, of whatever kind it was. Anything else that moves the
// run (a seek, playing, an act) ends the trail.
import type { EventNumber, Micros } from '../../base/units.ts';
import type { Request } from '../../runtime/host/protocol.ts';
import { engine } from './engine.ts';

/** A moment to the playhead’s place between two events. */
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

/** A step has been made from there. */
export function leave(from: Stood | null): void {
  if (from !== null) trail.push(from);
  if (trail.length > MOST) trail.shift();
}

/** What leads back by steps of its own. */
export function forgetTrail(): void {
  trail.length = 0;
}

/** Goes back to where the last step began; false: there is none to take back. */
export async function takeBack(): Promise<boolean> {
  const to = trail.pop();
  if (to === undefined) return false;
  const before = [...trail];
  const sought = engine.request('seek', { event: to.event, at: to.at });
  trail.push(...before);
  await sought;
  return true;
}
