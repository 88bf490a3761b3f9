// Feedback on a move: the rule that it breaks, or what the engine did and why.
import { useEffect, useRef } from 'react';
import { Check, Eye, X } from 'lucide-react';
import { engineMove, type Move } from '../model/decision.ts';
import type { Step } from '../model/exercise.ts';
import { Rule } from '../../../ui/panels/rules/Rule.tsx';
import { usePractising } from './practising.ts';
import { Status } from '../../../ui/kit/Status.tsx';

export function Verdict({ step }: { readonly step: Step }) {
  const { stage, fault, move } = usePractising();
  const said = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (stage !== 'choosing') said.current?.scrollIntoView({ block: 'nearest' });
  }, [stage]);
  return (
    <Status as="div" ref={said} className="practice-verdict" data-stage={stage}>
      {stage === 'wrong' && fault !== null && (
        <>
          <p>
            <X className="kit-icon" aria-hidden /> <b>This breaks rule {fault.rule}.</b> Choose again, or ask for the answer.
          </p>
          <Rule code={fault.rule} />
        </>
      )}
      {stage === 'right' && (
        <p>
          <Check className="kit-icon" aria-hidden /> <b>Right.</b> {isOther(move, step) && 'The rules allow this. The engine does it so: '}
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

const isOther = (move: Move, { situation, parts }: Step): boolean =>
  Object.entries(engineMove(situation, parts)).some(
    ([part, chosen]) => [...chosen].sort().join() !== [...(move[part] ?? [])].sort().join(),
  );
