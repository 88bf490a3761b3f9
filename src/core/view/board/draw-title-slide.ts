// Draws the slides of a deck that have only text: its title, and the title of each part.
import { THEME_COLORS, type ImageTheme } from '../drawing/colors.ts';
import { drawProse, fitProse } from '../drawing/prose.ts';
import { rectShape, type VectorImage } from '../drawing/shapes.ts';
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
  const large = fitProse(title, SMALL_TEXT * 3.75, TITLE_BOX, { lineHeight: LINE_HEIGHT, isBold: true });
  const small = fitProse(subtitle, SMALL_TEXT * 1.75, SUBTITLE_BOX, { lineHeight: LINE_HEIGHT });
  const titleShapes = drawProse(large, SIDE, TITLE_BOX.y + TITLE_BOX.h - large.height + large.size, ink, 600);
  const subtitleShapes = drawProse(small, SIDE, SUBTITLE_BOX.y + small.size, ink2);
  return [
    { name: 'Title', text: title, box: TITLE_BOX, size: large.size, color: ink, isBold: true, shapes: titleShapes },
    { name: 'Subtitle', text: subtitle, box: SUBTITLE_BOX, size: small.size, color: ink2, shapes: subtitleShapes },
  ];
}

export function drawTitleSlide(content: TitleSlideContent, theme: ImageTheme, footer: SlideFooter): VectorImage {
  const c = THEME_COLORS[theme];
  const texts = layOutTitleSlide(content, theme).flatMap(({ shapes }) => shapes);
  const shapes = [rectShape(0, 0, width, height, 0, { fill: c.surface }), ...texts, ...drawFooter(footer, c)];
  return { width, height, title: content.title, description: `${content.title}: ${content.subtitle}`, shapes };
}
