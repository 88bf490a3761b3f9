// Points first-time visitors to the first lesson. Disappears once a lesson has been started or the hint is dismissed.
import { GraduationCap, X } from 'lucide-react';
import { alone } from '../../state/alone.ts';
import { useGuide } from '../../../features/homework/state/assigned.ts';
import { useChoices } from '../../state/choices.ts';
import { bringLesson, useOwnLessons } from '../../../features/lessons/state/own-lessons.ts';
import { Button, IconButton } from '../../kit/Button.tsx';
import './start.css';

/** The lesson with no prerequisites. */
const FIRST = 'one-log';

export function FirstStep() {
  const wanted = useChoices((c) => !c.knowsStart && c.lesson === '' && Object.keys(c.lessons).length === 0);
  // A standalone page or an assignment provides its own instructions.
  const guided = useGuide() !== null || alone !== null;
  const loaded = useOwnLessons((own) => own.loaded);
  if (!loaded || !wanted || guided) return null;
  return (
    <div className="first-step" role="group" aria-label="Where to start">
      <GraduationCap className="kit-icon" aria-hidden />
      <p>New to this? The first lesson begins from zero.</p>
      <Button size="sm" look="primary" onClick={() => bringLesson({ kind: 'course', id: FIRST })}>
        Start here
      </Button>
      <IconButton icon={X} label="I know my way" look="quiet" size="sm" onClick={putAway} />
    </div>
  );
}

function putAway(): void {
  useChoices.setState((c) => {
    c.knowsStart = true;
  });
}
