// Builds worksheets from a lesson's Markdown as a print document, for PDF and LaTeX.
import {
  markupToPlainText,
  parseBlockMarkdown,
  parseInlineMarkdown,
  type MarkupElement,
  type MarkupNode,
} from '../../../core/markdown/markup.ts';
import {
  boldText,
  type PrintBlock,
  type PrintDocument,
  type PrintSection,
  type PrintSpan,
  type PrintText,
} from '../../../core/print/document.ts';
import type { Lesson } from '../../lessons/model/lesson.ts';
import {
  illustrateQuestions,
  worksheetInstructions,
  worksheetTitle,
  type IllustratedQuestion,
  type WorksheetOptions,
} from './worksheet.ts';

/** A figure that is wider than this many points leaves too little room for the question beside it. */
const MAX_SIDE_FIGURE_WIDTH = 280;
/** LaTeX cannot continue the column beside a figure on the next page, so a question with more characters goes below its figure. */
const MAX_SIDE_TEXT_LENGTH = 600;

/** Yields after each lesson step, because simulation can be slow. */
export function* buildWorksheetDocument(lessons: readonly Lesson[], options: WorksheetOptions): Generator<unknown, PrintDocument> {
  const sections: PrintSection[] = [];
  for (const lesson of lessons) {
    const questions = yield* illustrateQuestions(lesson, options.frames);
    const blocks: PrintBlock[] = [
      { kind: 'heading', level: 1, text: lesson.title },
      { kind: 'fields', labels: ['Name', 'Date'] },
      { kind: 'paragraph', text: [{ text: worksheetInstructions(lesson), italic: true }] },
    ];
    for (const question of questions) {
      if (options.onePerPage && question.number > 1) blocks.push({ kind: 'pageBreak' });
      blocks.push(toGroup(question));
    }
    sections.push({ footer: lesson.title, blocks });
  }
  return { title: worksheetTitle(lessons), compact: true, sections };
}

function toGroup({ number, text, ask, options, figure }: IllustratedQuestion): PrintBlock {
  const prompt: PrintBlock[] = [
    { kind: 'paragraph', text: boldText(markdownToPrintText(ask)) },
    { kind: 'options', options: options.map((option) => markdownToPrintText(option.text)) },
    { kind: 'answerSpace', lines: 2, label: 'Reason:' },
  ];
  const isShort = [ask, ...options.map((option) => option.text)].join('').length <= MAX_SIDE_TEXT_LENGTH;
  return {
    kind: 'group',
    blocks: [
      { kind: 'heading', level: 3, text: `Question ${number}` },
      ...markdownToPrintBlocks(text),
      ...withFigure(prompt, figure, isShort),
    ],
  };
}

function withFigure(blocks: PrintBlock[], image: IllustratedQuestion['figure'], isShort: boolean): PrintBlock[] {
  if (image === null) return blocks;
  return isShort && image.width <= MAX_SIDE_FIGURE_WIDTH ? [{ kind: 'sideFigure', blocks, image }] : [{ kind: 'figure', image }, ...blocks];
}

type SpanStyle = Omit<PrintSpan, 'text'>;

const SPAN_STYLES: Readonly<Partial<Record<MarkupElement['tag'], SpanStyle>>> = {
  strong: { bold: true },
  em: { italic: true },
  code: { code: true },
};

const markdownToPrintText = (markdown: string): PrintText => toSpans(parseInlineMarkdown(markdown), {});

export const markdownToPrintBlocks = (blocks: readonly string[]): PrintBlock[] => blocks.flatMap(parseBlockMarkdown).flatMap(toBlocks);

const elementsOf = ({ children }: MarkupElement): MarkupElement[] => children.filter((child) => typeof child !== 'string');

function toBlocks(node: MarkupNode): PrintBlock[] {
  if (typeof node === 'string') return [{ kind: 'paragraph', text: node }];
  const { tag, children, attributes } = node;
  switch (tag) {
    case 'h3':
    case 'h4':
      return [{ kind: 'heading', level: 3, text: toSpans(children, {}) }];
    case 'ul':
    case 'ol': {
      const items = elementsOf(node).map((item) => toSpans(item.children, {}));
      return [{ kind: 'list', items, ...(tag === 'ol' && { start: Number(attributes.start ?? 1) }) }];
    }
    case 'table': {
      const rows = elementsOf(node).flatMap(elementsOf);
      return [{ kind: 'table', rows: rows.map((row) => elementsOf(row).map((cell) => toSpans(cell.children, {}))) }];
    }
    case 'blockquote':
      return children.flatMap(toBlocks);
    case 'hr':
      return [];
    default: {
      // An image is a block of its own, below the paragraph that contains it.
      const images = elementsOf(node).filter((child) => child.tag === 'img');
      const rest = children.filter((child) => typeof child === 'string' || child.tag !== 'img');
      return [
        ...(rest.length === 0 ? [] : [{ kind: 'paragraph', text: toSpans(rest, {}) } as const]),
        ...images.map((image): PrintBlock => ({ kind: 'bitmap', dataUrl: image.attributes.src!, alt: markupToPlainText([image]) })),
      ];
    }
  }
}

function toSpans(nodes: readonly MarkupNode[], style: SpanStyle): PrintSpan[] {
  return nodes.flatMap((node, i): PrintSpan[] => {
    if (typeof node === 'string') return [{ ...style, text: node }];
    const { tag, children, attributes } = node;
    const text = markupToPlainText([node]);
    const lineBreak = i === 0 ? [] : [{ text: '\n' }];
    switch (tag) {
      case 'strong':
      case 'em':
      case 'code':
        return toSpans(children, { ...style, ...SPAN_STYLES[tag] });
      // Paper has no links, so the address follows the text.
      case 'a':
        return [...toSpans(children, style), ...(text === attributes.href ? [] : [{ text: ` (${attributes.href!})` }])];
      case 's':
        return [{ text: '[struck out: ' }, ...toSpans(children, style), { text: ']' }];
      case 'br':
      case 'img':
        return [{ text }];
      case 'p':
      case 'pre':
        return [...lineBreak, ...toSpans(children, style)];
      default:
        return [...lineBreak, { ...style, text }];
    }
  });
}
