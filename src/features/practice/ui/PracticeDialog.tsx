// "Be the node" exercise: the student plays one node of a random run and decides, for each incoming message, what to reply, persist and
// propose.
import { closeDialog } from '../../../ui/state/choices.ts';
import { Dialog } from '../../../ui/kit/Dialog.tsx';
import { Begin } from './Begin.tsx';
import { Finish } from './Finish.tsx';
import { Foot } from './Foot.tsx';
import { stepAt, usePractising } from './practising.ts';
import { StepView } from './StepView.tsx';
import './practice.css';

export function PracticeDialog() {
  const state = usePractising();
  const { exercise, at } = state;
  const step = stepAt(state);
  if (exercise === null)
    return (
      <Dialog
        open
        onClose={closeDialog}
        title="Be the node"
        width="wide"
        text="You are one node of a cluster. A message comes, and you decide what the node does. You see what it knows, and nothing else."
      >
        <Begin />
      </Dialog>
    );
  const title = `You are n${exercise.node}`;
  if (step === null)
    return (
      <Dialog open onClose={closeDialog} title="Be the node" width="wide">
        <Finish exercise={exercise} />
      </Dialog>
    );
  return (
    <Dialog open onClose={closeDialog} title={title} width="wide" actions={<Foot step={step} />}>
      <StepView key={at} exercise={exercise} step={step} at={at} />
    </Dialog>
  );
}
