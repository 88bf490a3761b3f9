// "Be the node" exercise: the student plays one node of a random run and decides, for each incoming message, what to reply, persist and
// propose.
import { closeDialog } from '../../../ui/state/ui-state.ts';
import { Dialog } from '../../../ui/kit/Dialog.tsx';
import { ExercisePicker } from './ExercisePicker.tsx';
import { ExerciseSummary } from './ExerciseSummary.tsx';
import { PracticeFooter } from './PracticeFooter.tsx';
import { currentExerciseStep, usePracticeStore } from '../state/practice-store.ts';
import { ExerciseStepView } from './ExerciseStepView.tsx';
import './practice.css';

export function PracticeDialog() {
  const state = usePracticeStore();
  const { exercise, at } = state;
  const step = currentExerciseStep(state);
  if (exercise === null)
    return (
      <Dialog
        open
        onClose={closeDialog}
        title="Be the node"
        width="wide"
        text="You are one node of a cluster. A message comes, and you decide what the node does. You see what it knows, and nothing else."
      >
        <ExercisePicker />
      </Dialog>
    );
  if (step === null)
    return (
      <Dialog open onClose={closeDialog} title="Be the node" width="wide">
        <ExerciseSummary exercise={exercise} />
      </Dialog>
    );
  return (
    <Dialog open onClose={closeDialog} title={`You are n${exercise.node}`} width="wide" actions={<PracticeFooter step={step} />}>
      <ExerciseStepView key={at} exercise={exercise} step={step} at={at} />
    </Dialog>
  );
}
