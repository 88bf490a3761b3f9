// How far a message is at virtual time t: a pure function of its frame and t, so that scrubbing, stepping and playing show the same.
import type { Micros } from '../../base/units.ts';
import type { FlightFrame } from './frame.ts';

/** Of the way to the place where it is lost, a message fades over this share. */
const FADE_FROM = 0.45;
/** Messages that wait on one way stand so far apart, and none further back than this, as shares of the way. */
const QUEUE_STEP = 0.16;
const QUEUE_END = 0.3;

/** How much of its way a message has behind it at t, 0 to 1. One that is lost stops where it is lost, one that waits behind those before it. */
export function progressOf(f: Pick<FlightFrame, 'sentAt' | 'arrivesAt' | 'lostAt' | 'waits'>, t: Micros): number {
  const whole = Math.max(1, f.arrivesAt - f.sentAt);
  const p = (t - f.sentAt) / whole;
  const end = f.lostAt === undefined ? Math.max(QUEUE_END, 1 - (f.waits ?? 0) * QUEUE_STEP) : (f.lostAt - f.sentAt) / whole;
  return Math.min(Math.max(p, 0), Math.max(0, Math.min(end, 1)));
}

/** How much of a message is to be seen at t: all of it, unless it is on its way to being lost. */
export function visibilityOf(f: Pick<FlightFrame, 'sentAt' | 'lostAt'>, t: Micros): number {
  if (f.lostAt === undefined) return 1;
  const share = (t - f.sentAt) / Math.max(1, f.lostAt - f.sentAt);
  return Math.min(1, Math.max(0, (1 - share) / (1 - FADE_FROM)));
}

/** With reduced motion a message stands at three places on its way: near its sender, half-way, near its receiver. */
export function threePlaces(p: number): number {
  if (p < 1 / 3) return 1 / 6;
  return p < 2 / 3 ? 1 / 2 : 5 / 6;
}

/** The share of a span that is over at t, 0 to 1. */
export const shareOf = (from: Micros, to: Micros, t: Micros): number => Math.min(1, Math.max(0, (t - from) / Math.max(1, to - from)));
