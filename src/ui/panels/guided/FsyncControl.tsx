// The slider for the fsync latency.
import { useState } from 'react';
import { formatDuration } from '../../../base/format.ts';
import type { Micros } from '../../../base/units.ts';
import type { WorldConfig } from '../../../core/sim/config.ts';
import { Slider } from '../../kit/Slider.tsx';
import { setConfigField } from '../../state/actions.ts';
import { engine } from '../../state/engine-client.ts';
import { useRunState } from '../../state/run-state.ts';
import { useLatestReply } from '../../state/use-reply.ts';

const FSYNC_RANGE_MICROS = { min: 100, max: 100_000, step: 100 } as const;

export function FsyncControl() {
  const config = useRunState((s) => s.frame?.config);
  return config === undefined ? null : <FsyncSlider config={config} />;
}

function FsyncSlider({ config }: { readonly config: WorldConfig }) {
  const [dragged, setDragged] = useState<Micros | null>(null);
  const syncMicros = dragged ?? config.syncMicros;
  // Every frame carries a new copy of the configuration. An engine that cannot measure the latency rejects the request.
  const { reply, error } = useLatestReply(JSON.stringify([config, syncMicros]), () => engine.request('commit-latency', { syncMicros }));
  return (
    <div className="fsync">
      <Slider
        label="fsync"
        value={config.syncMicros}
        {...FSYNC_RANGE_MICROS}
        scale="log"
        format={formatDuration}
        needs="syncMicros"
        onChange={setDragged}
        onCommit={(micros) => void setConfigField('syncMicros', micros).then(() => setDragged(null))}
      />
      {reply !== null && error === '' && (
        <p className="fsync-effect" title="The median of nine commands in a healthy, idle cluster with these settings">
          {reply.micros === null ? 'No commit succeeds' : `Commit if healthy: ${formatDuration(reply.micros)}`}
        </p>
      )}
    </div>
  );
}
