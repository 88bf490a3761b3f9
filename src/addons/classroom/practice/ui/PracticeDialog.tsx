// The choice of practice, and the "Be the node" exercise, in which the student decides what one node replies, persists and proposes.
import { useState } from 'react';
import { ArrowRight, Eye, Network, Link, RotateCcw } from 'lucide-react';
import { FeatureSlot } from '../../../../ui/kit/FeatureSlot.tsx';
import { openDialog } from '../../../../ui/state/ui-state.ts';
import { useItems } from '../../../../ui/state/content/item-access.ts';
import { copyShareLink } from '../../../../ui/state/sharing/share.ts';
import { Dialog } from '../../../../ui/kit/Dialog.tsx';
import { ListCard } from '../../../../ui/kit/Lists.tsx';
import { rulesToPractice, isFullyAnswered } from '../model/decision.ts';
import { NumberField } from '../../../../ui/kit/Field.tsx';
import { formatRuleLabel, RuleDetails } from './RuleDetails.tsx';
import { MAX_EXERCISE_SEED, PRACTICE_LEVELS, type ExerciseStep, type PracticeExercise } from '../model/exercise.ts';
import { Button } from '../../../../ui/kit/Button.tsx';
import {
  checkExerciseAnswers,
  continueExercise,
  currentExerciseStep,
  formatExerciseFragment,
  isStepFinished,
  nextExerciseStep,
  openExerciseRun,
  randomExerciseSeed,
  restartExercise,
  revealExerciseAnswer,
  startExercise,
  usePracticeStore,
} from '../state/practice-store.ts';
import { useSavedExercise } from '../state/saved-exercise.ts';
import { ExerciseStepView } from './ExerciseStepView.tsx';
import './practice.css';
import { capitalize, formatWordList, nodeName } from '../../../../base/index.ts';
import { Status } from '../../../../ui/kit/Status.tsx';
import { useOtherRunNotation } from '../../../../ui/state/page/other-run-notation.ts';

const MAX_RULES_SHOWN = 3;

function ContinueCard() {
  const { saved } = useSavedExercise();
  if (saved === null || saved.progress.at >= saved.stepCount) return null;
  const level = PRACTICE_LEVELS.find(({ id }) => id === saved.levelId)!;
  return (
    <ListCard
      title={`Continue exercise ${saved.seed}`}
      description={`${level.title}, move ${saved.progress.at + 1} of ${saved.stepCount}`}
      onOpen={() => void continueExercise(level, saved.seed)}
    />
  );
}

export function PracticeDialog() {
  useOtherRunNotation();
  const [seed, setSeed] = useState(randomExerciseSeed);
  const weakRules = rulesToPractice(useItems('practice')).slice(0, MAX_RULES_SHOWN);
  return (
    <Dialog title="Practice" width="wide">
      <ul className="kit-stack practice-choices">
        <ContinueCard />
        <ListCard
          title="Exam questions"
          description="Reason about a table of Multi-Paxos or Raft logs. Each question has feedback and a worked solution."
          onOpen={() => openDialog('question')}
        />
      </ul>
      <h3>Be the node</h3>
      <p>You play one node of a cluster and see only that node’s state. For each incoming message, you decide what the node does.</p>
      <ul className="kit-stack">
        {PRACTICE_LEVELS.map((level) => (
          <ListCard
            key={level.id}
            title={`${level.difficulty}: ${level.title}`}
            description={level.description}
            onOpen={() => void startExercise(level, seed)}
          />
        ))}
      </ul>
      {weakRules.length > 0 && <p>Your most frequent mistakes: {formatWordList(weakRules.map(formatRuleLabel))}.</p>}
      <NumberField
        label="Exercise number"
        value={seed}
        min={1}
        max={MAX_EXERCISE_SEED}
        sentence="Everyone who uses this number gets the same exercise."
        onCommit={setSeed}
      />
    </Dialog>
  );
}

function PracticeFooter({ step }: { readonly step: ExerciseStep }) {
  const { stage, answers, exercise, at } = usePracticeStore();
  if (isStepFinished(stage))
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
      <Button variant="primary" disabled={stage === 'wrong' || !isFullyAnswered(step.questions, answers)} onClick={checkExerciseAnswers}>
        Check
      </Button>
    </>
  );
}

export function ExerciseDialog() {
  useOtherRunNotation();
  const state = usePracticeStore();
  const { exercise, at } = state;
  const step = currentExerciseStep(state);
  if (exercise === null) return <PracticeDialog />;
  if (step === null)
    return (
      <Dialog title="Be the node" width="wide">
        <ExerciseSummary exercise={exercise} />
      </Dialog>
    );
  return (
    <Dialog title={`You are ${nodeName(exercise.node)}`} width="wide" actions={<PracticeFooter step={step} />}>
      <ExerciseStepView key={at} exercise={exercise} step={step} />
    </Dialog>
  );
}

/** End screen of a practice exercise: the first-try score, the rules to practice, and follow-up actions. */
function ExerciseSummary({ exercise }: { readonly exercise: PracticeExercise }) {
  const { firstTries, scores, mistakeExplanations, showingSolution } = usePracticeStore();
  const weakRules = rulesToPractice(scores);
  const build = () => ({ title: 'Be the node', fragment: formatExerciseFragment(exercise) });
  const copyLink = (): void => void copyShareLink({ subject: 'exercise', description: 'The link opens the same exercise.', build });
  return (
    <div className="kit-sections practice-finish">
      {!showingSolution && (
        <Status className="practice-score">
          <b>
            {firstTries.filter(Boolean).length} of {firstTries.length}
          </b>{' '}
          moves correct on the first try.
        </Status>
      )}
      {weakRules.length > 0 && (
        <>
          <h3>Rules to review</h3>
          <ul className="kit-stack-loose">
            {weakRules.slice(0, MAX_RULES_SHOWN).map((code) => (
              <li key={code}>
                <p>
                  <b>{capitalize(formatRuleLabel(code))}</b>: {scores[code]!.right} of {scores[code]!.right + scores[code]!.wrong} correct
                </p>
                <p>{mistakeExplanations[code]}</p>
                <RuleDetails code={code} />
              </li>
            ))}
          </ul>
        </>
      )}
      <p className="kit-row-wrap">
        {!showingSolution && <FeatureSlot slot="PathItemEnd" kind="Exercise" name={exercise.level.id} />}
        <Button onClick={() => void startExercise(exercise.level, randomExerciseSeed())}>New exercise</Button>
        <Button icon={RotateCcw} onClick={() => restartExercise(false)}>
          Try again
        </Button>
        <Button icon={Eye} onClick={() => restartExercise(true)}>
          Show the solution
        </Button>
        <Button onClick={() => openDialog('practice')}>Change level</Button>
      </p>
      <p>
        <Button icon={Link} onClick={copyLink}>
          Copy a link to this exercise
        </Button>
      </p>
    </div>
  );
}
