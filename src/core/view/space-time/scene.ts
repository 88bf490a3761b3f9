// All inputs needed to draw the space-time diagram.
import type { Micros } from '../../../base/units.ts';
import type { Colours } from '../picture/colours.ts';
import type { Chosen, Lit } from './causes.ts';
import type { PlacedLabel } from './labels.ts';
import { spanOf, xOf, type DiagramLayout, type DiagramView } from './layout.ts';
import type { SpaceTime } from './model.ts';

export interface DiagramScene {
  readonly stretch: SpaceTime;
  readonly layout: DiagramLayout;
  readonly view: DiagramView;
  readonly lit: Lit;
  readonly chosen: Chosen;
  readonly labels: readonly PlacedLabel[];
  readonly colours: Colours;
  /** Playhead time. Everything after it is dimmed. */
  readonly now: Micros;
  /** Vertical scroll offset in pixels, used to keep the axis visible. */
  readonly scrolled: number;
  readonly heartbeats: boolean;
}

/** Opacity of everything that is not highlighted while a highlight is active. */
export const STEPPED_BACK = 0.28;

/** Maps time to x for one drawing pass. */
export interface Place {
  readonly x: (at: Micros) => number;
  /** The visible time range, with a small margin on each side. */
  readonly from: Micros;
  readonly to: Micros;
}

export function placeOf({ layout, view }: Pick<DiagramScene, 'layout' | 'view'>): Place {
  const { from, to } = spanOf(layout, view);
  const room = ((layout.unit * 4) / view.scale) * 1000;
  return { x: (at) => xOf(layout, view, at), from: from - room, to: to + room };
}

/** Returns an item's opacity: dimmed if only other items are highlighted. */
export const alphaOf = (lit: Lit, isLit: boolean): number => (lit.any && !isLit ? STEPPED_BACK : 1);
