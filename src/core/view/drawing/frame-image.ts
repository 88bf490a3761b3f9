// Draws a simulation state as an image: title, time, cluster diagram, optional log grid, event description and legend. Pure, so the page,
// workers and the CLI produce the same output.
import { pluralize } from '../../../base/format.ts';
import { formatTime, type Micros } from '../../../base/units.ts';
import type { Frame } from '../frame.ts';
import { describeLeadership, describeClusterDiagram } from '../describe-stage.ts';
import { protocolUiTextsOf } from '../../../protocols/catalog.ts';
import { THEME_COLORS, type ImageTheme } from './image-themes.ts';
import type { ThemeColors } from './colors.ts';
import { drawCellLegend, drawMessageLegend } from './legend-shapes.ts';
import { drawLogGrid } from './log-shapes.ts';
import { truncateToWidth, estimateTextWidth, wrapToWidth } from './text-width.ts';
import { makeGroupShape, rectShape, textShape, type ImageShape, type ShapesWithHeight } from './shapes.ts';
import { drawClusterShapes } from './stage-shapes.ts';
import { toSvg, type VectorImage } from './to-svg.ts';

export interface FrameImageOptions {
  readonly title: string;
  readonly theme: ImageTheme;
  /** Whether to draw the log grid next to the cluster diagram. */
  readonly log: boolean;
  readonly width?: number;
  readonly height?: number;
  /** Virtual time to draw, between the current event and the next. Defaults to the time of the current event. */
  readonly t?: Micros;
  /** If the log does not fit, show its first slots instead of its last slots. */
  readonly logFromStart?: boolean;
}

/** Smallest image size that fits all content. */
const MIN_IMAGE_SIZE = { width: 800, height: 450 } as const;
/** Default image size: a 16:9 slide. */
export const SLIDE_SIZE = { width: 1280, height: 720 } as const;

/** Size of small text as a fraction of the image height. A lower bound keeps it legible on a projector. */
const TEXT_HEIGHT_FRACTION = 0.0188;

export function drawFrameImage(frame: Frame, options: FrameImageOptions): VectorImage {
  const width = Math.max(MIN_IMAGE_SIZE.width, options.width ?? SLIDE_SIZE.width);
  const height = Math.max(MIN_IMAGE_SIZE.height, options.height ?? SLIDE_SIZE.height);
  const c = THEME_COLORS[options.theme];
  const t = clampToFrame(frame, options.t ?? frame.at);
  const size = Math.max(12, Math.min(width * 0.6, height) * TEXT_HEIGHT_FRACTION);
  const pad = size * 2;
  const header = drawImageHeader(frame, options.title, t, width - 2 * pad, size, c);
  const footer = drawFooter(frame, options, width - 2 * pad, size, c);
  const top = pad + size * 3.9;
  const footerTop = height - pad * 0.85 - footer.height;
  const shapes: ImageShape[] = [
    rectShape(0, 0, width, height, 0, { fill: c.surface }),
    makeGroupShape(pad, pad * 0.8, header),
    ...body(frame, options, { x: pad, y: top, width: width - 2 * pad, height: footerTop - top - size * 0.6 }, size, t, c),
    makeGroupShape(pad, footerTop, footer.shapes),
  ];
  const title = `${options.title === '' ? 'Synod' : options.title}, ${formatTime(t)} ms, ${pluralize(frame.event, 'event')}: ${describeLeadership(frame)}`;
  return { width, height, title, description: [frame.sentence, ...describeClusterDiagram({ ...frame, at: t })].join(' '), shapes };
}

export const renderFrameSvg = (frame: Frame, options: FrameImageOptions): string => toSvg(drawFrameImage(frame, options));

const clampToFrame = (frame: Frame, t: Micros): Micros => Math.max(frame.at, Math.min(t, frame.nextAt ?? t));

