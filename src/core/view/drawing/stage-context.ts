import type { Micros } from '../../../base/units.ts';
import type { Frame } from '../frame.ts';
import type { ClusterLayout } from '../stage-layout.ts';
import type { ClientSessionGroup } from '../stage-positions.ts';
import type { ThemeColors } from './colors.ts';

/** Shared input of the functions that draw the cluster diagram, for both the page and exported images. */
export interface ClusterDrawContext {
  readonly frame: Frame;
  readonly layout: ClusterLayout;
  readonly clients: readonly ClientSessionGroup[];
  /** Virtual time at which progress bars and countdowns are drawn. */
  readonly t: Micros;
  readonly c: ThemeColors;
}
