// An entry in the list of runs. Clicking opens the run, and its title can be edited in place.
import { useState } from 'react';
import { Download, Pencil, Trash2 } from 'lucide-react';
import { useOtherTabs } from '../../../ui/state/other-tabs.ts';
import { openRunFromList, renameStoredRun, downloadRunFromList, useStoredRuns } from '../state/stored-runs.ts';
import type { StoredRunSummary } from '../../../runtime/host/protocol.ts';
import { IconButton } from '../../../ui/kit/Button.tsx';
import { closeDrawerOnPhone } from '../../../ui/kit/layout-mode.ts';
import { RenameField } from '../../../ui/panels/timeline/RenameField.tsx';
import { describeRunRetention, describeRunSize, describeRunDates, runDisplayTitle } from './run-labels.ts';

interface RunCardProps {
  readonly run: StoredRunSummary;
  /** Whether this run is open in this tab. */
  readonly open: boolean;
  readonly onDelete: () => void;
}

export function RunCard({ run, open, onDelete }: RunCardProps) {
  const openInOtherTab = useOtherTabs((o) => o.open.includes(run.id));
  const busy = useStoredRuns((r) => r.busy === run.id);
  const now = useStoredRuns((r) => r.fetchedAt);
  const [renaming, setRenaming] = useState(false);
  const title = runDisplayTitle(run);
  const handleOpen = async (): Promise<void> => {
    if (open || (await openRunFromList(run))) closeDrawerOnPhone();
  };
  const rename = (name: string | null): void => {
    setRenaming(false);
    if (name !== null) void renameStoredRun(run, name);
  };
  const deleteBlockedReason = open
    ? 'This run is open. To delete it, first open another run.'
    : openInOtherTab
      ? 'This run is open in another tab.'
      : null;
  return (
    <li className="kit-list-card run" data-current={open || undefined} aria-busy={busy || undefined}>
      <button
        type="button"
        className="kit-list-card-button run-open"
        aria-current={open || undefined}
        disabled={busy}
        onClick={() => void handleOpen()}
      >
        <span className="kit-list-card-title run-title">
          <span className="run-name">{title}</span>
          {(open || openInOtherTab) && <span className="kit-current-badge">{open ? 'open' : 'in another tab'}</span>}
        </span>
        <span className="kit-list-card-time run-when">{describeRunDates(run, open || openInOtherTab, now)}</span>
        <span className="kit-list-card-time run-when">{describeRunSize(run)}</span>
        <span className="kit-list-card-time run-when">{busy ? 'Working…' : describeRunRetention(run)}</span>
      </button>
      {renaming && <RenameField name={run.title} subject="run" onDone={rename} />}
      <span className="run-acts">
        <IconButton
          icon={Pencil}
          label={`Rename “${title}”`}
          tooltip="Rename"
          variant="quiet"
          size="sm"
          disabled={busy || (openInOtherTab && !open)}
          onClick={() => setRenaming(true)}
        />
        <IconButton
          icon={Download}
          label={`Save “${title}” as a file`}
          tooltip="Save as a file"
          variant="quiet"
          size="sm"
          disabled={busy}
          onClick={() => void downloadRunFromList(run)}
        />
        <IconButton
          icon={Trash2}
          label={`Delete “${title}”`}
          tooltip={deleteBlockedReason ?? 'Delete'}
          variant="quiet"
          size="sm"
          disabled={busy}
          aria-disabled={deleteBlockedReason !== null || undefined}
          onClick={() => deleteBlockedReason === null && onDelete()}
        />
      </span>
    </li>
  );
}
