// Generated exams and their keys, as pdfLaTeX and Poppler read them.
import '../../src/protocols/register/all.ts';
import { execFileSync } from 'node:child_process';
import { expect, test } from '@playwright/test';
import { createDocumentPdf } from '../../src/cli/pdf.ts';
import type { PrintDocument } from '../../src/core/print/document.ts';
import { toLatex } from '../../src/core/print/to-latex.ts';
import { examCodeOf } from '../../src/addons/classroom/exam/model/exam-code.ts';
import { buildAnswerKey, buildExamSheets } from '../../src/addons/classroom/exam/model/exam-documents.ts';
import {
  DEFAULT_EXAM,
  formatQuestionSettings,
  standardQuestions,
  type ExamRequest,
} from '../../src/addons/classroom/exam/model/exam-request.ts';
import { generateVariants } from '../../src/addons/classroom/exam/model/exam.ts';
import { compileLatex, readPdfPages } from './print-tools.ts';

const MARKUP_TITLE = String.raw`\end{document} 50% $a_b^c$ & #1 ~ [x] <y> }{ \input{z}`;
const withoutSpaces = (text: string): string => text.replaceAll(/\s/g, '');

async function printPages(format: string, document: PrintDocument, name: string): Promise<string[]> {
  return readPdfPages(format === 'PDF' ? await createDocumentPdf(document) : compileLatex(toLatex(document), test.info().outputPath(name)));
}

for (const format of ['PDF', 'LaTeX']) {
  test(`${format} prints every kind of question whole on one page, and the answers only in the key`, async () => {
    const questions = [...standardQuestions('multi-paxos', 'hard'), ...standardQuestions('raft', 'hard')];
    const request: ExamRequest = { ...DEFAULT_EXAM, title: MARKUP_TITLE, questions, variants: 2, seed: 987_654_321 };
    const variants = [...generateVariants(request)];
    const sheets = (await printPages(format, buildExamSheets(request, variants), 'sheets')).map(withoutSpaces);
    expect(sheets[0]).toContain(withoutSpaces(MARKUP_TITLE));
    expect(sheets.join()).not.toMatch(/987654321|Answer:|Verdict/);
    for (const [index, variant] of variants.entries())
      for (const [number, { setup, options }] of variant.entries()) {
        const page = sheets.find(
          (text) =>
            text.includes(`Examcode${examCodeOf(request, variants)},variant${index + 1},page`) && text.includes(`Question${number + 1}`),
        );
        // The prompt and the options are beside the table, so their lines alternate with the table's rows in the extracted text.
        for (const text of [setup, `(d)${options[3]!.text.slice(0, 20)}`]) expect(page).toContain(withoutSpaces(text));
      }
    const key = (await printPages(format, buildAnswerKey(request, variants), 'key')).map(withoutSpaces);
    expect(key[0]).toContain(`2${variants[1]!.map(({ correctIndex }) => `(${'abcd'[correctIndex]!})`).join('')}`);
    expect(key.join('').match(/Answer:\([a-d]\)/g)).toHaveLength(20);
  });

  test(`${format} prints a command that a shell reads as it was meant`, async () => {
    const questions = standardQuestions('multi-paxos', 'hard').map((kind) => ({ ...kind, draw: 9_999, points: 999.99, isOpen: true }));
    const request: ExamRequest = { ...DEFAULT_EXAM, questions, variants: 1, seed: 987_654_321 };
    const key = buildAnswerKey(request, [...generateVariants(request)]);
    const input = format === 'PDF' ? await createDocumentPdf(key) : compileLatex(toLatex(key), test.info().outputPath('key'));
    const [command] = /^synod exam .*?exam\.pdf/ms.exec(execFileSync('pdftotext', ['-', '-'], { input, encoding: 'utf8' }))!;
    expect(execFileSync('sh', ['-c', `synod() { echo "$@"; }\n${command}`], { encoding: 'utf8' })).toBe(
      `exam ${questions.map(formatQuestionSettings).join(' ')} --edition 3 --variants 1 --seed 987654321 --out exam.pdf\n`,
    );
  });

  test(`${format} accepts titles in other scripts, with control characters, and without spaces`, async () => {
    for (const [index, title] of [
      'Экзамен 期末考试 امتحان 🎓 Prüfung',
      '\u0000\u001b^^M\n\n\\\\%\u202e',
      'W'.repeat(100),
      '  ',
    ].entries()) {
      const request: ExamRequest = { ...DEFAULT_EXAM, title, questions: [standardQuestions('raft', 'easy')[2]!], variants: 1, seed: 1 };
      const variants = [...generateVariants(request)];
      for (const build of [buildExamSheets, buildAnswerKey])
        expect((await printPages(format, build(request, variants), `${build.name}-${index}`)).at(-1)).toContain('Question 1');
    }
  });
}

test('thirty variants of the default exam and their key compile with pdflatex', async () => {
  const request: ExamRequest = { ...DEFAULT_EXAM, variants: 30, seed: 1 };
  const variants = [...generateVariants(request)];
  for (const build of [buildExamSheets, buildAnswerKey])
    expect((await printPages('LaTeX', build(request, variants), build.name)).join().match(/Question \d/g)).toHaveLength(150);
});
