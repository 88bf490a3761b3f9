// Lesson panel next to the running cluster. The user may act on the cluster at any lesson step, and can undo those actions.
import { useEffect, useRef } from 'react';
import { GraduationCap, X } from 'lucide-react';
import type { Lesson } from '../model/lesson.ts';
import { optionDisplayOrder } from '../model/option-order.ts';
import { leaveLesson, useUiState } from '../../../ui/state/ui-state.ts';
import { useUserLessons } from '../state/user-lessons.ts';
import { Button, IconButton } from '../../../ui/kit/Button.tsx';
import { PredictionQuestion, PredictionFeedback } from './PredictionQuestion.tsx';
import { LessonStopDots } from './LessonStopDots.tsx';
import { LessonSummary } from './LessonSummary.tsx';
import { focusLessonIfAllowed } from '../../../ui/kit/guide-focus.ts';
import { LessonFooter } from './LessonFooter.tsx';
import { LessonHighlightStyle } from './LessonHighlightStyle.tsx';
import { HighlightButtons } from './HighlightButtons.tsx';
import { LessonNextStep } from './LessonNextStep.tsx';
import { answerLessonQuestion, findLessonById, useLesson } from '../state/player.ts';
import { answerAtLessonStop, EMPTY_LESSON_PROGRESS, findPredictionFeedback } from '../state/progress.ts';
import { LessonProse } from './LessonProse.tsx';
import { PaxosRolesTable } from './PaxosRolesTable.tsx';
import { LessonViolationNotice, RulesReenabledNotice } from './RunNotes.tsx';
import { LessonTaskLine } from './LessonTaskLine.tsx';
import './lesson.css';

export function LessonPlayer() {
  const id = useUiState((c) => c.lesson);
  // Re-render when the lesson text changes, because a user's lesson can be edited while it is shown.
  useUserLessons((own) => own.lessons.find((l) => l.id === id)?.text);
  const loaded = useUserLessons((own) => own.loaded);
  if (!loaded) return null;
  const lesson = findLessonById(id);
  return lesson === null ? <LessonNotFound /> : <Player lesson={lesson} />;
}

/** Shown if the lesson ID is unknown, or its text does not parse. */
function LessonNotFound() {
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
  // Clamp the index, because editing the lesson may have removed the current section.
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
        <LessonStopDots lesson={lesson} />
        <IconButton
          icon={X}
          label="Leave the lesson"
          tooltip="Leave the lesson; how far you came is kept"
          variant="quiet"
          size="sm"
          onClick={leaveLesson}
        />
      </header>
      {/* Keyed by lesson step, to reset the scroll position. */}
      <div key={stop} className="lesson-body" tabIndex={-1}>
        {phase === 'opening' ? (
          <p className="lesson-note">The run of the lesson is being made.</p>
        ) : (
          <StopContent lesson={lesson} stop={stop} />
        )}
      </div>
      <LessonFooter lesson={lesson} />
      <LessonHighlightStyle />
    </section>
  );
}

function StopContent({ lesson, stop }: { readonly lesson: Lesson; readonly stop: number }) {
  const progress = useUiState((c) => c.lessons[lesson.id]) ?? EMPTY_LESSON_PROGRESS;
  const { title, until, prose, look, question, task } = lesson.stops[stop]!;
  const pendingFeedback = findPredictionFeedback(lesson, progress, stop);
  const givenAnswer = answerAtLessonStop(lesson, progress, stop);
  const ended = progress.done && stop === lesson.stops.length - 1;
  const heading = useRef<HTMLHeadingElement>(null);
  // Focus the heading at each new lesson step so that screen readers announce it.
  useEffect(() => focusLessonIfAllowed(heading.current), [stop]);
  const prediction = question !== null && <StopPrediction lesson={lesson} stop={stop} />;
  const replied = givenAnswer !== null && question?.answered === 'at-once';
  return (
    <>
      {pendingFeedback !== null && <PredictionFeedback {...pendingFeedback} showAnswer />}
      <h2 id="lesson-title" ref={heading} tabIndex={-1}>
        {title}
      </h2>
      <RulesReenabledNotice lesson={lesson} stop={stop} />
      <LessonProse paragraphs={prose} />
      {until?.startsWith('violation') === true && <LessonViolationNotice />}
      {look.some((l) => l.panel === 'roles') && <PaxosRolesTable slot={look.find((l) => l.panel === 'roles')!.slots?.[0] ?? 1} />}
      <HighlightButtons targets={look} />
      {task !== null && <LessonTaskLine key={stop} task={task} />}
      {ended && prediction}
      {(ended || question !== null) && (
        <LessonNextStep scrollKey={`${ended ? 'ended' : ''} ${replied ? 'replied' : ''}`}>
          {ended ? <LessonSummary lesson={lesson} progress={progress} /> : prediction}
        </LessonNextStep>
      )}
    </>
  );
}

/** Shows a lesson step's prediction question, with its feedback if the question gives feedback immediately. */
function StopPrediction({ lesson, stop }: { readonly lesson: Lesson; readonly stop: number }) {
  const progress = useUiState((c) => c.lessons[lesson.id]) ?? EMPTY_LESSON_PROGRESS;
  const moving = useLesson((l) => l.phase !== 'there');
  const question = lesson.stops[stop]!.question!;
  const givenAnswer = answerAtLessonStop(lesson, progress, stop);
  const shown = givenAnswer !== null && question.answered === 'at-once';
  return (
    <>
      <PredictionQuestion
        question={question}
        order={optionDisplayOrder(lesson, stop)}
        chosen={givenAnswer?.option ?? null}
        revealed={shown}
        disabled={moving}
        onChoose={(option) => answerLessonQuestion(lesson, option)}
      />
      {shown && <PredictionFeedback {...givenAnswer} showAnswer={false} />}
    </>
  );
}
