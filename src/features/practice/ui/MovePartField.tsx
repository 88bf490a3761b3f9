// Form field for one multiple-choice question of an exercise step.
import type { PracticeQuestion } from '../model/decision.ts';
import { selectExerciseChoice } from '../state/practice-store.ts';

interface MovePartFieldProps {
  readonly part: PracticeQuestion;
  readonly chosen: readonly string[];
  /** Whether the number keys select this question's choices. */
  readonly active: boolean;
  readonly finished: boolean;
  readonly wrong: boolean;
}

export function MovePartField({ part, chosen, active, finished, wrong }: MovePartFieldProps) {
  return (
    <fieldset className="practice-part" data-wrong={wrong || undefined}>
      <legend>
        {part.prompt}
        {part.multiple === true && <span className="practice-many"> Choose all that fit.</span>}
      </legend>
      <div className="kit-actions-tight">
        {part.choices.map((choice, i) => (
          <button
            key={choice.id}
            type="button"
            className="practice-choice"
            aria-pressed={chosen.includes(choice.id)}
            aria-disabled={finished}
            onClick={() => selectExerciseChoice(part, choice.id)}
          >
            {active && i < 9 && (
              <kbd className="practice-key" aria-hidden>
                {i + 1}
              </kbd>
            )}
            {choice.text}
          </button>
        ))}
      </div>
    </fieldset>
  );
}
