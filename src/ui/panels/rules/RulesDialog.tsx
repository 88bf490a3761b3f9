// Shows the rules behind an event, such as L3 or D1. Opened by clicking the rule codes in the event list.
import { closeDialog, useChoices } from '../../state/choices.ts';
import { useRunState } from '../../state/run-state.ts';
import { Dialog } from '../../kit/Dialog.tsx';
import { Rule } from './Rule.tsx';

export function RulesDialog() {
  const codes = useChoices((c) => c.rules);
  const protocol = useRunState((s) => s.frame?.config.protocol);
  const earlier = useRunState((s) => s.earlierEngine);
  return (
    <Dialog
      open
      onClose={closeDialog}
      title={codes.length === 1 ? 'The rule behind this event' : 'The rules behind this event'}
      text={earlier === null ? undefined : `This run goes by engine ${earlier}, whose rules differ in places. These are today’s.`}
    >
      {codes.map((code) => (
        <Rule key={code} code={code} protocol={protocol} />
      ))}
    </Dialog>
  );
}
