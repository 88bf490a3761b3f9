// A bookmark's caption, text and question, in place of the step's caption. Choosing an answer reveals the right one.
import { Eye, Lock, Pencil } from 'lucide-react';
import { notateProse } from '../../../base/index.ts';
import { composeSlide, slideTexts } from '../../../core/view/board/draw-slide.ts';
import { AnswerList } from '../../kit/AnswerList.tsx';
import { Button } from '../../kit/Button.tsx';
import { CommandIconButton } from '../../kit/CommandButton.tsx';
import { Status } from '../../kit/Status.tsx';
import { type CurrentBookmark } from '../../state/lecture/open-question.ts';
import { useRunState } from '../../state/engine/run-state.ts';
import './bookmark-text.css';
import { QuestionCaption } from './QuestionCaption.tsx';
import { ColoredText } from './ColoredText.tsx';
import { explainFrame } from './explain-frame.ts';
import { usePermission } from '../../state/page/permissions.ts';
import { respondToBookmark } from '../../state/lecture/responses.ts';

export function BookmarkText({ bookmark, response, isOpen }: CurrentBookmark) {
  const frame = useRunState((s) => s.frame)!;
  const mayEditRun = usePermission('mayEditRun');
  const offersEditors = usePermission('offersEditors');
  const { headline, reason } = slideTexts(composeSlide(frame.board?.step ?? null, bookmark, !isOpen), frame);
  // An assignment's goals are stored in the bookmark's text as scenario syntax, which is not for display.
  const { question, assignment } = bookmark;
  // A color could give away the answer to an open question.
  const colors = isOpen ? undefined : explainFrame(frame, false).colors;
  const answers = (question?.answers ?? []).map(({ text: content, right }, i) => ({
    content,
    isChosen: i === response,
    isRight: isOpen ? undefined : right,
  }));
  // A poll has no right answer.
  const isCorrect = answers.some(({ isRight }) => isRight) ? answers.find(({ isChosen }) => isChosen)?.isRight : undefined;
  const choices =
    answers.length > 0 ? (
      <AnswerList
        answers={answers}
        question={question?.ask}
        labels="letters"
        isLocked={!isOpen}
        onChoose={(i) => respondToBookmark(bookmark, i)}
      />
    ) : (
      <Button icon={Eye} aria-disabled={!isOpen || undefined} onClick={() => respondToBookmark(bookmark, 'revealed')}>
        Show the answer
      </Button>
    );
  return (
    <QuestionCaption label="Lecture step" className="bookmark-text" answers={question === undefined ? null : choices}>
      <header className="kit-row">
        <h2>
          <ColoredText text={headline} colors={colors} />
        </h2>
        {mayEditRun && offersEditors && !isOpen && (
          <CommandIconButton command="bookmark" icon={Pencil} label="Edit this lecture step" variant="quiet" size="sm" />
        )}
      </header>
      {question !== undefined && (
        <>
          <b className="question-ask">{question.ask}</b>
          <Status>
            {isCorrect !== undefined && <span className="unseen">{isCorrect ? 'Correct. ' : 'Incorrect. '}</span>}
            {isOpen ? '' : question.why}
          </Status>
        </>
      )}
      {assignment !== undefined && <p>{notateProse(assignment.question)}</p>}
      {reason !== '' && (
        <p>
          <ColoredText text={reason} colors={colors} />
        </p>
      )}
      {assignment === undefined && bookmark.text !== '' && (
        <p className="bookmark-note">
          <Lock role="img" aria-label="Private note" />
          {bookmark.text}
        </p>
      )}
    </QuestionCaption>
  );
}
