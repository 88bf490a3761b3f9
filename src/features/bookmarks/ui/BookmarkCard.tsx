// Shows a bookmark while the playhead is at its event. In presenter mode, the text is large enough for a lecture hall.
import { useState } from 'react';
import { Bookmark, Check, ChevronLeft, ChevronRight, Eye, Pencil, X } from 'lucide-react';
import type { BookmarkQuestion } from '../../../core/history/run-annotations.ts';
import { parseAssignment } from '../../../core/scenario/assignment.ts';
import { bookmarksOnBranchPath } from '../../../ui/state/bookmark-path.ts';
import { openBookmarkEditor } from '../state/bookmarks.ts';
import { useRunState } from '../../../ui/state/run-state.ts';
import { Button, IconButton } from '../../../ui/kit/Button.tsx';
import { Status } from '../../../ui/kit/Status.tsx';
import { CommandIconButton } from '../../../ui/kit/CommandButton.tsx';
import './notes.css';

export function BookmarkCard() {
  const run = useRunState((s) => s.run);
  const event = useRunState((s) => s.frame?.event);
  if (run === null || event === undefined) return null;
  const bookmarks = bookmarksOnBranchPath(run);
  const index = bookmarks.findIndex((b) => b.event === event);
  const bookmark = bookmarks[index];
  if (bookmark === undefined) return null;
  // An assignment's goals are stored in the bookmark's text as scenario syntax, which is not for display.
  const text = parseAssignment(bookmark.text)?.question ?? bookmark.text;
  return (
    <section className="bookmark-card" aria-label="Bookmark">
      <header className="kit-row bookmark-head">
        <Bookmark className="kit-icon" aria-hidden />
        <h3>{bookmark.title}</h3>
        <span className="kit-fine-print bookmark-place">
          {index + 1} of {bookmarks.length}
        </span>
        <CommandIconButton command="bookmarkBack" icon={ChevronLeft} variant="quiet" size="sm" disabled={index === 0} />
        <CommandIconButton command="bookmarkNext" icon={ChevronRight} variant="quiet" size="sm" disabled={index === bookmarks.length - 1} />
        {!run.readOnly && (
          <IconButton
            icon={Pencil}
            label="Edit this bookmark"
            keys="bookmark"
            variant="quiet"
            size="sm"
            onClick={() => openBookmarkEditor(bookmark)}
          />
        )}
      </header>
      {text !== '' && (
        <p className="bookmark-text" tabIndex={0}>
          {text}
        </p>
      )}
      {bookmark.question !== undefined && <Question key={bookmark.event} question={bookmark.question} />}
    </section>
  );
}

/** Self-study question: choosing an answer, or clicking the button of an open question, reveals the correct answer. */
function Question({ question: { ask, answers, why } }: { readonly question: BookmarkQuestion }) {
  const [chosen, setChosen] = useState<number | null>(null);
  const revealed = chosen !== null;
  return (
    <div className="kit-stack">
      <p>
        <b>{ask}</b>
      </p>
      <div className="kit-actions bookmark-answers">
        {answers.map(({ text, right }, i) => (
          <Button
            key={i}
            size="sm"
            disabled={revealed}
            data-verdict={revealed ? (right ? 'right' : i === chosen ? 'wrong' : undefined) : undefined}
            icon={revealed && right ? Check : revealed && i === chosen ? X : undefined}
            onClick={() => setChosen(i)}
          >
            {text}
          </Button>
        ))}
        {answers.length === 0 && !revealed && why !== '' && (
          <Button size="sm" icon={Eye} onClick={() => setChosen(0)}>
            Show the answer
          </Button>
        )}
      </div>
      {revealed && why !== '' && <Status>{why}</Status>}
    </div>
  );
}
