// Shows a lecture step's question to the audience in large type, and its answer once revealed.
import { Check } from 'lucide-react';
import type { BookmarkQuestion } from '../../../core/history/run-annotations.ts';
import { answerOptionLetter } from '../../../core/view/labels.ts';

/** Character limits, for a question plus its answers, of the large and medium font sizes. */
const MAX_LARGE_CHARS = 150;
const MAX_MEDIUM_CHARS = 420;

interface AudienceQuestionProps {
  readonly question: BookmarkQuestion;
  /** Length of the question and its answer, in characters. */
  readonly length: number;
  readonly revealed: boolean;
}

/** Revealing the answer does not shift the existing layout. */
export function AudienceQuestion({ question: { ask, answers, why }, length, revealed }: AudienceQuestionProps) {
  return (
    <section
      className="asked"
      aria-label="Question"
      data-size={length <= MAX_LARGE_CHARS ? 'large' : length <= MAX_MEDIUM_CHARS ? 'medium' : 'small'}
    >
      <h2>{ask}</h2>
      {answers.length > 0 && (
        <ol>
          {answers.map(({ text, right }, i) => (
            <li key={i} data-verdict={revealed ? (right ? 'right' : 'other') : undefined}>
              <span className="asked-letter" aria-hidden>
                {answerOptionLetter(i)}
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
