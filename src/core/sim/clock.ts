// A node's clock: what it shows at a moment of true time, and how long its time-outs really last.
import { below, between, makeStream } from '../../base/prng.ts';
import type { Micros, NodeId } from '../../base/units.ts';
import type { Config } from './config.ts';

export interface Clock {
  readonly offsetMicros: Micros;
  readonly driftPpm: number;
}

const MILLION = 1_000_000;

/** What the clock shows at a moment of true time. Whole numbers throughout, exact below 2⁵³. */
export function localTime(c: Clock, now: Micros): Micros {
  const seconds = Math.floor(now / MILLION);
  return c.offsetMicros + now + seconds * c.driftPpm + Math.floor(((now - seconds * MILLION) * c.driftPpm) / MILLION);
}

/** How much true time passes while the clock goes on by `micros`. */
export const trueSpan = (c: Clock, micros: Micros): Micros =>
  c.driftPpm === 0 ? micros : Math.max(1, Math.ceil((micros * MILLION) / (MILLION + c.driftPpm)));

/** The clock of a node: drawn by the seed, node by node. */
export function drawClock(config: Config, node: NodeId): Clock {
  const s = makeStream(config.seed, `clock ${node}`);
  const { driftPpm, clockOffsetMicros } = config;
  return { offsetMicros: below(s, clockOffsetMicros + 1), driftPpm: between(s, -driftPpm, driftPpm) };
}
