// Exports an exam as a Moodle question bank. The variants of a question share a category, from which a quiz can draw at random.
import {
  makeMoodleIdAllocator,
  MOODLE_XML_END,
  MOODLE_XML_START,
  renderMoodleCategory,
  renderMoodleEssay,
  renderMoodleQuestion,
} from '../../../../core/print/moodle-xml.ts';
import type { LogTable } from '../../../../core/table/log-table.ts';
import { escapeXml } from '../../../../core/view/drawing/to-svg.ts';
import { examCodeOf } from './exam-code.ts';
import { describeDifficulty, examTitleOf, showsAnswerOptions, type ExamRequest, type QuestionSettings } from './exam-request.ts';
import type { ExamVariant } from './exam.ts';
import { correctOptionOf, describeWrongOption, QUESTION_EDITION, SOLUTION_HEADINGS, topicTitleOf, type ExamQuestion } from './question.ts';
import { toTableGrid } from './table-grid.ts';

const paragraph = (text: string): string => `<p>${escapeXml(text)}</p>`;
const strong = (text: string): string => `<strong>${escapeXml(text)}</strong>`;

export function renderExamMoodleXml(request: ExamRequest, variants: readonly ExamVariant[]): string {
  const allocateId = makeMoodleIdAllocator();
  // Moodle sorts names as text.
  const pad = (number: number, last: number): string => String(number).padStart(String(last).length, '0');
  const categories = request.questions.map((settings, index) => {
    const name = `Question ${pad(index + 1, request.questions.length)}`;
    const isCustom = settings.table !== undefined;
    const questions = (isCustom ? variants.slice(0, 1) : variants).map((variant, i) => {
      const id = allocateId(`exam-q${index + 1}-v${i + 1}`);
      return renderQuestion(variant[index]!, settings, id, isCustom ? name : `${name}, variant ${pad(i + 1, variants.length)}`);
    });
    const { points = 1, draw = 1 } = settings;
    const details = [describeDifficulty(settings), ...(draw > 1 ? [`draw ${draw}`] : []), `${points} ${points === 1 ? 'point' : 'points'}`];
    return {
      name: `${name}: ${topicTitleOf(settings)} (${details.join(', ')})`,
      info: describeCategory(settings),
      xml: questions.join(''),
    };
  });
  // Moodle's import adds questions to a category and never replaces them, so the code gives a changed exam other categories.
  const examName = `${examTitleOf(request)} (seed ${request.seed}, edition ${QUESTION_EDITION}, exam code ${examCodeOf(request, variants)})`;
  const body = categories.map(({ name, info, xml }) => renderMoodleCategory([examName, name], paragraph(info)) + xml);
  return MOODLE_XML_START + body.join('') + MOODLE_XML_END;
}

function describeCategory({ table, points = 1 }: QuestionSettings): string {
  const content = table === undefined ? 'Equally hard variants of one question.' : 'One question for all students.';
  return `${content} Add one random question from this category to the quiz${points === 1 ? '' : `, and set its maximum mark to ${points}`}.`;
}

function renderQuestion(question: ExamQuestion, settings: QuestionSettings, id: string, name: string): string {
  const { points = 1, isOpen = false } = settings;
  const html = `${paragraph(question.setup)}\n${renderLogTable(question.table)}\n<p>${strong(isOpen ? question.openPrompt : question.prompt)}</p>`;
  const common = { id, name, points, html, feedbackHtml: renderSolution(question) };
  const list = `\n<ul>${question.options.map(({ text }) => `<li>${escapeXml(text)}</li>`).join('')}</ul>`;
  if (isOpen) return renderMoodleEssay({ ...common, html: showsAnswerOptions(settings) ? html + list : html });
  return renderMoodleQuestion({
    ...common,
    shufflesOptions: true,
    options: question.options.map((option, index) => {
      const right = index === question.correctIndex;
      return { html: paragraph(option.text), feedbackHtml: paragraph(right ? 'Correct.' : describeWrongOption(option)), right };
    }),
  });
}

/** Moodle shuffles the options, so the solution names the answer by its text instead of its letter. */
function renderSolution(question: ExamQuestion): string {
  const rows = question.solution.map(({ label, verdict, isInAnswer, reason }) => [
    escapeXml(label),
    isInAnswer ? strong(verdict) : escapeXml(verdict),
    escapeXml(reason),
  ]);
  return [
    `<p>${strong(`Answer: ${correctOptionOf(question).text}`)}</p>`,
    renderTable(SOLUTION_HEADINGS, rows, 'left'),
    `<p>${strong('Rule.')} ${escapeXml(question.rule)}</p>`,
  ].join('\n');
}

function renderLogTable(table: LogTable): string {
  const { stateHeadings, slotHeading, slots, rows } = toTableGrid(table);
  const headings = ['Node', ...stateHeadings, ...slots.map((slot) => `${slotHeading} ${slot}`)];
  const body = rows.map(({ node, state, cells }) => {
    const entries = cells.map((cell) => (cell === null ? '' : cell.value === null ? cell.ballot : `${cell.value} in ${cell.ballot}`));
    return [node, ...state, ...entries].map(escapeXml);
  });
  return renderTable(headings, body, 'center');
}

/** The cells are HTML, and the first cell of each row is its heading. The styles are inline, because a question has no style sheet. */
function renderTable(headings: readonly string[], rows: readonly (readonly string[])[], align: 'left' | 'center'): string {
  const style = `style="border:1px solid #8b94a2;padding:0.2em 0.6em;text-align:${align}"`;
  const head = headings.map((html) => `<th scope="col" ${style}>${html}</th>`).join('');
  const body = rows.map((cells) =>
    cells.map((html, k) => (k === 0 ? `<th scope="row" ${style}>${html}</th>` : `<td ${style}>${html}</td>`)),
  );
  const bodyHtml = body.map((cells) => `<tr>${cells.join('')}</tr>`).join('');
  return `<table style="border-collapse:collapse;margin:0 0 0.8em"><thead><tr>${head}</tr></thead><tbody>${bodyHtml}</tbody></table>`;
}
