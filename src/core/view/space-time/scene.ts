// All inputs needed to draw the space-time diagram.
import type { Micros } from '../../../base/index.ts';
import type { ThemeColors } from '../drawing/colors.ts';
import type { DiagramHighlight, DiagramSelection } from './causes.ts';
import type { DiagramLabel } from './labels.ts';
import { timeToX, visibleTimeRange, type DiagramLayout, type DiagramViewport } from './layout.ts';
import type { SpaceTimeData } from './model.ts';

export interface DiagramScene {
  readonly data: SpaceTimeData;
  readonly layout: DiagramLayout;
  readonly view: DiagramViewport;
  readonly highlight: DiagramHighlight;
  readonly selection: DiagramSelection;
  readonly labels: readonly DiagramLabel[];
  readonly colors: ThemeColors;
  /** Playhead time. Everything after it is dimmed. */
  readonly now: Micros;
  /** Vertical scroll offset in pixels, used to keep the axis visible. */
  readonly scrollTopPx: number;
  readonly showsHeartbeats: boolean;
}

/** Opacity of everything that is not highlighted while a highlight is active. */
const DIMMED_OPACITY = 0.28;

export type SceneWithAxis = DiagramScene & { readonly axis: DiagramTimeAxis };

interface DiagramTimeAxis {
  readonly x: (at: Micros) => number;
  /** The visible time range, with a small margin on each side. */
  readonly from: Micros;
  readonly to: Micros;
}

/** `x` maps virtual time to a coordinate. `from` and `to` are the visible time range, with a small margin on each side. */
export function makeTimeAxis({ layout, view }: DiagramScene): DiagramTimeAxis {
  const { from, to } = visibleTimeRange(layout, view);
  const margin = ((layout.unit * 4) / view.scale) * 1000;
  return { x: (at: Micros) => timeToX(layout, view, at), from: from - margin, to: to + margin };
}

export const highlightOpacity = (highlight: DiagramHighlight, isHighlighted: boolean): number =>
  highlight.any && !isHighlighted ? DIMMED_OPACITY : 1;
