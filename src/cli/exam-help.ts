// Lists the misconceptions for `synod exam --help`. The list needs the question templates, which the other help texts do not load.
import { formatMisconceptionId } from '../addons/classroom/exam/model/exam-request.ts';
import { listQuestionKinds } from '../addons/classroom/exam/model/question.ts';
import { beliefOf, listRecipes, type QuestionRecipe } from '../addons/classroom/exam/model/recipes.ts';

/** A protocol and a topic, such as `raft:elected`, and a line for each of its misconceptions. */
type TopicRow = readonly [topic: string, misconceptions: readonly (readonly [name: string, description: string])[]];

export function listMisconceptionsByTopic(): TopicRow[] {
  const recipes = listQuestionKinds().flatMap(listRecipes);
  const topicOf = ({ kind }: QuestionRecipe): string => `${kind.protocol}:${kind.topic}`;
  return [...new Set(recipes.map(topicOf))].map((topic) => {
    const own = recipes.filter((recipe) => topicOf(recipe) === topic);
    const rows = [...new Set(own.map(({ target }) => target))].map((id) => {
      const matches = own.filter(({ target }) => target === id);
      return [formatMisconceptionId(id), `${beliefOf(matches[0]!)} (${matches.map(({ kind }) => kind.difficulty).join(', ')})`] as const;
    });
    return [topic, rows];
  });
}
