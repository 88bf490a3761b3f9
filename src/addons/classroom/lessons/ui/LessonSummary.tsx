// End-of-lesson screen: the prediction score, review questions from earlier lessons, and next steps.
import { useEffect, useRef, useState } from 'react';
import { Award, FileCheck, ArrowRight } from 'lucide-react';
import { FeatureSlot } from '../../../../ui/kit/FeatureSlot.tsx';
import { downloadText } from '../../../../ui/state/sharing/download.ts';
import { editItem, getItems } from '../../../../ui/state/content/item-access.ts';
import { listBuiltInLessons } from '../model/index.ts';
import type { Lesson } from '../model/lesson.ts';
import { leaveLesson, toggleDrawer } from '../../../../ui/state/ui-state.ts';
import type { LessonProgress } from '../../../../ui/state/content/content-items.ts';
import { pluralize } from '../../../../base/index.ts';
import { inlineToPlainText } from '../../../../core/markdown/markup.ts';
import { nameAnswersFile, writeAnswersFile } from '../state/answers.ts';
import { TextField } from '../../../../ui/kit/Field.tsx';
import { Button } from '../../../../ui/kit/Button.tsx';
import { Status } from '../../../../ui/kit/Status.tsx';
import { focusLessonIfAllowed } from '../../../../ui/kit/focus.ts';
import { moveInLesson, restartLesson, useLesson } from '../state/player.ts';
import { scoreLesson } from '../state/progress.ts';
import { selectReviewQuestions, nextReviewResult, type ReviewQuestionCard } from '../state/recall.ts';
import { PredictionQuestion } from './PredictionQuestion.tsx';
import './lesson.css';

interface LessonSummaryProps {
  readonly lesson: Lesson;
  readonly progress: LessonProgress;
}

function SubmitLessonAnswers({ lesson, progress }: LessonSummaryProps) {
  const [open, setOpen] = useState(false);
  const [name, setName] = useState('');
  if (!open)
    return (
      <Button icon={FileCheck} tooltip="Saves your answers as a file for your teacher" onClick={() => setOpen(true)}>
        Submit answers
      </Button>
    );
  const author = name.trim();
  return (
    <form
      className="kit-field-row"
      onSubmit={(e) => {
        e.preventDefault();
        if (author !== '') downloadText(nameAnswersFile(author, lesson.title), serializeAnswers(lesson, progress, author));
      }}
    >
      <TextField label="Your name" maxLength={200} value={name} autoFocus onChange={(e) => setName(e.target.value)} />
      <Button type="submit" icon={FileCheck} disabled={author === ''}>
        Save my answers
      </Button>
    </form>
  );
}

function serializeAnswers(lesson: Lesson, { answers }: LessonProgress, author: string): string {
  const answered = lesson.stops.flatMap(({ question }, stop) => {
    const chosen = answers[String(stop)];
    if (question === null || chosen === undefined || chosen >= question.options.length) return [];
    const options = question.options.map((o) => ({ text: inlineToPlainText(o.text), right: o.right }));
    return [{ question: inlineToPlainText(question.ask), options, chosen }];
  });
  return writeAnswersFile({ author, lesson: lesson.title, answers: answered });
}

const MAX_REVIEW_QUESTIONS = 2;

export function LessonSummary({ lesson, progress, stop }: LessonSummaryProps & { readonly stop: number }) {
  const optionalStops = lesson.stops.length - 1 - stop;
  const { right, of } = scoreLesson(lesson, progress);
  const [cards] = useState(() =>
    selectReviewQuestions(
      listBuiltInLessons(),
      { lessons: getItems('progress'), recalled: getItems('recall') },
      lesson,
      MAX_REVIEW_QUESTIONS,
    ),
  );
  const [reviewing, setReviewing] = useState(() => cards.length > 0 && useLesson.getState().isJustFinished);
  const section = useRef<HTMLElement>(null);
  useEffect(() => focusLessonIfAllowed(section.current), []);
  return (
    <section ref={section} className="lesson-finish" aria-label="End of the lesson" tabIndex={-1}>
      <Award className="kit-icon" aria-hidden />
      <div>
        <Status>
          <b>{`You finished “${lesson.title}”.`}</b> <span>{of > 0 && `You answered ${right} of ${of} correctly.`}</span>{' '}
          <span>{reviewing ? 'Now review an earlier lesson.' : 'You can keep experimenting with this cluster.'}</span>
        </Status>
        {reviewing ? (
          <ReviewQuestions cards={cards} onDone={() => setReviewing(false)} />
        ) : (
          <div className="kit-actions lesson-finish-actions">
            <FeatureSlot slot="PathItemEnd" kind="Lesson" name={lesson.id} />
            {optionalStops > 0 && (
              <Button
                onClick={() => void moveInLesson(lesson, 'next')}
              >{`Continue with ${pluralize(optionalStops, 'optional step')}`}</Button>
            )}
            <Button onClick={leaveLesson}>Explore this cluster</Button>
            <Button onClick={() => void restartLesson(lesson)}>Restart lesson</Button>
            <Button onClick={() => toggleDrawer('lessons')}>Learning path</Button>
            {Object.keys(progress.answers).length > 0 && <SubmitLessonAnswers lesson={lesson} progress={progress} />}
          </div>
        )}
      </div>
    </section>
  );
}

interface ReviewQuestionsProps {
  /** The list must not change after mount, although answering a question changes which questions are due for review. */
  readonly cards: readonly ReviewQuestionCard[];
  readonly onDone: () => void;
}

/** Asks review questions from earlier lessons, one at a time. Missed questions return after a later lesson. */
export function ReviewQuestions({ cards, onDone }: ReviewQuestionsProps) {
  const [at, setAt] = useState(0);
  const [chosen, setChosen] = useState<number | null>(null);
  const card = cards[at]!;
  const { lesson, question, key } = card;
  const option = chosen === null ? null : question.options[chosen]!;
  const last = at === cards.length - 1;
  const continueButton = useRef<HTMLButtonElement>(null);
  useEffect(() => {
    if (chosen === null) return;
    focusLessonIfAllowed(continueButton.current);
    continueButton.current?.scrollIntoView({ block: 'nearest' });
  }, [chosen]);
  const choose = (index: number): void => {
    setChosen(index);
    editItem('recall', card.key, () => nextReviewResult(getItems('recall'), question.options[index]!.right));
  };
  const advance = (): void => {
    setChosen(null);
    if (last) onDone();
    else setAt(at + 1);
  };
  return (
    <div className="kit-stack" role="group" aria-label="From earlier lessons">
      <p className="kit-fine-print">
        From “{lesson.title}”{cards.length > 1 && ` · question ${at + 1} of ${cards.length}`}
      </p>
      <PredictionQuestion key={key} question={question} chosen={option} onChoose={choose} />
      {option !== null && (
        <Button ref={continueButton} variant="primary" icon={ArrowRight} onClick={advance}>
          {last ? 'Done' : 'Next question'}
        </Button>
      )}
    </div>
  );
}
