// Shows a bookmark while the playhead is at its event. In presenter mode, the text is large enough for a lecture hall.
import { useState } from 'react';
import { Bookmark, Check, ChevronLeft, ChevronRight, Eye, Pencil, X } from 'lucide-react';
import type { BookmarkQuestion } from '../../../core/history/about.ts';
import { bookmarksOnWay } from '../../../ui/state/bookmarks-on-way.ts';
import { edit, walkBookmarks } from '../../../ui/state/bookmarks.ts';
import { useRunState } from '../../../ui/state/run-state.ts';
import type { BookmarkFrame } from '../../../runtime/host/protocol.ts';
import { Button, IconButton } from '../../../ui/kit/Button.tsx';
import { Status } from '../../../ui/kit/Status.tsx';
import './notes.css';

export function BookmarkCard() {
  const run = useRunState((s) => s.run);
  const event = useRunState((s) => s.frame?.event);
  if (run === null || event === undefined) return null;
  const way = bookmarksOnWay(run);
  const place = way.findIndex((b) => b.event === event);
  return place < 0 ? null : <Card bookmark={way[place]!} place={place} of={way.length} readOnly={run.readOnly} />;
}

interface CardProps {
  readonly bookmark: BookmarkFrame;
  /** Zero-based index among the branch's bookmarks. */
  readonly place: number;
  readonly of: number;
  readonly readOnly: boolean;
}

function Card({ bookmark, place, of, readOnly }: CardProps) {
  return (
    <section className="bookmark-card" aria-label="Bookmark">
      <header className="bookmark-head">
        <Bookmark className="kit-icon" aria-hidden />
        <h3>{bookmark.title}</h3>
        <span className="bookmark-place">
          {place + 1} of {of}
        </span>
        <IconButton
          icon={ChevronLeft}
          label="Back to the bookmark before"
          keys="bookmarkBack"
          look="quiet"
          size="sm"
          disabled={place === 0}
          onClick={() => void walkBookmarks(-1)}
        />
        <IconButton
          icon={ChevronRight}
          label="On to the next bookmark"
          keys="bookmarkNext"
          look="quiet"
          size="sm"
          disabled={place === of - 1}
          onClick={() => void walkBookmarks(1)}
        />
        {!readOnly && (
          <IconButton icon={Pencil} label="Edit this bookmark" keys="bookmark" look="quiet" size="sm" onClick={() => edit(bookmark)} />
        )}
      </header>
      {bookmark.text !== '' && (
        <p className="bookmark-text" tabIndex={0}>
          {bookmark.text}
        </p>
      )}
      {bookmark.question !== undefined && <Question key={bookmark.event} question={bookmark.question} />}
    </section>
  );
}

/** Self-study question: choosing an answer, or clicking the button of an open question, reveals the correct answer. */
function Question({ question: { ask, answers, why } }: { readonly question: BookmarkQuestion }) {
  const [chosen, setChosen] = useState<number | null>(null);
  const told = chosen !== null;
  return (
    <div className="bookmark-question">
      <p>
        <b>{ask}</b>
      </p>
      <div className="bookmark-answers">
        {answers.map(({ text, right }, i) => (
          <Button
            key={i}
            size="sm"
            disabled={told}
            data-verdict={told ? (right ? 'right' : i === chosen ? 'wrong' : undefined) : undefined}
            icon={told && right ? Check : told && i === chosen ? X : undefined}
            onClick={() => setChosen(i)}
          >
            {text}
          </Button>
        ))}
        {answers.length === 0 && !told && why !== '' && (
          <Button size="sm" icon={Eye} onClick={() => setChosen(0)}>
            Show the answer
          </Button>
        )}
      </div>
      {told && why !== '' && <Status>{why}</Status>}
    </div>
  );
}
