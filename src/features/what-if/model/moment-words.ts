// Candidate conditions that identify when an action happened, most distinctive first. They describe protocol activity, never time, and name
// nodes only to identify a message, so they keep their meaning under other settings.
import type { Slot } from '../../../base/units.ts';
import type { Condition } from '../../../core/scenario/condition.ts';
import type { ActDirective } from '../../../core/scenario/name-flight.ts';
import type { Pattern } from '../../../core/scenario/pattern.ts';
import type { Input } from '../../../core/sim/inputs.ts';
import { isHeartbeat, slotOf, type AnyMessageType } from '../../../core/sim/messages/table.ts';
import type { AnyWorld } from '../../../core/sim/world.ts';

export interface MomentWords {
  readonly underWay: readonly Condition[];
  /** Whether the cluster has a leader, or null if that is irrelevant. */
  readonly led: Condition | null;
}

/** Inputs whose timing does not depend on protocol activity in progress. */
const AFTERWARDS: readonly Input['kind'][] = [
  'restart',
  'resume',
  'heal',
  'mend',
  'free-disk',
  'command',
  'set',
  'set-node-sync',
  'add-node',
  'reconfigure',
];

/** `world` is the state just before the action. */
export function momentWords(act: ActDirective, world: AnyWorld): MomentWords {
  if (act.kind === 'message') return { underWay: [inFlight(act.pattern)], led: null };
  if (act.input.kind === 'go-on') return { underWay: [{ kind: 'violation', invariant: null }], led: null };
  const isLed = world.nodes.some((n) => n.status !== 'crashed' && n.node.role === 'leader');
  const led: Condition = isLed ? { kind: 'leader', node: null, ballot: null } : { kind: 'no-leader' };
  return { underWay: AFTERWARDS.includes(act.input.kind) ? [] : underWayIn(world), led };
}

/** A condition on the number of client replies so far. That count never decreases, so the condition becomes true only once. */
export function progressOf(world: AnyWorld): Condition | null {
  const count = world.sessions.reduce((sum, s) => sum + s.acknowledged, 0);
  return count === 0 ? null : { kind: 'acknowledged', count };
}

// Message types in order of preference: elections before replication. Among several slots, the highest is used.
const TELLING: readonly AnyMessageType[] = [
  'Promise',
  'Prepare',
  'Accept',
  'Accepted',
  'Vote',
  'RequestVote',
  'AppendEntries',
  'AppendReply',
];

function underWayIn(world: AnyWorld): Condition[] {
  const flights = world.flights();
  const found: Condition[] = [];
  for (const type of TELLING) {
    const slots: Slot[] = flights.filter((f) => f.message.type === type && !isHeartbeat(f.message)).map((f) => slotOf(f.message));
    if (slots.length === 0) continue;
    const slot = Math.max(...slots);
    found.push(inFlight({ type, slot: slot === 0 ? null : slot, ballot: null, content: null, from: null, to: null }));
  }
  if (world.nodes.some((n) => n.status === 'up' && n.node.role === 'candidate')) found.push({ kind: 'candidate', node: null });
  return found;
}

const inFlight = (pattern: Pattern): Condition => ({ kind: 'in-flight', count: 1, pattern });
