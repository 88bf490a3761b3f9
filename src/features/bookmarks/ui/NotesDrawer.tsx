// Drawer for a run's lecture, title, author and notes, which are all stored and exported with the run.
import { useRunState } from '../../../ui/state/engine/run-state.ts';
import type { RunViewModel } from '../../../runtime/host/protocol.ts';
import { Section } from '../../../ui/kit/Panel.tsx';
import { TextArea, TextField } from '../../../ui/kit/Field.tsx';
import { useStorageStatus, type StorageStatus } from '../../../ui/state/persistence/storage-status.ts';
import { useOpenPart } from '../../../ui/state/lecture/open-lecture.ts';
import { LectureParts } from './LectureParts.tsx';
import { StepSelection } from './StepSelection.tsx';
import { useRunMetadataForm, type RunMetadataFields } from './use-run-metadata-form.ts';
import { usePermission } from '../../../ui/state/page/permissions.ts';
import './notes.css';

const STORAGE_NOTES: Readonly<Record<StorageStatus, string | undefined>> = {
  stored: 'saved as you type',
  partitioned: undefined,
  temporary: 'not saved',
  memory: 'not saved',
  standalone: 'not saved',
};

export function NotesDrawer() {
  const run = useRunState((s) => s.run);
  return (
    run && (
      <div className="notes">
        <LectureParts />
        {/* The key resets the form when another run opens, so that unsaved text never ends up in the wrong run. */}
        <LectureForm key={run.session} run={run} />
      </div>
    )
  );
}

function LectureForm({ run }: { readonly run: RunViewModel }) {
  const { values, change, commit } = useRunMetadataForm(run);
  const storageStatus = useStorageStatus();
  const isPart = useOpenPart() !== null;
  const readOnly = !usePermission('mayEditRun');
  const field = (name: keyof RunMetadataFields) => ({
    value: values[name],
    readOnly,
    onBlur: commit,
    onChange: (e: { readonly currentTarget: { readonly value: string } }) => change({ [name]: e.currentTarget.value }),
  });
  return (
    <>
      {/* A part is renamed in the list of parts. */}
      {!isPart && <TextField label="Title" maxLength={200} {...field('title')} />}
      <StepSelection run={run} />
      <Section title="About this run" note={readOnly ? 'read-only in this tab' : STORAGE_NOTES[storageStatus]}>
        <TextField label="Author" maxLength={200} placeholder="Your name" {...field('author')} />
        <TextArea
          label="Public notes"
          rows={3}
          maxLength={20_000}
          placeholder="Everyone who gets this run can read these notes"
          {...field('notes')}
        />
        {values.privateNotes !== undefined && <TextArea label="Private notes" rows={3} maxLength={20_000} {...field('privateNotes')} />}
      </Section>
    </>
  );
}
