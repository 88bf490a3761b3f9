// The details of a violation that its caption leaves out: the codes of the invariant and the rules, the event and the conflicting facts.
import { formatEventNumber } from '../../../base/index.ts';
import { describeRuleSwitch } from '../../../core/sim/config/switches.ts';
import { isAtViolation } from '../../../core/view/board/board-frame.ts';
import { violatedInvariantName } from '../../../core/view/labels.ts';
import { TranslatableText } from '../../kit/TranslatableText.tsx';
import { useRunState } from '../../state/engine/run-state.ts';

export function ViolatedInvariant() {
  const frame = useRunState((s) => s.frame);
  if (frame === null || !isAtViolation(frame.board) || frame.violation === null) return null;
  const { event, facts } = frame.violation;
  const causes = frame.config.switches.map((name) => describeRuleSwitch(frame.config, name));
  return (
    <div>
      <div className="pseudocode-title">
        <TranslatableText text={`Violated at event ${formatEventNumber(event)}: ${violatedInvariantName(frame)}`} />
      </div>
      <p>
        <TranslatableText text={[...facts, ...causes].join(' ')} />
      </p>
    </div>
  );
}
