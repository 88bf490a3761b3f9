// Draws the space-time diagram for a time range as an exportable image, with a title, time and legend.
import { formatTime, type Micros } from '../../../base/units.ts';
import { termsOf } from '../../sim/terms.ts';
import type { Frame } from '../frame.ts';
import { drawSpaceTime } from '../space-time/draw.ts';
import { placeLabels } from '../space-time/labels.ts';
import { layoutDiagram } from '../space-time/layout.ts';
import { NOTHING_LIT } from '../space-time/causes.ts';
import { sayStretch } from '../space-time/text.ts';
import type { SpaceTime } from '../space-time/model.ts';
import { COLOURS, type Theme } from './colours.ts';
import { headMarks, SLIDE } from './draw-picture.ts';
import { diagramLegend } from './legend-marks.ts';
import { MarksPen } from './marks-pen.ts';
import { group, rect } from './marks.ts';
import type { SvgFile } from './to-svg.ts';

export interface DiagramOptions {
  /** The run's name. */
  readonly title: string;
  readonly theme: Theme;
  /** The visible time range. */
  readonly from: Micros;
  readonly to: Micros;
  /** The current virtual time. */
  readonly t: Micros;
  readonly heartbeats: boolean;
  /** Whether each client has its own lane. */
  readonly unfolded: boolean;
}

/** Size of small text in pixels, for a slide-width image. */
const SIZE = 13.5;
const NOBODY = { event: null, flight: null, slot: null, node: null, command: '' };

export function diagramPicture(frame: Frame, stretch: SpaceTime, options: DiagramOptions): SvgFile {
  const { theme, from, to, t, heartbeats, unfolded } = options;
  const { width, height } = SLIDE;
  const c = COLOURS[theme];
  const pad = SIZE * 2;
  const inner = width - 2 * pad;
  const [top, legend] = [pad + SIZE * 3.9, diagramLegend(SIZE * 0.92, inner, c, termsOf(frame.config))];
  const room = height - top - legend.height - pad * 1.5;
  const layout = layoutDiagram(stretch, { width: inner, height: room, unit: SIZE, unfolded });
  const scale = ((inner - layout.gutter) / Math.max(1, to - from)) * 1000;
  const pen = new MarksPen();
  drawSpaceTime(pen, {
    stretch,
    layout,
    view: { scale, x: (-from / 1000) * scale },
    lit: NOTHING_LIT,
    chosen: NOBODY,
    labels: placeLabels(stretch, layout, scale, new Set()),
    colours: c,
    now: t,
    scrolled: 0,
    heartbeats,
  });
  const words = sayStretch(stretch, from, Math.min(to, t), heartbeats, termsOf(frame.config));
  return {
    width,
    height: height + layout.height - room,
    title: `${options.title === '' ? 'Synod' : options.title}: space–time diagram, ${formatTime(Math.max(0, from))} to ${formatTime(to)} ms`,
    says: [words.summary, ...words.nodes, ...words.happenings].join(' '),
    marks: [
      rect(0, 0, width, height + layout.height - room, 0, { fill: c.surface }),
      group(pad, pad * 0.8, headMarks(frame, options.title, t, inner, SIZE, c)),
      group(pad, top, pen.marks),
      group(pad, top + layout.height + pad * 0.5, legend.marks),
    ],
  };
}
