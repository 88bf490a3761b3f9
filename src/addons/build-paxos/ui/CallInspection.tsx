// What the reported call did besides its result: its JavaScript slips and its console output.
import type { CallInspection } from '../../../consensus/rule-code.ts';
import { listConsoleLines } from '../../../core/rule-code/format-inspection.ts';

interface InspectionProps {
  readonly inspection: CallInspection | null;
}

export const Slips = ({ inspection }: InspectionProps) =>
  inspection?.slips.map(({ message }) => (
    <p key={message}>
      <b>{message}</b>
    </p>
  ));

export function ConsoleOutput({ inspection }: InspectionProps) {
  if (inspection === null || inspection.printed.length === 0) return null;
  return (
    <figure className="check-call check-console">
      <figcaption>Console output of this call</figcaption>
      <pre translate="no" tabIndex={0} role="group" aria-label="Console output">
        {listConsoleLines(inspection).join('\n')}
      </pre>
    </figure>
  );
}
