// The header's warning about work that is not stored on this device.
import { Chip } from '../../ui/kit/Chip.tsx';
import { useRunState } from '../../ui/state/engine/run-state.ts';
import { updateStorageNotice } from '../../ui/state/persistence/storage-failure.ts';
import { STORAGE_WARNINGS, useStorageStatus } from '../../ui/state/persistence/storage-status.ts';
import { openNewTabPrompt } from './new-tab-prompt.ts';

const LABELS = { partitioned: 'Embedded', standalone: 'Web page' } as const;

export function StorageWarning() {
  const status = useStorageStatus();
  const isReadOnly = useRunState(({ run }) => run?.readOnly);
  if (isReadOnly === undefined) return null;
  if (status === 'memory')
    return (
      <Chip className="shell-storage-warning" tone="warn" onClick={() => updateStorageNotice()}>
        Not saved
      </Chip>
    );
  if (status === 'temporary')
    return (
      <Chip className="shell-storage-warning" tone="warn" aria-haspopup="dialog" onClick={openNewTabPrompt}>
        Watch only
      </Chip>
    );
  if (isReadOnly) return <WarningLabel text="Read-only" detail="This run is open in another tab." />;
  return status === 'stored' ? null : <WarningLabel text={LABELS[status]} detail={STORAGE_WARNINGS[status]} />;
}

const WarningLabel = ({ text, detail }: { readonly text: string; readonly detail: string }) => (
  <p className="shell-storage-warning" title={detail}>
    {text}
  </p>
);
