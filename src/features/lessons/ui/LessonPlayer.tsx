// Lesson panel next to the running cluster. The user may act on the cluster at any stop, and "Back to the stop" undoes those actions.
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
  // Subscribe to the text, because a user's lesson can be edited while it is shown.
  useOwnLessons((own) => own.lessons.find((l) => l.id === id)?.text);
  const loaded = useOwnLessons((own) => own.loaded);
  if (!loaded) return null;
  const lesson = lessonNamed(id);
  return lesson === null ? <Gone /> : <Player lesson={lesson} />;
}

/** Shown if the lesson ID is unknown, or its text does not parse. */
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
  // Editing may have removed the current stop.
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
      {/* Keyed by stop, to reset the scroll position. */}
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

/** The stop's question, with feedback if it is answered immediately. */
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

/** Focuses the heading at each new stop so that screen readers announce it. */
function useFocusOnArrival(stop: number) {
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => focusIfFree(heading.current), [stop]);
  return heading;
}
