// Where the time of one command went, from its first request to its reply.
import type { Micros } from '../../../base/index.ts';

export const TIME_KINDS = ['network', 'fsync', 'waiting'] as const;

export type TimeKind = (typeof TIME_KINDS)[number];

export interface TimeSegment {
  readonly kind: TimeKind;
  readonly micros: Micros;
}

export const totalMicrosOf = (segments: readonly TimeSegment[], kind: TimeKind): Micros =>
  segments.reduce((sum, segment) => sum + (segment.kind === kind ? segment.micros : 0), 0);
