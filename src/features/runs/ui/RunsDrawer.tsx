// "My runs" drawer: lists all runs stored in this browser, most recently used first.
import { useEffect, useState } from 'react';
import { Archive, ArchiveRestore, FolderClock, Plus, Download, Pencil, Trash2 } from 'lucide-react';
import { CommandButton } from '../../../ui/kit/CommandButton.tsx';
import { EmptyState } from '../../../ui/kit/EmptyState.tsx';
import { useOtherTabs } from '../../../ui/state/runs/other-tabs.ts';
import { backUpEverything, useBackupStatus } from '../state/backup.ts';
import { describeStoragePersistence, useStoragePersistence } from '../../../ui/state/persistence/storage-persistence.ts';
import { STORAGE_WARNINGS, useStorageStatus } from '../../../ui/state/persistence/storage-status.ts';
import {
  refreshStoredRuns,
  useStoredRuns,
  deleteRunWithUndo,
  downloadRunFromList,
  openRunFromList,
  renameStoredRun,
} from '../state/stored-runs.ts';
import { useRunState } from '../../../ui/state/engine/run-state.ts';
import type { StoredRunSummary } from '../../../runtime/host/protocol.ts';
import { Button, ToolButton } from '../../../ui/kit/Button.tsx';
import { TextField } from '../../../ui/kit/Field.tsx';
import { openFilePicker } from '../../../ui/kit/HiddenFileInput.tsx';
import { Dialog } from '../../../ui/kit/Dialog.tsx';
import { closeDrawerOnPhone } from '../../../ui/kit/layout-mode.ts';
import { RenameField } from '../../../ui/panels/timeline/RenameField.tsx';
import { formatDuration, pluralize } from '../../../base/index.ts';
import { formatRunTitle } from '../../../core/history/run-annotations.ts';
import { formatBytes } from '../../../ui/kit/format.ts';
import './runs.css';

function DeleteRunDialog({ run, onDone }: { readonly run: StoredRunSummary; readonly onDone: () => void }) {
  const remove = (): void => {
    onDone();
    void deleteRunWithUndo(run);
  };
  const saveFirst = async (): Promise<void> => {
    onDone();
    if (await downloadRunFromList(run)) await deleteRunWithUndo(run);
  };
  return (
    <Dialog
      onClose={onDone}
      title={`Delete “${formatRunTitle(run.title)}”?`}
      text={`${run.touched ? 'Your changes are deleted with the run. ' : ''}You can undo this right after deleting. To open the run again later, save it as a file.`}
      actions={
        <>
          <Button onClick={onDone}>Cancel</Button>
          <Button variant="danger" onClick={remove}>
            Delete
          </Button>
          <Button variant="primary" onClick={() => void saveFirst()}>
            Save, then delete
          </Button>
        </>
      }
    />
  );
}

/** The search field appears above this number of runs. */
const SEARCH_THRESHOLD = 8;

export function RunsDrawer() {
  const storedRuns = useStoredRuns((r) => r.runs);
  const open = useRunState((s) => s.run);
  const ready = useRunState((s) => s.engine === 'ready');
  const persistence = useStoragePersistence((p) => p.persisted);
  const storageStatus = useStorageStatus();
  const busy = useBackupStatus((b) => b.busy);
  const [search, setSearch] = useState('');
  const [deleting, setDeleting] = useState<StoredRunSummary | null>(null);
  useEffect(() => {
    if (ready && !busy) void refreshStoredRuns();
  }, [ready, busy, open?.id, open?.title]);
  // For the open run, use the live title and length, which are newer than the stored values.
  const runs = (storedRuns ?? []).map((r) => (r.id === open?.id ? { ...r, title: open.title, events: open.tipEvent, at: open.tipAt } : r));
  const found = filterRunsByTitle(runs, search);
  return (
    <div className="kit-stack-loose">
      <p className="runs-intro">
        Each scenario, lesson or file that you open creates a run
        {storageStatus === 'stored' ? ', which is stored in this browser.' : `. ${STORAGE_WARNINGS[storageStatus]}`}
      </p>
      <div className="kit-actions">
        <CommandButton command="newRun" icon={Plus} />
        <CommandButton command="open" label="Open a run file" tooltip="Open a run that was saved as a file" />
      </div>
      <div className="kit-actions">
        <Button
          icon={Archive}
          aria-disabled={busy || undefined}
          tooltip="Save all runs, lessons and answers as one file"
          onClick={() => void (busy || backUpEverything())}
        >
          Back up everything
        </Button>
        <Button icon={ArchiveRestore} tooltip="Add the contents of a backup file. Nothing is overwritten." onClick={openFilePicker}>
          Restore
        </Button>
      </div>
      {runs.length > SEARCH_THRESHOLD && (
        <TextField
          label="Search my runs"
          bare
          placeholder={`Search ${runs.length} runs`}
          value={search}
          onChange={(e) => setSearch(e.target.value)}
        />
      )}
      {storedRuns?.length === 0 && (
        <EmptyState icon={FolderClock} title="No runs yet" text="Open a scenario or a lesson, and its run will appear here." />
      )}
      {runs.length > 0 && found.length === 0 && (
        <EmptyState
          title="No matching runs"
          action={
            <Button size="sm" onClick={() => setSearch('')}>
              Show all runs
            </Button>
          }
        />
      )}
      <ul className="kit-stack" aria-label="My runs">
        {found.map((run) => (
          <RunCard key={run.id} run={run} open={run.id === open?.id} onDelete={() => setDeleting(run)} />
        ))}
      </ul>
      {runs.length > 0 && (
        <p className="runs-intro">
          Synod removes older, unmodified runs of built-in scenarios.{' '}
          {storageStatus === 'stored' && describeStoragePersistence(persistence)}
        </p>
      )}
      {deleting !== null && <DeleteRunDialog run={deleting} onDone={() => setDeleting(null)} />}
    </div>
  );
}

