// Edits an existing bookmark. Changes are autosaved, so closing the dialog loses nothing.
import { formatTime } from '../../../base/units.ts';
import { pluralize } from '../../../base/format.ts';
import { useState } from 'react';
import { ClipboardPen, Trash2 } from 'lucide-react';
import { saveBookmark, removeBookmark, useEditedBookmark, type BookmarkFields } from '../state/bookmarks.ts';
import { closeDialog, openDialog } from '../../../ui/state/ui-state.ts';
import { useFrozenEngine, useRunState } from '../../../ui/state/run-state.ts';
import type { BookmarkViewModel } from '../../../runtime/host/protocol.ts';
import { Button } from '../../../ui/kit/Button.tsx';
import { Dialog } from '../../../ui/kit/Dialog.tsx';
import { TextArea, TextField } from '../../../ui/kit/Field.tsx';
import { BookmarkQuestionFields } from './QuestionFields.tsx';
import { useAutosave } from '../../../ui/kit/use-autosave.ts';

export function BookmarkDialog() {
  const place = useEditedBookmark((e) => e.location);
  const existing = useRunState((s) => s.run?.bookmarks.find((b) => b.branch === place?.branch && b.event === place.event));
  return existing === undefined ? null : <BookmarkForm key={`${existing.branch} ${existing.event}`} bookmark={existing} />;
}

function BookmarkForm({ bookmark }: { readonly bookmark: BookmarkViewModel }) {
  const { branch, event, at } = bookmark;
  const [typed, setTyped] = useState<BookmarkFields>({ title: bookmark.title, text: bookmark.text, question: bookmark.question ?? null });
  const isFrozenEngine = useFrozenEngine() !== null;
  const saveNow = useAutosave(typed, (fields) => {
    const now = useRunState.getState().run?.bookmarks.find((b) => b.branch === branch && b.event === event);
    if (now !== undefined) void saveBookmark(now, fields);
  });
  const done = (): void => {
    saveNow();
    closeDialog();
  };
  return (
    <Dialog
      open
      onClose={done}
      title="Bookmark"
      text={`At ${formatTime(at)} ms, after ${pluralize(event, 'event')}. What is written here is shown whenever this moment is, and is saved with the run. In a lecture the class reads the title and the question; the text is for you.`}
      actions={
        <>
          <Button icon={Trash2} variant="danger" onClick={() => void removeBookmark(bookmark)}>
            Remove it
          </Button>
          <Button
            icon={ClipboardPen}
            tooltip="This question for students, with goals that Synod checks"
            onClick={() => {
              saveNow();
              openDialog('assign');
            }}
          >
            Make an assignment
          </Button>
          <Button variant="primary" onClick={done}>
            Done
          </Button>
        </>
      }
    >
      <TextField
        label="Title"
        title="In a lecture, the sentence that the class reads"
        maxLength={120}
        value={typed.title}
        data-first
        onFocus={(e) => e.currentTarget.select()}
        onChange={(e) => setTyped({ ...typed, title: e.target.value })}
        onKeyDown={(e) => {
          if (e.key === 'Enter') done();
        }}
      />
      <TextArea
        label="Text"
        rows={5}
        maxLength={2_000}
        placeholder="What to see here. In a lecture, only you read this."
        value={typed.text}
        onChange={(e) => setTyped({ ...typed, text: e.target.value })}
        onKeyDown={(e) => {
          if (e.key === 'Enter' && (e.ctrlKey || e.metaKey)) done();
        }}
      />
      {!isFrozenEngine && <BookmarkQuestionFields question={typed.question} onChange={(question) => setTyped({ ...typed, question })} />}
    </Dialog>
  );
}
