// Lists the lessons with their duration and progress, grouped by topic or by course question.
import { useState } from 'react';
import { CircleCheck, Cpu, FolderOpen, PencilLine, Play, Printer, RotateCcw, Trash2 } from 'lucide-react';
import { formatWordList, pluralize } from '../../../base/format.ts';
import type { Lesson } from '../model/lesson.ts';
import { findLessonsForQuestion, COURSE_UNITS, LESSONS, estimateLessonMinutes, COURSE_QUESTIONS } from '../model/index.ts';
import { openDialog, useUiState } from '../../../ui/state/ui-state.ts';
import { deleteUserLesson } from '../state/lesson-edits.ts';
import { isUserLessonId, useUserLessons } from '../state/user-lessons.ts';
import { Button } from '../../../ui/kit/Button.tsx';
import { Segmented } from '../../../ui/kit/ChoiceControls.tsx';
import { openFilePicker } from '../../../ui/kit/HiddenFileInput.tsx';
import { parseUserLesson } from '../state/parse-user-lesson.ts';
import { resumeLesson, restartLesson } from '../state/player.ts';
import { formatLessonProgress } from '../state/progress.ts';
import { BlockMarkdown } from './LessonProse.tsx';
import { findMissedReviewQuestions, type ReviewQuestionCard } from '../state/recall.ts';
import { ReviewQuestions } from './ReviewQuestions.tsx';
import { openLessonEditor } from '../state/authoring.ts';
import { CommandButton } from '../../../ui/kit/CommandButton.tsx';
import './lesson.css';

type Order = 'topics' | 'questions';

export function LessonsDrawer() {
  const [order, setOrder] = useState<Order>('topics');
  const done = useUiState((c) => LESSONS.filter((l) => c.lessons[l.id]?.done === true).length);
  return (
    <>
      <p className="lesson-intro">
        Each lesson runs a simulated cluster. You predict what happens next, then watch. At any step you can experiment with the cluster and
        return to the lesson.
      </p>
      <div className="kit-actions lesson-beside">
        <CommandButton command="practice" size="sm" icon={Cpu} />
        <Button size="sm" icon={Printer} tooltip="Moodle questions, worksheets and teacher’s notes" onClick={() => openDialog('handouts')}>
          Handouts
        </Button>
      </div>
      <div className="lesson-order">
        <Segmented<Order>
          label="Order"
          bare
          value={order}
          onChange={setOrder}
          options={[
            { value: 'topics', label: 'By topic' },
            { value: 'questions', label: 'By question' },
          ]}
        />
        <p className="kit-fine-print lesson-facts">
          {done} of {LESSONS.length} done
        </p>
      </div>
      <MissedQuestions />
      {order === 'topics' ? <LessonsByTopic /> : <LessonsByQuestion />}
      <UserLessons />
    </>
  );
}

/** Offers to retry missed review questions. */
function MissedQuestions() {
  const recalled = useUiState((c) => c.recalled);
  const [cards, setCards] = useState<readonly ReviewQuestionCard[]>([]);
  const missed = findMissedReviewQuestions(LESSONS, recalled);
  if (cards.length > 0) return <ReviewQuestions cards={cards} onDone={() => setCards([])} />;
  if (missed.length === 0) return null;
  return (
    <p className="kit-row-wrap lesson-missed">
      <span>{`You missed ${pluralize(missed.length, 'review question')}.`}</span>
      <Button size="sm" icon={RotateCcw} onClick={() => setCards(missed)}>
        Try again
      </Button>
    </p>
  );
}

function LessonsByTopic() {
  return COURSE_UNITS.map(({ title, lessons }) => (
    <section key={title} className="lesson-part" aria-label={title}>
      <h3>{title}</h3>
      <ul className="kit-stack">
        {lessons.map((lesson) => (
          <LessonCard key={lesson.id} lesson={lesson} />
        ))}
      </ul>
    </section>
  ));
}

function UserLessons() {
  const own = useUserLessons((o) => o.lessons);
  return (
    <section className="lesson-part" aria-label="My lessons">
      <h3>My lessons</h3>
      {own.length === 0 && <p className="lesson-intro">Write a lesson in Markdown, or open a lesson file.</p>}
      <ul className="kit-stack">
        {own.map(({ id }) => {
          const lesson = parseUserLesson(id)?.lesson ?? null;
          return lesson === null ? <InvalidLessonCard key={id} id={id} /> : <LessonCard key={id} lesson={lesson} />;
        })}
      </ul>
      <p className="kit-row-wrap lesson-own-acts">
        <Button size="sm" icon={PencilLine} onClick={() => openLessonEditor('')}>
          Write a lesson
        </Button>
        <Button size="sm" icon={FolderOpen} onClick={openFilePicker}>
          Open a file
        </Button>
      </p>
    </section>
  );
}

/** Card for a lesson whose text does not parse. */
function InvalidLessonCard({ id }: { readonly id: string }) {
  return (
    <li className="lesson-card">
      <h4>Lesson with errors</h4>
      <CopyLabel id={id} />
      <UserLessonActions id={id} />
    </li>
  );
}

