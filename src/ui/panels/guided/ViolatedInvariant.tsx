// The details of a violation that its caption leaves out: the invariant's code, the event and the two conflicting facts.
import { formatEventNumber } from '../../../base/index.ts';
import { violatedInvariantName } from '../../../core/view/labels.ts';
import { TranslatableText } from '../../kit/TranslatableText.tsx';
import { useRunState } from '../../state/engine/run-state.ts';

export function ViolatedInvariant() {
  const frame = useRunState((s) => s.frame);
  if (frame?.board?.recentStep?.kind !== 'violation' || frame.violation === null) return null;
  const { event, facts } = frame.violation;
  return (
    <div>
      <div className="pseudocode-title">
        <TranslatableText text={`Violated at event ${formatEventNumber(event)}: ${violatedInvariantName(frame)}`} />
      </div>
      <p>
        <TranslatableText text={facts.join(' ')} />
      </p>
    </div>
  );
}
