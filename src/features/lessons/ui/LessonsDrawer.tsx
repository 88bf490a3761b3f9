// Lists the lessons with their duration and progress, grouped by topic or by course question.
import { useState } from 'react';
import { CircleCheck, Cpu, FolderOpen, PencilLine, Play, Printer, RotateCcw, Trash2 } from 'lucide-react';
import { joinWords, plural } from '../../../base/words.ts';
import type { Lesson } from '../model/lesson.ts';
import { answersTo, LESSON_PARTS, LESSONS, minutesOf, QUESTIONS } from '../model/index.ts';
import { openDialog, useChoices } from '../../../ui/state/choices.ts';
import { deleteOwnLesson } from '../state/lesson-edits.ts';
import { isOwn, useOwnLessons } from '../state/own-lessons.ts';
import { Button } from '../../../ui/kit/Button.tsx';
import { Segmented } from '../../../ui/kit/Choose.tsx';
import { chooseFile } from '../../../ui/kit/OpenFile.tsx';
import { readOwn } from '../state/read-own.ts';
import { comeBack, takeAgain } from './player.ts';
import { sayProgress } from './progress.ts';
import { Blocks } from './Prose.tsx';
import { missedCards, type Card } from './recall.ts';
import { Recall } from './Recall.tsx';
import { openWriting } from './writing.ts';
import './lesson.css';

type Order = 'topics' | 'questions';

export function LessonsDrawer() {
  const [order, setOrder] = useState<Order>('topics');
  const done = useChoices((c) => LESSONS.filter((l) => c.lessons[l.id]?.done === true).length);
  return (
    <>
      <p className="lesson-intro">
        Each lesson runs a cluster of its own. You predict what happens next, and the cluster shows it. At any stop you may act as you like
        and come back.
      </p>
      <div className="lesson-beside">
        <Button
          size="sm"
          icon={Cpu}
          keys="practice"
          tooltip="Exercises without end: you decide what one node does"
          onClick={() => openDialog('practice')}
        >
          Be the node
        </Button>
        <Button
          size="sm"
          icon={Printer}
          tooltip="Questions for Moodle, worksheets, notes for the teacher"
          onClick={() => openDialog('handouts')}
        >
          For your class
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
        <p className="lesson-facts">
          {done} of {LESSONS.length} done
        </p>
      </div>
      <Missed />
      {order === 'topics' ? <Topics /> : <Questions />}
      <OwnLessons />
    </>
  );
}

/** Offers to retry missed review questions. */
function Missed() {
  const recalled = useChoices((c) => c.recalled);
  const [cards, setCards] = useState<readonly Card[]>([]);
  const missed = missedCards(LESSONS, recalled);
  if (cards.length > 0) return <Recall cards={cards} onDone={() => setCards([])} />;
  if (missed.length === 0) return null;
  return (
    <p className="lesson-missed">
      <span>{plural(missed.length, 'question')} that you missed.</span>
      <Button size="sm" icon={RotateCcw} onClick={() => setCards(missed)}>
        Answer again
      </Button>
    </p>
  );
}

function Topics() {
  return LESSON_PARTS.map(({ title, lessons }) => (
    <section key={title} className="lesson-part" aria-label={title}>
      <h3>{title}</h3>
      <ul className="lesson-cards">
        {lessons.map((lesson) => (
          <LessonCard key={lesson.id} lesson={lesson} />
        ))}
      </ul>
    </section>
  ));
}

/** Lessons that the user has written or imported. */
function OwnLessons() {
  const own = useOwnLessons((o) => o.lessons);
  return (
    <section className="lesson-part" aria-label="Your own">
      <h3>Your own</h3>
      {own.length === 0 && <p className="lesson-intro">A lesson is a text that you can write, or open from a file.</p>}
      <ul className="lesson-cards">
        {own.map(({ id }) => {
          const lesson = readOwn(id)?.lesson ?? null;
          return lesson === null ? <Unreadable key={id} id={id} /> : <LessonCard key={id} lesson={lesson} />;
        })}
      </ul>
      <p className="lesson-own-acts">
        <Button size="sm" icon={PencilLine} onClick={() => openWriting('')}>
          Write a lesson
        </Button>
        <Button size="sm" icon={FolderOpen} onClick={chooseFile}>
          Open a file
        </Button>
      </p>
    </section>
  );
}

/** Card for a lesson whose text does not parse. */
function Unreadable({ id }: { readonly id: string }) {
  return (
    <li className="lesson-card">
      <h4>A text with mistakes</h4>
      <CopyLabel id={id} />
      <OwnActs id={id} />
    </li>
  );
}