function UserLessonActions({ id }: { readonly id: string }) {
  const title = parseUserLesson(id)?.lesson?.title ?? 'Lesson with errors';
  return (
    <>
      <Button size="sm" icon={PencilLine} aria-label={`Edit: ${title}`} onClick={() => openLessonEditor(id)} />
      <Button size="sm" icon={Trash2} aria-label={`Delete: ${title}`} onClick={() => deleteUserLesson(id, title)} />
    </>
  );
}

const COPY_LABELS = {
  conflict: 'Second version, from editing in two tabs',
  backup: 'Second version, from a backup',
  file: 'Second version, from a file or link',
} as const;

/** Label that distinguishes two versions of a lesson. */
function CopyLabel({ id }: { readonly id: string }) {
  const copy = useUserLessons((own) => own.lessons.find((lesson) => lesson.id === id)?.copy);
  return copy === undefined ? null : <p className="kit-fine-print lesson-facts">{COPY_LABELS[copy]}</p>;
}

function LessonCard({ lesson }: { readonly lesson: Lesson }) {
  const progress = useUiState((c) => c.lessons[lesson.id]);
  const open = useUiState((c) => c.lesson === lesson.id);
  const begun = progress !== undefined && !progress.done && progress.stop > 0;
  return (
    <li className="lesson-card" data-current={open || undefined}>
      <h4>
        {lesson.title}
        {progress?.done === true && <CircleCheck className="kit-icon" aria-hidden />}
      </h4>
      <div className="lesson-markdown">
        {lesson.intro.map((block, i) => (
          <BlockMarkdown key={i} source={block} />
        ))}
      </div>
      <CopyLabel id={lesson.id} />
      <Prerequisites lesson={lesson} />
      {begun && (
        <div className="lesson-bar" aria-hidden>
          <span style={{ width: `${Math.round((progress.stop / lesson.stops.length) * 100)}%` }} />
        </div>
      )}
      <div className="kit-row-wrap lesson-card-acts">
        <p className="kit-fine-print lesson-facts">
          about {pluralize(estimateLessonMinutes(lesson), 'minute')} · {open ? 'open now, ' : ''}
          {formatLessonProgress(lesson, progress)}
        </p>
        {begun && <Button size="sm" icon={RotateCcw} aria-label={`Restart: ${lesson.title}`} onClick={() => void restartLesson(lesson)} />}
        {isUserLessonId(lesson.id) && <UserLessonActions id={lesson.id} />}
        <BeginButton lesson={lesson} />
      </div>
    </li>
  );
}

/** Lists the prerequisite lessons that are not finished yet. */
function Prerequisites({ lesson: { buildsOn = [] } }: { readonly lesson: Lesson }) {
  const progressById = useUiState((c) => c.lessons);
  const before = LESSONS.filter((l) => buildsOn.includes(l.id) && progressById[l.id]?.done !== true);
  return before.length === 0 ? null : (
    <p className="kit-fine-print lesson-facts">Builds on {formatWordList(before.map((l) => `“${l.title}”`))}</p>
  );
}

/** Starts, resumes or restarts a lesson. */
function BeginButton({ lesson }: { readonly lesson: Lesson }) {
  const progress = useUiState((c) => c.lessons[lesson.id]);
  const hasStoredRun = useUiState((c) => c.lessonRuns[lesson.id] !== undefined);
  const begun = progress !== undefined && !progress.done && (progress.stop > 0 || hasStoredRun);
  return (
    <Button
      size="sm"
      icon={progress?.done === true ? RotateCcw : Play}
      onClick={() => void (begun ? resumeLesson(lesson) : restartLesson(lesson))}
    >
      {begun ? 'Continue' : progress?.done === true ? 'Restart' : 'Start'}
      <span className="unseen"> {lesson.title}</span>
    </Button>
  );
}

const OTHER_LESSONS = LESSONS.filter((lesson) => !COURSE_QUESTIONS.some((question) => lesson.teaches.includes(question.id)));

function LessonsByQuestion() {
  return (
    <ol className="lesson-questions">
      {COURSE_QUESTIONS.map((question) => (
        <QuestionRow key={question.id} ask={question.ask} lessons={findLessonsForQuestion(question, LESSONS)} />
      ))}
      {OTHER_LESSONS.length > 0 && <QuestionRow ask="Other topics" lessons={OTHER_LESSONS} />}
    </ol>
  );
}

function QuestionRow({ ask, lessons }: { readonly ask: string; readonly lessons: readonly Lesson[] }) {
  const progressById = useUiState((c) => c.lessons);
  return (
    <li className="lesson-question">
      <p>{ask}</p>
      <ul>
        {lessons.map((lesson) => (
          <li key={lesson.id}>
            <span>
              {progressById[lesson.id]?.done === true && <CircleCheck className="kit-icon" aria-label="Done" />}
              {lesson.title}
            </span>
            <BeginButton lesson={lesson} />
          </li>
        ))}
      </ul>
    </li>
  );
}
