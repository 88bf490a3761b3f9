// One exercise step: the node's state, the incoming event and the move being composed. Number keys select choices; Enter checks or
// continues.
import { useEffect, useRef, type KeyboardEvent } from 'react';
import type { PracticeExercise, ExerciseStep } from '../model/exercise.ts';
import { applicableQuestions } from '../model/decision.ts';
import { queueAnnouncement } from '../../../ui/state/announcements.ts';
import { Button } from '../../../ui/kit/Button.tsx';
import { NodeKnowledgeView } from './NodeKnowledgeView.tsx';
import { IncomingEvent } from './IncomingEvent.tsx';
import { MovePartField } from './MovePartField.tsx';
import {
  checkExerciseAnswers,
  selectExerciseChoice,
  exitExercise,
  nextExerciseStep,
  findActiveQuestion,
  usePracticeStore,
} from '../state/practice-store.ts';
import { MoveFeedback } from './MoveFeedback.tsx';

interface StepProps {
  readonly exercise: PracticeExercise;
  readonly step: ExerciseStep;
  readonly at: number;
}

export function ExerciseStepView({ exercise, step, at }: StepProps) {
  const { move, stage, fault } = usePracticeStore();
  const finished = stage === 'right' || stage === 'shown';
  const activePart = finished ? undefined : findActiveQuestion(step.parts, move);
  const view = useRef<HTMLDivElement>(null);
  // Take focus on mount so that the keyboard shortcuts work immediately.
  useEffect(() => view.current?.focus({ preventScroll: true }), []);
  return (
    <div ref={view} className="practice" tabIndex={-1} role="group" aria-labelledby="practice-comes" onKeyDown={(e) => onKey(e, step)}>
      <div className="kit-row-wrap kit-note practice-where">
        <p>
          {exercise.level.title} · exercise {exercise.seed} · move {at + 1} of {exercise.steps.length}
        </p>
        <Button variant="quiet" size="sm" onClick={exitExercise}>
          Another exercise
        </Button>
      </div>
      <div className="practice-come">
        <IncomingEvent step={step} />
      </div>
      <NodeKnowledgeView situation={step.situation} />
      <div className="practice-move">
        {applicableQuestions(step.parts, move).map((part) => (
          <MovePartField
            key={part.id}
            part={part}
            chosen={move[part.id] ?? []}
            active={part === activePart}
            finished={finished}
            wrong={fault?.part === part.id}
          />
        ))}
        <MoveFeedback step={step} />
      </div>
    </div>
  );
}

function onKey(event: KeyboardEvent, step: ExerciseStep): void {
  if (event.altKey || event.ctrlKey || event.metaKey) return;
  const { move, stage } = usePracticeStore.getState();
  const finished = stage === 'right' || stage === 'shown';
  if (event.key === 'Enter' && !(event.target instanceof HTMLButtonElement && !finished && event.target.ariaPressed === 'false')) {
    event.preventDefault();
    if (finished) nextExerciseStep();
    else checkExerciseAnswers();
    return;
  }
  const part = findActiveQuestion(step.parts, move);
  const choice = /^[1-9]$/.test(event.key) ? part?.choices[Number(event.key) - 1] : undefined;
  if (part === undefined || choice === undefined || finished) return;
  event.preventDefault();
  selectExerciseChoice(part, choice.id);
  const now = usePracticeStore.getState();
  const selected = now.move[part.id]?.includes(choice.id) === true;
  const activePart = findActiveQuestion(step.parts, now.move);
  // The buttons do not have focus, so announce the selection and the next question to screen readers.
  queueAnnouncement(
    'selection',
    `${choice.text}${selected ? '' : ', taken back'}. ${activePart === undefined || activePart === part ? '' : activePart.prompt}`,
  );
}
