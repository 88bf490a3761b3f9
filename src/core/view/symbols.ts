// The symbols of messages, and of events on the timeline and in the space-time diagram. They are paths, so they do not depend on fonts.
// The shape identifies the message or event, and the color identifies the node.
import { capitalize, type Terms } from '../../base/index.ts';
import type { TimelineMarkerKind } from '../sim/protocol/protocol-texts.ts';
import type { MessageShape } from './frame.ts';

export const messageShapeLabel = (shape: MessageShape, t: Terms): string =>
  shape === 'phase1' || shape === 'phase2' ? t[shape] : capitalize(shape);

/** Returns the SVG path of a message shape, centered on the origin with a radius of about `r`. */
export function messageShapePath(shape: MessageShape, r: number): string {
  switch (shape) {
    case 'phase1': {
      const d = r * 1.22;
      return `M0 ${-d}L${d} 0L0 ${d}L${-d} 0Z`;
    }
    case 'phase2':
      return circlePath(r);
    case 'client': {
      const [w, h] = [r * 1.5, r * 0.8];
      return `M${h - w} ${-h}H${w - h}A${h} ${h} 0 0 1 ${w - h} ${h}H${h - w}A${h} ${h} 0 0 1 ${h - w} ${-h}Z`;
    }
    case 'catch-up': {
      const s = r * 0.9;
      return `M${-s} ${-s}H${s}V${s}H${-s}Z`;
    }
    case 'heartbeat':
      return circlePath(r * 0.45);
  }
}

export const circlePath = (r: number): string => `M${-r} 0A${r} ${r} 0 1 1 ${r} 0A${r} ${r} 0 1 1 ${-r} 0Z`;

/** Name of a CSS color token. */
type MarkerColorToken = 'bad' | 'ink-2';

export interface TimelineMarkerIconShape {
  readonly d: string;
  readonly filled: boolean;
  /** Icon color, or null to use the color of the node that the event concerns. */
  readonly color: MarkerColorToken | null;
  readonly description: string;
}

const CIRCLE = 'M7 1.8 a5.200 5.200 0 1 0 .01 0 Z';

/** Timeline marker icons in a 14 x 14 box, in priority order. Where markers overlap, the first kind listed is shown. */
export const TIMELINE_MARKER_ICONS: Readonly<Record<TimelineMarkerKind, TimelineMarkerIconShape>> = {
  violation: {
    d: 'M7 1 A6 6 0 1 1 6.990 1 Z M5.500 2.800 V8 H8.500 V2.800 Z M5.500 9 V11.500 H8.500 V9 Z',
    filled: true,
    color: 'bad',
    description: 'an invariant was violated',
  },
  'power-failure': { d: 'M8 1 L3.500 8 H6.500 L5.500 13 L10.500 5.500 H7.500 Z', filled: true, color: 'bad', description: 'power failure' },
  crash: { d: 'M2.500 2.500 L11.500 11.500 M11.500 2.500 L2.500 11.500', filled: false, color: 'bad', description: 'a node crashed' },
  election: { d: 'M7 1 L13 7 L7 13 L1 7 Z', filled: true, color: null, description: 'a leader was elected' },
  filled: { d: `${CIRCLE} M2.200 12.800 L11.800 1.200`, filled: false, color: null, description: 'a gap was filled with a no-op' },
  adopted: { d: `${CIRCLE} M4.300 7 L6.300 9 L9.800 5`, filled: false, color: null, description: 'the leader adopted a reported value' },
  membership: {
    d: 'M4.500 6.500 a2.300 2.300 0 1 0 .01 0 Z M10 5 V11 M7 8 H13',
    filled: false,
    color: 'ink-2',
    description: 'the membership changed',
  },
  installed: {
    d: 'M7 1.500 V8.500 M3.500 5.500 L7 9 L10.500 5.500 M2 12.500 H12',
    filled: false,
    color: null,
    description: 'a checkpoint was installed',
  },
  cut: { d: 'M1 7 H4.500 M9.500 7 H13 M9 2.500 L5 11.500', filled: false, color: 'bad', description: 'links were cut' },
  healed: { d: 'M1.500 7 H12.500', filled: false, color: 'ink-2', description: 'links were healed' },
  restart: { d: 'M7 12 V3 M2.800 6.800 L7 2.500 L11.200 6.800', filled: false, color: 'ink-2', description: 'a node restarted or resumed' },
  lost: { d: 'M2 4 H12 L7 11.500 Z', filled: true, color: 'bad', description: 'a message was lost or dropped' },
  input: { d: 'M3 2 L11.500 7 L3 12 Z', filled: false, color: 'ink-2', description: 'your action' },
};

export const TIMELINE_MARKER_KINDS = Object.keys(TIMELINE_MARKER_ICONS) as readonly TimelineMarkerKind[];
