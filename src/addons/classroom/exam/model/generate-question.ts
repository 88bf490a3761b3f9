// Generates a question by rejection sampling: it draws states until the solver's answer differs from the answer of a misconception.
import { makeRandomStream, pickRandom, shuffled, type RandomStream } from '../../../../base/index.ts';
import { makeBalancedChooser } from './balanced-options.ts';
import type { ItemSet } from './question-template.ts';
import { formatQuestionKind, type ExamQuestion, type QuestionKind, type QuestionOption } from './question.ts';
import { listRecipes, type QuestionRecipe } from './recipes.ts';
import { arrangeSteps, explainItems, listExposed, refuteAnswer, type OptionChoice } from './solution.ts';

/** Practice questions and exams use differently named random streams, so no practice link reproduces an exam, even with its seed. */
export function generatePracticeQuestion(kind: QuestionKind, seed: number): ExamQuestion {
  const random = makeRandomStream(seed, `practice ${formatQuestionKind(kind)}`);
  return makeQuestionGenerator(pickRandom(random, listRecipes(kind)))(random);
}

/** Returns a function that generates the next variant of a question. */
export function makeQuestionGenerator(recipe: QuestionRecipe): (random: RandomStream) => ExamQuestion {
  const choose = makeBalancedChooser(recipe);
  return (random) => assembleQuestion(random, recipe.kind, choose(random));
}

function assembleQuestion(random: RandomStream, kind: QuestionKind, choice: OptionChoice): ExamQuestion {
  const { solved, target } = choice;
  const answers = shuffled(random, choice.answers);
  const { template, draft, correct } = solved;
  const steps = explainItems(solved);
  const toOption = (answer: ItemSet): QuestionOption => {
    const text = draft.formatAnswer(answer);
    if (answer === correct) return { text, refutation: '', misconception: null };
    const id = [target, ...Object.keys(draft.mistakes)].find((each) => draft.mistakes[each] === answer);
    return { text, refutation: refuteAnswer(solved, steps, answer), misconception: id === undefined ? null : template.misconceptions[id]! };
  };
  return {
    kind,
    misconception: template.misconceptions[target]!.belief,
    exposedMisconceptions: listExposed(solved).map((id) => template.misconceptions[id]!.belief),
    setup: draft.setup,
    table: draft.table,
    // Unless the prompt asks for the exact list, a list with additional items would also be defensible.
    prompt:
      draft.listOf === undefined ? draft.prompt : `${draft.prompt} Choose the option that lists all such ${draft.listOf} and no others.`,
    openPrompt: `${draft.prompt} ${draft.listOf === undefined ? 'Justify' : `List all such ${draft.listOf}, and justify`} your answer.`,
    options: answers.map(toOption),
    correctIndex: answers.indexOf(correct),
    rule: template.rule,
    solution: arrangeSteps(solved, steps, answers),
  };
}
