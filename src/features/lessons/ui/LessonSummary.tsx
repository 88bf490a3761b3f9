// End-of-lesson screen: the prediction score, review questions from earlier lessons, and next steps.
import { useEffect, useRef, useState } from 'react';
import { ArrowRight, Award } from 'lucide-react';
import { LESSONS } from '../model/index.ts';
import type { Lesson } from '../model/lesson.ts';
import { leaveLesson, toggleDrawer, useUiState } from '../../../ui/state/ui-state.ts';
import type { LessonProgress } from '../../../ui/state/content/content-items.ts';
import { SubmitLessonAnswers } from './SubmitLessonAnswers.tsx';
import { Button } from '../../../ui/kit/Button.tsx';
import { Status } from '../../../ui/kit/Status.tsx';
import { focusLessonIfAllowed } from '../../../ui/kit/guide-focus.ts';
import { restartLesson } from '../state/player.ts';
import { scoreLesson } from '../state/progress.ts';
import { selectReviewQuestions } from '../state/recall.ts';
import { ReviewQuestions } from './ReviewQuestions.tsx';

const MAX_REVIEW_QUESTIONS = 2;

interface LessonSummaryProps {
  readonly lesson: Lesson;
  readonly progress: LessonProgress;
}

export function LessonSummary({ lesson, progress }: LessonSummaryProps) {
  const { right, of } = scoreLesson(lesson, progress);
  const [cards] = useState(() => selectReviewQuestions(LESSONS, useUiState.getState(), lesson, MAX_REVIEW_QUESTIONS));
  const [reviewing, setReviewing] = useState(cards.length > 0);
  const section = useRef<HTMLElement>(null);
  useEffect(() => focusLessonIfAllowed(section.current), []);
  return (
    <section ref={section} className="lesson-finish" aria-label="End of the lesson" tabIndex={-1}>
      <Award className="kit-icon" aria-hidden />
      <div>
        <Status>
          <b>That was “{lesson.title}”.</b> {of > 0 && `${right} of your ${of} predictions came true.`}{' '}
          {reviewing ? 'Do you remember this?' : 'The cluster stays as it is and is yours.'}
        </Status>
        {reviewing ? (
          <ReviewQuestions cards={cards} onDone={() => setReviewing(false)} />
        ) : (
          <NextSteps lesson={lesson} progress={progress} />
        )}
      </div>
    </section>
  );
}

function NextSteps({ lesson, progress }: LessonSummaryProps) {
  const index = LESSONS.indexOf(lesson);
  const next = index < 0 ? undefined : LESSONS[index + 1];
  return (
    <div className="kit-actions lesson-finish-acts">
      {next !== undefined && (
        <Button variant="primary" icon={ArrowRight} onClick={() => void restartLesson(next)}>
          Next: {next.title}
        </Button>
      )}
      <Button onClick={leaveLesson}>Go on with this cluster</Button>
      <Button onClick={() => void restartLesson(lesson)}>Take it again</Button>
      <Button onClick={() => toggleDrawer('lessons')}>Lessons</Button>
      {Object.keys(progress.answers).length > 0 && <SubmitLessonAnswers lesson={lesson} progress={progress} />}
    </div>
  );
}
