// Renders worksheets as one HTML page.
import { optionLabel } from '../../../../core/print/document.ts';
import { escapeXml, toSvg } from '../../../../core/view/drawing/to-svg.ts';
import type { Lesson } from '../../lessons/model/lesson.ts';
import { generateHandoutPage } from './handout-page.ts';
import { renderBlocksHtml, renderFigureHtml, renderInlineHtml, toBase64 } from './markup.ts';
import {
  illustrateQuestions,
  worksheetInstructions,
  worksheetTitle,
  type IllustratedQuestion,
  type WorksheetOptions,
} from './worksheet.ts';

export const generateWorksheetHtml = (lessons: readonly Lesson[], options: WorksheetOptions): Generator<string> =>
  generateHandoutPage(worksheetTitle(lessons), generateSheets(lessons, options));

function* generateSheets(lessons: readonly Lesson[], { onePerPage }: WorksheetOptions): Generator<string> {
  for (const lesson of lessons) {
    const questions = yield* illustrateQuestions(lesson);
    yield `<section class="lesson worksheet${onePerPage ? ' one-per-page' : ''}">
<h1>${escapeXml(lesson.title)}</h1>
<p class="blanks">Name <span></span> Date <span></span></p>
<p class="note">${worksheetInstructions(lesson)}</p>
${questions.map(renderQuestion).join('')}</section>
`;
  }
}

function renderQuestion({ number, text, ask, options, figure }: IllustratedQuestion): string {
  return `<div class="question">
<h2>Question ${number}</h2>
${renderBlocksHtml(text)}
<div class="prompt">
${figure === null ? '' : renderFigureHtml(figure, `data:image/svg+xml;base64,${toBase64(toSvg(figure))}`)}
<div>
<p class="ask">${renderInlineHtml(ask)}</p>
<ul class="options">
${options.map((option, i) => `<li>${optionLabel(i)} <span>${renderInlineHtml(option.text)}</span></li>`).join('\n')}
</ul>
<p class="blanks">Reason: <span></span></p>
<p class="blanks"><span></span></p>
</div>
</div>
</div>
`;
}
