// The settings of an exam and their limits. This module is small, so that forms and the command-line help need not load the generator.
import { formatQuestionKind, STANDARD_TOPICS, type QuestionDifficulty, type QuestionKind } from './question.ts';
import { listTableSlots, quorumOptionsOf, type LogTable } from '../../../../core/table/log-table.ts';
import { DEFAULT_PROTOCOL, type ProtocolName } from '../../../../core/sim/protocol/protocol-registry.ts';

export const MAX_EXAM_VARIANTS = 100;
export const MAX_EXAM_QUESTIONS = 10;
export const MAX_QUESTION_DRAW = 9_999;
export const MAX_EXAM_TITLE_LENGTH = 100;
const MAX_CUSTOM_TABLE_SLOTS = 20;

export const EXAM_FORMATS = ['pdf', 'latex', 'moodle'] as const;
export type ExamFormat = (typeof EXAM_FORMATS)[number];

export interface QuestionSettings extends QuestionKind {
  /** The ID of the misconception to test. By default the seed selects one. */
  readonly target?: string;
  /** Each number gives other variants of this question, and leaves the other questions as they are. The default is 1. */
  readonly draw?: number;
  /** The default is 1. The sheets show points only if some question sets them. */
  readonly points?: number;
  /** Whether students write and justify their answer, instead of marking an option. */
  readonly isOpen?: boolean;
  /** A custom table, which every variant shows. Such a question is always open, has no target or draw, and ignores the difficulty. */
  readonly table?: LogTable;
  /** The file from which the command line reads the custom table. */
  readonly tableFile?: string;
}

export interface ExamRequest {
  readonly title: string;
  readonly questions: readonly QuestionSettings[];
  readonly variants: number;
  readonly seed: number;
  readonly format: ExamFormat;
  readonly paper: 'a4' | 'letter';
  /** Whether every variant starts on a new sheet when printed on both sides. */
  readonly duplex: boolean;
}

/** The settings on which the generated questions depend. */
export type ExamContent = Pick<ExamRequest, 'questions' | 'variants' | 'seed'>;

/** One question on each standard topic. */
export const standardQuestions = (protocol: ProtocolName, difficulty: QuestionDifficulty): QuestionKind[] =>
  STANDARD_TOPICS.map((topic) => ({ protocol, topic, difficulty }));

export const DEFAULT_EXAM: Omit<ExamRequest, 'seed'> = {
  title: 'Consensus exam',
  questions: standardQuestions(DEFAULT_PROTOCOL, 'medium'),
  variants: 4,
  format: 'pdf',
  paper: 'a4',
  duplex: false,
};

/** Returns the title on one line, or the default title if it is blank. */
export const examTitleOf = ({ title }: ExamRequest): string => title.replaceAll(/\s+/g, ' ').trim() || DEFAULT_EXAM.title;

/** The name of a misconception on the command line: `oldTermMajority` is `old-term-majority`. */
export const formatMisconceptionId = (id: string): string => id.replaceAll(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`);

/** Formats a question as an argument of `synod exam`, such as `raft:lost:hard:old-term-majority:points=2:open`. */
export function formatQuestionSettings(question: QuestionSettings): string {
  const { target, draw = 1, points, isOpen = false, tableFile } = question;
  if (tableFile !== undefined)
    return `${question.protocol}:${question.topic}${points === undefined ? '' : `:points=${points}`}:table=${tableFile}`;
  const parts = [
    target && formatMisconceptionId(target),
    draw > 1 && `draw=${draw}`,
    points !== undefined && `points=${points}`,
    isOpen && 'open',
  ];
  return [formatQuestionKind(question), ...parts.filter(Boolean)].join(':');
}

/** The options of a generated question about possible states are the states to judge, so they stay even if the answer is written. */
export const showsAnswerOptions = ({ topic, table, isOpen = false }: QuestionSettings): boolean =>
  table === undefined && (!isOpen || topic === 'possible');

export const describeDifficulty = ({ table, difficulty }: QuestionSettings): string => (table === undefined ? difficulty : 'custom table');

/** Returns the reason why no question can show the table, or null. */
export function findCustomTableProblem(table: LogTable): string | null {
  const slots = listTableSlots(table).length;
  if (table.rows.every((row) => row.entries.every((entry) => entry === null))) return 'The logs are empty; expected at least one entry.';
  if (slots > MAX_CUSTOM_TABLE_SLOTS)
    return `The table has ${slots} columns of entries; expected at most ${MAX_CUSTOM_TABLE_SLOTS} in an exam.`;
  const options = quorumOptionsOf(table);
  return options.length === 0 ? null : `The table uses ${options.join(', ')}; expected majority quorums and no witnesses in an exam.`;
}

/** Returns null unless the exam is for Moodle and has points that a quiz would ignore. */
export const findMoodlePointsWarning = ({ format, questions }: Pick<ExamRequest, 'format' | 'questions'>): string | null =>
  format === 'moodle' && questions.some(({ points = 1 }) => points !== 1)
    ? 'Moodle gives every random question one point. In the quiz, set each maximum mark to the points in the name of its category.'
    : null;
