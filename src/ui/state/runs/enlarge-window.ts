// Starts the open cluster again with the largest window. A running cluster cannot change its α.
import { MAX_WINDOW } from '../../../core/sim/config/node-limits.ts';
import { protocolUsesSetting } from '../../../core/sim/protocol/protocol-catalog.ts';
import type { WorldConfig } from '../../../core/sim/types.ts';
import { showNotice } from '../page/notices.ts';
import { withUndo } from './empty-runs.ts';
import { openNewCluster } from './open-run.ts';
import { startPlayback } from '../playback/playback.ts';
import { useRunState } from '../engine/run-state.ts';
import { formatRunTitleFromConfig } from '../../../core/scenario/default-title.ts';

export async function openClusterWithLargestWindow(): Promise<void> {
  const { run, frame } = useRunState.getState();
  if (run === null || frame === null) return;
  const usesAlpha = protocolUsesSetting(frame.config, 'alpha');
  const config: WorldConfig = { ...frame.config, window: MAX_WINDOW, ...(usesAlpha && { alpha: MAX_WINDOW }) };
  if (!(await openNewCluster(formatRunTitleFromConfig(config), config, { electsLeader: true })).ok) return;
  // As with the load controls, the effect shows only over time.
  await startPlayback();
  showNotice(
    withUndo(run, {
      id: 'enlarged-window',
      title: `New run with a window ${usesAlpha ? 'and α ' : ''}of ${MAX_WINDOW}`,
      text: 'It has the same load and settings, and starts with empty logs.',
    }),
  );
}
