// The student's progress in the latest exercise, which survives a reload. The exercise itself is generated again from its level and seed.
import * as v from 'valibot';
import { create } from 'zustand';
import { persistDraft } from '../../../../ui/state/persistence/form-drafts.ts';
import { EXERCISE_EDITION, MAX_EXERCISE_SEED, PRACTICE_LEVELS } from '../model/exercise.ts';

const CountSchema = v.pipe(v.number(), v.integer(), v.minValue(0));

const ProgressSchema = v.object({
  /** Index of the current exercise step. Equals the number of steps once the exercise is finished. */
  at: CountSchema,
  answers: v.record(v.string(), v.pipe(v.array(v.string()), v.readonly())),
  /** `choosing`: answering. `wrong`: an answer breaks a protocol rule. `right`: all are valid. `shown`: the solution was revealed. */
  stage: v.picklist(['choosing', 'wrong', 'right', 'shown']),
  mistake: v.nullable(v.object({ questionId: v.string(), rule: v.string() })),
  /** For each exercise step that the student attempted, whether the first attempt was correct. */
  firstTries: v.pipe(v.array(v.boolean()), v.readonly()),
  scores: v.record(v.string(), v.object({ right: CountSchema, wrong: CountSchema })),
  /** For each violated rule, the explanation of the latest wrong first attempt. */
  mistakeExplanations: v.record(v.string(), v.string()),
  /** True while the exercise shows its solution step by step instead of asking questions. */
  showingSolution: v.boolean(),
});
export type ExerciseProgress = Readonly<v.InferOutput<typeof ProgressSchema>>;

const SavedExerciseSchema = v.object({
  saved: v.nullable(
    v.object({
      /** In another edition, the seed gives another exercise, so its progress is ignored. */
      edition: v.literal(EXERCISE_EDITION),
      levelId: v.picklist(PRACTICE_LEVELS.map(({ id }) => id)),
      seed: v.pipe(CountSchema, v.minValue(1), v.maxValue(MAX_EXERCISE_SEED)),
      stepCount: CountSchema,
      progress: ProgressSchema,
    }),
  ),
});

export const useSavedExercise = create<Readonly<v.InferOutput<typeof SavedExerciseSchema>>>()(() => ({ saved: null }));

const hasProgress = ({ at, answers }: ExerciseProgress): boolean => at > 0 || Object.keys(answers).length > 0;
persistDraft('exercise', useSavedExercise, SavedExerciseSchema, ({ saved }) => (saved && hasProgress(saved.progress) ? { saved } : null));
