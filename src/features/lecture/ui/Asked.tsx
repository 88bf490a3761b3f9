// Shows a cue's question to the audience in large type, and its answer once revealed.
import { Check } from 'lucide-react';
import type { BookmarkQuestion } from '../../../core/history/about.ts';
import { letterOf } from '../../../core/view/words.ts';

/** Character limits, for a question plus its answers, of the large and medium font sizes. */
const FEW = 150;
const MANY = 420;

interface AskedProps {
  readonly question: BookmarkQuestion;
  /** Length of the question and its answer, in characters. */
  readonly length: number;
  readonly revealed: boolean;
}

/** Revealing the answer does not shift the existing layout. */
export function Asked({ question: { ask, answers, why }, length, revealed }: AskedProps) {
  return (
    <section className="asked" aria-label="Question" data-size={length <= FEW ? 'large' : length <= MANY ? 'medium' : 'small'}>
      <h2>{ask}</h2>
      {answers.length > 0 && (
        <ol>
          {answers.map(({ text, right }, i) => (
            <li key={i} data-verdict={revealed ? (right ? 'right' : 'other') : undefined}>
              <span className="asked-letter" aria-hidden>
                {letterOf(i)}
              </span>
              <span>
                {text}
                {revealed && right && <span className="unseen"> (right)</span>}
              </span>
              {revealed && right && <Check className="asked-check" aria-hidden />}
            </li>
          ))}
        </ol>
      )}
      {revealed && why !== '' && <p className="asked-why">{why}</p>}
    </section>
  );
}
