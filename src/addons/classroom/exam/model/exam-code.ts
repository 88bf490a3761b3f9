// The short code that an exam's sheets and its answer key share, so that a key for another exam is noticed.
import { jsonChecksum } from '../../../../base/index.ts';
import { showsAnswerOptions, type ExamRequest, type QuestionSettings } from './exam-request.ts';
import type { ExamVariant } from './exam.ts';
import type { ExamQuestion } from './question.ts';
import { toTableGrid } from './table-grid.ts';

const CODE_LENGTH = 6;

/**
 * A checksum of the questions as students see them, so it reveals nothing that the sheets do not. The title, the format and the paper
 * are left out, because the command in the key does not repeat them.
 */
export function examCodeOf({ questions }: Pick<ExamRequest, 'questions'>, variants: readonly ExamVariant[]): string {
  const texts = variants.map((variant) => variant.map((question, index) => listVisibleTexts(question, questions[index]!)));
  return jsonChecksum(texts).slice(-CODE_LENGTH).toUpperCase();
}

function listVisibleTexts({ setup, table, prompt, openPrompt, options }: ExamQuestion, settings: QuestionSettings): string[] {
  return [
    String(settings.points ?? 1),
    setup,
    JSON.stringify(toTableGrid(table)),
    settings.isOpen === true ? openPrompt : prompt,
    ...(showsAnswerOptions(settings) ? options.map(({ text }) => text) : []),
  ];
}
