// Edits an existing bookmark. Changes are autosaved, so closing the dialog loses nothing.
import { formatTime, pluralize } from '../../../base/index.ts';
import { useState } from 'react';
import { ClipboardPen, Trash2, MessageCircleQuestionMark, Plus, X } from 'lucide-react';
import { saveBookmark, removeBookmark, useEditedBookmark, type BookmarkFields } from '../state/bookmarks.ts';
import { closeDialog, openDialog } from '../../../ui/state/ui-state.ts';
import { useFrozenEngine, useRunState } from '../../../ui/state/run-state.ts';
import type { BookmarkViewModel } from '../../../runtime/host/protocol.ts';
import { parseAssignment } from '../../../core/scenario/assignment.ts';
import { goToBookmark } from '../../../ui/state/step-playback.ts';
import { Button, IconButton } from '../../../ui/kit/Button.tsx';
import { Dialog } from '../../../ui/kit/Dialog.tsx';
import { Select } from '../../../ui/kit/ChoiceControls.tsx';
import { TextArea, TextField } from '../../../ui/kit/Field.tsx';
import { useAutosave } from '../../../ui/kit/use-autosave.ts';
import { ANNOTATION_LIMITS, type BookmarkAnswer, type BookmarkQuestion } from '../../../core/history/run-annotations.ts';
import { BOARD_VIEW_LABELS } from '../../../ui/panels/guided/board-view-labels.ts';
import { answerOptionLetter } from '../../../core/view/labels.ts';
import './notes.css';
import { pausePlayback } from '../../../ui/state/playback.ts';
import { hiddenByQuestion } from '../../../core/view/board/conclusions.ts';
import { useProtocolTexts } from '../../../ui/state/protocol-texts.ts';
import { CONCLUSIONS, type Conclusion } from '../../../core/history/question-conclusions.ts';

export function BookmarkDialog() {
  const place = useEditedBookmark((e) => e.location);
  const existing = useRunState((s) => s.run?.bookmarks.find((b) => b.branch === place?.branch && b.event === place.event));
  return existing === undefined ? null : <BookmarkForm key={`${existing.branch} ${existing.event}`} bookmark={existing} />;
}

function BookmarkForm({ bookmark }: { readonly bookmark: BookmarkViewModel }) {
  const { branch, event, at } = bookmark;
  const [typed, setTyped] = useState<BookmarkFields>({
    title: bookmark.title,
    text: bookmark.text,
    question: bookmark.question ?? null,
    view: bookmark.view ?? 'both',
  });
  const isFrozenEngine = useFrozenEngine() !== null;
  const saveNow = useAutosave(typed, (fields) => {
    const now = useRunState.getState().run?.bookmarks.find((b) => b.branch === branch && b.event === event);
    if (now !== undefined) void saveBookmark(now, fields);
  });
  const done = (): void => {
    saveNow();
    closeDialog();
  };
  // An assignment starts at the displayed event, and takes its title and question from the stored bookmark there.
  const makeAssignment = async (): Promise<void> => {
    await saveBookmark(bookmark, typed);
    await pausePlayback();
    await goToBookmark(bookmark);
    openDialog('assign');
  };
  // The text of an assignment holds its hints, its rule for solvers and the record of their use.
  const [isAssignment] = useState(() => parseAssignment(bookmark.text) !== null);
  const shownStep = useRunState(({ frame }) => (frame?.event === event ? frame.board?.step?.index : undefined));
  const isAtOtherStep = shownStep !== undefined && bookmark.step !== undefined && shownStep !== bookmark.step;
  return (
    <Dialog
      onClose={done}
      title="Bookmark"
      text={`At ${formatTime(at)} ms, after ${pluralize(event, 'event')}. The bookmark is saved with the run. In a lecture, the class sees the title and the question, and only you see the text. Links and standalone pages leave the text out.`}
      actions={
        <>
          <Button icon={Trash2} variant="danger" onClick={() => void removeBookmark(bookmark)}>
            Remove
          </Button>
          <Button
            icon={ClipboardPen}
            tooltip="Turn this moment into an assignment with checked goals"
            onClick={() => void makeAssignment()}
          >
            Make an assignment
          </Button>
          <Button variant="primary" onClick={done}>
            Done
          </Button>
        </>
      }
    >
      {isAtOtherStep && <p role="note">This bookmark belongs to another step of the same event. An event can have only one bookmark.</p>}
      <TextField
        label="Title"
        title="The class sees the title in a lecture"
        maxLength={120}
        value={typed.title}
        data-first
        onFocus={(e) => e.currentTarget.select()}
        onChange={(e) => setTyped({ ...typed, title: e.target.value })}
        onKeyDown={(e) => {
          if (e.key === 'Enter') done();
        }}
      />
      {!isAssignment && (
        <TextArea
          label="Text"
          rows={5}
          maxLength={2_000}
          placeholder="Your notes on this moment"
          value={typed.text}
          onChange={(e) => setTyped({ ...typed, text: e.target.value })}
          onKeyDown={(e) => {
            if (e.key === 'Enter' && (e.ctrlKey || e.metaKey)) done();
          }}
        />
      )}
      {!isFrozenEngine && (
        <Select label="Board" value={typed.view} options={BOARD_VIEW_LABELS} onChange={(view) => setTyped({ ...typed, view })} />
      )}
      {!isFrozenEngine && <BookmarkQuestionFields question={typed.question} onChange={(question) => setTyped({ ...typed, question })} />}
    </Dialog>
  );
}

