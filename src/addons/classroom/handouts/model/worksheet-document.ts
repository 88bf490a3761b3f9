// Builds worksheets from a lesson's Markdown as a print document, for PDF and LaTeX.
import { boldText, type PrintBlock, type PrintDocument, type PrintSection } from '../../../../core/print/document.ts';
import type { Lesson } from '../../lessons/model/lesson.ts';
import { markdownToPrintText, markdownToPrintBlocks } from './markup-to-print.ts';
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
    const questions = yield* illustrateQuestions(lesson);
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
