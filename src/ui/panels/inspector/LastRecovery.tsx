// Links from a node's details to its latest recovery before the playhead.
import { formatTime } from '../../../base/units.ts';
import { showRecovery } from '../../state/actions.ts';
import { useRunState } from '../../state/run-state.ts';
import type { TimelineMarker } from '../../../core/narration/described-event.ts';
import { Button } from '../../kit/Button.tsx';
import { Section } from '../../kit/Panel.tsx';
import { useProtocolTexts } from '../../state/protocol-texts.ts';
import { capitalize } from '../../../base/format.ts';

const NO_MARKERS: readonly TimelineMarker[] = [];

/** Returns the timeline marker of the node's last restart or power failure before `event`. */
export const findLastRecovery = (marks: readonly TimelineMarker[], node: number, event: number): TimelineMarker | undefined =>
  marks.findLast((m) => m.event < event && (m.kind === 'power-failure' || (m.kind === 'restart' && m.actor === node)));

export function LastRecovery({ node, event }: { readonly node: number; readonly event: number }) {
  const t = useProtocolTexts();
  const marks = useRunState((s) => s.run?.marks) ?? NO_MARKERS;
  const mark = findLastRecovery(marks, node, event);
  if (mark === undefined) return null;
  return (
    <Section title="Its last recovery" note={`at ${formatTime(mark.at)} ms`}>
      <div className="kit-actions-tight">
        <Button
          size="sm"
          tooltip={`${capitalize(t.checkpoint)}, records, ${t.entries} run again: what each gave back, in order.`}
          onClick={() => showRecovery(node, mark.event)}
        >
          Step through it
        </Button>
      </div>
    </Section>
  );
}
