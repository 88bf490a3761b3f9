// For tests: random lessons, a student's progress in them, and random edits that record which questions they change.
import * as fc from 'fast-check';

interface QuestionDraft {
  readonly ask: string;
  readonly options: readonly { readonly text: string; readonly right: boolean }[];
}

interface StepDraft {
  /** Identifies the step across edits. The lesson's text does not contain it. */
  readonly key: string;
  readonly title: string;
  readonly prose: string;
  readonly question: QuestionDraft | null;
  readonly isQuestionChanged?: boolean;
}

export interface LessonDraft {
  readonly title: string;
  readonly steps: readonly StepDraft[];
}

export function printDraft({ title, steps }: LessonDraft): string {
  const printQuestion = ({ ask, options }: QuestionDraft): string =>
    `### Question: ${ask}\n\n${options.map(({ text, right }) => (right ? `- [x] ${text}\n  > Right. It is.` : `- [ ] ${text}`)).join('\n')}`;
  const blocks = steps.flatMap(({ title: heading, prose, question }, i) => [
    `## ${heading}`,
    ...(i === 0 ? ['```scenario\ncluster 3\n```'] : []),
    prose,
    ...(question === null ? [] : [printQuestion(question)]),
  ]);
  return `${[`# ${title}`, 'About votes.', ...blocks].join('\n\n')}\n`;
}

/** All questions have the same options, so that an answer would also fit the wrong question. */
const makeStep = (key: string, hasQuestion: boolean): StepDraft => ({
  key,
  title: `Step ${key}`,
  prose: `Text ${key}.`,
  question: hasQuestion ? { ask: `Is ${key} chosen?`, options: ['Yes', 'No', 'Soon'].map((text, i) => ({ text, right: i === 0 })) } : null,
});

const rotate = <T>(items: readonly T[]): readonly T[] => [...items.slice(1), items[0]!];

type StepEdit = (step: StepDraft) => readonly StepDraft[];

const changeQuestion =
  (change: (question: QuestionDraft) => Partial<QuestionDraft>, isQuestionChanged = true): StepEdit =>
  (step) => [step.question === null ? step : { ...step, question: { ...step.question, ...change(step.question) }, isQuestionChanged }];

const STEP_EDITS: Readonly<Record<string, StepEdit>> = {
  none: (step) => [step],
  title: (step) => [{ ...step, title: `${step.title} again` }],
  text: (step) => [{ ...step, prose: `${step.prose} More.` }],
  'title and text': (step) => [{ ...step, title: `${step.title} again`, prose: `${step.prose} More.` }],
  'insert a text': (step) => [makeStep(`${step.key}a`, false), step],
  'insert a question': (step) => [step, makeStep(`${step.key}b`, true)],
  delete: () => [],
  'reorder options': changeQuestion(({ options }) => ({ options: rotate(options) }), false),
  reword: changeQuestion(({ ask }) => ({ ask: ask.replace('chosen', 'not chosen') })),
  'insert an option': changeQuestion(({ options }) => ({ options: [{ text: 'Never', right: false }, ...options] })),
  'delete an option': changeQuestion(({ options }) => ({ options: options.slice(0, 2) })),
  'edit an option': changeQuestion(({ options }) => ({ options: options.with(1, { text: 'No.', right: false }) })),
  'right option': changeQuestion(({ options }) => ({ options: options.map(({ text }, i) => ({ text, right: i === 1 })) })),
};

export interface EditedLesson {
  readonly before: LessonDraft;
  readonly after: LessonDraft;
  /** The furthest stop. All questions up to it are answered. */
  readonly reached: number;
  readonly answers: Readonly<Record<string, number>>;
  readonly done: boolean;
}

const stepPlans = fc.record({
  hasQuestion: fc.integer({ min: 0, max: 3 }).map((n) => n > 0),
  answer: fc.nat(2),
  edit: fc.oneof(fc.constant('none'), fc.constantFrom(...Object.keys(STEP_EDITS))),
});

export const editedLessons: fc.Arbitrary<EditedLesson> = fc
  .record({
    plans: fc.array(stepPlans, { minLength: 2, maxLength: 5 }),
    title: fc.constantFrom('Votes', 'Voting'),
    rotates: fc.boolean(),
    progress: fc.nat(6),
  })
  .map(({ plans, title, rotates, progress }) => {
    const steps = plans.map(({ hasQuestion }, i) => makeStep(`s${i}`, hasQuestion));
    const edited = steps.flatMap((step, i) => STEP_EDITS[plans[i]!.edit]!(step));
    const reached = Math.min(progress, steps.length - 1);
    const answers = plans.flatMap(({ hasQuestion, answer }, i) => (hasQuestion && i <= reached ? [[i, answer] as const] : []));
    return {
      before: { title: 'Votes', steps },
      after: { title, steps: rotates && edited.length > 0 ? rotate(edited) : edited },
      reached,
      answers: Object.fromEntries(answers),
      done: progress >= steps.length,
    };
  })
  .filter(({ after }) => after.steps.length > 0);
