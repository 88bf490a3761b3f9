// Start screen of a practice exercise: selects the difficulty level and the seed.
import { useState } from 'react';
import { ArrowRight } from 'lucide-react';
import { HIGHEST_SEED, LEVELS } from '../model/exercise.ts';
import { toPractise } from '../model/score.ts';
import { useChoices } from '../../../ui/state/choices.ts';
import { NumberField } from '../../../ui/kit/Field.tsx';
import { anySeed, begin } from './practising.ts';
import { sayRules } from './words.ts';

export function Begin() {
  const [seed, setSeed] = useState(anySeed);
  const weak = useChoices((c) => toPractise(c.practised).slice(0, 3).join(' '));
  return (
    <>
      <ul className="practice-levels">
        {LEVELS.map((level, i) => (
          <li key={level.id}>
            <button type="button" className="practice-level" {...(i === 0 ? { 'data-first': '' } : {})} onClick={() => begin(level, seed)}>
              <b>{level.title}</b>
              <span>{level.about}</span>
              <ArrowRight className="kit-icon" aria-hidden />
            </button>
          </li>
        ))}
      </ul>
      {weak !== '' && <p>Most often wrong so far: {sayRules(weak.split(' '))}.</p>}
      <NumberField
        label="Number of the exercise"
        value={seed}
        min={1}
        max={HIGHEST_SEED}
        sentence="The same number gives everybody the same exercise."
        onCommit={setSeed}
      />
    </>
  );
}
