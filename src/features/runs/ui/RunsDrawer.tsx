// "My runs" drawer: lists all runs stored in this browser, most recently used first.
import { useEffect, useState } from 'react';
import { Archive, ArchiveRestore, Copy, FolderClock, Plus, Download, Pencil, Trash2 } from 'lucide-react';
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
  duplicateStoredRun,
  isModified,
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
import { formatRunTitle } from '../../../core/history/run-annotations.ts';
import { formatLectureTitle, listLecturesWithRun, listStoredLectures } from '../../../ui/state/lecture/stored-lectures.ts';
import { describeAmongOthers, describeParts, describeRunDates, describeRunSize, describeRunStatus } from './describe-stored-run.ts';
import { LectureList } from './LectureList.tsx';
import './runs.css';
import { useContentItems } from '../../../ui/state/content/published-items.ts';

const usePartsText = (run: string): string => describeParts(run, listLecturesWithRun(run, useContentItems().items));

function DeleteRunDialog({ run, onDone }: { readonly run: StoredRunSummary; readonly onDone: () => void }) {
  const parts = usePartsText(run.id);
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
      text={`${parts && `This run is ${parts}. Deleting it removes that part. `}${isModified(run) ? 'Your changes are deleted with the run. ' : ''}You can undo this right after deleting. To open the run again later, save it as a file.`}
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
  // Opening a run can delete the previous one.
  const ready = useRunState((s) => s.engine === 'ready' && s.pendingOpens === 0);
  const persistence = useStoragePersistence((p) => p.persisted);
  const storageStatus = useStorageStatus();
  const busy = useBackupStatus((b) => b.busy);
  const changeCount = useOtherTabs((o) => o.runChangeCount);
  const [search, setSearch] = useState('');
  const [deleting, setDeleting] = useState<StoredRunSummary | null>(null);
  useEffect(() => {
    if (ready && !busy) void refreshStoredRuns();
  }, [ready, busy, changeCount, open?.id, open?.title, open?.acts]);
  // For the open run, use the live values, which are newer than the stored ones. Those of a read-only run may be older.
  const live = open && {
    title: open.title,
    events: open.tipEvent,
    at: open.tipAt,
    ...(!open.readOnly && { work: open.work, touched: open.touched }),
  };
  const runs = (storedRuns ?? []).map((r) => (r.id === open?.id ? { ...r, ...live } : r));
  const found = runs.filter(({ title }) => matchesSearch(formatRunTitle(title), search));
  const lectures = listStoredLectures(useContentItems().items).filter((lecture) => matchesSearch(formatLectureTitle(lecture), search));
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
          tooltip="Save all runs, lectures, lessons and answers as one file"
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
      {runs.length > 0 && found.length + lectures.length === 0 && (
        <EmptyState
          title="No matching runs"
          action={
            <Button size="sm" onClick={() => setSearch('')}>
              Show all runs
            </Button>
          }
        />
      )}
      {storedRuns !== null && lectures.length > 0 && <LectureList lectures={lectures} runs={runs} />}
      <ul className="kit-stack" aria-label="My runs">
        {found.map((run) => (
          <RunCard key={run.id} run={run} runs={runs} open={run.id === open?.id} onDelete={() => setDeleting(run)} />
        ))}
      </ul>
      {runs.length > 0 && (
        <p className="runs-intro">
          Synod removes older, unmodified runs of built-in scenarios, and a new cluster that you only watch and then replace. It keeps every
          part of a lecture. {storageStatus === 'stored' && describeStoragePersistence(persistence)}
        </p>
      )}
      {deleting !== null && <DeleteRunDialog run={deleting} onDone={() => setDeleting(null)} />}
    </div>
  );
}

interface RunCardProps {
  readonly run: StoredRunSummary;
  readonly runs: readonly StoredRunSummary[];
  /** Whether this run is open in this tab. */
  readonly open: boolean;
  readonly onDelete: () => void;
}

/** An entry in the list of runs. Clicking opens the run, and its title can be edited in place. */
function RunCard({ run, runs, open, onDelete }: RunCardProps) {
  const openInOtherTab = useOtherTabs((o) => o.openRuns.some(({ id }) => id === run.id));
  const isOwnedByOtherTab = useOtherTabs((o) => o.openRuns.some(({ id, readOnly }) => id === run.id && !readOnly));
  const isReadOnly = useRunState((s) => open && s.run?.readOnly === true);
  const busy = useStoredRuns((r) => r.busy === run.id);
  const now = useStoredRuns((r) => r.fetchedAt);
  const isStored = useStorageStatus() === 'stored';
  const parts = usePartsText(run.id);
  const identity = describeAmongOthers(run, runs, now);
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
        {identity !== '' && <span className="kit-list-card-time run-when">{identity}</span>}
        <span className="kit-list-card-time run-when">{busy ? 'Working…' : describeRunStatus(run, parts, isStored)}</span>
        <span className="kit-list-card-time run-when">{describeRunDates(run, open || openInOtherTab, now)}</span>
        <span className="kit-list-card-time run-when">{describeRunSize(run)}</span>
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
        {isStored && run.attempt === undefined && (
          <ToolButton
            icon={Copy}
            label={`Duplicate “${title}”`}
            tooltip="Duplicate"
            disabled={busy}
            onClick={() => void duplicateStoredRun(run)}
          />
        )}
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

function matchesSearch(title: string, search: string): boolean {
  const words = search.toLowerCase().split(/\s+/).filter(Boolean);
  return words.every((word) => title.toLowerCase().includes(word));
}