interface RunCardProps {
  readonly run: StoredRunSummary;
  /** Whether this run is open in this tab. */
  readonly open: boolean;
  readonly onDelete: () => void;
}

/** An entry in the list of runs. Clicking opens the run, and its title can be edited in place. */
function RunCard({ run, open, onDelete }: RunCardProps) {
  const openInOtherTab = useOtherTabs((o) => o.openRuns.some(({ id }) => id === run.id));
  const isOwnedByOtherTab = useOtherTabs((o) => o.openRuns.some(({ id, readOnly }) => id === run.id && !readOnly));
  const isReadOnly = useRunState((s) => open && s.run?.readOnly === true);
  const busy = useStoredRuns((r) => r.busy === run.id);
  const now = useStoredRuns((r) => r.fetchedAt);
  const isStored = useStorageStatus() === 'stored';
  const [renaming, setRenaming] = useState(false);
  const title = formatRunTitle(run.title);
  const handleOpen = async (): Promise<void> => {
    if (open || (await openRunFromList(run))) closeDrawerOnPhone();
  };
  const rename = (name: string | null): void => {
    setRenaming(false);
    if (name !== null) void renameStoredRun(run, name);
  };
  const deleteBlockedReason = open
    ? 'This run is open. To delete it, first open another run.'
    : isOwnedByOtherTab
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
        <span className="kit-list-card-time run-when">{busy ? 'Working…' : describeRunRetention(run, isStored)}</span>
      </button>
      {renaming && <RenameField name={run.title} subject="run" onDone={rename} />}
      <span className="run-acts">
        <ToolButton
          icon={Pencil}
          label={`Rename “${title}”`}
          tooltip="Rename"
          disabled={busy || isReadOnly || isOwnedByOtherTab}
          onClick={() => setRenaming(true)}
        />
        <ToolButton
          icon={Download}
          label={`Save “${title}” as a file`}
          tooltip="Save as a file"
          disabled={busy}
          onClick={() => void downloadRunFromList(run, { offersStudentCopy: true })}
        />
        <ToolButton
          icon={Trash2}
          label={`Delete “${title}”`}
          tooltip={deleteBlockedReason ?? 'Delete'}
          disabled={busy}
          aria-disabled={deleteBlockedReason !== null || undefined}
          onClick={() => deleteBlockedReason === null && onDelete()}
        />
      </span>
    </li>
  );
}

const DAY = new Intl.DateTimeFormat('en-GB', { day: 'numeric', month: 'long' });
const DAY_AND_YEAR = new Intl.DateTimeFormat('en-GB', { day: 'numeric', month: 'long', year: 'numeric' });
const CLOCK = new Intl.DateTimeFormat('en-GB', { hour: '2-digit', minute: '2-digit' });

/** Formats a date relative to `now`: `today, 14:05`, `yesterday, 9:30`, `3 December` or `3 December 2025`. */
function formatRelativeDay(millis: number, now: number): string {
  const [then, today] = [new Date(millis), new Date(now)];
  const yesterday = new Date(now);
  yesterday.setDate(today.getDate() - 1);
  if (then.toDateString() === today.toDateString()) return `today, ${CLOCK.format(then)}`;
  if (then.toDateString() === yesterday.toDateString()) return `yesterday, ${CLOCK.format(then)}`;
  return (then.getFullYear() === today.getFullYear() ? DAY : DAY_AND_YEAR).format(then);
}

/** Describes when a run was last open and when it was created. `open` means that it is open at present. */
function describeRunDates({ begun, used }: StoredRunSummary, open: boolean, now: number): string {
  if (begun === 0) return 'Open the run to see its details.';
  const last = open ? 'Open now' : `Last opened ${formatRelativeDay(used, now)}`;
  const sameDay = new Date(begun).toDateString() === new Date(used).toDateString();
  return sameDay ? last : `${last} · created ${formatRelativeDay(begun, now).replace(/,.*/, '')}`;
}

function describeRunSize({ begun, events, at, bytes }: StoredRunSummary): string {
  if (begun === 0) return '';
  return `${pluralize(events, 'event')}, ${formatDuration(at)} · ${formatBytes(bytes)}`;
}

function describeRunRetention({ touched, custom }: StoredRunSummary, isStored: boolean): string {
  if (touched) return isStored ? 'Modified, kept until you delete it' : 'Modified';
  if (custom !== true) return 'Unmodified built-in scenario';
  return isStored ? 'Kept until you delete it' : 'Unmodified';
}

/** Filters runs to those whose title contains every search word. */
function filterRunsByTitle(runs: readonly StoredRunSummary[], search: string): readonly StoredRunSummary[] {
  const words = search.toLowerCase().split(/\s+/).filter(Boolean);
  return runs.filter((run) => words.every((word) => formatRunTitle(run.title).toLowerCase().includes(word)));
}
