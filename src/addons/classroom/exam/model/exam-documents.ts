// Lays out an exam as two print documents: the sheets for students, and the answer key.
import { currentNotation, isDefaultNotation, maxOf, pluralize, printNotation } from '../../../../base/index.ts';
import {
  boldText,
  optionLabel,
  toSpans,
  type PrintBlock,
  type PrintDocument,
  type PrintSection,
  type PrintText,
} from '../../../../core/print/document.ts';
import { drawLogTableFigure } from '../../../../core/print/grid-figure.ts';
import { termsOf } from '../../../../core/sim/protocol/protocol-catalog.ts';
import { examCodeOf } from './exam-code.ts';
import {
  describeDifficulty,
  examTitleOf,
  formatQuestionSettings,
  showsAnswerOptions,
  type ExamRequest,
  type QuestionSettings,
} from './exam-request.ts';
import type { ExamVariant } from './exam.ts';
import {
  correctOptionOf,
  describeMisconception,
  QUESTION_EDITION,
  SOLUTION_HEADINGS,
  topicTitleOf,
  type ExamQuestion,
} from './question.ts';
import { formatAlternatives } from './sampling.ts';
import { formatShellCommand } from './shell-command.ts';

/** The number of ruled lines for a written answer. */
const ANSWER_LINES = 5;
const VARIANTS_PER_TABLE = 10;
/** About as many characters fit in a line of the answer key. */
const KEY_LINE_LENGTH = 100;
/** The space after a column's longest text, in characters. */
const COLUMN_PADDING = 4;
/** Leaves most of a line to the solver's long reasons for a custom table. */
const MAX_CUSTOM_COLUMN_LENGTH = 16;
/** A table that is wider than this many points goes above its prompt. */
const MAX_SIDE_TABLE_WIDTH = 280;

const paragraph = (text: PrintText): PrintBlock => ({ kind: 'paragraph', text });
const heading = (level: 1 | 2 | 3, text: string): PrintBlock => ({ kind: 'heading', level, text });
const group = (blocks: readonly PrintBlock[]): PrintBlock => ({ kind: 'group', blocks });
const formatFooter = (code: string, part: string): string => `Exam code ${code}, ${part}`;
const labeled = (label: string, text: string): PrintText => [{ text: label, bold: true }, ` ${text}`];

/** Returns the points of some questions, as in ` (3 points)`. Returns no text for an exam that sets no points. */
function describePoints({ questions }: ExamRequest, counted: readonly QuestionSettings[]): string {
  const hundredths = counted.reduce((sum, { points = 1 }) => sum + Math.round(100 * points), 0);
  return questions.some(({ points }) => points !== undefined) ? ` (${hundredths / 100} ${hundredths === 100 ? 'point' : 'points'})` : '';
}

function describeTask({ questions }: ExamRequest): string {
  if (!questions.some(showsAnswerOptions)) return 'Write your answer below each question.';
  return `Mark exactly one option for each question${questions.every(showsAnswerOptions) ? '' : ' that has options'}.`;
}

/** The sheets contain neither answers nor the seed, from which the answers could be generated. */
export function buildExamSheets(request: ExamRequest, variants: readonly ExamVariant[]): PrintDocument {
  const title = examTitleOf(request);
  const code = examCodeOf(request, variants);
  const answerSpace = (index: number): PrintBlock[] =>
    request.questions[index]!.isOpen === true ? [{ kind: 'answerSpace', lines: ANSWER_LINES }] : [];
  const sections = variants.map((questions, index): PrintSection => ({
    footer: formatFooter(code, `variant ${index + 1}`),
    blocks: [
      heading(1, title),
      { kind: 'fields', labels: ['Name', 'Student ID'] },
      paragraph(labeled(`Variant ${index + 1}${describePoints(request, request.questions)}.`, describeTask(request))),
      ...questions.map((question, i) => group([...renderQuestion(request, question, i), ...answerSpace(i)])),
    ],
  }));
  return { title, paper: request.paper, duplex: request.duplex, isExam: true, sections };
}

/** A narrow table is beside the text, which saves about a third of the paper. */
function renderQuestion(request: ExamRequest, question: ExamQuestion, index: number): PrintBlock[] {
  const settings = request.questions[index]!;
  const options: PrintBlock = { kind: 'options', options: question.options.map((option) => option.text) };
  const image = drawLogTableFigure(question.table);
  const blocks = [
    paragraph(settings.isOpen === true ? question.openPrompt : question.prompt),
    ...(showsAnswerOptions(settings) ? [options] : []),
  ];
  const body: PrintBlock[] =
    image.width > MAX_SIDE_TABLE_WIDTH ? [{ kind: 'figure', image }, ...blocks] : [{ kind: 'sideFigure', image, blocks }];
  return [heading(3, `Question ${index + 1}${describePoints(request, [settings])}`), paragraph(question.setup), ...body];
}

