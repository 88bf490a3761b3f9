// Drawer for a run's title, author, notes and bookmarks, which are all stored and exported with the run.
import { pluralize, formatInteger, formatTime, verbatim } from '../../../base/index.ts';
import { Bookmark, ChevronLeft, ChevronRight, Pencil, Trash2 } from 'lucide-react';
import { parseAssignment } from '../../../core/scenario/assignment.ts';
import { CommandButton, CommandIconButton } from '../../../ui/kit/CommandButton.tsx';
import { EmptyState } from '../../../ui/kit/EmptyState.tsx';
import { bookmarksOnBranchPath, bookmarksOnOtherBranches, findAdjacentBookmark } from '../../../ui/state/bookmark-queries.ts';
import { useRunState } from '../../../ui/state/run-state.ts';
import { goToBookmark } from '../../../ui/state/step-playback.ts';
import { openBookmarkEditor, removeBookmark } from '../state/bookmarks.ts';
import type { BookmarkViewModel, RunViewModel } from '../../../runtime/host/protocol.ts';
import { IconButton } from '../../../ui/kit/Button.tsx';
import { Section } from '../../../ui/kit/Panel.tsx';
import { TextArea, TextField } from '../../../ui/kit/Field.tsx';
import { MigrateRunPrompt } from '../../../ui/panels/start/MigrateRunPrompt.tsx';
import { closeDrawerOnPhone } from '../../../ui/kit/layout-mode.ts';
import { useRunMetadataForm, type RunMetadataFields } from './use-run-metadata-form.ts';
import './notes.css';

export function NotesDrawer() {
  const run = useRunState((s) => s.run);
  const legacyEngine = useRunState((s) => s.earlierEngine);
  if (run === null) return null;
  return (
    <>
      {/* The key resets the form when another run opens, so that unsaved text never ends up in the wrong run. */}
      <MetadataForm key={run.session} run={run} />
      {legacyEngine !== null && (
        <Section title="An earlier engine">
          <MigrateRunPrompt version={legacyEngine} />
        </Section>
      )}
      <Bookmarks run={run} />
    </>
  );
}

function MetadataForm({ run }: { readonly run: RunViewModel }) {
  const { values, change, commit } = useRunMetadataForm(run);
  const { readOnly } = run;
  const field = (name: keyof RunMetadataFields) => ({
    value: values[name],
    readOnly,
    onBlur: commit,
    onChange: (e: { readonly currentTarget: { readonly value: string } }) => change({ [name]: e.currentTarget.value }),
  });
  return (
    <Section
      title="About this run"
      note={readOnly ? 'read-only in this tab' : run.storage.kind === 'memory' ? 'in memory only, until you save' : 'saved as you type'}
    >
      <TextField label="Title" maxLength={200} {...field('title')} />
      <TextField label="Author" maxLength={200} placeholder="Your name" {...field('author')} />
      <TextArea label="Notes" rows={3} maxLength={20_000} placeholder="Observations and questions about this run" {...field('notes')} />
    </Section>
  );
}

function Bookmarks({ run }: { readonly run: RunViewModel }) {
  const here = bookmarksOnBranchPath(run);
  const elsewhere = bookmarksOnOtherBranches(run);
  const names = new Map(run.branches.map((b) => [b.id, b.name]));
  return (
    <Section title="Bookmarks" note={run.bookmarks.length === 0 ? undefined : formatInteger(run.bookmarks.length)}>
      {run.bookmarks.length === 0 ? <NoBookmarks /> : <BookmarkToolbar run={run} />}
      {here.length > 0 && <BookmarkList bookmarks={here} readOnly={run.readOnly} label="Bookmarks of the current branch" />}
      {elsewhere.length > 0 && (
        <>
          <p className="notes-group">On other branches</p>
          <BookmarkList bookmarks={elsewhere} readOnly={run.readOnly} label="Bookmarks of other branches" names={names} />
        </>
      )}
    </Section>
  );
}

function NoBookmarks() {
  return (
    <EmptyState
      icon={Bookmark}
      title="No bookmarks yet"
      text="A bookmark marks a moment with a title, notes and an optional question."
      action={<CommandButton command="bookmark" />}
    />
  );
}

function BookmarkToolbar({ run }: { readonly run: RunViewModel }) {
  const event = useRunState((s) => s.frame?.event ?? 0);
  return (
    <div className="kit-row">
      <CommandButton command="bookmark" label="Add" tooltip="Bookmark the current moment" />
      <span className="kit-spacer" />
      <CommandIconButton command="bookmarkBack" icon={ChevronLeft} disabled={findAdjacentBookmark(run, event, -1) === undefined} />
      <CommandIconButton command="bookmarkNext" icon={ChevronRight} disabled={findAdjacentBookmark(run, event, 1) === undefined} />
    </div>
  );
}

interface ListProps {
  readonly bookmarks: readonly BookmarkViewModel[];
  readonly readOnly: boolean;
  readonly label: string;
  /** Branch names by ID. If given, each bookmark shows its branch. */
  readonly names?: ReadonlyMap<number, string>;
}

function BookmarkList({ bookmarks, readOnly, label, names }: ListProps) {
  const event = useRunState((s) => (names === undefined ? s.frame?.event : undefined));
  return (
    <ol className="kit-stack" aria-label={label}>
      {bookmarks.map((b) => (
        <li key={`${b.branch} ${b.event}`} className="kit-list-card" data-current={b.event === event || undefined}>
          <button
            type="button"
            className="kit-list-card-button notes-go"
            aria-current={b.event === event || undefined}
            onClick={() => void goToBookmark(b).then(closeDrawerOnPhone)}
          >
            <span className="notes-title">{verbatim(b.title)}</span>
            <span className="kit-list-card-time">
              {formatTime(b.at)} ms · after {pluralize(b.event, 'event')}
              {names !== undefined && ` · ${names.get(b.branch) ?? ''}`}
            </span>
            {b.text !== '' && <span className="notes-text">{parseAssignment(b.text)?.question ?? verbatim(b.text)}</span>}
            {b.question !== undefined && <span className="notes-text">Asks: {verbatim(b.question.ask)}</span>}
          </button>
          {!readOnly && (
            <span className="notes-acts">
              <IconButton
                icon={Pencil}
                label={`Edit “${verbatim(b.title)}”`}
                tooltip="Edit"
                variant="quiet"
                size="sm"
                onClick={() => openBookmarkEditor(b)}
              />
              <IconButton
                icon={Trash2}
                label={`Remove “${verbatim(b.title)}”`}
                tooltip="Remove"
                variant="quiet"
                size="sm"
                onClick={() => void removeBookmark(b)}
              />
            </span>
          )}
        </li>
      ))}
    </ol>
  );
}
