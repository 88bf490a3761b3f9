// The question that the class is asked, in letters for the last row; and its answer, once that is revealed.
import { Check } from 'lucide-react';
import type { BookmarkQuestion } from '../../../core/history/about.ts';
import { letterOf } from '../../../core/view/words.ts';

/** Characters of a question with its answers that can be set in the largest letters. */
const FEW = 150;
const MANY = 420;

interface AskedProps {
  readonly question: BookmarkQuestion;
  /** In characters, with its answer. */
  readonly length: number;
  readonly revealed: boolean;
}

/** When the answer is revealed, nothing that was there moves. */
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
