// Ways to answer an exam question without knowing the protocol. None of them reads the table, except to see which values it contains.
import type { ExamQuestion } from '../../../src/addons/classroom/exam/model/question.ts';

/** Returns a score for each option. The student picks the highest, and guesses among equal scores. */
export type GuessingStrategy = (question: ExamQuestion) => readonly number[];

const textsOf = ({ options }: ExamQuestion): string[] => options.map((option) => option.text);
const wordsOf = (text: string): string[] => text.toLowerCase().split(/[ ,]+/);
export const numbersIn = (text: string): number[] => (text.match(/\d+/g) ?? []).map(Number);
const sum = (numbers: readonly number[]): number => numbers.reduce((a, b) => a + b, 0);
const countSharedStart = (a: string, b: string): number => [...wordsOf(a), null].findIndex((word, index) => word !== wordsOf(b)[index]);
/** Replaces each score with the number of lower scores. */
const toRanks = (scores: readonly number[]): number[] => scores.map((score) => scores.filter((other) => other < score).length);

const scoreByText =
  (score: (text: string, others: readonly string[], question: ExamQuestion) => number): GuessingStrategy =>
  (question) =>
    textsOf(question).map((text, index, texts) => score(text, texts.toSpliced(index, 1), question));

const OPTION_MEASURES: Readonly<Record<string, GuessingStrategy>> = {
  position: ({ options }) => options.map((_, index) => index),
  length: scoreByText((text) => text.length),
  'first number': scoreByText((text) => numbersIn(text)[0] ?? 0),
  'largest number': scoreByText((text) => Math.max(0, ...numbersIn(text))),
  'words in common': scoreByText(
    (text, others) =>
      sum(others.map((other) => wordsOf(text).filter((word) => wordsOf(other).includes(word)).length)) / wordsOf(text).length,
  ),
  'shared beginning': scoreByText((text, others) => sum(others.map((other) => countSharedStart(text, other)))),
  'numbers out of order': scoreByText((text) => Number(numbersIn(text).some((number, index, all) => number > (all[index + 1] ?? number)))),
  'number in the prompt': scoreByText((text, _, { prompt }) =>
    Number(numbersIn(text).every((number) => numbersIn(prompt).includes(number))),
  ),
  'value in the table': scoreByText((text, _, { table }) => Number(JSON.stringify(table).includes(`"${text.split(' ')[0]!}"`))),
};

/** Each measure gives four strategies: its highest, second highest, second lowest and lowest option. */
export const FIXED_STRATEGIES: readonly (readonly [string, GuessingStrategy])[] = Object.entries(OPTION_MEASURES).flatMap(
  ([name, measure]) =>
    ['lowest', 'second lowest', 'second highest', 'highest'].map((label, rank): [string, GuessingStrategy] => [
      `${label} ${name}`,
      (question) => toRanks(measure(question)).map((each) => -Math.abs(each - rank)),
    ]),
);

/** Describes each option. A student who memorizes earlier keys counts how often an option with each description was correct. */
type OptionDescriber = (question: ExamQuestion) => readonly string[];

const withoutValueNames = (text: string): string => text.replace(/^[a-z]{3}(?= in )/, 'X');

export const MEMORIZERS: Readonly<Record<string, OptionDescriber>> = {
  text: (question) => textsOf(question).map(withoutValueNames),
  form: (question) => textsOf(question).map((text) => withoutValueNames(text).replaceAll(/\d+/g, '0')),
  'all four texts': (question) => textsOf(question).map((text, _, texts) => withoutValueNames([text, ...texts.toSorted()].join('|'))),
  ranks(question) {
    const ranks = ['length', 'first number', 'words in common'].map((name) => toRanks(OPTION_MEASURES[name]!(question)));
    return question.options.map((_, index) => ranks.map((each) => each[index]).join());
  },
};

/** Returns the strategy of a student who has seen `questions` with their keys. An unseen description counts as correct once in four. */
export function memorize(describe: OptionDescriber, questions: readonly ExamQuestion[]): GuessingStrategy {
  const counts = new Map<string, { seen: number; correct: number }>();
  for (const question of questions)
    for (const [index, description] of describe(question).entries()) {
      const { seen, correct } = counts.get(description) ?? { seen: 0, correct: 0 };
      counts.set(description, { seen: seen + 1, correct: correct + Number(index === question.correctIndex) });
    }
  return (question) =>
    describe(question).map((description) => {
      const { seen, correct } = counts.get(description) ?? { seen: 0, correct: 0 };
      return (correct + 0.25) / (seen + 1);
    });
}

/** Returns the expected number of points for each question, from 0 to 1. */
export const scoreStrategy = (strategy: GuessingStrategy, questions: readonly ExamQuestion[]): number[] =>
  questions.map((question) => {
    const scores = strategy(question);
    const best = Math.max(...scores);
    return scores[question.correctIndex] === best ? 1 / scores.filter((score) => score === best).length : 0;
  });

export const meanOf = (numbers: readonly number[]): number => sum(numbers) / numbers.length;
