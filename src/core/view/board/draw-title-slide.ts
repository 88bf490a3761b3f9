// Draws the slides of a deck that have only text: its title, and the title of each part.
import { THEME_COLORS, type ImageTheme } from '../drawing/colors.ts';
import { rectShape, textShape, type VectorImage } from '../drawing/shapes.ts';
import { BOLD_WIDTH_FACTOR, fitFontSize, wrapToWidth } from '../drawing/text-width.ts';
import { drawFooter, SLIDE_SIZE, SMALL_TEXT, type SlideBox, type SlideFooter, type SlideText } from './slide-text.ts';

export interface TitleSlideContent {
  readonly title: string;
  readonly subtitle: string;
}

const { width, height } = SLIDE_SIZE;
const SIDE = SMALL_TEXT * 6;
const TITLE_BOX: SlideBox = { x: SIDE, y: SMALL_TEXT * 6, w: width - 2 * SIDE, h: SMALL_TEXT * 17 };
const SUBTITLE_BOX: SlideBox = { ...TITLE_BOX, y: SMALL_TEXT * 24, h: SMALL_TEXT * 4 };
const LINE_HEIGHT = 1.25;

/** The title ends at the bottom of its box, so that the subtitle follows it closely. */
export function layOutTitleSlide({ title, subtitle }: TitleSlideContent, theme: ImageTheme): SlideText[] {
  const { ink, ink2 } = THEME_COLORS[theme];
  const size = fitFontSize(title, SMALL_TEXT * 3.75, TITLE_BOX, { lineHeight: LINE_HEIGHT, isBold: true });
  const lines = wrapToWidth(title, size * BOLD_WIDTH_FACTOR, TITLE_BOX.w, Infinity);
  const top = TITLE_BOX.y + TITLE_BOX.h - lines.length * size * LINE_HEIGHT;
  const shapes = lines.map((line, i) => textShape(SIDE, top + size * (1 + i * LINE_HEIGHT), line, size, ink, { weight: 600 }));
  const smaller = SMALL_TEXT * 1.75;
  const subtitleShapes = [textShape(SIDE, SUBTITLE_BOX.y + smaller, subtitle, smaller, ink2)];
  return [
    { name: 'Title', text: title, box: TITLE_BOX, size, color: ink, isBold: true, shapes },
    { name: 'Subtitle', text: subtitle, box: SUBTITLE_BOX, size: smaller, color: ink2, shapes: subtitleShapes },
  ];
}

export function drawTitleSlide(content: TitleSlideContent, theme: ImageTheme, footer: SlideFooter): VectorImage {
  const c = THEME_COLORS[theme];
  const texts = layOutTitleSlide(content, theme).flatMap(({ shapes }) => shapes);
  const shapes = [rectShape(0, 0, width, height, 0, { fill: c.surface }), ...texts, ...drawFooter(footer, c)];
  return { width, height, title: content.title, description: `${content.title}: ${content.subtitle}`, shapes };
}
