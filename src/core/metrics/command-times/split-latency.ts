// Divides a command's latency among the intervals that led to its reply. The time that no interval covers is waiting.
import type { Micros } from '../../../base/index.ts';
import { isSameCommand, type CommandId } from '../../../consensus/index.ts';
import { MAX_PATH_LENGTH, type CausalPath } from './causal-paths.ts';
import type { TimeSegment } from './time-segments.ts';

/** The time at which a node received or proposed a command, and the network intervals that brought the request to that node. */
export interface ProcessingStart {
  readonly at: Micros;
  readonly request: CausalPath;
}

/** Drops the intervals before the command's request and its redirects. Returns null if the path has no request of this command. */
export function sliceFromRequest(path: CausalPath, command: CommandId): CausalPath | null {
  const isOwn = path.map(({ request }) => request !== null && isSameCommand(request, command));
  const last = isOwn.lastIndexOf(true);
  return last < 0 ? null : path.slice(isOwn.lastIndexOf(false, last) + 1);
}

/**
 * Returns the intervals that count for the command, or null if they are unknown. If the node has held the command back, the reply's causes
 * lead to an election or to another command instead of the request. Only the time after `processing.at` then counts.
 */
export function findCommandIntervals(path: CausalPath, command: CommandId, processing: ProcessingStart | undefined): CausalPath | null {
  const mayBeTruncated = path.length === MAX_PATH_LENGTH;
  const own = sliceFromRequest(path, command);
  if (own !== null) return mayBeTruncated && own.length === path.length ? null : own;
  if (processing === undefined || (mayBeTruncated && path[0]!.start > processing.at)) return null;
  return [...processing.request, ...path.map((interval) => ({ ...interval, start: Math.max(interval.start, processing.at) }))];
}

/** Returns segments that add up to the time from `since` to `until`. */
export function splitLatency(intervals: CausalPath, since: Micros, until: Micros): TimeSegment[] {
  const segments: TimeSegment[] = [];
  let covered = since;
  for (const { kind, start, end } of intervals) {
    const from = Math.max(start, covered);
    if (end <= from) continue;
    if (from > covered) segments.push({ kind: 'waiting', micros: from - covered });
    segments.push({ kind, micros: end - from });
    covered = end;
  }
  if (until > covered) segments.push({ kind: 'waiting', micros: until - covered });
  return segments;
}
