// Writes a deck as a PowerPoint file. Import this module on demand, because it loads PptxGenJS. The standalone page is built with
// write-pptx-unavailable.ts in its place.
import { strFromU8 } from 'fflate';
import PptxGenJS from 'pptxgenjs';
import { layOutLectureSlide } from '../../../../core/view/board/draw-slide.ts';
import { layOutTitleSlide } from '../../../../core/view/board/draw-title-slide.ts';
import {
  FOOTER_TITLE_WIDTH,
  HEADER_HEIGHT,
  MARGIN,
  SLIDE_SIZE,
  SMALL_TEXT,
  TEXT_WIDTH,
  type SlideText,
} from '../../../../core/view/board/slide-text.ts';
import { THEME_COLORS, type ThemeColors } from '../../../../core/view/drawing/colors.ts';
import type { VectorImage } from '../../../../core/view/drawing/shapes.ts';
import type { ProgressCallback } from '../../../../runtime/traces/trace-operations.ts';
import type { SlidesOptions } from '../export-types.ts';
import { listPartSlides, type Deck, type Slide } from '../slide-deck.ts';
import { correctPackage } from './correct-package.ts';
import { toCard, toInches, toPoints, toPrintableLine, toPrintableLines, toTextBox, toTextRuns } from './pptx-text.ts';

const MIME_TYPE = 'application/vnd.openxmlformats-officedocument.presentationml.presentation';
/** PowerPoint, Keynote and Google Slides have this font, and LibreOffice has one with the same metrics. */
const FONT = 'Arial';
const FOOTER_BOX = { x: MARGIN, y: SLIDE_SIZE.height - SMALL_TEXT * 1.7, w: FOOTER_TITLE_WIDTH, h: SMALL_TEXT * 1.4 };
const NUMBER_BOX = { ...FOOTER_BOX, x: MARGIN + FOOTER_TITLE_WIDTH, w: TEXT_WIDTH - FOOTER_TITLE_WIDTH };

type PptxOptions = Pick<SlidesOptions, 'theme' | 'hasSpeakerNotes'>;
type PngEncoder = (image: VectorImage) => Promise<Blob>;
type LayoutObject = NonNullable<PptxGenJS.SlideMasterProps['objects']>[number];

export async function writePptx(deck: Deck, options: PptxOptions, encodePng: PngEncoder, report: ProgressCallback): Promise<Blob> {
  const writer = new PptxWriter(deck.title, options, encodePng);
  for (const [i, part] of deck.parts.entries()) {
    // PptxGenJS finds a section by its title, and the number makes that unique.
    if (deck.parts.length > 1) writer.startSection(`${i + 1}. ${part.title}`);
    for (const slide of listPartSlides(deck, part, report)) await writer.addSlide(slide);
  }
  return writer.finish();
}

/** These texts fill the placeholders of a slide layout, so that they appear in the outline and follow a change of the design. */
const isPlaceholder = ({ name }: SlideText): boolean => name === 'Title' || name === 'Subtitle' || name === 'Explanation';

/** Slides with the same layout name have their placeholders in the same boxes. */
function nameLayout([, second]: readonly SlideText[]): string {
  if (second?.name === 'Subtitle') return 'Title slide';
  if (second?.name === 'Explanation') return 'Caption and explanation';
  return second !== undefined && second.box.y < HEADER_HEIGHT ? 'Question' : 'Caption';
}

class PptxWriter {
  readonly #pptx = new PptxGenJS();
  readonly #options: PptxOptions;
  readonly #colors: ThemeColors;
  readonly #encodePng: PngEncoder;
  /** The names of the layouts that are defined so far. */
  readonly #layouts = new Set<string>();
  #section: Pick<PptxGenJS.AddSlideProps, 'sectionTitle'> = {};

