// The slider for the fsync latency, and its effect on a write. Dragging previews the effect, and releasing applies it.
import { useRef, useState } from 'react';
import { formatDuration } from '../../../base/format.ts';
import type { Micros } from '../../../base/units.ts';
import type { SimulationInput } from '../../../core/sim/index.ts';
import type { Frame } from '../../../core/view/frame.ts';
import { Slider } from '../../kit/Slider.tsx';
import { useDraftValue } from '../../kit/use-draft-value.ts';
import { sendSimInputs, spliceInput } from '../../state/controls/actions.ts';
import { showNotice } from '../../state/page/notices.ts';
import { useRunState } from '../../state/engine/run-state.ts';
import './cluster-settings.css';
import './write-time.css';
import { findChapterScenario } from '../../state/playback/chapter-scenarios.ts';
import { runTransition } from '../../state/playback/transitions.ts';
import { useMode } from '../../state/engine/run-mode.ts';
import { WriteTime } from './WriteTime.tsx';

const FSYNC_RANGE_MICROS = { min: 100, max: 100_000, step: 100 } as const;

/** Returns each node's fsync latency, or null for a node that uses the default. */
const ownLatenciesOf = ({ nodes, config }: Frame): (Micros | null)[] => nodes.map(({ id }) => config.nodeSyncMicros[id - 1] ?? null);

async function applyDraft(syncMicros: Micros): Promise<void> {
  const { frame, run } = useRunState.getState();
  if (syncMicros === frame?.config.syncMicros) return;
  const chapter = run?.touched === false ? findChapterScenario('current') : undefined;
  if (chapter !== undefined)
    return runTransition(async () => (await import('../../state/runs/one-value-runs.ts')).reopenChapter(chapter, syncMicros));
  await spliceInput({ kind: 'set', field: 'syncMicros', value: syncMicros });
  if (frame === null || ownLatenciesOf(frame).includes(null)) return;
  const resets = frame.nodes.map(({ id }): SimulationInput => ({ kind: 'set-node-sync', node: id, micros: null }));
  showNotice({
    id: 'own-latencies',
    title: 'No disk changed',
    text: 'Each has its own latency.',
    action: { label: 'Apply to all disks', run: () => void sendSimInputs(resets) },
  });
}

export function FsyncControl() {
  const syncMicros = useRunState((s) => s.frame?.config.syncMicros);
  const { hasClients } = useMode();
  const { draft: committed, commitSoon, flush } = useDraftValue(applyDraft);
  const [dragged, setDragged] = useState<Micros | null>(null);
  const isPointerDown = useRef(false);
  if (syncMicros === undefined) return null;
  const endDrag = (): void => {
    isPointerDown.current = false;
    setDragged(null);
    flush();
  };
  return (
    <div
      className="fsync"
      onPointerDownCapture={() => (isPointerDown.current = true)}
      onPointerUp={endDrag}
      onPointerCancel={endDrag}
      onBlur={flush}
    >
      <Slider
        label="fsync"
        value={committed ?? syncMicros}
        {...FSYNC_RANGE_MICROS}
        scale="log"
        format={formatDuration}
        needs="syncMicros"
        onChange={(micros) => isPointerDown.current && setDragged(micros)}
        onCommit={commitSoon}
      />
      {hasClients && (
        <div className="fsync-effect">
          <WriteTime draftMicros={dragged ?? committed} />
        </div>
      )}
    </div>
  );
}
