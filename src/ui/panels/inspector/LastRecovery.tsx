// Links from the inspector to the steps of a recovery on the board.
import { formatTime, type EventNumber, type NodeId } from '../../../base/index.ts';
import type { TimelineMarker } from '../../../core/narration/described-event.ts';
import { Section } from '../../kit/Panel.tsx';
import { useRunState } from '../../state/engine/run-state.ts';
import { showRecovery } from '../../state/playback/show-recovery.ts';
import { InspectorActions } from './PropertyList.tsx';
import type { MenuAction } from '../../kit/Menu.tsx';

export const recoveryAction = (event: EventNumber): MenuAction => ({
  label: 'Step through the recovery',
  sentence: 'Shows on the board how the records on disk rebuild the memory.',
  run: () => showRecovery(event),
});

/** Returns the timeline marker of the node's last restart or power failure before `event`. */
export const findLastRecovery = (marks: readonly TimelineMarker[], node: NodeId, event: EventNumber): TimelineMarker | undefined =>
  marks.findLast((m) => m.event < event && (m.kind === 'power-failure' || (m.kind === 'restart' && m.actor === node)));

export function LastRecovery({ node, event }: { readonly node: NodeId; readonly event: EventNumber }) {
  const marks = useRunState((s) => s.run?.marks) ?? [];
  const mark = findLastRecovery(marks, node, event);
  if (mark === undefined) return null;
  return (
    <Section title="Last recovery" note={`at ${formatTime(mark.at)} ms`}>
      <InspectorActions actions={[recoveryAction(mark.event)]} />
    </Section>
  );
}
