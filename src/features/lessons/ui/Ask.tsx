// A lesson's multiple-choice prediction and its feedback. After a wrong answer, the feedback also gives the right answer and its reason.
import { useLayoutEffect } from 'react';
import { Check, X } from 'lucide-react';
import type { Option, Question } from '../model/lesson.ts';
import { rightOf } from '../model/right-answer.ts';
import { useChoices } from '../../../ui/state/choices.ts';
import { Blocks, Spans } from './Prose.tsx';
import { Status } from '../../../ui/kit/Status.tsx';

interface AskProps {
  readonly question: Question;
  /** Option indexes in display order. */
  readonly order: readonly number[];
  /** The selected option, or null. */
  readonly chosen: Option | null;
  /** True once the correct answer may be shown. */
  readonly shown: boolean;
  readonly disabled: boolean;
  readonly onChoose: (option: number) => void;
}

export function Ask({ question, order, chosen, shown, disabled, onChoose }: AskProps) {
  useNumberKeys(disabled || chosen !== null ? null : (place) => order[place] !== undefined && onChoose(order[place]));
  return (
    <section className="lesson-ask" aria-label="Prediction">
      <h3 tabIndex={-1}>
        <Spans of={question.ask} />
      </h3>
      <ol className="lesson-options">
        {order.map((index, place) => {
          const option = question.options[index]!;
          return (
            <li key={option.text}>
              <button
                type="button"
                className="lesson-option"
                data-verdict={shown ? verdictOf(option, chosen) : undefined}
                aria-pressed={option === chosen}
                aria-keyshortcuts={String(place + 1)}
                disabled={disabled || chosen !== null}
                onClick={() => onChoose(index)}
              >
                <span className="lesson-number" aria-hidden>
                  {shown && option.right ? (
                    <Check className="kit-icon" />
                  ) : shown && option === chosen ? (
                    <X className="kit-icon" />
                  ) : (
                    place + 1
                  )}
                </span>
                <span>
                  <Spans of={option.text} inButton />
                  {shown && option.right && <span className="unseen"> (this is what happens)</span>}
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
const TAKES_DIGITS = 'input, textarea, select, [contenteditable], [role=dialog], [role=alertdialog], [role=menu], [role=listbox]';

/** While a question is open, keys 1 to 9 choose an option instead of selecting a node, regardless of focus. */
function useNumberKeys(choose: ((place: number) => unknown) | null): void {
  // Use a layout effect so that the keys work as soon as the question is visible.
  useLayoutEffect(() => {
    if (choose === null) return undefined;
    const onKey = (event: KeyboardEvent): void => {
      if (!/^[1-9]$/.test(event.key) || event.ctrlKey || event.metaKey || event.altKey || event.repeat) return;
      if (event.target instanceof Element && event.target.closest(TAKES_DIGITS) !== null) return;
      const { dialog, letterKeys } = useChoices.getState();
      if (!letterKeys && !(event.target instanceof Element && event.target.closest('[data-part="lesson"]') !== null)) return;
      if (dialog !== null || choose(Number(event.key) - 1) === false) return;
      event.preventDefault();
    };
    // Capture, to run before the global shortcuts.
    window.addEventListener('keydown', onKey, true);
    return () => window.removeEventListener('keydown', onKey, true);
  }, [choose]);
}

function verdictOf(option: Option, chosen: Option | null): 'right' | 'wrong' | 'other' {
  if (option.right) return 'right';
  return option === chosen ? 'wrong' : 'other';
}

/** Feedback on a prediction, announced to screen readers when it appears. */
export function Reply({ question, option, said }: { readonly question: Question; readonly option: Option; readonly said: boolean }) {
  const right = rightOf(question);
  return (
    <Status as="div" className="lesson-reply" data-right={option.right}>
      {option.right ? <Check className="kit-icon" aria-hidden /> : <X className="kit-icon" aria-hidden />}
      <div>
        {said && (
          <p className="lesson-said">
            You said: “<Spans of={option.text.replace(/\.$/, '')} />
            ”.
          </p>
        )}
        {option.reply !== '' && (
          <div className="lesson-markdown">
            <Blocks of={option.reply} />
          </div>
        )}
        {!option.right && (
          <div className="lesson-right">
            <Check className="kit-icon" aria-hidden />
            <div className="lesson-markdown">
              <p>
                The right answer: “
                <Spans of={right.text} />
                ”.{' '}
              </p>
              <Blocks of={right.reason} />
            </div>
          </div>
        )}
      </div>
    </Status>
  );
}
