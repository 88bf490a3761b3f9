// Jobs that generate a practice question, the preview of an exam, and an exam's file.
import { zipSync } from 'fflate';
import { titleToFileName } from '../../../../base/index.ts';
import type { PrintDocument } from '../../../../core/print/document.ts';
import { toLatex } from '../../../../core/print/to-latex.ts';
import { UserFacingError } from '../../../../runtime/host/rejected-error.ts';
import type { JobContext } from '../../../../runtime/jobs/job.ts';
import { buildAnswerKey, buildExamSheets } from '../model/exam-documents.ts';
import { renderExamMoodleXml } from '../model/exam-moodle.ts';
import { examTitleOf, type ExamContent, type ExamRequest } from '../model/exam-request.ts';
import { findExamProblem, generateVariants, previewVariants, type ExamVariant, type PreviewVariant } from '../model/exam.ts';
import { generatePracticeQuestion } from '../model/generate-question.ts';
import type { ExamQuestion, PracticeQuestionId } from '../model/question.ts';
import { printMarkdownTable } from '../../../tables/model/text/markdown-table.ts';

export interface ExamProgress {
  readonly stage: 'questions' | 'sheets' | 'key';
  readonly variantsDone: number;
}

export interface ExamFile {
  readonly name: string;
  readonly blob: Blob;
}

export const createPracticeQuestion = ({ kind, seed }: PracticeQuestionId): ExamQuestion => generatePracticeQuestion(kind, seed);

export const previewExam = (content: ExamContent): PreviewVariant[] => [...previewVariants(content)];

/** The sheets and the key are saved together, because the key cannot be generated again once the seed is lost. */
export async function createExamFile(request: ExamRequest, context: JobContext<ExamProgress>): Promise<ExamFile> {
  const problem = findExamProblem(request);
  if (problem !== null) throw new UserFacingError(problem);
  const variants: ExamVariant[] = [];
  await context.drive(generateVariants(request), (variant) => {
    variants.push(variant);
    context.report(() => ({ stage: 'questions', variantsDone: variants.length }));
  });
  const name = titleToFileName(examTitleOf(request), 'exam');
  if (request.format === 'moodle')
    return { name: `${name}-moodle.xml`, blob: new Blob([renderExamMoodleXml(request, variants)], { type: 'application/xml' }) };
  const [extension, render] = request.format === 'pdf' ? (['pdf', renderPdf] as const) : (['tex', renderLatex] as const);
  context.emit({ stage: 'sheets', variantsDone: variants.length });
  const sheets = await render(buildExamSheets(request, variants));
  context.emit({ stage: 'key', variantsDone: variants.length });
  // The command in the answer key reads the custom tables from these files.
  const questions = request.questions.map((each, index) => (each.table ? { ...each, tableFile: `question-${index + 1}.md` } : each));
  const tableFiles = questions.flatMap(({ table, tableFile }) =>
    table ? [[tableFile!, new TextEncoder().encode(printMarkdownTable(table))] as const] : [],
  );
  const key = await render(buildAnswerKey({ ...request, questions }, variants));
  const archive = zipSync({ [`${name}.${extension}`]: sheets, [`${name}-key.${extension}`]: key, ...Object.fromEntries(tableFiles) });
  return { name: `${name}-${request.format}.zip`, blob: new Blob([archive as Uint8Array<ArrayBuffer>], { type: 'application/zip' }) };
}

async function renderPdf(document: PrintDocument): Promise<Uint8Array> {
  const { createDocumentPdf } = await import('../../../../runtime/pdf/browser-pdf.ts');
  return new Uint8Array(await (await createDocumentPdf(document)).arrayBuffer());
}

const renderLatex = (document: PrintDocument): Uint8Array => new TextEncoder().encode(toLatex(document));
