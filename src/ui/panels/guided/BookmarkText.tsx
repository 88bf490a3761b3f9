// A bookmark's caption, text and question, as the content of the explanation card. Choosing an answer reveals the right one.
import { Eye, Pencil } from 'lucide-react';
import { verbatim } from '../../../base/index.ts';
import { parseAssignment } from '../../../core/scenario/assignment.ts';
import { composeSlide, slideTexts, verbatimQuestion } from '../../../core/view/board/draw-slide.ts';
import { AnswerList } from '../../kit/AnswerList.tsx';
import { Button } from '../../kit/Button.tsx';
import { CommandIconButton } from '../../kit/CommandButton.tsx';
import { Status } from '../../kit/Status.tsx';
import { TranslatableText } from '../../kit/TranslatableText.tsx';
import { respondToBookmark, type CurrentBookmark } from '../../state/open-question.ts';
import { useRunState } from '../../state/run-state.ts';
import { useUiState } from '../../state/ui-state.ts';
import './bookmark-text.css';

export function BookmarkText({ bookmark, response, isOpen }: CurrentBookmark) {
  const frame = useRunState((s) => s.frame)!;
  const isReadOnly = useRunState((s) => s.run?.readOnly);
  const embed = useUiState((c) => c.embed);
  const { headline, reason } = slideTexts(composeSlide(frame.board?.step ?? null, bookmark, !isOpen), frame);
  const question = verbatimQuestion(bookmark.question);
  // An assignment's goals are stored in the bookmark's text as scenario syntax, which is not for display.
  const text = parseAssignment(bookmark.text)?.question ?? verbatim(bookmark.text);
  const answers = (question?.answers ?? []).map(({ text: content, right }, i) => ({
    content,
    isChosen: i === response,
    isRight: isOpen ? undefined : right,
  }));
  return (
    <section className="kit-stack-tight bookmark-text" aria-label="Bookmark" tabIndex={0}>
      <header className="kit-row">
        <h2>{headline}</h2>
        {!isReadOnly && !embed && (
          <CommandIconButton command="bookmark" icon={Pencil} label="Edit this bookmark" variant="quiet" size="sm" />
        )}
      </header>
      {text !== '' && <p>{text}</p>}
      {question !== undefined && (
        <>
          <b>{question.ask}</b>
          {answers.length > 0 ? (
            <AnswerList answers={answers} labels="digits" isLocked={!isOpen} onChoose={(i) => respondToBookmark(bookmark, i)} />
          ) : (
            <Button size="sm" icon={Eye} aria-disabled={!isOpen || undefined} onClick={() => respondToBookmark(bookmark, 'revealed')}>
              Show the answer
            </Button>
          )}
          <Status>{isOpen ? '' : question.why}</Status>
        </>
      )}
      {reason !== '' && (
        <p>
          <TranslatableText text={reason} />
        </p>
      )}
    </section>
  );
}
