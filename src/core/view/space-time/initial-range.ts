// The time range that a space-time diagram shows at first. The engine worker needs it without the diagram's layout.
import type { Micros } from '../../../base/index.ts';
import { maxLinkDelay, type LinkDelayConfig } from '../../sim/regions.ts';
import type { WorldConfig } from '../../sim/types.ts';

/** The playhead's position at first and after recentering, as a fraction of the width. */
export const RECENTER_POSITION = 0.6;

export type Delays = LinkDelayConfig & Pick<WorldConfig, 'syncMicros'>;

export const initialSpanMicros = (config: Delays): Micros => maxLinkDelay(config) * 8 + config.syncMicros * 4;

/** Returns the initial time range around `t`, a few round trips long. */
export function initialDiagramRange(config: Delays, t: Micros): { readonly from: Micros; readonly to: Micros } {
  const from = Math.max(0, t - initialSpanMicros(config) * RECENTER_POSITION);
  return { from, to: from + Math.max(100, initialSpanMicros(config)) };
}
