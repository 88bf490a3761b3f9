// End screen of a practice exercise: the first-try score, the rules to practice, and follow-up actions.
import { useState } from 'react';
import { ArrowRight, Eye, Link, RotateCcw } from 'lucide-react';
import type { Exercise } from '../model/exercise.ts';
import { toPractise } from '../model/score.ts';
import { Button } from '../../../ui/kit/Button.tsx';
import { Status } from '../../../ui/kit/Status.tsx';
import { Rule } from '../../../ui/panels/rules/Rule.tsx';
import { again, anySeed, begin, leave, usePractising } from './practising.ts';
import { ABOUT } from './words.ts';

const RULES_SHOWN = 3;

export function Finish({ exercise }: { readonly exercise: Exercise }) {
  const { firstTries, tallies, solving } = usePractising();
  const wrong = toPractise(tallies);
  return (
    <div className="practice-finish">
      {!solving && (
        <Status className="practice-score">
          <b>
            {firstTries.filter(Boolean).length} of {firstTries.length}
          </b>{' '}
          moves right at the first try.
        </Status>
      )}
      {wrong.length > 0 && (
        <>
          <h3>What to practise</h3>
          <ul className="practice-rules">
            {wrong.slice(0, RULES_SHOWN).map((code) => (
              <li key={code}>
                <p>
                  <b>{ABOUT[code]}</b>: {tallies[code]!.right} of {tallies[code]!.right + tallies[code]!.wrong} right
                </p>
                <Rule code={code} />
              </li>
            ))}
          </ul>
        </>
      )}
      <p className="practice-acts">
        <Button look="primary" icon={ArrowRight} onClick={() => begin(exercise.level, anySeed())}>
          Another one
        </Button>
        <Button icon={RotateCcw} onClick={() => again(false)}>
          The same again
        </Button>
        <Button icon={Eye} onClick={() => again(true)}>
          Go through the solution
        </Button>
        <Button onClick={leave}>Another level</Button>
      </p>
      <ShareLink exercise={exercise} />
    </div>
  );
}

/** A link that gives a whole class the same exercise. */
function ShareLink({ exercise }: { readonly exercise: Exercise }) {
  const [copied, setCopied] = useState(false);
  const address = `${location.href.replace(/#.*/s, '')}#practise=${exercise.level.id}&seed=${exercise.seed}`;
  const copy = async (): Promise<void> => {
    try {
      await navigator.clipboard.writeText(address);
      setCopied(true);
    } catch {
      // Permission denied or no HTTPS. The URL is displayed and can be copied manually.
    }
  };
  return (
    <div className="practice-link">
      <label htmlFor="practice-address">A link to this exercise, for a class</label>
      <input id="practice-address" className="kit-input" readOnly value={address} onFocus={(e) => e.target.select()} />
      <Button icon={Link} onClick={() => void copy()}>
        {copied ? 'Copied' : 'Copy'}
      </Button>
    </div>
  );
}
