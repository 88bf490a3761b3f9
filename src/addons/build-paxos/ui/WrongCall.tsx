// The call that the result of Check reports, as the code saw it and as the board shows it.
import { nodeName } from '../../../base/index.ts';
import { formatCall, formatResult } from '../../../core/rule-code/format-call.ts';
import { SYNC_PROPERTIES } from '../../../core/rule-code/properties.ts';
import { describeCallLegend } from '../model/call-legend.ts';
import type { ReportedCall } from '../model/run-evidence.ts';
import { CodeText } from './CodeText.tsx';

export function WrongCall({ reported: { call, property, inRun } }: { readonly reported: ReportedCall }) {
  // In any other finding, a missing fsync() would look like the cause.
  const result = formatResult(call, { mentionsSync: SYNC_PROPERTIES.includes(property) });
  const legend = inRun && describeCallLegend(call, inRun.entriesByValue);
  return (
    <p className="check-call">
      {inRun === undefined ? 'For example, ' : `At ${nodeName(inRun.node)}, `}
      <code>{formatCall(call)}</code> <span translate="no">{result}.</span> {legend && <CodeText text={legend} />}
    </p>
  );
}
