// An exam is a list of questions, generated in several variants from one seed.
import { assert, makeRandomStream, ok, shuffled, type RandomStream, type Result } from '../../../../base/index.ts';
import { makeCustomQuestion } from './custom-question.ts';
import type { ExamContent } from './exam-request.ts';
import { makeQuestionGenerator } from './generate-question.ts';
import { correctOptionOf, formatQuestionKind, type ExamQuestion } from './question.ts';
import { listRecipes, sortByUse, type QuestionRecipe } from './recipes.ts';
import { countWhere } from './sampling.ts';

/** The questions of one sheet. */
export type ExamVariant = readonly ExamQuestion[];

/** Easy kinds have few different tables. After this many attempts, a variant may have the answer of the previous one. */
const MAX_REDRAWS = 20;

/** A variant in which a question about a custom table may be refused. */
export type PreviewVariant = readonly Result<ExamQuestion>[];

/** Returns the reason why the exam cannot be generated, or null. */
export function findExamProblem({ questions }: ExamContent): string | null {
  for (const [index, settings] of questions.entries()) {
    const question = settings.table && makeCustomQuestion(settings, settings.table);
    if (question?.ok === false) return `Question ${index + 1} has no key. ${question.error}`;
  }
  return null;
}

/** Yields the variants of an exam that passes `findExamProblem`. A variant does not depend on the title or on the number of variants. */
export function* generateVariants(content: ExamContent): Generator<ExamVariant> {
  for (const variant of previewVariants(content))
    yield variant.map((question) => {
      assert(question.ok, 'A custom table has no key.');
      return question.value;
    });
}

/** Custom tables do not affect the generated questions. */
export function* previewVariants(content: ExamContent): Generator<PreviewVariant> {
  const custom = content.questions.map((settings) => settings.table && makeCustomQuestion(settings, settings.table));
  for (const drawn of drawVariants({ ...content, questions: content.questions.filter(({ table }) => table === undefined) }))
    yield custom.map((question) => question ?? ok(drawn.shift()!));
}

function* drawVariants(content: ExamContent): Generator<ExamQuestion[]> {
  const { questions, variants, seed } = content;
  const recipes = chooseRecipes(content);
  const sources = recipes.map((recipe, index) => {
    // A question depends only on its own settings and on the equal questions before it, so that editing one leaves the others as they are.
    const nameOf = ({ kind, target }: QuestionRecipe): string => `${formatQuestionKind(kind)} ${target}`;
    const copy = countWhere(recipes.slice(0, index), (other) => nameOf(other) === nameOf(recipe));
    return { name: `${nameOf(recipe)} copy ${copy} draw ${questions[index]!.draw ?? 1}`, drawNew: makeVariantSource(recipe) };
  });
  for (let variant = 1; variant <= variants; variant++)
    yield sources.map(({ name, drawNew }) => drawNew(makeRandomStream(seed, `exam variant ${variant} ${name}`)));
}

/** Returns a function that generates the next variant of a question. No two variants have the same table and prompt. */
function makeVariantSource(recipe: QuestionRecipe): (random: RandomStream) => ExamQuestion {
  const generate = makeQuestionGenerator(recipe);
  const used = new Set<string>();
  let previousAnswer = '';
  return (random) => {
    for (let attempt = 0; ; attempt++) {
      const question = generate(random);
      const table = JSON.stringify([question.prompt, question.table]);
      // Neighbors in the exam room get consecutive variants, so these must not share an answer.
      const repeatsAnswer = correctOptionOf(question).text === previousAnswer;
      if (used.has(table) || (repeatsAnswer && attempt < MAX_REDRAWS)) continue;
      used.add(table);
      previousAnswer = correctOptionOf(question).text;
      return question;
    }
  };
}

/** A question without a target avoids the misconceptions of earlier questions where it can. */
function chooseRecipes({ questions, seed }: ExamContent): QuestionRecipe[] {
  const chosen: QuestionRecipe[] = [];
  for (const [index, question] of questions.entries()) {
    const recipes = shuffled(makeRandomStream(seed, `exam misconception ${index + 1}`), listRecipes(question));
    const recipe = sortByUse(recipes, chosen).find(({ target }) => target === (question.target ?? target));
    assert(recipe !== undefined, `A question of the kind ${formatQuestionKind(question)} cannot test ${question.target!}.`);
    chosen.push(recipe);
  }
  return chosen;
}
