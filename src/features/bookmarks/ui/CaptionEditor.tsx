// Edits the displayed step's caption, explanation, private note and question, in the caption's place. Changes are saved as the user types.
import { useLayoutEffect, useRef, useState, type KeyboardEvent, type ReactNode, type RefObject } from 'react';
import { Eye, Lock, MessageCircleQuestionMark, Trash2 } from 'lucide-react';
import { ANNOTATION_LIMITS, bookmarkKeyOf, type Bookmark } from '../../../core/history/run-annotations.ts';
import { composeSlide, explainAnswer } from '../../../core/view/board/draw-slide.ts';
import type { Step } from '../../../core/view/board/step.ts';
import { Button, IconButton } from '../../../ui/kit/Button.tsx';
import { captureFocusChain, restoreFocus, type FocusChain } from '../../../ui/kit/focus.ts';
import { useAutosave } from '../../../ui/kit/use-autosave.ts';
import { BookmarkText } from '../../../ui/panels/guided/BookmarkText.tsx';
import {
  closeCaptionEditor,
  setEditorShowsAnswers,
  useCaptionEditor,
  useEditorShowsAnswers,
} from '../../../ui/state/lecture/lecture-mode.ts';
import { useCurrentBookmark, type CurrentBookmark } from '../../../ui/state/lecture/open-question.ts';
import { useRunState } from '../../../ui/state/engine/run-state.ts';
import { openDrawer, closeDrawer, useUiState } from '../../../ui/state/ui-state.ts';
import { applyBookmarkEdits, type BookmarkEdits } from '../model/edit-bookmark.ts';
import { usePendingMoves, findDisplayedBookmark, makeDisplayedBookmark, removeBookmark, saveBookmarkEdits } from '../state/bookmarks.ts';
import { BoardMenu } from './BoardMenu.tsx';
import { NEW_QUESTION, QuestionFields } from './QuestionFields.tsx';
import type { BookmarkViewModel } from '../../../runtime/host/protocol.ts';
import './caption-editor.css';
import { respondToBookmark } from '../../../ui/state/lecture/responses.ts';

export function CaptionEditor(): ReactNode {
  const run = useRunState((s) => s.run);
  const frame = useRunState((s) => s.frame);
  const current = useCurrentBookmark();
  const showsAnswers = useEditorShowsAnswers();
  if (run === null || frame === null) return null;
  if (current?.isOpen === true && !showsAnswers) return <QuestionPreview current={current} />;
  const blank = makeDisplayedBookmark(run, frame);
  const props = { session: run.session, blank, stored: findDisplayedBookmark(run, frame), step: frame.board?.step ?? null };
  return <CaptionForm key={`${run.session} ${bookmarkKeyOf(blank)}`} {...props} />;
}

/** Shows an open question as the class sees it. */
function QuestionPreview({ current }: { readonly current: CurrentBookmark }): ReactNode {
  const editButton = useRef<HTMLButtonElement>(null);
  const returnOnEscape = useRequestedFocus(editButton);
  const edit = (): void => {
    setEditorShowsAnswers(true);
    useCaptionEditor.setState({ needsFocus: true });
  };
  return (
    <section className="caption-editor caption-preview" aria-label="Preview of this step" onKeyDown={returnOnEscape}>
      <BookmarkText {...current} bookmark={{ ...current.bookmark, text: '' }} />
      <div className="caption-editor-tools">
        <Button ref={editButton} size="sm" onClick={edit}>
          Show the answers and edit
        </Button>
        <DoneButton />
        <p className="kit-sentence">As the class sees it</p>
      </div>
    </section>
  );
}

interface CaptionFormProps {
  readonly session: string;
  readonly blank: Bookmark;
  readonly stored: BookmarkViewModel | null;
  readonly step: Step | null;
}

