// An entry in the list of runs. Clicking opens the run, and its title can be edited in place.
import { useState } from 'react';
import { Download, Pencil, Trash2 } from 'lucide-react';
import { useOthers } from '../../../ui/state/others.ts';
import { openRun, renameRun, saveRun, useRuns } from '../state/runs.ts';
import type { KeptRun } from '../../../runtime/host/protocol.ts';
import { IconButton } from '../../../ui/kit/Button.tsx';
import { uncoverStage } from '../../../ui/kit/layout-mode.ts';
import { RenameField } from '../../../ui/panels/timeline/RenameField.tsx';
import { describeUse, sayLength, sayWhen, titleOf } from './run-words.ts';

interface RunCardProps {
  readonly run: KeptRun;
  /** Whether this run is open in this tab. */
  readonly open: boolean;
  readonly onDelete: () => void;
}

export function RunCard({ run, open, onDelete }: RunCardProps) {
  const elsewhere = useOthers((o) => o.open.includes(run.id));
  const busy = useRuns((r) => r.busy === run.id);
  const now = useRuns((r) => r.asked);
  const [renaming, setRenaming] = useState(false);
  const title = titleOf(run);
  const go = async (): Promise<void> => {
    if (open || (await openRun(run))) uncoverStage();
  };
  const rename = (name: string | null): void => {
    setRenaming(false);
    if (name !== null) void renameRun(run, name);
  };
  const kept = open ? 'This run is open. Open another one first, then delete it.' : elsewhere ? 'This run is open in another tab.' : null;
  return (
    <li className="run" data-current={open || undefined} aria-busy={busy || undefined}>
      <button type="button" className="run-open" aria-current={open || undefined} disabled={busy} onClick={() => void go()}>
        <span className="run-title">
          <span className="run-name">{title}</span>
          {(open || elsewhere) && <span className="run-here">{open ? 'here' : 'in another tab'}</span>}
        </span>
        <span className="run-when">{sayWhen(run, open || elsewhere, now)}</span>
        <span className="run-when">{sayLength(run)}</span>
        <span className="run-when">{busy ? 'One moment' : describeUse(run)}</span>
      </button>
      {renaming && <RenameField name={run.title} of="run" onDone={rename} />}
      <span className="run-acts">
        <IconButton
          icon={Pencil}
          label={`Rename “${title}”`}
          tooltip="Rename"
          look="quiet"
          size="sm"
          disabled={busy || (elsewhere && !open)}
          onClick={() => setRenaming(true)}
        />
        <IconButton
          icon={Download}
          label={`Save “${title}” as a file`}
          tooltip="Save as a file"
          look="quiet"
          size="sm"
          disabled={busy}
          onClick={() => void saveRun(run)}
        />
        <IconButton
          icon={Trash2}
          label={`Delete “${title}”`}
          tooltip={kept ?? 'Delete'}
          look="quiet"
          size="sm"
          disabled={busy}
          aria-disabled={kept !== null || undefined}
          onClick={() => kept === null && onDelete()}
        />
      </span>
    </li>
  );
}
