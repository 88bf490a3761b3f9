// One exercise step: the node's state, the incoming event and the move being composed. Number keys select choices; Enter checks or
// continues.
import { useEffect, useRef, type KeyboardEvent } from 'react';
import type { Exercise, Step } from '../model/exercise.ts';
import { asked } from '../model/decision.ts';
import { say } from '../../../ui/state/speech.ts';
import { Button } from '../../../ui/kit/Button.tsx';
import { KnownView } from './KnownView.tsx';
import { Incoming } from './Incoming.tsx';
import { PartView } from './PartView.tsx';
import { check, choose, leave, next, partInTurn, usePractising } from './practising.ts';
import { Verdict } from './Verdict.tsx';

interface StepProps {
  readonly exercise: Exercise;
  readonly step: Step;
  readonly at: number;
}

export function StepView({ exercise, step, at }: StepProps) {
  const { move, stage, fault } = usePractising();
  const over = stage === 'right' || stage === 'shown';
  const turn = over ? undefined : partInTurn(step.parts, move);
  const view = useRef<HTMLDivElement>(null);
  // Take focus on mount so that the keyboard shortcuts work immediately.
  useEffect(() => view.current?.focus({ preventScroll: true }), []);
  return (
    <div ref={view} className="practice" tabIndex={-1} role="group" aria-labelledby="practice-comes" onKeyDown={(e) => onKey(e, step)}>
      <div className="practice-where">
        <p>
          {exercise.level.title} · exercise {exercise.seed} · move {at + 1} of {exercise.steps.length}
        </p>
        <Button look="quiet" size="sm" onClick={leave}>
          Another exercise
        </Button>
      </div>
      <div className="practice-come">
        <Incoming step={step} />
      </div>
      <KnownView situation={step.situation} />
      <div className="practice-move">
        {asked(step.parts, move).map((part) => (
          <PartView
            key={part.id}
            part={part}
            chosen={move[part.id] ?? []}
            inTurn={part === turn}
            over={over}
            wrong={fault?.part === part.id}
          />
        ))}
        <Verdict step={step} />
      </div>
    </div>
  );
}

function onKey(event: KeyboardEvent, step: Step): void {
  if (event.altKey || event.ctrlKey || event.metaKey) return;
  const { move, stage } = usePractising.getState();
  const over = stage === 'right' || stage === 'shown';
  if (event.key === 'Enter' && !(event.target instanceof HTMLButtonElement && !over && event.target.ariaPressed === 'false')) {
    event.preventDefault();
    if (over) next();
    else check();
    return;
  }
  const part = partInTurn(step.parts, move);
  const choice = /^[1-9]$/.test(event.key) ? part?.choices[Number(event.key) - 1] : undefined;
  if (part === undefined || choice === undefined || over) return;
  event.preventDefault();
  choose(part, choice.id);
  const now = usePractising.getState();
  const taken = now.move[part.id]?.includes(choice.id) === true;
  const turn = partInTurn(step.parts, now.move);
  // The buttons do not have focus, so announce the selection and the next question to screen readers.
  say('selection', `${choice.text}${taken ? '' : ', taken back'}. ${turn === undefined || turn === part ? '' : turn.ask}`);
}
