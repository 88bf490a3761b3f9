// About how long a write takes now, as one figure beside the fsync slider.
import { useEffect, useState } from 'react';
import { formatDuration } from '../../../base/format.ts';
import type { Micros } from '../../../base/units.ts';
import type { WriteTimeReport } from '../../../runtime/host/protocol.ts';
import { engine } from '../../state/engine/engine-client.ts';
import { useIsHiddenByQuestion } from '../../state/lecture/open-question.ts';
import { currentBranchKey, useRunState, type RunState } from '../../state/engine/run-state.ts';
import { coalesceCalls, makeThrottle } from '../../state/page/throttle.ts';

/** Limits the trials during playback, in which elections can follow each other faster than anyone can read. */
const PLAYBACK_REFRESH_MS = 700;

const TRIAL_DESCRIPTION = 'From a trial write in a copy of this cluster. It leaves out elections, and random delays and losses.';

/** Changes whenever the report may change. Heartbeats and writes do not change it. */
function reportKeyOf({ run, frame }: RunState): string {
  if (frame === null) return '';
  const { config, cuts, standingLosses, members, board } = frame;
  const nodes = frame.nodes.map(({ status, role, promised, disk }) => [status, role, promised?.text, disk.full, disk.failsNextSync]);
  return JSON.stringify([currentBranchKey(run), run?.acts, config, cuts, standingLosses, members, nodes, board?.load === undefined]);
}

function useWriteTimeReport(draft: Micros | null): WriteTimeReport | null {
  const [report, setReport] = useState<WriteTimeReport | null>(null);
  const [request] = useState(() =>
    // The request fails while the engine restarts, which a notice already reports.
    coalesceCalls((syncMicros: Micros | null) =>
      engine.request('write-time', { preview: syncMicros === null ? null : { syncMicros } }).then(setReport, () => setReport(null)),
    ),
  );
  useEffect(() => {
    void request(draft);
    if (draft !== null) return undefined;
    let key = reportKeyOf(useRunState.getState());
    let requestedAt = -Infinity;
    // An action updates the store twice, for the run and for the frame. The throttle merges both updates into one request.
    const refresh = makeThrottle(() => void request(null), 0);
    const unsubscribe = useRunState.subscribe((state) => {
      if ((state.playing && performance.now() - requestedAt < PLAYBACK_REFRESH_MS) || reportKeyOf(state) === key) return;
      key = reportKeyOf(state);
      requestedAt = performance.now();
      refresh.schedule();
    });
    return () => {
      unsubscribe();
      refresh.cancel();
    };
  }, [draft, request]);
  return report;
}

/** `draftMicros` is the slider's value while it is not applied yet. */
export function WriteTime({ draftMicros }: { readonly draftMicros: Micros | null }) {
  const report = useWriteTimeReport(draftMicros);
  const isHidden = useIsHiddenByQuestion('explanation');
  if (report === null || isHidden) return null;
  if (report.outcome === 'no-reply')
    return (
      <span title={TRIAL_DESCRIPTION}>
        <span>a write gets</span> <b>no reply</b>
      </span>
    );
  return (
    <span title={TRIAL_DESCRIPTION}>
      <span>a write takes</span> <b data-estimate={report.needsElection ? 'over' : 'about'}>{formatDuration(report.micros)}</b>
    </span>
  );
}
