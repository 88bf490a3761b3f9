// Feedback on the student's answers: the protocol rule that they break, or what the engine did and why.
import { useEffect, useRef } from 'react';
import { Check, Eye, X } from 'lucide-react';
import { computeCorrectAnswers, type PracticeAnswers } from '../model/decision.ts';
import type { ExerciseStep } from '../model/exercise.ts';
import { RuleText } from '../../../ui/panels/rules/RuleText.tsx';
import { usePracticeStore } from '../state/practice-store.ts';
import { Status } from '../../../ui/kit/Status.tsx';

export function MoveFeedback({ step }: { readonly step: ExerciseStep }) {
  const { stage, fault, move } = usePracticeStore();
  const statusRef = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (stage !== 'choosing') statusRef.current?.scrollIntoView({ block: 'nearest' });
  }, [stage]);
  return (
    <Status as="div" ref={statusRef} className="practice-verdict" data-stage={stage}>
      {stage === 'wrong' && fault !== null && (
        <>
          <p>
            <X className="kit-icon" aria-hidden /> <b>This breaks rule {fault.rule}.</b> Choose again, or ask for the answer.
          </p>
          <RuleText code={fault.rule} />
        </>
      )}
      {stage === 'right' && (
        <p>
          <Check className="kit-icon" aria-hidden /> <b>Right.</b>{' '}
          {differsFromEngine(move, step) && 'The rules allow this. The engine does it so: '}
          {step.told}
        </p>
      )}
      {stage === 'shown' && (
        <p>
          <Eye className="kit-icon" aria-hidden /> {step.told}
        </p>
      )}
    </Status>
  );
}

const differsFromEngine = (move: PracticeAnswers, { situation, parts }: ExerciseStep): boolean =>
  Object.entries(computeCorrectAnswers(situation, parts)).some(
    ([part, chosen]) => [...chosen].sort().join() !== [...(move[part] ?? [])].sort().join(),
  );
