// File format for a student's lesson answers, saved at the end of a lesson and read during grading. It includes the questions, so it can be
// read without the lesson.
import * as v from 'valibot';
import { errorResult, ok, replaceUnsafeFileNameCharacters, type Result } from '../../../../base/index.ts';
import { parseJsonFile, type JsonLimits } from '../../../../core/trace/parse-json-file.ts';
import { MAX_JSON_DEPTH } from '../../../../core/trace/read-lines.ts';

const text = (max: number): v.GenericSchema<string> => v.pipe(v.string(), v.maxLength(max));
const name = v.pipe(
  text(200),
  v.transform((t) => t.replace(/[\p{Cc}\s]+/gu, ' ').trim()),
);

const AnswersSchema = v.object({
  format: v.literal('synod-answers'),
  version: v.literal(1),
  author: name,
  lesson: text(200),
  answers: v.pipe(
    v.array(
      v.object({
        question: text(4_000),
        options: v.pipe(v.array(v.object({ text: text(2_000), right: v.boolean() })), v.minLength(1), v.maxLength(20)),
        chosen: v.pipe(v.number(), v.integer(), v.minValue(0), v.maxValue(19)),
      }),
    ),
    v.maxLength(500),
  ),
});
export type LessonAnswersFile = v.InferOutput<typeof AnswersSchema>;

export const writeAnswersFile = (answers: Omit<LessonAnswersFile, 'format' | 'version'>): string =>
  `${JSON.stringify({ format: 'synod-answers', version: 1, ...answers }, null, 1)}\n`;

/** File systems allow 255 bytes, and most letters take at most three. */
const MAX_NAME_PART_LETTERS = 38;

export function nameAnswersFile(author: string, lessonTitle: string): string {
  const clean = (part: string): string =>
    Array.from(replaceUnsafeFileNameCharacters(part).replace(/ +/g, ' ').trim()).slice(0, MAX_NAME_PART_LETTERS).join('').trimEnd();
  return `${clean(author)} - ${clean(lessonTitle) || 'Lesson'}.synod-answers.json`;
}

/** The largest valid file has about 32,000 values. */
const JSON_LIMITS: JsonLimits = { depth: MAX_JSON_DEPTH, values: 100_000 };

export function readAnswersFile(json: string, name: string): Result<LessonAnswersFile> {
  const errorMessage = `${name} is not a valid Synod answers file. It may have been edited.`;
  const parsed = parseJsonFile(json, name, JSON_LIMITS);
  if (!parsed.ok) return parsed;
  const read = v.safeParse(AnswersSchema, parsed.value);
  return read.success && read.output.answers.every((a) => a.chosen < a.options.length) ? ok(read.output) : errorResult(errorMessage);
}

export interface QuestionTally {
  readonly lesson: string;
  readonly question: string;
  readonly students: number;
  /** Sorted with wrong options first, then by the number of students who chose each option. */
  readonly options: readonly { readonly text: string; readonly right: boolean; readonly chosenBy: readonly string[] }[];
}

/** Tallies a class's answers per question, with the most often missed questions first. */
export function tallyClassAnswers(all: readonly LessonAnswersFile[]): readonly QuestionTally[] {
  const questions = new Map<string, { lesson: string; question: string; options: Map<string, { right: boolean; chosenBy: string[] }> }>();
  for (const { author, lesson, answers } of all)
    for (const { question, options, chosen } of answers) {
      const key = JSON.stringify([lesson, question]);
      const known = questions.get(key) ?? { lesson, question, options: new Map() };
      questions.set(key, known);
      for (const [i, option] of options.entries()) {
        const counted = known.options.get(option.text) ?? { right: option.right, chosenBy: [] };
        if (i === chosen) counted.chosenBy.push(author);
        known.options.set(option.text, counted);
      }
    }
  const tallies = [...questions.values()].map(({ lesson, question, options }): QuestionTally => {
    const listed = [...options].map(([text, { right, chosenBy }]) => ({ text, right, chosenBy }));
    listed.sort((a, b) => Number(a.right) - Number(b.right) || b.chosenBy.length - a.chosenBy.length);
    return { lesson, question, students: listed.reduce((n, o) => n + o.chosenBy.length, 0), options: listed };
  });
  return tallies.sort((a, b) => wrongShare(b) - wrongShare(a));
}

const wrongShare = ({ options, students }: QuestionTally): number =>
  options.reduce((n, o) => n + (o.right ? 0 : o.chosenBy.length), 0) / Math.max(1, students);
