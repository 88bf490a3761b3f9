// Space-time diagram: one lane per node, time from left to right, with every message and all disk activity. Follows the playhead until the
// user moves the view.
import type { ReactNode } from 'react';
import { Waypoints } from 'lucide-react';
import { useRunState } from '../../state/run-state.ts';
import { EmptyState } from '../../kit/EmptyState.tsx';
import { Panel } from '../../kit/Panel.tsx';
import { DiagramFooter } from './DiagramFooter.tsx';
import { DiagramCanvas } from './DiagramCanvas.tsx';
import { DiagramToolbar } from './DiagramToolbar.tsx';
import { DiagramTextAlternative } from './DiagramTextAlternative.tsx';
import { useDiagram } from './use-diagram.ts';
import './space-time.css';

export function SpaceTimePanel({ heading }: { readonly heading?: ReactNode }) {
  const started = useRunState((s) => s.frame !== null);
  const { diagram, feed } = useDiagram();
  return (
    <Panel
      title="Space–time"
      heading={heading}
      flush
      className="space-time-panel"
      actions={started && <DiagramToolbar diagram={diagram} />}
    >
      <div className="space-time">
        {started ? (
          <>
            <DiagramCanvas diagram={diagram} error={feed.stretch === null ? feed.error : ''} />
            <DiagramFooter diagram={diagram} feed={feed} />
            <DiagramTextAlternative diagram={diagram} feed={feed} />
          </>
        ) : (
          <EmptyState icon={Waypoints} title="Nothing has happened yet" text="Messages are drawn as soon as the run begins." />
        )}
      </div>
    </Panel>
  );
}
