// Header status: whether the invariants hold, and where the run is stored. Only a violation is a button.
import { OctagonAlert, ShieldCheck } from 'lucide-react';
import { violatedInvariantName } from '../../core/view/labels.ts';
import { standalonePageData } from '../../ui/state/standalone.ts';
import { openDrawer } from '../../ui/state/ui-state.ts';
import { useRunState, type RunState } from '../../ui/state/run-state.ts';
import { Chip } from '../../ui/kit/Chip.tsx';

export function RunStatus() {
  const invariants = useRunState((s) => s.frame?.checks.length ?? 0);
  const violated = useRunState((s) => violatedInvariantName(s.frame));
  const storage = useRunState(storageStatusOf);
  return (
    <div className="shell-status" data-part="checks">
      {violated !== '' ? (
        <Chip
          tone="bad"
          icon={OctagonAlert}
          aria-label={`Invariant violated: ${violated}. Open the invariants.`}
          onClick={() => openDrawer('checks')}
        >
          <span className="shell-violated">Invariant violated</span>
        </Chip>
      ) : (
        invariants > 0 && (
          <p className="shell-invariants" title="Synod checks every invariant after every event. All of them hold.">
            <ShieldCheck className="kit-icon" aria-hidden />
            <span className="shell-status-text">{`${invariants} invariants hold`}</span>
          </p>
        )
      )}
      {storage !== null && (
        <p className={storage.isWarning ? 'shell-storage-warning' : 'shell-status-text'} title={storage.detail}>
          {storage.text}
        </p>
      )}
    </div>
  );
}

interface StorageStatus {
  readonly text: string;
  readonly detail: string;
  readonly isWarning?: true;
}

const STORAGE_STATUSES = {
  readOnly: { text: 'Read-only', detail: 'This run is open in another tab.', isWarning: true },
  standalone: { text: 'Standalone page', detail: 'Changes are lost when this page closes. Save the run as a file to keep them.' },
  memory: { text: 'Not saved', detail: 'This run is in memory only, and is lost when the tab closes.', isWarning: true },
  indexeddb: { text: 'Saved on this device', detail: 'This run is stored in the browser and survives a browser crash.' },
} as const satisfies Record<string, StorageStatus>;

function storageStatusOf({ run }: RunState): StorageStatus | null {
  if (run === null) return null;
  return STORAGE_STATUSES[run.readOnly ? 'readOnly' : standalonePageData === null ? run.storage.kind : 'standalone'];
}
