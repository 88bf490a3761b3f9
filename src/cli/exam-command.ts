// `synod exam`: generates variants of an exam with an answer key.
import { randomInt } from 'node:crypto';
import { extname } from 'node:path';
import { currentNotation, DEFAULT_NOTATION } from '../base/index.ts';
import type { PrintDocument } from '../core/print/document.ts';
import { toLatex } from '../core/print/to-latex.ts';
import { buildAnswerKey, buildExamSheets } from '../addons/classroom/exam/model/exam-documents.ts';
import { renderExamMoodleXml } from '../addons/classroom/exam/model/exam-moodle.ts';
import {
  findMoodlePointsWarning,
  DEFAULT_EXAM,
  MAX_EXAM_QUESTIONS,
  MAX_EXAM_TITLE_LENGTH,
  type ExamFormat,
  type ExamRequest,
  type QuestionSettings,
} from '../addons/classroom/exam/model/exam-request.ts';
import { findExamProblem, generateVariants, type ExamVariant } from '../addons/classroom/exam/model/exam.ts';
import { EARLIER_EDITION_ADVICE, MAX_QUESTION_SEED, QUESTION_EDITION } from '../addons/classroom/exam/model/question.ts';
import { UserFacingError } from '../runtime/host/rejected-error.ts';
import { UsageError } from './arguments.ts';
import { EXIT_CODES, type CommandOptions, type ExitCode } from './commands.ts';
import { parseExamQuestions } from './exam-options.ts';
import { printStderr, writeOutput } from './output.ts';
import { withProgress, type ProgressReporter } from './progress-reporter.ts';
import { isSameFile } from './input-protection.ts';
import { holdInterrupts } from './interrupts.ts';
import { readSubject } from './table-command.ts';
import { defaultKeyFile, rejectProtectedOutput } from './work-protection.ts';

const FORMATS_BY_EXTENSION: Readonly<Record<string, ExamFormat>> = { '.tex': 'latex', '.xml': 'moodle' };

export async function examCommand(options: CommandOptions<'exam'>): Promise<ExitCode> {
  const { files, out, key, paper, duplex, progress } = options;
  checkEdition(options);
  const request: ExamRequest = {
    title: options.heading,
    questions: await Promise.all(parseExamQuestions(files).map(readCustomTable)),
    variants: options.variants,
    seed: options.seed ?? randomInt(MAX_QUESTION_SEED),
    format: options.format ?? FORMATS_BY_EXTENSION[extname(out ?? '').toLowerCase()] ?? DEFAULT_EXAM.format,
    paper,
    duplex,
  };
  checkUsage(request, options);
  const problem = findExamProblem(request);
  if (problem !== null) throw new UserFacingError(problem);
  const keyFile = request.format === 'moodle' ? null : (key ?? defaultKeyFile(out!));
  if (keyFile !== null && isSameFile(keyFile, out ?? '-'))
    throw new UserFacingError(`${keyFile} is named for both the sheets and the answer key; expected two files.`);
  rejectProtectedOutput(keyFile);
  const work = async (reporter: ProgressReporter): Promise<void> => {
    const variants: ExamVariant[] = [];
    for (const variant of generateVariants(request)) reporter.report(variants.push(variant), request.variants);
    if (keyFile === null) return writeOutput(out, [renderExamMoodleXml(request, variants)]);
    const sheets = await render(buildExamSheets(request, variants), request.format);
    const answerKey = await render(buildAnswerKey(request, variants), request.format);
    rejectProtectedOutput(out);
    // The key is written first, so that there are never sheets without a key. No signal separates a new key from its sheets.
    await holdInterrupts(async () => {
      await writeOutput(keyFile, [answerKey]);
      await writeOutput(out, [sheets]);
    });
  };
  await withProgress('exam', progress, work, { unit: 'variants' });
  if (options.seed === null)
    printStderr(
      `To repeat this exam, add --seed ${request.seed} --edition ${QUESTION_EDITION}. Keep the seed private: anyone who has it can generate the answers.`,
    );
  const pointsWarning = findMoodlePointsWarning(request);
  if (pointsWarning !== null) printStderr(pointsWarning);
  if (keyFile !== null && key === null) printStderr(`The answer key is in ${keyFile}.`);
  return EXIT_CODES.success;
}

async function readCustomTable(question: QuestionSettings): Promise<QuestionSettings> {
  const { tableFile, protocol } = question;
  if (tableFile === undefined) return question;
  // The exam's names replace those of the table, and the reader reports that.
  const notation = { ...DEFAULT_NOTATION, ...currentNotation() };
  const { subject } = await readSubject({ files: [tableFile], protocol, notation, branch: null, event: null, json: false });
  if ('ballots' in subject)
    throw new UserFacingError(`${tableFile} has ${'rows' in subject ? 'rows' : 'a sequence'} of messages; expected a table of logs.`);
  if (subject.protocol !== protocol)
    throw new UserFacingError(`${tableFile} is for ${subject.protocol}; expected a table for ${protocol}.`);
  return { ...question, table: subject };
}

/** The keys of edition 1 have a command with a seed and no edition, which must not silently give another exam. */
function checkEdition({ edition, seed }: CommandOptions<'exam'>): void {
  if (edition === null && seed !== null)
    throw new UsageError(
      `--seed has no --edition; expected --seed ${seed} --edition ${QUESTION_EDITION} for a new exam. An answer key that names no edition is of edition 1, which Synod no longer generates. ${EARLIER_EDITION_ADVICE}`,
    );
  if (edition !== null && edition !== QUESTION_EDITION)
    throw new UsageError(
      `--edition is ${edition}; expected ${QUESTION_EDITION}, the only edition that this version generates. ${edition < QUESTION_EDITION ? EARLIER_EDITION_ADVICE : 'Update Synod to generate a later edition.'}`,
    );
}

function checkUsage({ questions, title, format }: ExamRequest, { out, key }: CommandOptions<'exam'>): void {
  if (questions.length > MAX_EXAM_QUESTIONS)
    throw new UsageError(`The exam has ${questions.length} questions; expected at most ${MAX_EXAM_QUESTIONS}.`);
  if (title.length > MAX_EXAM_TITLE_LENGTH)
    throw new UsageError(`--heading is too long; expected at most ${MAX_EXAM_TITLE_LENGTH} characters.`);
  if (format === 'moodle' && key !== null) throw new UsageError('--key cannot be used with moodle, whose file contains the answers.');
  if (format === 'pdf' && out === null) throw new UsageError('exam has no --out; expected a file such as exam.pdf, exam.tex or exam.xml.');
  if (format !== 'moodle' && (out ?? '-') === '-' && key === null)
    throw new UsageError('exam has no --key; expected a file for the answer key.');
}

const render = async (document: PrintDocument, format: ExamFormat): Promise<string | Uint8Array> =>
  format === 'pdf' ? (await import('./pdf.ts')).createDocumentPdf(document) : toLatex(document);