function OwnActs({ id }: { readonly id: string }) {
  const title = readOwn(id)?.lesson?.title ?? 'A text with mistakes';
  return (
    <>
      <Button size="sm" icon={PencilLine} aria-label={`Write on: ${title}`} onClick={() => openWriting(id)} />
      <Button size="sm" icon={Trash2} aria-label={`Delete: ${title}`} onClick={() => deleteOwnLesson(id, title)} />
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
  const copy = useOwnLessons((own) => own.lessons.find((lesson) => lesson.id === id)?.copy);
  return copy === undefined ? null : <p className="lesson-facts">{COPY_LABELS[copy]}</p>;
}

function LessonCard({ lesson }: { readonly lesson: Lesson }) {
  const progress = useChoices((c) => c.lessons[lesson.id]);
  const open = useChoices((c) => c.lesson === lesson.id);
  const begun = progress !== undefined && !progress.done && progress.stop > 0;
  return (
    <li className="lesson-card" data-current={open || undefined}>
      <h4>
        {lesson.title}
        {progress?.done === true && <CircleCheck className="kit-icon" aria-hidden />}
      </h4>
      <div className="lesson-markdown">
        {lesson.intro.map((block, i) => (
          <Blocks key={i} of={block} />
        ))}
      </div>
      <CopyLabel id={lesson.id} />
      <BuildsOn lesson={lesson} />
      {begun && (
        <div className="lesson-bar" aria-hidden>
          <span style={{ width: `${Math.round((progress.stop / lesson.stops.length) * 100)}%` }} />
        </div>
      )}
      <div className="lesson-card-acts">
        <p className="lesson-facts">
          about {plural(minutesOf(lesson), 'minute')} · {open ? 'open now, ' : ''}
          {sayProgress(lesson, progress)}
        </p>
        {begun && (
          <Button size="sm" icon={RotateCcw} aria-label={`From the start: ${lesson.title}`} onClick={() => void takeAgain(lesson)} />
        )}
        {isOwn(lesson.id) && <OwnActs id={lesson.id} />}
        <BeginButton lesson={lesson} />
      </div>
    </li>
  );
}

/** Lists the prerequisite lessons that are not finished yet. */
function BuildsOn({ lesson: { buildsOn = [] } }: { readonly lesson: Lesson }) {
  const kept = useChoices((c) => c.lessons);
  const before = LESSONS.filter((l) => buildsOn.includes(l.id) && kept[l.id]?.done !== true);
  return before.length === 0 ? null : <p className="lesson-facts">Builds on {joinWords(before.map((l) => `“${l.title}”`))}</p>;
}

/** Starts, resumes or restarts a lesson. */
function BeginButton({ lesson }: { readonly lesson: Lesson }) {
  const progress = useChoices((c) => c.lessons[lesson.id]);
  const left = useChoices((c) => c.lessonRuns[lesson.id] !== undefined);
  const begun = progress !== undefined && !progress.done && (progress.stop > 0 || left);
  return (
    <Button size="sm" icon={progress?.done === true ? RotateCcw : Play} onClick={() => void (begun ? comeBack(lesson) : takeAgain(lesson))}>
      {begun ? 'Go on' : progress?.done === true ? 'Take it again' : 'Begin'}
      <span className="unseen"> {lesson.title}</span>
    </Button>
  );
}

const BEYOND = LESSONS.filter((lesson) => !QUESTIONS.some((question) => lesson.teaches.includes(question.id)));

function Questions() {
  return (
    <ol className="lesson-questions">
      {QUESTIONS.map((question) => (
        <QuestionRow key={question.id} ask={question.ask} lessons={answersTo(question, LESSONS)} />
      ))}
      {BEYOND.length > 0 && <QuestionRow ask="What else do the lessons teach?" lessons={BEYOND} />}
    </ol>
  );
}

function QuestionRow({ ask, lessons }: { readonly ask: string; readonly lessons: readonly Lesson[] }) {
  const kept = useChoices((c) => c.lessons);
  return (
    <li className="lesson-question">
      <p>{ask}</p>
      <ul>
        {lessons.map((lesson) => (
          <li key={lesson.id}>
            <span>
              {kept[lesson.id]?.done === true && <CircleCheck className="kit-icon" aria-label="Done" />}
              {lesson.title}
            </span>
            <BeginButton lesson={lesson} />
          </li>
        ))}
      </ul>
    </li>
  );
}
