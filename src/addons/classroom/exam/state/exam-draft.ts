// The stored draft of the exam form, and its migration from an earlier edition.
import * as v from 'valibot';
import { MAX_POINTS } from '../../../../core/scenario/points.ts';
import { PROTOCOL_NAMES } from '../../../../core/sim/protocol/protocol-registry.ts';
import { unifyValueSpelling } from '../../../../core/table/table-value.ts';
import {
  EXAM_FORMATS,
  MAX_EXAM_QUESTIONS,
  MAX_EXAM_VARIANTS,
  MAX_QUESTION_DRAW,
  type ExamRequest,
  type QuestionSettings,
} from '../model/exam-request.ts';
import { listTopics, QUESTION_DIFFICULTIES, QUESTION_EDITION, QUESTION_TOPICS } from '../model/question.ts';
import { listRecipes, sortByUse } from '../model/recipes.ts';
import { randomSeed } from './random-seed.ts';

export interface ExamDraft {
  readonly request: ExamRequest;
  /** Says what changed when a draft of another edition was restored. */
  readonly draftNotice?: string | undefined;
}

/**
 * Gives each question a topic that its protocol has. A generated question also gets a misconception that it can test, so that a new seed
 * changes only the tables.
 */
export function completeQuestions(request: ExamRequest): ExamRequest {
  const questions: QuestionSettings[] = [];
  for (const { target, draw = 1, ...given } of request.questions) {
    const question = { ...given, topic: listTopics(given.protocol).includes(given.topic) ? given.topic : 'proposed' };
    const recipes = sortByUse(listRecipes(question), [...questions, ...request.questions.slice(questions.length + 1)]);
    const recipe = recipes.find((each) => each.target === target) ?? recipes[0]!;
    questions.push(question.table === undefined ? { ...question, target: recipe.target, draw } : question);
  }
  return { ...request, questions };
}

const BallotSchema = v.object({ round: v.number(), node: v.number() });
/** Drafts of 0.3.0 and 0.4.0 can spell one value in several ways, such as `nop` and `no-op`. */
const ValueSchema = v.pipe(v.string(), v.transform(unifyValueSpelling));
const RowSchema = v.object({
  promised: v.nullable(BallotSchema),
  votedFor: v.exactOptional(v.nullable(v.number())),
  entries: v.array(v.nullable(v.object({ ballot: BallotSchema, value: v.nullable(ValueSchema) }))),
});
const QuestionSchema = v.object({
  protocol: v.picklist(PROTOCOL_NAMES),
  topic: v.picklist(QUESTION_TOPICS),
  difficulty: v.picklist(QUESTION_DIFFICULTIES),
  target: v.exactOptional(v.string()),
  draw: v.exactOptional(v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(MAX_QUESTION_DRAW))),
  points: v.exactOptional(v.pipe(v.number(), v.minValue(0), v.maxValue(MAX_POINTS))),
  isOpen: v.exactOptional(v.boolean()),
  table: v.exactOptional(
    v.object({
      protocol: v.picklist(PROTOCOL_NAMES),
      rows: v.array(RowSchema),
      chosenPrefix: v.exactOptional(v.number()),
      countsFromZero: v.exactOptional(v.literal(true)),
    }),
  ),
});
const RequestSchema = v.object({
  title: v.string(),
  edition: v.optional(v.number(), 1),
  questions: v.pipe(v.array(QuestionSchema), v.nonEmpty(), v.maxLength(MAX_EXAM_QUESTIONS), v.readonly()),
  variants: v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(MAX_EXAM_VARIANTS)),
  seed: v.pipe(
    v.number(),
    v.transform(() => randomSeed()),
  ),
  format: v.picklist(EXAM_FORMATS),
  paper: v.picklist(['a4', 'letter']),
  duplex: v.boolean(),
});

export const ExamDraftSchema: v.GenericSchema<unknown, ExamDraft> = v.pipe(
  v.object({ request: RequestSchema }),
  v.transform(({ request: { edition, ...stored } }): ExamDraft => {
    const request = completeQuestions(stored);
    return edition === QUESTION_EDITION ? { request } : { request, draftNotice: describeMigration(edition, stored, request) };
  }),
);

function describeMigration(edition: number, stored: ExamRequest, migrated: ExamRequest): string {
  const replaced = stored.questions.flatMap(({ target }, index) =>
    target === undefined || target === migrated.questions[index]!.target ? [] : `Question ${index + 1} now tests another misconception.`,
  );
  const change = `It was for edition ${edition}, which this version of Synod cannot generate. Its settings are kept, but an earlier seed gives other questions.`;
  return [change, ...replaced].join(' ');
}

/** The seed is never stored. */
export function toStoredDraft({ request }: ExamDraft): ExamDraft {
  const stored = { ...request, seed: 0, edition: QUESTION_EDITION };
  return { request: stored };
}
