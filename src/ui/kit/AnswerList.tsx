// The answers to a question of any kind: in lessons, bookmarks, lectures, exam practice and exercises. The caller keeps the selection, so
// one list serves single and multiple choice.
import { useLayoutEffect, useRef, type ReactNode } from 'react';
import { Check, X } from 'lucide-react';
import { optionLabel } from '../../core/print/document.ts';
import { answerOptionLetter } from '../../core/view/labels.ts';
import { useUiState } from '../state/ui-state.ts';
import './answer-list.css';

/** `letters` match the slides, and `lowercase` matches a printed exam. */
const LABELS = { digits: (index: number) => String(index + 1), letters: answerOptionLetter, lowercase: optionLabel, none: null };

interface Answer {
  readonly content: ReactNode;
  readonly isChosen?: boolean;
  /** Set for an earlier choice that was wrong. */
  readonly wasTried?: boolean;
  /** Undefined until the verdict may be shown. */
  readonly isRight?: boolean | undefined;
}

interface AnswerListProps {
  readonly answers: readonly Answer[];
  /** Names the list for screen readers. A list in a fieldset with a legend needs no name. */
  readonly question?: string | undefined;
  /** Digit keys always choose an answer, and letter keys do if the labels are letters. Without labels, the list has no keys. */
  readonly labels: keyof typeof LABELS;
  /** Without it, the list only shows the answers, as on a projector. */
  readonly onChoose?: (index: number, isByKey: boolean) => void;
  readonly isLocked?: boolean;
}

export function AnswerList({ answers, question, labels, onChoose, isLocked = false }: AnswerListProps) {
  const list = useRef<HTMLOListElement>(null);
  const keysOf = (index: number): string[] =>
    labels === 'none' || index >= 9 ? [] : [...(labels === 'digits' ? [] : [answerOptionLetter(index)]), String(index + 1)];
  // A layout effect makes the keys work as soon as the question is visible. The capture phase precedes the page's shortcuts.
  useLayoutEffect(() => {
    if (onChoose === undefined || isLocked) return undefined;
    const onKey = (event: KeyboardEvent): void => {
      const index = answers.findIndex((_, i) => keysOf(i).includes(event.key.toUpperCase()));
      if (index < 0 || !isKeyForList(event, list.current!)) return;
      event.preventDefault();
      onChoose(index, true);
    };
    window.addEventListener('keydown', onKey, true);
    return () => window.removeEventListener('keydown', onKey, true);
  });
  const Item = onChoose === undefined ? 'div' : 'button';
  const items = (
    <ol ref={list} className="answers">
      {answers.map(({ content, isChosen = false, wasTried = isChosen, isRight }, i) => {
        const verdict = isRight === undefined ? undefined : isRight ? 'right' : wasTried ? 'wrong' : 'other';
        return (
          <li key={i}>
            <Item
              className="answer"
              data-verdict={verdict}
              {...(onChoose && {
                type: 'button',
                'aria-pressed': isChosen,
                'aria-disabled': isLocked,
                'aria-keyshortcuts': keysOf(i).join(' ') || undefined,
                onClick: () => isLocked || onChoose(i, false),
              })}
            >
              {keysOf(i).length > 0 && (
                <span className="answer-label" translate="no" aria-hidden={labels === 'digits'}>
                  {LABELS[labels]!(i)}
                </span>
              )}
              <span>{content}</span>
              {verdict === 'right' && <Check role="img" aria-label="(correct answer)" />}
              {verdict === 'wrong' && <X role="img" aria-label="(wrong answer)" />}
            </Item>
          </li>
        );
      })}
    </ol>
  );
  // Orca speaks the name of a group when the focus enters it, but not the name of a list.
  return question === undefined ? (
    items
  ) : (
    <div className="answer-group" role="group" aria-label={question}>
      {items}
    </div>
  );
}

const CONSUMES_CHARACTERS = 'input, textarea, select, [contenteditable], [role=combobox], [role=menu], [role=listbox]';
const DIALOG = '[role=dialog], [role=alertdialog]';

/** A list takes the keys of its whole dialog or page, or only those of its panel if the user has turned off single-key shortcuts. */
function isKeyForList(event: KeyboardEvent, list: Element): boolean {
  if (event.ctrlKey || event.metaKey || event.altKey || event.repeat || event.defaultPrevented) return false;
  const target = event.target instanceof Element ? event.target : document.body;
  if (target.closest(CONSUMES_CHARACTERS) !== null || target.closest(DIALOG) !== list.closest(DIALOG)) return false;
  if (list.closest(DIALOG) !== null) return true;
  const { dialog, letterKeys } = useUiState.getState();
  return dialog === null && (letterKeys || list.closest('[data-part]')?.contains(target) === true);
}
