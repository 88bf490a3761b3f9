// Draws the space-time diagram for a time range as an exportable image, with a title, time and legend.
import { formatTime, type Micros } from '../../../base/units.ts';
import type { Frame } from '../frame.ts';
import { drawSpaceTimeDiagram } from '../space-time/draw.ts';
import { placeDiagramLabels } from '../space-time/labels.ts';
import { layoutDiagram } from '../space-time/layout.ts';
import { NO_HIGHLIGHT, NO_SELECTION } from '../space-time/causes.ts';
import { describeDiagramRange } from '../space-time/describe-diagram.ts';
import type { SpaceTimeData } from '../space-time/model.ts';
import { protocolUiTextsOf } from '../../../protocols/catalog.ts';
import { THEME_COLORS, type ImageTheme } from './image-themes.ts';
import { drawImageHeader, SLIDE_SIZE } from './frame-image.ts';
import { drawDiagramLegend } from './legend-shapes.ts';
import { ShapeRecordingPen } from './shape-pen.ts';
import { makeGroupShape, rectShape, type ShapesWithHeight } from './shapes.ts';
import type { VectorImage } from './to-svg.ts';
import type { ThemeColors } from './colors.ts';

export interface DiagramImageOptions {
  readonly title: string;
  readonly theme: ImageTheme;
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
const TEXT_SIZE = 13.5;

export function drawDiagramImage(frame: Frame, data: SpaceTimeData, options: DiagramImageOptions): VectorImage {
  const { theme, from, to, t, heartbeats } = options;
  const { width, height } = SLIDE_SIZE;
  const c = THEME_COLORS[theme];
  const pad = TEXT_SIZE * 2;
  const inner = width - 2 * pad;
  const [top, legend] = [pad + TEXT_SIZE * 3.9, drawDiagramLegend(TEXT_SIZE * 0.92, inner, c, protocolUiTextsOf(frame.config))];
  const room = height - top - legend.height - pad * 1.5;
  const diagram = drawDiagramShapes(data, options, { width: inner, height: room, text: TEXT_SIZE }, c);
  const description = describeDiagramRange(data, from, Math.min(to, t), heartbeats, protocolUiTextsOf(frame.config));
  return {
    width,
    height: height + diagram.height - room,
    title: `${options.title === '' ? 'Synod' : options.title}: space–time diagram, ${formatTime(Math.max(0, from))} to ${formatTime(to)} ms`,
    description: [description.summary, ...description.nodes, ...description.happenings].join(' '),
    shapes: [
      rectShape(0, 0, width, height + diagram.height - room, 0, { fill: c.surface }),
      makeGroupShape(pad, pad * 0.8, drawImageHeader(frame, options.title, t, inner, TEXT_SIZE, c)),
      makeGroupShape(pad, top, diagram.shapes),
      makeGroupShape(pad, top + diagram.height + pad * 0.5, legend.shapes),
    ],
  };
}

/** Draws the lanes and messages. The result is taller than `area` if the lanes need more room. */
export function drawDiagramShapes(
  data: SpaceTimeData,
  { from, to, t, heartbeats, unfolded }: Omit<DiagramImageOptions, 'title' | 'theme'>,
  { width, height, text }: { readonly width: number; readonly height: number; readonly text: number },
  colors: ThemeColors,
): ShapesWithHeight {
  const layout = layoutDiagram(data, { width, height, unit: text, unfolded });
  const scale = ((width - layout.gutter) / Math.max(1, to - from)) * 1000;
  const pen = new ShapeRecordingPen();
  drawSpaceTimeDiagram(pen, {
    data,
    layout,
    view: { scale, x: (-from / 1000) * scale },
    highlight: NO_HIGHLIGHT,
    selection: NO_SELECTION,
    labels: placeDiagramLabels(data, layout, scale, new Set()),
    colors,
    now: t,
    scrolled: 0,
    heartbeats,
  });
  return { shapes: [...pen.shapes], height: layout.height };
}
