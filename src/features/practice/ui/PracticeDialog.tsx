// "Be the node" exercise: the student plays one node of a random run and decides, for each incoming message, what to reply, persist and
// propose.
import { useState } from 'react';
import { ArrowRight, Eye, Network } from 'lucide-react';
import { closeDialog, openDialog, useUiState } from '../../../ui/state/ui-state.ts';
import { Dialog } from '../../../ui/kit/Dialog.tsx';
import { rulesToPractice } from '../model/score.ts';
import { NumberField } from '../../../ui/kit/Field.tsx';
import { formatRuleLabels } from './rule-labels.ts';
import { ExerciseSummary } from './ExerciseSummary.tsx';
import { isFullyAnswered } from '../model/decision.ts';
import { MAX_EXERCISE_SEED, PRACTICE_LEVELS, type ExerciseStep } from '../model/exercise.ts';
import { Button } from '../../../ui/kit/Button.tsx';
import {
  currentExerciseStep,
  usePracticeStore,
  checkExerciseAnswers,
  nextExerciseStep,
  revealExerciseAnswer,
  openExerciseRun,
  randomExerciseSeed,
  startExercise,
} from '../state/practice-store.ts';
import { ExerciseStepView } from './ExerciseStepView.tsx';
import './practice.css';

function ExercisePicker() {
  const [seed, setSeed] = useState(randomExerciseSeed);
  const weakRules = useUiState((c) => rulesToPractice(c.practised).slice(0, 3).join(' '));
  return (
    <>
      <button type="button" className="practice-level" data-first="" onClick={() => openDialog('question')}>
        <b>Exam questions</b>
        <span>Reason about a table of Multi-Paxos or Raft logs. Each question has feedback and a worked solution.</span>
        <ArrowRight className="kit-icon" aria-hidden />
      </button>
      <h3>Be the node</h3>
      <p>You play one node of a cluster and see only that node’s state. For each incoming message, you decide what the node does.</p>
      <ul className="kit-stack">
        {PRACTICE_LEVELS.map((level) => (
          <li key={level.id}>
            <button type="button" className="practice-level" onClick={() => void startExercise(level, seed)}>
              <b>{`${level.difficulty}: ${level.title}`}</b>
              <span>{level.description}</span>
              <ArrowRight className="kit-icon" aria-hidden />
            </button>
          </li>
        ))}
      </ul>
      {weakRules !== '' && <p>Your most frequent mistakes: {formatRuleLabels(weakRules.split(' '))}.</p>}
      <NumberField
        label="Exercise number"
        value={seed}
        min={1}
        max={MAX_EXERCISE_SEED}
        sentence="Everyone who uses this number gets the same exercise."
        onCommit={setSeed}
      />
    </>
  );
}

function PracticeFooter({ step }: { readonly step: ExerciseStep }) {
  const { stage, move, exercise, at } = usePracticeStore();
  if (stage === 'right' || stage === 'shown')
    return (
      <>
        <Button
          icon={Network}
          tooltip="Opens the run at this event. You can return to the exercise afterward."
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

export function PracticeDialog() {
  const state = usePracticeStore();
  const { exercise, at } = state;
  const step = currentExerciseStep(state);
  if (exercise === null)
    return (
      <Dialog open onClose={closeDialog} title="Practice" width="wide">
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
