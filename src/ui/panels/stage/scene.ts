// Render state of the cluster diagram: layout, animated elements and highlights. React writes it and the paint callbacks read it.
// Simulation data comes from `FrameSource` instead.
import type { AnimatedCardPart } from '../../../core/view/drawing/shapes.ts';
import type { FrameSource } from '../../state/frame-source.ts';
import type { ClusterLayout } from '../../../core/view/stage-layout.ts';

export interface ClusterRenderState {
  readonly source: FrameSource;
  layout: ClusterLayout | null;
  /** Incremented on every layout change to invalidate the cached message paths. */
  version: number;
  /** Draw message counts per link instead of individual messages. */
  flows: boolean;
  /** Reduced motion: messages jump between three positions on their path. */
  still: boolean;
  selectedFlight: number | null;
  /** The hovered message, or else the selected one. Other messages are dimmed. */
  pointedFlight: number | null;
  highlightedCommand: string;
  /** Do not reveal in advance that a message will be lost. */
  unforeseen: boolean;
  /** Maps each displayed client's ID to the index of its box in the cluster diagram. */
  clientIndex: ReadonlyMap<number, number>;
  /** Animated elements, by node ID or client session. */
  readonly animated: Readonly<Record<AnimatedCardPart, Map<number, SVGElement>>>;
  flights: SVGGElement | null;
  /** SVG layer for the paths that messages travel along. It is below the node cards, so that no path crosses their text. */
  ways: SVGGElement | null;
}

export const createClusterRenderState = (source: FrameSource): ClusterRenderState => ({
  source,
  layout: null,
  version: 0,
  flows: false,
  still: false,
  selectedFlight: null,
  pointedFlight: null,
  highlightedCommand: '',
  unforeseen: false,
  clientIndex: new Map(),
  animated: { sync: new Map(), timeout: new Map(), checkpoint: new Map(), lease: new Map(), clientStatus: new Map() },
  flights: null,
  ways: null,
});

/**
 * Creates the refs that register a card's animated elements. Each requests a repaint, so that a new element is painted even while paused.
 */
export const makeCardAnimationRefs =
  (scene: ClusterRenderState, key: number) =>
  (part: AnimatedCardPart) =>
  (element: SVGElement | null): void => {
    if (element === null) scene.animated[part].delete(key);
    else {
      scene.animated[part].set(key, element);
      scene.source.invalidate();
    }
  };

/** Creates a ref callback for an SVG group whose children are managed by `MessagePainter`. */
export function messageLayerRef(scene: ClusterRenderState, layer: 'flights' | 'ways') {
  return (element: SVGGElement | null): void => {
    scene[layer] = element;
  };
}
