// A lesson's multiple-choice prediction and its feedback. After a wrong answer, the feedback also gives the right answer and its reason.
import { useLayoutEffect } from 'react';
import { Check, X } from 'lucide-react';
import { rightAnswerOf, type LessonAnswerOption, type LessonQuestion } from '../model/lesson.ts';
import type { LessonAnswer } from '../state/progress.ts';
import { useUiState } from '../../../ui/state/ui-state.ts';
import { BlockMarkdown, InlineMarkdown } from './LessonProse.tsx';
import { Status } from '../../../ui/kit/Status.tsx';

interface PredictionQuestionProps {
  readonly question: LessonQuestion;
  /** Option indexes in display order. */
  readonly order: readonly number[];
  /** The selected option, or null. */
  readonly chosen: LessonAnswerOption | null;
  /** True once the correct answer may be shown. */
  readonly revealed: boolean;
  readonly disabled: boolean;
  readonly onChoose: (option: number) => void;
}

export function PredictionQuestion({ question, order, chosen, revealed, disabled, onChoose }: PredictionQuestionProps) {
  useNumberKeys(disabled || chosen !== null ? null : (position) => order[position] !== undefined && onChoose(order[position]));
  return (
    <section className="lesson-ask" aria-label="Prediction">
      <h3 tabIndex={-1}>
        <InlineMarkdown source={question.ask} />
      </h3>
      <ol className="lesson-options">
        {order.map((index, position) => {
          const option = question.options[index]!;
          return (
            <li key={option.text}>
              <button
                type="button"
                className="lesson-option"
                data-verdict={revealed ? verdictOf(option, chosen) : undefined}
                aria-pressed={option === chosen}
                aria-keyshortcuts={String(position + 1)}
                disabled={disabled || chosen !== null}
                onClick={() => onChoose(index)}
              >
                <span className="lesson-number" aria-hidden>
                  {revealed && option.right ? (
                    <Check className="kit-icon" />
                  ) : revealed && option === chosen ? (
                    <X className="kit-icon" />
                  ) : (
                    position + 1
                  )}
                </span>
                <span>
                  <InlineMarkdown source={option.text} inButton />
                  {revealed && option.right && <span className="unseen"> (correct answer)</span>}
                </span>
              </button>
            </li>
          );
        })}
      </ol>
    </section>
  );
}

/** Elements that handle digit keys themselves. */
const CONSUMES_DIGITS = 'input, textarea, select, [contenteditable], [role=dialog], [role=alertdialog], [role=menu], [role=listbox]';

/** While a question is open, keys 1 to 9 choose an option instead of selecting a node, regardless of focus. */
function useNumberKeys(choose: ((position: number) => unknown) | null): void {
  // Use a layout effect so that the keys work as soon as the question is visible.
  useLayoutEffect(() => {
    if (choose === null) return undefined;
    const onKey = (event: KeyboardEvent): void => {
      if (!/^[1-9]$/.test(event.key) || event.ctrlKey || event.metaKey || event.altKey || event.repeat) return;
      if (event.target instanceof Element && event.target.closest(CONSUMES_DIGITS) !== null) return;
      const { dialog, letterKeys } = useUiState.getState();
      if (!letterKeys && !(event.target instanceof Element && event.target.closest('[data-part="lesson"]') !== null)) return;
      if (dialog !== null || choose(Number(event.key) - 1) === false) return;
      event.preventDefault();
    };
    // Listen in the capture phase, so that this handler runs before the global keyboard shortcuts.
    window.addEventListener('keydown', onKey, true);
    return () => window.removeEventListener('keydown', onKey, true);
  }, [choose]);
}

function verdictOf(option: LessonAnswerOption, chosen: LessonAnswerOption | null): 'right' | 'wrong' | 'other' {
  if (option.right) return 'right';
  return option === chosen ? 'wrong' : 'other';
}

const closingPunctuation = (answer: string): string => (/[.!?]$/.test(answer) ? '' : '.');

/** Feedback on a prediction, announced to screen readers when it appears. */
export function PredictionFeedback({ question, option, showAnswer }: LessonAnswer & { readonly showAnswer: boolean }) {
  const right = rightAnswerOf(question);
  // The line with the student's answer already gives the verdict.
  const reply = showAnswer && option.right ? right.reason : option.reply;
  return (
    <Status as="div" className="lesson-reply" data-right={option.right}>
      {option.right ? <Check className="kit-icon" aria-hidden /> : <X className="kit-icon" aria-hidden />}
      <div>
        {showAnswer && (
          <p className="lesson-said">
            <b>{option.right ? 'Correct.' : 'Incorrect.'}</b> You answered: <InlineMarkdown source={option.text} />
            {closingPunctuation(option.text)}
          </p>
        )}
        {reply !== '' && (
          <div className="lesson-markdown">
            <BlockMarkdown source={reply} />
          </div>
        )}
        {!option.right && (
          <div className="lesson-right">
            <Check className="kit-icon" aria-hidden />
            <div className="lesson-markdown">
              <p>
                Correct answer: <InlineMarkdown source={right.text} />
                {closingPunctuation(right.text)}{' '}
              </p>
              <BlockMarkdown source={right.reason} />
            </div>
          </div>
        )}
      </div>
    </Status>
  );
}
