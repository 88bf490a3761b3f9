// On a first visit, one line beside the running cluster: where a beginner starts. Gone once a lesson was begun, or when it is put away.
import { GraduationCap, X } from 'lucide-react';
import { alone } from '../../state/alone.ts';
import { useGuide } from '../../../features/homework/state/assigned.ts';
import { useChoices } from '../../state/choices.ts';
import { bringLesson, useOwnLessons } from '../../../features/lessons/state/own-lessons.ts';
import { Button, IconButton } from '../../kit/Button.tsx';
import './start.css';

/** The lesson that asks for nothing to be known. */
const FIRST = 'one-log';

export function FirstStep() {
  const wanted = useChoices((c) => !c.knowsStart && c.lesson === '' && Object.keys(c.lessons).length === 0);
  // A page with a run in it, and an assignment, say by themselves what to do.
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
