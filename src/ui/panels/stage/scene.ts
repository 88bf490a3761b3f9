// What React and the painters of the stage share: the layout, the elements that painters move, and what is lit. React fills it, painters read
// it. Holds no frame: painters get theirs from the frame source.
import type { NodeId } from '../../../base/units.ts';
import type { FrameSource } from '../../state/frame-source.ts';
import type { StageLayout } from '../../../core/view/layout.ts';

export interface Scene {
  /** Whose frames are painted. */
  readonly source: FrameSource;
  layout: StageLayout | null;
  /** Raised with every change of the layout, so that what was computed from the old one is thrown away. */
  version: number;
  /** Messages as flows, not one by one. */
  flows: boolean;
  /** Messages stand at three places on their way. */
  still: boolean;
  selectedFlight: number | null;
  /** The one under the pointer, otherwise the one selected: the rest steps back. */
  pointedFlight: number | null;
  litCommand: string;
  /** Nothing shows beforehand that a message will be lost. */
  unforeseen: boolean;
  /** Where each shown session's client stands, by session. */
  clientIndex: ReadonlyMap<number, number>;
  readonly syncs: Map<NodeId, SVGElement>;
  readonly timeouts: Map<NodeId, SVGElement>;
  /** How much of a checkpoint is serialised, and how long a lease lasts. */
  readonly checkpoints: Map<NodeId, SVGElement>;
  readonly leases: Map<NodeId, SVGElement>;
  readonly clientTimes: Map<number, SVGElement>;
  flights: SVGGElement | null;
  /** Under the cards: a way may pass one, and must not cross its words. */
  ways: SVGGElement | null;
}

export const makeScene = (source: FrameSource): Scene => ({
  source,
  layout: null,
  version: 0,
  flows: false,
  still: false,
  selectedFlight: null,
  pointedFlight: null,
  litCommand: '',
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

type Moving = 'syncs' | 'timeouts' | 'checkpoints' | 'leases' | 'clientTimes';

/** A ref for one of the elements that move. What has just come is painted, though nothing else should move any more. */
export function refInto(scene: Scene, moving: Moving, key: number) {
  const elements: Map<number, SVGElement> = scene[moving];
  return (element: SVGElement | null): void => {
    if (element === null) elements.delete(key);
    else {
      elements.set(key, element);
      scene.source.invalidate();
    }
  };
}

/** A ref for a group that the painter of messages fills. */
export function refLayer(scene: Scene, layer: 'flights' | 'ways') {
  return (element: SVGGElement | null): void => {
    scene[layer] = element;
  };
}
