// A student who knows nothing about Paxos must not be able to pick the correct options from their wording.
import { expect, it } from 'vitest';
import { listBuiltInLessons, inlineToPlainText } from './index.ts';

const QUESTIONS = listBuiltInLessons()
  .flatMap(({ stops, reviewQuestions = [] }) => [...stops.flatMap((stop) => stop.question ?? []), ...reviewQuestions])
  .map(({ options }) => options.map(({ text, right }) => ({ text: inlineToPlainText(text), right })));

type Options = (typeof QUESTIONS)[number];

/** Narrows the options. The student then guesses among the remaining options, or among all of them if none remain. */
type Strategy = (options: Options) => Options;

const narrow = (options: Options, keep: (text: string) => boolean): Options => {
  const kept = options.filter(({ text }) => keep(text));
  return kept.length > 0 ? kept : options;
};
const prefer =
  (pattern: RegExp): Strategy =>
  (options) =>
    narrow(options, (text) => pattern.test(text));
const avoid =
  (pattern: RegExp): Strategy =>
  (options) =>
    narrow(options, (text) => !pattern.test(text));
const byLength =
  (pick: (...lengths: number[]) => number): Strategy =>
  (options) =>
    narrow(options, (text) => text.length === pick(...options.map((option) => option.text.length)));

const VERDICT = /^(Yes|No)\b/;
const ABSOLUTE = /^(Yes|Nothing|None|Never|Nobody)\b/;
const REASON = /[:,]|\bbecause\b/;
const longest = byLength(Math.max);
const shortest = byLength(Math.min);

const oddVerdictOut: Strategy = (options) => {
  const verdicts = options.map(({ text }) => VERDICT.exec(text)?.[0]);
  return narrow(options, (text) => VERDICT.test(text) && verdicts.filter((verdict) => verdict === VERDICT.exec(text)![0]).length === 1);
};

const STRATEGIES: Readonly<Record<string, Strategy>> = {
  'avoid colons': avoid(/:/),
  'avoid options that give a reason': avoid(REASON),
  'take the only Yes or the only No': oddVerdictOut,
  'avoid Yes, Nothing, None, Never and Nobody': avoid(ABSOLUTE),
  'prefer Yes, Nothing, None, Never and Nobody': prefer(ABSOLUTE),
  'take the longest': longest,
  'take the shortest': shortest,
  'take neither the longest nor the shortest': (options) =>
    narrow(options, (text) => [...longest(options), ...shortest(options)].every((option) => option.text !== text)),
  'avoid absolutes and colons, then take the longest': (options) => longest(avoid(/:/)(avoid(ABSOLUTE)(options))),
};

const expectedScore = (strategy: Strategy): number =>
  QUESTIONS.map(strategy).reduce((sum, kept) => sum + kept.filter((option) => option.right).length / kept.length, 0) / QUESTIONS.length;

const CHANCE = expectedScore((options) => options);

it.each(Object.entries(STRATEGIES))('the strategy “%s” scores within five points of chance', (_, strategy) => {
  expect(Math.abs(expectedScore(strategy) - CHANCE)).toBeLessThan(0.05);
});
