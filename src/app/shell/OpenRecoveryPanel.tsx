// Shown when opening a run is slow or fails: displays progress and recovery actions.
import { Download, Globe, RotateCcw, X } from 'lucide-react';
import { downloadStoredRun, startFreshRun, cancelOpeningRun, retryEngineStart } from '../../features/runs/state/recovery.ts';
import { useRunState } from '../../ui/state/engine/run-state.ts';
import { Button } from '../../ui/kit/Button.tsx';
import { Status } from '../../ui/kit/Status.tsx';
import { describeOpeningProgress } from '../../ui/panels/start/describe-status.ts';
import { getPermissions, usePermission } from '../../ui/state/page/permissions.ts';
import './ways-out.css';

export function OpenRecoveryPanel() {
  const engine = useRunState((s) => s.engine);
  const opening = useRunState((s) => s.opening);
  const reason = useRunState((s) => s.engineError);
  const title = engine === 'stopped' ? 'The run could not be opened' : 'Opening the run';
  return (
    <section className="ways-out" data-watchable aria-labelledby="ways-out" data-part="opening">
      <h2 id="ways-out">{title}</h2>
      <Status progress={opening !== null}>
        {opening !== null ? describeOpeningProgress(opening) : engine === 'stopped' ? describeFailure(reason) : SLOW_OPEN_MESSAGE}
      </Status>
      {opening !== null && <progress aria-label="Progress" value={opening.done} max={opening.total} />}
      {engine === 'ready' ? (
        <div className="kit-actions">
          <Button icon={X} onClick={() => void cancelOpeningRun()}>
            Cancel
          </Button>
        </div>
      ) : (
        <RecoveryActions />
      )}
    </section>
  );
}

const SLOW_OPEN_MESSAGE = 'This is taking longer than usual. You can wait, or choose an action below.';

const describeFailure = (reason: string): string =>
  `${reason === '' ? '' : `Reason: ${reason.replace(/\.$/, '')}. `}${getPermissions().storesRuns ? 'The stored run is unchanged.' : ''}`;

function RecoveryActions() {
  const storesRuns = usePermission('storesRuns');
  return (
    <>
      <div className="kit-actions">
        {storesRuns && (
          <Button icon={Download} onClick={() => void downloadStoredRun()}>
            Save the stored run
          </Button>
        )}
        <Button icon={Globe} onClick={() => void startFreshRun()}>
          Start a new run
        </Button>
        <Button icon={RotateCcw} onClick={() => void retryEngineStart()}>
          Try again
        </Button>
      </div>
      {storesRuns && <p className="kit-fine-print">A new run does not replace this one. Both are listed in Scenarios &gt; My runs.</p>}
    </>
  );
}