function CaptionForm({ session, blank, stored, step }: CaptionFormProps): ReactNode {
  const bookmark = stored ?? blank;
  const [edits, setEdits] = useState<BookmarkEdits>({});
  const edit = (change: BookmarkEdits): void => {
    // An edited question is open again, and its author must keep the form.
    if (change.question) setEditorShowsAnswers(true);
    setEdits((before) => ({ ...before, ...change }));
  };
  const saveNow = useAutosave(edits, (typed) => {
    if (useRunState.getState().run?.session === session) void saveBookmarkEdits(bookmark, typed, blank);
  });
  const titleField = useRef<HTMLTextAreaElement>(null);
  const isMoving = usePendingMoves() > 0;
  const returnOnEscape = useRequestedFocus(titleField);
  // The text of an assignment holds its hints, its rule for solvers and the record of their use.
  const isAssignment = edits.text === undefined && stored?.assignment !== undefined;
  const edited = applyBookmarkEdits(bookmark, edits, blank);
  const slide = composeSlide(step, edited, true);
  const { sentence, reason = '' } = slide;
  const { question = null, text, view = 'both' } = { ...bookmark, ...edits };
  const wholeExplanation = explainAnswer(slide);
  const [editsWhy] = useState(Boolean(question?.why) && wholeExplanation.length > ANNOTATION_LIMITS.explanation);
  const editExplanation = (explanation: string): void =>
    edit({ explanation, ...(question?.why && !editsWhy && { question: { ...question, why: '' } }) });
  // Without a stored explanation, the step's headline would move below the new caption.
  const editTitle = (title: string): void => {
    const explanation = edits.explanation ?? reason;
    edit({
      title,
      ...(bookmark.generatedTitle && !question?.why && explanation.length <= ANNOTATION_LIMITS.explanation && { explanation }),
    });
  };
  const remove = (): void => {
    saveNow();
    setEdits({});
    void removeBookmark(bookmark);
  };
  return (
    <section className="caption-editor" aria-label="Edit this step" inert={isMoving} onBlur={saveNow} onKeyDown={returnOnEscape}>
      <div className="caption-editor-texts">
        <textarea
          ref={titleField}
          className="caption-editor-title"
          aria-label="Caption"
          rows={1}
          maxLength={ANNOTATION_LIMITS.bookmarkTitle}
          placeholder="Leave empty for the step’s own caption"
          value={edits.title ?? sentence}
          onChange={(e) => editTitle(e.target.value)}
          onKeyDown={finishOnEnter}
        />
        <textarea
          className="caption-editor-explanation"
          aria-label="Explanation for the class"
          rows={1}
          maxLength={ANNOTATION_LIMITS.explanation}
          placeholder="Explanation for the class"
          value={edits.explanation ?? (editsWhy ? reason : wholeExplanation)}
          onChange={(e) => editExplanation(e.target.value)}
          onKeyDown={finishOnEnter}
        />
        {!isAssignment && (
          <label className="caption-editor-note">
            <Lock className="kit-icon" aria-hidden />
            <textarea
              aria-label="Private note"
              rows={1}
              maxLength={ANNOTATION_LIMITS.bookmarkText}
              placeholder="Private note, left out of the student copy"
              value={text}
              onChange={(e) => edit({ text: e.target.value })}
            />
          </label>
        )}
      </div>
      {question !== null && <QuestionFields question={question} editsWhy={editsWhy} onChange={(changed) => edit({ question: changed })} />}
      <div className="caption-editor-tools">
        {question === null && (
          <Button size="sm" icon={MessageCircleQuestionMark} onClick={() => edit({ question: NEW_QUESTION })}>
            Ask a question
          </Button>
        )}
        {question !== null && <PreviewButton bookmark={edited} onClick={saveNow} />}
        <BoardMenu view={view} question={question} onChange={edit} />
        <IconButton icon={Trash2} size="sm" variant="quiet" label="Remove from the lecture" disabled={stored === null} onClick={remove} />
        <span className="kit-spacer" />
        <DoneButton />
      </div>
    </section>
  );
}

/** The presenter has the projector instead. */
function PreviewButton({ bookmark, onClick }: { readonly bookmark: Bookmark; readonly onClick: () => void }): ReactNode {
  const isPresenting = useUiState((ui) => ui.lecture !== 'off');
  const preview = (): void => {
    onClick();
    respondToBookmark(bookmark, undefined);
    setEditorShowsAnswers(false);
    useCaptionEditor.setState({ needsFocus: true });
  };
  return (
    !isPresenting && (
      <Button size="sm" icon={Eye} disabled={bookmark.question === undefined || bookmark.skipped === true} onClick={preview}>
        Preview
      </Button>
    )
  );
}

const DoneButton = (): ReactNode => (
  <Button size="sm" onClick={finishEditing}>
    Done
  </Button>
);

/** Focuses the field when a command opens the editor. The returned key handler closes the editor on Escape, and restores the focus. */
function useRequestedFocus(field: RefObject<HTMLElement | null>): (event: KeyboardEvent) => void {
  const { needsFocus } = useCaptionEditor();
  const opener = useRef<FocusChain | null>(null);
  useLayoutEffect(() => {
    if (!needsFocus) return;
    opener.current = captureFocusChain(field.current!);
    field.current!.focus();
    if (field.current instanceof HTMLTextAreaElement) field.current.select();
    useCaptionEditor.setState({ needsFocus: false });
  }, [needsFocus, field]);
  return (event) => {
    if (event.key !== 'Escape' || event.nativeEvent.isComposing || opener.current === null) return;
    event.stopPropagation();
    leaveEditor();
    restoreFocus(opener.current);
  };
}

function leaveEditor(): void {
  document.getElementById('main')?.focus();
  closeCaptionEditor();
}

function finishEditing(): void {
  const { returnsToList } = useCaptionEditor.getState();
  leaveEditor();
  if (returnsToList) return openDrawer('notes');
  const { drawer, view } = useUiState.getState();
  if (drawer === 'notes' && view === 'guided') closeDrawer();
}

function finishOnEnter(event: KeyboardEvent): void {
  if (event.key !== 'Enter' || event.nativeEvent.isComposing) return;
  event.preventDefault();
  leaveEditor();
}
