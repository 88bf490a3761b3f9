// Asks review questions from earlier lessons, one at a time. Missed questions return after a later lesson.
import { useEffect, useRef, useState } from 'react';
import { ArrowRight } from 'lucide-react';
import { useChoices } from '../../../ui/state/choices.ts';
import { Button } from '../../../ui/kit/Button.tsx';
import { Ask, Reply } from './Ask.tsx';
import { focusIfFree } from './focus.ts';
import { withRecalled, type Card } from './recall.ts';

interface RecallProps {
  /** Must be fixed at mount, because answering changes which cards are due. */
  readonly cards: readonly Card[];
  readonly onDone: () => void;
}

export function Recall({ cards, onDone }: RecallProps) {
  const [at, setAt] = useState(0);
  const [chosen, setChosen] = useState<number | null>(null);
  const card = cards[at]!;
  const { lesson, question, order, key } = card;
  const option = chosen === null ? null : question.options[chosen]!;
  const last = at === cards.length - 1;
  const onward = useRef<HTMLButtonElement>(null);
  useEffect(() => {
    if (chosen !== null) focusIfFree(onward.current);
  }, [chosen]);
  const choose = (index: number): void => {
    setChosen(index);
    useChoices.setState((c) => {
      c.recalled = withRecalled(c.recalled, card, question.options[index]!.right);
    });
  };
  const goOn = (): void => {
    setChosen(null);
    if (last) onDone();
    else setAt(at + 1);
  };
  return (
    <div className="lesson-recall" role="group" aria-label="From earlier lessons">
      <p className="lesson-facts">
        From “{lesson.title}”{cards.length > 1 && ` · question ${at + 1} of ${cards.length}`}
      </p>
      <Ask key={key} question={question} order={order} chosen={option} shown={option !== null} disabled={false} onChoose={choose} />
      {option !== null && (
        <>
          <Reply question={question} option={option} said={false} />
          <Button ref={onward} look="primary" icon={ArrowRight} onClick={goOn}>
            {last ? 'Done' : 'Next question'}
          </Button>
        </>
      )}
    </div>
  );
}
