// Divides a command's latency among the legs that led to its reply. The time that no leg covers is waiting.
import type { Micros } from '../../../base/index.ts';
import { isSameCommand, type CommandId } from '../../../consensus/index.ts';
import { MAX_LEGS, type Trail } from './causal-trails.ts';
import type { TimeSegment } from './time-segments.ts';

/** When a node began to work on a command, and the legs of the request that had brought the command there. */
export interface WorkStart {
  readonly at: Micros;
  readonly request: Trail;
}

/** Returns the end of a trail, from the command's own requests and redirects on, or null if it has none. */
export function sliceFromRequest(trail: Trail, command: CommandId): Trail | null {
  const isOwn = trail.map(({ request }) => request !== null && isSameCommand(request, command));
  const last = isOwn.lastIndexOf(true);
  return last < 0 ? null : trail.slice(isOwn.lastIndexOf(false, last) + 1);
}

/**
 * Returns the legs that count for the command, or null if they are unknown. If the node has held the command back, the reply's causes
 * lead to an election or to another command instead of the request. They then count only from `work` on.
 */
export function findOwnLegs(trail: Trail, command: CommandId, work: WorkStart | undefined): Trail | null {
  const mayBeCutOff = trail.length === MAX_LEGS;
  const own = sliceFromRequest(trail, command);
  if (own !== null) return mayBeCutOff && own.length === trail.length ? null : own;
  if (work === undefined || (mayBeCutOff && trail[0]!.start > work.at)) return null;
  return [...work.request, ...trail.map((leg) => ({ ...leg, start: Math.max(leg.start, work.at) }))];
}

/** Returns segments that add up to the time from `since` to `until`. */
export function splitLatency(legs: Trail, since: Micros, until: Micros): TimeSegment[] {
  const segments: TimeSegment[] = [];
  let covered = since;
  for (const { kind, start, end } of legs) {
    const from = Math.max(start, covered);
    if (end <= from) continue;
    if (from > covered) segments.push({ kind: 'waiting', micros: from - covered });
    segments.push({ kind, micros: end - from });
    covered = end;
  }
  if (until > covered) segments.push({ kind: 'waiting', micros: until - covered });
  return segments;
}