/** The first section is for the teacher. Each further section solves one variant, and can be given to students after the exam. */
export function buildAnswerKey(request: ExamRequest, variants: readonly ExamVariant[]): PrintDocument {
  const title = `${examTitleOf(request)}: answer key`;
  const code = examCodeOf(request, variants);
  const solutions = variants.map((questions, index): PrintSection => ({
    header: title,
    footer: formatFooter(code, `variant ${index + 1}`),
    blocks: [
      heading(2, `Solutions of variant ${index + 1}`),
      ...questions.map((question, i) =>
        group([...renderQuestion(request, question, i), ...renderSolution(question, request.questions[i]!)]),
      ),
    ],
  }));
  const overview: PrintSection = {
    footer: formatFooter(code, 'overview'),
    blocks: [heading(1, title), ...renderOverview(request, variants, code)],
  };
  return { title, paper: request.paper, duplex: request.duplex, compact: true, sections: [overview, ...solutions] };
}

/** PowerShell's default policy on Windows refuses the script that npm installs as `synod`. */
const SHELLS = [
  { shell: 'posix', label: 'On macOS or Linux:', program: 'synod' },
  { shell: 'powershell', label: 'In PowerShell on Windows:', program: 'synod.cmd' },
] as const;

function renderCommands({ questions, variants, seed }: ExamRequest): PrintBlock[] {
  const notation = isDefaultNotation(currentNotation()) ? [] : ['--notation', printNotation(currentNotation())];
  const options = ['--edition', String(QUESTION_EDITION), ...notation, '--variants', String(variants), '--seed', String(seed)];
  const args = ['exam', ...questions.map(formatQuestionSettings), ...options, '--out', 'exam.pdf'];
  return SHELLS.map(({ shell, label, program }) =>
    group([paragraph(label), paragraph([{ text: formatShellCommand([program, ...args], shell), code: true }])]),
  );
}

function renderOverview(request: ExamRequest, variants: readonly ExamVariant[], code: string): PrintBlock[] {
  const { seed, questions } = request;
  const quote = (beliefs: readonly string[]): string => formatAlternatives(beliefs.map((belief) => `“${belief}”`));
  const describe = (settings: QuestionSettings, index: number): PrintText => {
    const question = variants[0]![index]!;
    const others = question.exposedMisconceptions.filter((belief) => belief !== question.misconception);
    const also = others.length === 0 ? '' : ` A student also fails by believing ${quote(others)}.`;
    const details =
      settings.table === undefined
        ? `Misconception: ${quote([question.misconception])}.${also}`
        : `Answer in every variant: ${correctOptionOf(question).text}`;
    const { draw = 1 } = settings;
    const text = `${termsOf(settings).title}, ${describeDifficulty(settings)}${draw > 1 ? `, draw ${draw}` : ''}. ${details}`;
    return labeled(`${topicTitleOf(settings)}${describePoints(request, [settings])}.`, text);
  };
  const shortAnswer = (question: ExamQuestion, index: number): string => {
    if (questions[index]!.table !== undefined) return 'See above';
    return showsAnswerOptions(questions[index]!) ? optionLabel(question.correctIndex) : correctOptionOf(question).text;
  };
  const answerRows = variants.map((variant, index) => [String(index + 1), ...variant.map(shortAnswer)]);
  const header = ['Var.', ...questions.map((_, index) => `Q${index + 1}`)];
  const widths = [1, ...questions.map((settings) => (showsAnswerOptions(settings) ? 1 : 3))];
  // Short tables repeat the header, so that every page has one.
  const answerTables: PrintBlock[] = [];
  for (let first = 0; first < variants.length; first += VARIANTS_PER_TABLE)
    answerTables.push(group([{ kind: 'table', widths, rows: [header, ...answerRows.slice(first, first + VARIANTS_PER_TABLE)] }]));
  return [
    paragraph(labeled(`Exam code ${code}.`, 'Use this key only for sheets that have the same code in their footer.')),
    paragraph(
      `${pluralize(variants.length, 'variant')} from seed ${seed} in edition ${QUESTION_EDITION}. Keep the seed private. The following command generates the same exam.`,
    ),
    ...renderCommands(request),
    heading(2, 'Questions'),
    { kind: 'list', start: 1, items: questions.map(describe) },
    heading(2, questions.every(showsAnswerOptions) ? 'Correct options' : 'Correct answers'),
    ...answerTables,
  ];
}

function renderSolution(question: ExamQuestion, settings: QuestionSettings): PrintBlock[] {
  const steps = question.solution.map((step) => [step.label, step.isInAnswer ? boldText(step.verdict) : step.verdict, step.reason]);
  const rows = [SOLUTION_HEADINGS, ...steps];
  const maxLength = settings.table === undefined ? Infinity : MAX_CUSTOM_COLUMN_LENGTH;
  const widthOf = (column: number): number =>
    Math.min(maxLength, maxOf(rows.map((row) => toSpans(row[column]!)[0]!.text.length))) + COLUMN_PADDING;
  const widths = [widthOf(0), widthOf(1), KEY_LINE_LENGTH - widthOf(0) - widthOf(1)];
  const hasLetters = showsAnswerOptions(settings);
  const mistakes = question.options.flatMap(({ text, misconception }, index) =>
    misconception === null
      ? []
      : [paragraph(labeled(`Why not ${hasLetters ? optionLabel(index) : `“${text}”`}?`, describeMisconception(misconception)))],
  );
  return [
    paragraph(boldText(`Answer: ${hasLetters ? `${optionLabel(question.correctIndex)} ` : ''}${correctOptionOf(question).text}`)),
    { kind: 'table', widths, rows },
    ...mistakes,
    paragraph(labeled('Rule.', question.rule)),
  ];
}
