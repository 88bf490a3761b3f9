// Buttons of an exercise step: check the student's answers, show the correct answer, view the cluster, continue.
import { ArrowRight, Eye, Network } from 'lucide-react';
import { isFullyAnswered } from '../model/decision.ts';
import type { ExerciseStep } from '../model/exercise.ts';
import { Button } from '../../../ui/kit/Button.tsx';
import {
  checkExerciseAnswers,
  nextExerciseStep,
  revealExerciseAnswer,
  openExerciseRun,
  usePracticeStore,
} from '../state/practice-store.ts';

export function PracticeFooter({ step }: { readonly step: ExerciseStep }) {
  const { stage, move, exercise, at } = usePracticeStore();
  if (stage === 'right' || stage === 'shown')
    return (
      <>
        <Button
          icon={Network}
          tooltip="Opens this run on the page, at this moment. The exercise waits for you."
          onClick={() => void openExerciseRun()}
        >
          See the whole cluster
        </Button>
        <Button variant="primary" icon={ArrowRight} onClick={nextExerciseStep}>
          {at + 1 === exercise?.steps.length ? 'Finish' : 'Next'}
        </Button>
      </>
    );
  return (
    <>
      <Button icon={Eye} onClick={revealExerciseAnswer}>
        Show the answer
      </Button>
      <Button variant="primary" disabled={stage === 'wrong' || !isFullyAnswered(step.parts, move)} onClick={checkExerciseAnswers}>
        Check
      </Button>
    </>
  );
}
