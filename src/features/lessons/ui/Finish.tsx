// End-of-lesson screen: the prediction score, review questions from earlier lessons, and next steps.
import { useEffect, useRef, useState } from 'react';
import { ArrowRight, Award } from 'lucide-react';
import { LESSONS } from '../model/index.ts';
import type { Lesson } from '../model/lesson.ts';
import { leaveLesson, toggleDrawer, useChoices } from '../../../ui/state/choices.ts';
import type { LessonProgress } from '../state/content-items.ts';
import { HandInAnswers } from '../../homework/ui/HandInAnswers.tsx';
import { Button } from '../../../ui/kit/Button.tsx';
import { Status } from '../../../ui/kit/Status.tsx';
import { focusIfFree } from './focus.ts';
import { takeAgain } from './player.ts';
import { score } from './progress.ts';
import { dueCards } from './recall.ts';
import { Recall } from './Recall.tsx';

const MOST_RECALLED = 2;

interface FinishProps {
  readonly lesson: Lesson;
  readonly progress: LessonProgress;
}

export function Finish({ lesson, progress }: FinishProps) {
  const { right, of } = score(lesson, progress);
  const [cards] = useState(() => dueCards(LESSONS, useChoices.getState(), lesson, MOST_RECALLED));
  const [recalls, setRecalls] = useState(cards.length > 0);
  const section = useRef<HTMLElement>(null);
  useEffect(() => focusIfFree(section.current), []);
  return (
    <section ref={section} className="lesson-finish" aria-label="End of the lesson" tabIndex={-1}>
      <Award className="kit-icon" aria-hidden />
      <div>
        <Status>
          <b>That was “{lesson.title}”.</b> {of > 0 && `${right} of your ${of} predictions came true.`}{' '}
          {recalls ? 'Do you remember this?' : 'The cluster stays as it is and is yours.'}
        </Status>
        {recalls ? <Recall cards={cards} onDone={() => setRecalls(false)} /> : <Onward lesson={lesson} progress={progress} />}
      </div>
    </section>
  );
}

function Onward({ lesson, progress }: FinishProps) {
  const place = LESSONS.indexOf(lesson);
  const next = place < 0 ? undefined : LESSONS[place + 1];
  return (
    <div className="lesson-finish-acts">
      {next !== undefined && (
        <Button look="primary" icon={ArrowRight} onClick={() => void takeAgain(next)}>
          Next: {next.title}
        </Button>
      )}
      <Button onClick={leaveLesson}>Go on with this cluster</Button>
      <Button onClick={() => void takeAgain(lesson)}>Take it again</Button>
      <Button onClick={() => toggleDrawer('lessons')}>Lessons</Button>
      {Object.keys(progress.answers).length > 0 && <HandInAnswers lesson={lesson} progress={progress} />}
    </div>
  );
}
