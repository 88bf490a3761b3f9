// Describes the visible part of the diagram for screen readers. Updates only while paused, once the view has settled.
import { useEffect, useState } from 'react';
import { useUiState } from '../../state/ui-state.ts';
import { useRunState } from '../../state/run-state.ts';
import { visibleTimeRange } from '../../../core/view/space-time/layout.ts';
import { describeDiagramRange, type DiagramDescription } from '../../../core/view/space-time/describe-diagram.ts';
import { currentProtocolTexts } from '../../state/protocol-texts.ts';
import type { UseDiagramResult } from './use-diagram.ts';

const DEBOUNCE_MS = 400;

export function DiagramTextAlternative({ diagram, feed }: UseDiagramResult) {
  const playing = useRunState((s) => s.playing);
  const event = useRunState((s) => (s.playing ? 0 : (s.frame?.event ?? 0)));
  const { heartbeats } = useUiState((c) => c.diagram);
  const [description, setDescription] = useState<DiagramDescription | null>(null);
  const { stretch } = feed;
  useEffect(() => {
    if (playing) return undefined;
    const timer = setTimeout(() => {
      const scene = diagram.scene;
      if (scene === null) return;
      const { from, to } = visibleTimeRange(scene.layout, scene.view);
      setDescription(describeDiagramRange(scene.data, from, Math.min(to, scene.now), heartbeats, currentProtocolTexts()));
    }, DEBOUNCE_MS);
    return () => clearTimeout(timer);
  }, [diagram, playing, event, stretch, heartbeats]);
  if (description === null) return null;
  return (
    <div className="unseen" role="group" aria-label="The diagram in words">
      <p>{description.summary}</p>
      <Sentences title="Nodes" of={description.nodes} />
      <Sentences title="What happened" of={description.happenings} />
      <Sentences title="Messages" of={description.messages} />
      <Sentences title="Disks" of={description.syncs} />
    </div>
  );
}

function Sentences({ title, of }: { readonly title: string; readonly of: readonly string[] }) {
  if (of.length === 0) return null;
  return (
    <ul aria-label={title}>
      {of.map((s, i) => (
        <li key={i}>{s}</li>
      ))}
    </ul>
  );
}