/** Draws the title, the current leader and the time. */
export function drawImageHeader(frame: Frame, title: string, t: Micros, width: number, size: number, c: ThemeColors): ImageShape[] {
  const time = formatTime(t);
  const unitWidth = estimateTextWidth(' ms', size);
  const room = width - estimateTextWidth(time, size * 1.5) - unitWidth - size * 2;
  return [
    textShape(0, size * 1.5, truncateToWidth(title === '' ? 'Synod' : title, size * 1.65, room), size * 1.65, c.ink, { weight: 700 }),
    textShape(0, size * 3.2, describeLeadership(frame), size * 1.1, c.ink2),
    textShape(width - unitWidth, size * 1.5, time, size * 1.45, c.ink, { weight: 600, anchor: 'end', mono: true }),
    textShape(width, size * 1.5, 'ms', size, c.ink3, { anchor: 'end' }),
    textShape(width, size * 3.2, pluralize(frame.event, 'event'), size * 1.1, c.ink2, { anchor: 'end' }),
  ];
}

interface Area {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

const LOG_SHARE = 0.37;

function body(frame: Frame, options: FrameImageOptions, area: Area, size: number, t: Micros, c: ThemeColors): ImageShape[] {
  const edge = { stroke: c.line, width: 1.25 };
  const drawBorder = (w: number, h: number): ImageShape => rectShape(0, 0, w, h, size * 0.8, edge);
  const stage = (w: number): ImageShape =>
    makeGroupShape(area.x, area.y, [
      drawBorder(w, area.height),
      ...drawClusterShapes(frame, { width: w, height: area.height, text: size }, t, c),
    ]);
  if (!options.log) return [stage(area.width)];
  const right = Math.round(area.width * LOG_SHARE);
  const left = area.width - right - size;
  const panel = logPanel(frame, options, right, area.height, size, c);
  return [stage(left), makeGroupShape(area.x + left + size, area.y, [drawBorder(right, panel.height), ...panel.shapes])];
}

/** Draws the log panel, sized to fit its rows. */
function logPanel(frame: Frame, options: FrameImageOptions, width: number, height: number, size: number, c: ThemeColors): ShapesWithHeight {
  const pad = size * 1.1;
  const inner = width - 2 * pad;
  const folded = frame.log.rows.some((r) => r.cells.some((cell) => cell.state === 'folded'));
  const legend = drawCellLegend(size * 0.92, inner, folded, c, protocolUiTextsOf(frame.config));
  const top = pad + size * 1.9;
  const gridSize = { width: inner, height: height - top - legend.height - pad * 2, text: size };
  const grid = drawLogGrid(frame, gridSize, options.logFromStart === true, c);
  const legendTop = top + grid.height + size * 0.9;
  return {
    height: Math.min(height, legendTop + legend.height + pad * 0.7),
    shapes: [
      textShape(pad, pad + size * 0.9, 'Log', size * 1.1, c.ink, { weight: 700 }),
      makeGroupShape(pad, top, grid.shapes),
      makeGroupShape(pad, legendTop, legend.shapes),
    ],
  };
}

const CAPTION_LINES = 2;

/** Draws the event description above the legend. The height is fixed so that the layout is the same for every event. */
function drawFooter(frame: Frame, options: FrameImageOptions, width: number, size: number, c: ThemeColors): ShapesWithHeight {
  const caption = size * 1.25;
  const lines = wrapToWidth(frame.sentence, caption, width, CAPTION_LINES);
  const legend = drawMessageLegend(size * 0.92, width, c, protocolUiTextsOf(frame.config));
  const below = caption * 1.4 * CAPTION_LINES + size * 0.7;
  return {
    shapes: [
      ...lines.map((l, i) => textShape(0, caption * (1 + i * 1.4), l, caption, c.ink, { weight: 500 })),
      makeGroupShape(0, below, legend.shapes),
      ...(options.title === '' ? [] : [textShape(width, below + size * 0.9, 'Synod', size * 0.92, c.ink3, { anchor: 'end', weight: 600 })]),
    ],
    height: below + legend.height,
  };
}