interface QuestionFieldsProps {
  readonly question: BookmarkQuestion | null;
  readonly onChange: (question: BookmarkQuestion | null) => void;
}

const EMPTY_ANSWER: BookmarkAnswer = { text: '', right: false };
const NEW_QUESTION: BookmarkQuestion = { ask: '', answers: [EMPTY_ANSWER, EMPTY_ANSWER], why: '' };

/** Form fields for a bookmark's question: the prompt, the possible answers, which are correct, and the explanation. */
function BookmarkQuestionFields({ question, onChange }: QuestionFieldsProps) {
  // Autofocus only a newly added question.
  const [justAdded, setJustAdded] = useState(false);
  if (question === null)
    return (
      <div>
        <Button
          icon={MessageCircleQuestionMark}
          onClick={() => {
            setJustAdded(true);
            onChange(NEW_QUESTION);
          }}
        >
          Ask a question here
        </Button>
      </div>
    );
  const { ask, answers, why } = question;
  const setAnswer = (index: number, change: Partial<BookmarkAnswer>): void =>
    onChange({ ...question, answers: answers.map((a, i) => (i === index ? { ...a, ...change } : a)) });
  return (
    <fieldset className="kit-stack-loose notes-question">
      <legend>Question</legend>
      <TextField
        label="Question text"
        autoFocus={justAdded}
        maxLength={ANNOTATION_LIMITS.ask}
        placeholder="Who leads next?"
        value={ask}
        onChange={(e) => onChange({ ...question, ask: e.target.value })}
      />
      {answers.length > 0 && (
        <ol className="kit-stack notes-answers" aria-label="Answers">
          {answers.map((a, i) => (
            <li key={i} className="kit-row">
              <TextField
                bare
                label={`Answer ${answerOptionLetter(i)}`}
                maxLength={ANNOTATION_LIMITS.answer}
                placeholder={`Answer ${answerOptionLetter(i)}`}
                value={a.text}
                onChange={(e) => setAnswer(i, { text: e.target.value })}
              />
              <label className="notes-right">
                <input
                  type="checkbox"
                  aria-label={`Answer ${answerOptionLetter(i)} is right`}
                  checked={a.right}
                  onChange={(e) => setAnswer(i, { right: e.target.checked })}
                />
                right
              </label>
              <IconButton
                icon={X}
                size="sm"
                variant="quiet"
                label={`Remove answer ${answerOptionLetter(i)}`}
                onClick={() => onChange({ ...question, answers: answers.filter((_, k) => k !== i) })}
              />
            </li>
          ))}
        </ol>
      )}
      <TextField
        label={answers.length === 0 ? 'The answer' : 'Why'}
        maxLength={ANNOTATION_LIMITS.why}
        placeholder="Shown when you reveal the answer"
        value={why}
        onChange={(e) => onChange({ ...question, why: e.target.value })}
      />
      <HiddenConclusionsField hidden={hiddenByQuestion(question)} onChange={(hide) => onChange({ ...question, hide })} />
      <div className="kit-actions">
        <Button
          size="sm"
          icon={Plus}
          disabled={answers.length >= ANNOTATION_LIMITS.answers}
          onClick={() => onChange({ ...question, answers: [...answers, EMPTY_ANSWER] })}
        >
          Add an answer
        </Button>
        <Button size="sm" variant="quiet" onClick={() => onChange(null)}>
          Remove the question
        </Button>
      </div>
    </fieldset>
  );
}

interface HiddenConclusionsFieldProps {
  readonly hidden: readonly Conclusion[];
  readonly onChange: (hidden: readonly Conclusion[]) => void;
}

function HiddenConclusionsField({ hidden, onChange }: HiddenConclusionsFieldProps) {
  const labels: Readonly<Record<Conclusion, string>> = {
    chosen: `What is ${useProtocolTexts().chosen}`,
    state: 'Applied values',
    outcomes: 'Outcomes of commands',
    timers: 'Election timers',
    waiting: 'Messages that wait for fsync',
    quorums: 'Who has a quorum',
    decisions: 'This step’s decisions',
  };
  return (
    <details>
      <summary>What the board hides during the question</summary>
      <div className="kit-row-wrap">
        {CONCLUSIONS.map((conclusion) => (
          <label key={conclusion} className="notes-right">
            <input
              type="checkbox"
              checked={hidden.includes(conclusion)}
              onChange={(e) => onChange(CONCLUSIONS.filter((each) => (each === conclusion ? e.target.checked : hidden.includes(each))))}
            />
            {labels[conclusion]}
          </label>
        ))}
      </div>
    </details>
  );
}
