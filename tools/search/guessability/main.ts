// npm run guessability: measures how well a student scores on generated exam questions without knowing the protocols. The method is in
// docs/reference/measurements.md.
import '../../../src/protocols/register/all.ts';
import { parseArguments, parseCountOption, parseTextOption, throwInvalidValue, type ParsedOption } from '../../../src/cli/arguments.ts';
import { generateVariants } from '../../../src/addons/classroom/exam/model/exam.ts';
import {
  formatQuestionKind,
  listQuestionKinds,
  QUESTION_DIFFICULTIES,
  type ExamQuestion,
} from '../../../src/addons/classroom/exam/model/question.ts';
import { listRecipes, type QuestionRecipe } from '../../../src/addons/classroom/exam/model/recipes.ts';
import { readArgumentsOrExit } from '../../arguments.ts';
import { FIXED_STRATEGIES, meanOf, memorize, MEMORIZERS, scoreStrategy } from './strategies.ts';
import { TABLE_TRICKS } from './table-tricks.ts';

const USAGE = `npm run guessability -- [--seed N] [--exams N] [--only TEXT]

  --seed N     the first seed (default: 1)
  --exams N    the exams of 25 variants for each misconception that the student memorizes, and then takes (default: 2)
  --only TEXT  measure only the kinds whose name contains TEXT, such as raft:lost`;

const VARIANTS = 25;

function parseKindFilter(option: ParsedOption): string {
  const text = parseTextOption(option, 'text');
  const names = listQuestionKinds().map(formatQuestionKind);
  return names.some((name) => name.includes(text)) ? text : throwInvalidValue(option, `a part of one of ${names.join(', ')}`);
}

const options = readArgumentsOrExit(USAGE, (args) => {
  const given = parseArguments(args, { command: 'guessability', flags: [], values: ['--seed', '--exams', '--only'] }).options;
  const read = <T>(name: string, parse: (option: ParsedOption) => T): T | undefined =>
    given.filter((option) => option.name === name).map(parse)[0];
  return {
    seed: read('--seed', (option) => parseCountOption(option, 1, 999_000_000)) ?? 1,
    exams: read('--exams', (option) => parseCountOption(option, 1, 100)) ?? 2,
    only: read('--only', parseKindFilter) ?? '',
  };
});

interface Sample {
  readonly recipe: QuestionRecipe;
  readonly memorized: readonly ExamQuestion[];
  readonly taken: readonly ExamQuestion[];
}

let nextSeed = options.seed;

function generateSample(recipe: QuestionRecipe): Sample {
  const { kind, target } = recipe;
  const generateExams = (): ExamQuestion[] =>
    Array.from({ length: options.exams }, () => nextSeed++).flatMap((seed) =>
      [...generateVariants({ questions: [{ ...kind, target }], variants: VARIANTS, seed })].flat(),
    );
  return { recipe, memorized: generateExams(), taken: generateExams() };
}

const percent = (share: number): string => `${(100 * share).toFixed(1)}%`;

/** A student who does not know the misconception memorizes all questions of the same topic and difficulty. */
function scoreMemorizer(name: string, group: readonly Sample[], knowsTarget: boolean): number {
  const points = group.flatMap((sample) => {
    const isSameKind = (other: Sample): boolean => formatQuestionKind(other.recipe.kind) === formatQuestionKind(sample.recipe.kind);
    const seen = knowsTarget ? sample.memorized : group.filter(isSameKind).flatMap((other) => other.memorized);
    return scoreStrategy(memorize(MEMORIZERS[name]!, seen), sample.taken);
  });
  return meanOf(points);
}

function describeBest(scores: readonly (readonly [string, number])[]): string {
  const [name, score] = scores.toSorted((a, b) => b[1] - a[1])[0]!;
  return `${percent(score)} (${name})`;
}

function formatRow(title: string, group: readonly Sample[]): string {
  const taken = group.flatMap((sample) => sample.taken);
  const cells = [
    title,
    taken.length,
    percent(scoreMemorizer('text', group, false)),
    percent(scoreMemorizer('text', group, true)),
    describeBest(Object.keys(MEMORIZERS).map((name) => [name, scoreMemorizer(name, group, true)])),
    describeBest(FIXED_STRATEGIES.map(([name, strategy]) => [name, meanOf(scoreStrategy(strategy, taken))])),
  ];
  return `| ${cells.join(' | ')} |`;
}

console.log('| Topic | Questions | Memorized texts | With the misconception fixed | Best memorizer | Best fixed strategy |');
console.log('|---|---|---|---|---|---|');
const kinds = listQuestionKinds().filter((kind) => formatQuestionKind(kind).includes(options.only));
const samples: Sample[] = [];
for (const topic of new Set(kinds.map((kind) => `${kind.protocol}:${kind.topic}`))) {
  const recipes = kinds.filter((kind) => formatQuestionKind(kind).startsWith(topic)).flatMap(listRecipes);
  const group = recipes.map(generateSample);
  samples.push(...group);
  console.log(formatRow(`\`${topic}\``, group));
}
console.log(formatRow('All', samples));

for (const [topic, tricksAfter] of Object.entries(TABLE_TRICKS)) {
  const columns = QUESTION_DIFFICULTIES.flatMap((difficulty) => {
    const group = samples.filter(({ recipe }) => formatQuestionKind(recipe.kind) === `${topic}:${difficulty}`);
    const tricks = tricksAfter(group.flatMap((sample) => sample.memorized));
    return group.length === 0 ? [] : [{ difficulty, tricks, taken: group.flatMap((sample) => sample.taken) }];
  });
  if (columns.length === 0) continue;
  console.log(`\n| Trick for \`${topic}\` | ${columns.map(({ difficulty, taken }) => `${difficulty} (${taken.length})`).join(' | ')} |`);
  console.log(`|---|${'---|'.repeat(columns.length)}`);
  for (const name of Object.keys(columns[0]!.tricks))
    console.log(`| ${name} | ${columns.map(({ tricks, taken }) => percent(meanOf(scoreStrategy(tricks[name]!, taken)))).join(' | ')} |`);
}
