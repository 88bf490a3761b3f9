// Points first-time visitors to the first lesson. Disappears once a lesson has been started or the hint is dismissed.
import { GraduationCap, X } from 'lucide-react';
import { standalonePageData } from '../../../ui/state/standalone.ts';
import { useUiState } from '../../../ui/state/ui-state.ts';
import { queueLessonImport, useUserLessons } from '../state/user-lessons.ts';
import { Button, IconButton } from '../../../ui/kit/Button.tsx';
import { useInstructionPanel } from '../../../ui/state/active-guide.ts';
import './getting-started.css';

const FIRST_LESSON_ID = 'one-log';

export function GettingStartedHint() {
  const isNewUser = useUiState((c) => !c.knowsStart && c.lesson === '' && Object.keys(c.lessons).length === 0);
  // A standalone page or an assignment provides its own instructions.
  const guided = useInstructionPanel() !== null || standalonePageData !== null;
  const loaded = useUserLessons((own) => own.loaded);
  if (!loaded || !isNewUser || guided) return null;
  return (
    <div className="kit-row first-step" role="group" aria-label="Where to start">
      <GraduationCap className="kit-icon" aria-hidden />
      <p>New to Paxos?</p>
      <Button size="sm" onClick={() => queueLessonImport({ kind: 'course', id: FIRST_LESSON_ID })}>
        Start lesson 1
      </Button>
      <IconButton icon={X} label="Dismiss" variant="quiet" size="sm" onClick={() => useUiState.setState({ knowsStart: true })} />
    </div>
  );
}
