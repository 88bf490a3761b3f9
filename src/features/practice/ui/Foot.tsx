// Buttons of an exercise step: check the move, show the answer, view the cluster, continue.
import { ArrowRight, Eye, Network } from 'lucide-react';
import { isWhole } from '../model/decision.ts';
import type { Step } from '../model/exercise.ts';
import { Button } from '../../../ui/kit/Button.tsx';
import { check, next, showAnswer, showCluster, usePractising } from './practising.ts';

export function Foot({ step }: { readonly step: Step }) {
  const { stage, move, exercise, at } = usePractising();
  if (stage === 'right' || stage === 'shown')
    return (
      <>
        <Button
          icon={Network}
          tooltip="Opens this run on the page, at this moment. The exercise waits for you."
          onClick={() => void showCluster()}
        >
          See the whole cluster
        </Button>
        <Button look="primary" icon={ArrowRight} onClick={next}>
          {at + 1 === exercise?.steps.length ? 'Finish' : 'Next'}
        </Button>
      </>
    );
  return (
    <>
      <Button icon={Eye} onClick={showAnswer}>
        Show the answer
      </Button>
      <Button look="primary" disabled={stage === 'wrong' || !isWhole(step.parts, move)} onClick={check}>
        Check
      </Button>
    </>
  );
}
