// Parses the QUESTION arguments of `synod exam`.
import { MAX_POINTS, parsePoints } from '../core/scenario/points.ts';
import {
  DEFAULT_EXAM,
  formatMisconceptionId,
  MAX_QUESTION_DRAW,
  standardQuestions,
  type QuestionSettings,
} from '../addons/classroom/exam/model/exam-request.ts';
import { formatQuestionKind, listTopics, QUESTION_DIFFICULTIES, QUESTION_TOPICS } from '../addons/classroom/exam/model/question.ts';
import { beliefOf, listRecipes } from '../addons/classroom/exam/model/recipes.ts';
import { UsageError } from './arguments.ts';
import { PROTOCOL_NAMES } from '../core/sim/protocol/protocol-registry.ts';

/**
 * Parses arguments of the form `PROTOCOL[:TOPIC][:DIFFICULTY][:SETTING…]`. Without a topic, an argument stands for one question on each
 * standard topic. The caller reads the file of a `table=` setting.
 * @throws UsageError
 */
export const parseExamQuestions = (args: readonly string[]): readonly QuestionSettings[] =>
  args.length === 0 ? DEFAULT_EXAM.questions : args.flatMap(parseQuestions);

function parseQuestions(arg: string): QuestionSettings[] {
  // A path may contain colons, so it is the rest of the argument.
  const [settings = '', tableFile] = arg.split(/:table=(.*)/s);
  const parts = settings.split(':');
  const take = <T extends string>(choices: readonly T[]): T | undefined => {
    const choice = choices.find((each) => each === parts[0]);
    if (choice !== undefined) parts.shift();
    return choice;
  };
  const [protocol, topic, givenDifficulty] = [take(PROTOCOL_NAMES), take(QUESTION_TOPICS), take(QUESTION_DIFFICULTIES)];
  if (protocol === undefined || (topic === undefined && parts.some((part) => !/^(open$|points=|draw=)/.test(part))))
    throw new UsageError(
      `${arg} is not a question; expected a protocol (${PROTOCOL_NAMES.join(', ')}), then optionally a topic (${QUESTION_TOPICS.join(', ')}) and a difficulty (${QUESTION_DIFFICULTIES.join(', ')}), as in raft:elected:hard.`,
    );
  if (topic !== undefined && !listTopics(protocol).includes(topic))
    throw new UsageError(`${arg} has a topic that ${protocol} lacks; expected one of ${listTopics(protocol).join(', ')}.`);
  const difficulty = givenDifficulty ?? 'medium';
  const applySettings = (kind: QuestionSettings): QuestionSettings =>
    parts.reduce((question, part) => applySetting(question, part, arg), kind);
  if (tableFile !== undefined) {
    if (topic === undefined || tableFile === '' || givenDifficulty !== undefined || parts.some((part) => !/^(open$|points=)/.test(part)))
      throw new UsageError(`${arg} is not a question about a custom table; expected PROTOCOL:TOPIC[:points=N]:table=FILE.`);
    return [{ ...applySettings({ protocol, topic, difficulty }), isOpen: true, tableFile }];
  }
  const kinds = topic === undefined ? standardQuestions(protocol, difficulty) : [{ protocol, topic, difficulty }];
  return kinds.map(applySettings);
}

function applySetting(question: QuestionSettings, part: string, arg: string): QuestionSettings {
  const add = <Key extends keyof QuestionSettings>(key: Key, value: QuestionSettings[Key] | null, expected: string): QuestionSettings => {
    if (value === null || value === undefined) throw new UsageError(`${arg} has “${part}”; expected ${expected}`);
    if (key in question) throw new UsageError(`${arg} has “${part}” after another setting of that kind; expected only one.`);
    return { ...question, [key]: value };
  };
  if (part === 'open') return add('isOpen', true, '');
  if (part.startsWith('points=')) return add('points', parsePoints(part.slice('points='.length)), `0 to ${MAX_POINTS} points.`);
  if (part.startsWith('draw=')) {
    const draw = Number(/^draw=(\d+)$/.exec(part)?.[1]);
    return add('draw', draw >= 1 && draw <= MAX_QUESTION_DRAW ? draw : null, `a draw from 1 to ${MAX_QUESTION_DRAW}.`);
  }
  const recipes = listRecipes(question);
  const choices = recipes.map((recipe) => `\n  ${formatMisconceptionId(recipe.target)}: ${beliefOf(recipe)}`).join('');
  const target = recipes.find((recipe) => formatMisconceptionId(recipe.target) === part)?.target;
  return add('target', target, `points=N, draw=N, open, or a misconception of ${formatQuestionKind(question)}:${choices}`);
}
