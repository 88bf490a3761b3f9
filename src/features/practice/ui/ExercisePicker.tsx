// Start screen of a practice exercise: selects the difficulty level and the seed.
import { useState } from 'react';
import { ArrowRight } from 'lucide-react';
import { MAX_EXERCISE_SEED, PRACTICE_LEVELS } from '../model/exercise.ts';
import { rulesToPractice } from '../model/score.ts';
import { useUiState } from '../../../ui/state/ui-state.ts';
import { NumberField } from '../../../ui/kit/Field.tsx';
import { randomExerciseSeed, startExercise } from '../state/practice-store.ts';
import { formatRuleLabels } from './rule-labels.ts';

export function ExercisePicker() {
  const [seed, setSeed] = useState(randomExerciseSeed);
  const weakRules = useUiState((c) => rulesToPractice(c.practised).slice(0, 3).join(' '));
  return (
    <>
      <ul className="kit-stack">
        {PRACTICE_LEVELS.map((level, i) => (
          <li key={level.id}>
            <button
              type="button"
              className="practice-level"
              data-first={i === 0 ? '' : undefined}
              onClick={() => startExercise(level, seed)}
            >
              <b>{level.title}</b>
              <span>{level.about}</span>
              <ArrowRight className="kit-icon" aria-hidden />
            </button>
          </li>
        ))}
      </ul>
      {weakRules !== '' && <p>Most often wrong so far: {formatRuleLabels(weakRules.split(' '))}.</p>}
      <NumberField
        label="Number of the exercise"
        value={seed}
        min={1}
        max={MAX_EXERCISE_SEED}
        sentence="The same number gives everybody the same exercise."
        onCommit={setSeed}
      />
    </>
  );
}
