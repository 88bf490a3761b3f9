// Shows the rules behind an event, such as L3 or D1. Opened by clicking the rule codes in the event list.
import { useUiState } from '../../state/ui-state.ts';
import { useRunState } from '../../state/engine/run-state.ts';
import { Dialog } from '../../kit/Dialog.tsx';
import { RuleText } from './RuleText.tsx';

export function RulesDialog() {
  const codes = useUiState((c) => c.rules);
  const protocol = useRunState((s) => s.frame?.config.protocol);
  const oldEngine = useRunState((s) => s.run?.oldEngine);
  return (
    <Dialog
      title={codes.length === 1 ? 'The rule behind this event' : 'The rules behind this event'}
      text={
        oldEngine === undefined
          ? undefined
          : `This run uses engine ${oldEngine}, which has slightly different rules. The rules below are from the current engine.`
      }
    >
      {codes.map((code) => (
        <RuleText key={code} code={code} protocol={protocol} />
      ))}
    </Dialog>
  );
}
