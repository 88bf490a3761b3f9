import { Check, X } from 'lucide-react';
import { tallyClassAnswers, type LessonAnswersFile } from '../../lessons/state/answers.ts';

/** Totals of a class's lesson answers. The most missed questions come first, and wrong options precede the right option. */
export function LessonAnswerTotals({ answers }: { readonly answers: readonly LessonAnswersFile[] }) {
  return (
    <ul className="grades-tallies">
      {tallyClassAnswers(answers).map(({ lesson, question, students, options }) => (
        <li key={`${lesson} ${question}`}>
          <p className="kit-sentence">{lesson}</p>
          <h3>{question}</h3>
          <ol className="kit-stack-tight">
            {options.map(({ text, right, chosenBy }) => (
              <li key={text} data-right={right}>
                {right ? <Check className="kit-icon" aria-label="right" /> : <X className="kit-icon" aria-label="wrong" />}
                <span>
                  {text}
                  {chosenBy.length > 0 && <small>{chosenBy.join(', ')}</small>}
                </span>
                <span className="grades-share" aria-hidden>
                  <span style={{ inlineSize: `${(100 * chosenBy.length) / Math.max(1, students)}%` }} />
                </span>
                <b>
                  <span className="unseen">chosen by </span>
                  {chosenBy.length}
                  <span className="unseen"> of {students}</span>
                </b>
              </li>
            ))}
          </ol>
        </li>
      ))}
    </ul>
  );
}
