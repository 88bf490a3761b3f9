// The lesson beside its running cluster: where one is, what to read and to look at, what to predict, and the way on. The cluster stays the
// person's own: anything may be done at a stop, and "Back to the stop" undoes it.
import { useEffect, useRef } from 'react';
import { GraduationCap, X } from 'lucide-react';
import type { Lesson } from '../model/lesson.ts';
import { shownOrder } from '../model/order.ts';
import { leaveLesson, useChoices } from '../../../ui/state/choices.ts';
import { useOwnLessons } from '../state/own-lessons.ts';
import { Button, IconButton } from '../../../ui/kit/Button.tsx';
import { Ask, Reply } from './Ask.tsx';
import { Dots } from './Dots.tsx';
import { Finish } from './Finish.tsx';
import { focusIfFree } from './focus.ts';
import { Foot } from './Foot.tsx';
import { LitStyle } from './LitStyle.tsx';
import { Looks } from './Looks.tsx';
import { Next } from './Next.tsx';
import { answer, lessonNamed, useLesson } from './player.ts';
import { answerAt, NOTHING_YET, replyDue } from './progress.ts';
import { Prose } from './Prose.tsx';
import { Roles } from './Roles.tsx';
import { Found, Rules } from './RunNotes.tsx';
import { TaskLine } from './TaskLine.tsx';
import './lesson.css';

export function LessonPlayer() {
  const id = useChoices((c) => c.lesson);
  // One’s own may be written while it is shown.
  useOwnLessons((own) => own.lessons.find((l) => l.id === id)?.text);
  const loaded = useOwnLessons((own) => own.loaded);
  if (!loaded) return null;
  const lesson = lessonNamed(id);
  return lesson === null ? <Gone /> : <Player lesson={lesson} />;
}

/** A lesson that this version does not have, or no longer has; or a text that holds none yet. */
function Gone() {
  return (
    <section className="kit-panel lesson" aria-label="Lesson">
      <p className="lesson-body">
        There is no such lesson here.{' '}
        <Button size="sm" onClick={leaveLesson}>
          Close it
        </Button>
      </p>
    </section>
  );
}

function Player({ lesson }: { readonly lesson: Lesson }) {
  // One that is being written may have lost its last stop.
  const stop = useLesson((l) => Math.min(l.stop, lesson.stops.length - 1));
  const phase = useLesson((l) => l.phase);
  return (
    <section className="kit-panel lesson" aria-labelledby="lesson-title" data-part="lesson" data-phase={phase} lang={lesson.language}>
      <header className="lesson-head">
        <GraduationCap className="kit-icon" aria-hidden />
        <p className="lesson-where">
          <b>{lesson.title}</b>{' '}
          <span>
            stop {stop + 1} of {lesson.stops.length}
          </span>
        </p>
        <Dots lesson={lesson} />
        <IconButton
          icon={X}
          label="Leave the lesson"
          tooltip="Leave the lesson; how far you came is kept"
          look="quiet"
          size="sm"
          onClick={leaveLesson}
        />
      </header>
      {/* By stop: what is read begins at its top. */}
      <div key={stop} className="lesson-body" tabIndex={-1}>
        {phase === 'opening' ? <p className="lesson-note">The run of the lesson is being made.</p> : <Stop lesson={lesson} stop={stop} />}
      </div>
      <Foot lesson={lesson} />
      <LitStyle />
    </section>
  );
}

function Stop({ lesson, stop }: { readonly lesson: Lesson; readonly stop: number }) {
  const progress = useChoices((c) => c.lessons[lesson.id]) ?? NOTHING_YET;
  const { title, until, prose, look, question, task } = lesson.stops[stop]!;
  const due = replyDue(lesson, progress, stop);
  const given = answerAt(lesson, progress, stop);
  const ended = progress.done && stop === lesson.stops.length - 1;
  const heading = useFocusOnArrival(stop);
  const asked = question !== null && <Predict lesson={lesson} stop={stop} />;
  const replied = given !== null && question?.answered === 'at-once';
  return (
    <>
      {due !== null && <Reply {...due} said />}
      <h2 id="lesson-title" ref={heading} tabIndex={-1}>
        {title}
      </h2>
      <Rules lesson={lesson} stop={stop} />
      <Prose paragraphs={prose} />
      {until?.startsWith('violation') === true && <Found />}
      {look.some((l) => l.panel === 'roles') && <Roles slot={look.find((l) => l.panel === 'roles')!.slots?.[0] ?? 1} />}
      <Looks looks={look} />
      {task !== null && <TaskLine key={stop} task={task} />}
      {ended && asked}
      {(ended || question !== null) && (
        <Next follows={`${ended ? 'ended' : ''} ${replied ? 'replied' : ''}`}>
          {ended ? <Finish lesson={lesson} progress={progress} /> : asked}
        </Next>
      )}
    </>
  );
}

/** The question of the stop, and the reply where it is given at once. */
function Predict({ lesson, stop }: { readonly lesson: Lesson; readonly stop: number }) {
  const progress = useChoices((c) => c.lessons[lesson.id]) ?? NOTHING_YET;
  const moving = useLesson((l) => l.phase !== 'there');
  const question = lesson.stops[stop]!.question!;
  const given = answerAt(lesson, progress, stop);
  const shown = given !== null && question.answered === 'at-once';
  return (
    <>
      <Ask
        question={question}
        order={shownOrder(lesson, stop)}
        chosen={given?.option ?? null}
        shown={shown}
        disabled={moving}
        onChoose={(option) => answer(lesson, option)}
      />
      {shown && <Reply {...given} said={false} />}
    </>
  );
}

/** The heading takes the focus when one arrives by the lesson's own way: it is read out. */
function useFocusOnArrival(stop: number) {
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => focusIfFree(heading.current), [stop]);
  return heading;
}