  constructor(title: string, options: PptxOptions, encodePng: PngEncoder) {
    this.#options = options;
    this.#colors = THEME_COLORS[options.theme];
    this.#encodePng = encodePng;
    const theme = { headFontFace: FONT, bodyFontFace: FONT };
    Object.assign(this.#pptx, { layout: 'LAYOUT_WIDE', theme, title: toPrintableLine(title), author: 'Synod', company: '', subject: '' });
  }

  startSection(title: string): void {
    this.#section = { sectionTitle: toPrintableLine(title) };
    this.#pptx.addSection({ title: toPrintableLine(title) });
  }

  async addSlide(slide: Slide): Promise<void> {
    const { theme, hasSpeakerNotes = false } = this.#options;
    if (slide.kind === 'title') {
      const texts = layOutTitleSlide(slide, theme);
      return this.#addFooter(this.#startSlide(texts), slide);
    }
    const { texts, board, questionCard } = layOutLectureSlide(slide.frame, slide.shown, { ...slide, theme });
    const page = this.#startSlide(texts);
    if (questionCard !== null) page.addText('', { ...toCard(questionCard), objectName: 'Question card' });
    for (const text of texts) if (!isPlaceholder(text) && text.text !== '') page.addText(toTextRuns(text), toTextBox(text));
    page.addImage({
      ...toInches({ x: 0, y: HEADER_HEIGHT, w: board.width, h: board.height }),
      data: await toPngDataUrl(await this.#encodePng(board)),
      objectName: 'Board',
      altText: toPrintableLine(board.description),
    });
    this.#addFooter(page, slide);
    if (hasSpeakerNotes) page.addNotes(toPrintableLines(slide.privateNote));
  }

  async finish(): Promise<Blob> {
    const written = (await this.#pptx.write({ outputType: 'uint8array' })) as Uint8Array;
    return new Blob([correctPackage(written)], { type: MIME_TYPE });
  }

  /** Adds a slide, and fills its placeholders. */
  #startSlide(texts: readonly SlideText[]): PptxGenJS.Slide {
    const masterName = nameLayout(texts);
    const placeholders = texts.filter(isPlaceholder);
    if (!this.#layouts.has(masterName)) this.#defineLayout(masterName, placeholders);
    const page = this.#pptx.addSlide({ masterName, ...this.#section });
    for (const text of placeholders) page.addText(toTextRuns(text), { placeholder: text.name });
    return page;
  }

  #defineLayout(title: string, placeholders: readonly SlideText[]): void {
    const { bg, surface, ink3 } = this.#colors;
    const isTitleSlide = placeholders.some(({ name }) => name === 'Subtitle');
    const header = {
      text: { text: '', options: { ...toInches({ x: 0, y: 0, w: SLIDE_SIZE.width, h: HEADER_HEIGHT }), fill: { color: surface } } },
    };
    const toPlaceholder = ({ name, box, size, color }: SlideText): LayoutObject => {
      const valign = name !== 'Title' ? 'top' : isTitleSlide ? 'bottom' : 'middle';
      const style = {
        fontSize: Math.round(toPoints(size)),
        color,
        align: 'left',
        valign,
        margin: 0,
        fit: 'shrink',
        objectName: name,
      } as const;
      return {
        placeholder: {
          text: name,
          options: { ...toInches(box), ...style, name, type: name === 'Title' ? 'title' : 'body' },
        },
      };
    };
    this.#pptx.defineSlideMaster({
      title,
      background: { color: isTitleSlide ? surface : bg },
      objects: [...(isTitleSlide ? [] : [header]), ...placeholders.map(toPlaceholder)],
      slideNumber: { ...toInches(NUMBER_BOX), fontSize: toPoints(SMALL_TEXT), color: ink3, align: 'right', valign: 'middle', margin: 0 },
    });
    this.#layouts.add(title);
  }

  #addFooter(page: PptxGenJS.Slide, { footer: { title } }: Slide): void {
    if (title === '') return;
    const runs = toTextRuns({ text: title, box: FOOTER_BOX, size: SMALL_TEXT, color: this.#colors.ink3 });
    page.addText(runs, { ...toInches(FOOTER_BOX), objectName: 'Footer', isTextBox: true, valign: 'middle', margin: 0 });
  }
}

async function toPngDataUrl(png: Blob): Promise<string> {
  const latin1 = strFromU8(new Uint8Array(await png.arrayBuffer()), true);
  return `data:image/png;base64,${btoa(latin1)}`;
}
