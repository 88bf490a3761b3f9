// State shared by React and the stage's painters: the layout, the animated elements and the highlights. React writes it and painters read
// it. Frames come from the frame source instead.
import type { NodeId } from '../../../base/units.ts';
import type { FrameSource } from '../../state/frame-source.ts';
import type { StageLayout } from '../../../core/view/stage-layout.ts';

export interface StageScene {
  readonly source: FrameSource;
  layout: StageLayout | null;
  /** Incremented on every layout change to invalidate cached paths. */
  version: number;
  /** Draw aggregate flows instead of individual messages. */
  flows: boolean;
  /** Reduced motion: messages jump between three positions on their path. */
  still: boolean;
  selectedFlight: number | null;
  /** The hovered message, or else the selected one. Other messages are dimmed. */
  pointedFlight: number | null;
  highlightedCommand: string;
  /** Do not reveal in advance that a message will be lost. */
  unforeseen: boolean;
  /** Maps each displayed client to the index of its box. */
  clientIndex: ReadonlyMap<number, number>;
  readonly syncs: Map<NodeId, SVGElement>;
  readonly timeouts: Map<NodeId, SVGElement>;
  /** Elements that show checkpoint progress and remaining lease time. */
  readonly checkpoints: Map<NodeId, SVGElement>;
  readonly leases: Map<NodeId, SVGElement>;
  readonly clientTimes: Map<number, SVGElement>;
  flights: SVGGElement | null;
  /** Layer for message paths. It is below the cards, so that a path never crosses their text. */
  ways: SVGGElement | null;
}

export const createStageScene = (source: FrameSource): StageScene => ({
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
  syncs: new Map(),
  timeouts: new Map(),
  checkpoints: new Map(),
  leases: new Map(),
  clientTimes: new Map(),
  flights: null,
  ways: null,
});

type AnimatedKind = 'syncs' | 'timeouts' | 'checkpoints' | 'leases' | 'clientTimes';

/** Creates a ref callback that registers an animated element. Requests a repaint, so that a new element is painted even while paused. */
export function sceneElementRef(scene: StageScene, kind: AnimatedKind, key: number) {
  const elements: Map<number, SVGElement> = scene[kind];
  return (element: SVGElement | null): void => {
    if (element === null) elements.delete(key);
    else {
      elements.set(key, element);
      scene.source.invalidate();
    }
  };
}

/** Creates a ref callback for an SVG group that the message painter fills. */
export function sceneLayerRef(scene: StageScene, layer: 'flights' | 'ways') {
  return (element: SVGGElement | null): void => {
    scene[layer] = element;
  };
}
