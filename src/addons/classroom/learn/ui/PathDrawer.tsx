// Lists the site's course, the learning path with the student's progress, and the student's own lessons.
import { CircleCheck, ClipboardList, FolderOpen, Link, PencilLine, Play, RotateCcw, Trash2 } from 'lucide-react';
import { useEffect, useState, type ReactNode } from 'react';
import { formatFragment, formatWordList, pluralize } from '../../../../base/index.ts';
import { writeLectureFile } from '../../../../core/trace/lecture-file.ts';
import { Button, ToolButton } from '../../../../ui/kit/Button.tsx';
import { Segmented } from '../../../../ui/kit/ChoiceControls.tsx';
import { CommandButton } from '../../../../ui/kit/CommandButton.tsx';
import { openFilePicker } from '../../../../ui/kit/HiddenFileInput.tsx';
import { ListCard } from '../../../../ui/kit/Lists.tsx';
import { Section } from '../../../../ui/kit/Panel.tsx';
import { copyShareLink } from '../../../../ui/state/sharing/share.ts';
import { useItem, useItems, useItemSelector } from '../../../../ui/state/content/item-access.ts';
import type { ItemsById } from '../../../../ui/state/content/item-index.ts';
import { useUiState } from '../../../../ui/state/ui-state.ts';
import { useAssignmentBookmark, useIsAssignmentPanelOpen } from '../../homework/state/active-assignment.ts';
import { COURSE_QUESTIONS, estimateLessonMinutes, findLessonsForQuestion, listBuiltInLessons } from '../../lessons/model/index.ts';
import { withoutOptionalStops } from '../../lessons/model/lesson.ts';
import { openLessonEditor } from '../../lessons/state/authoring.ts';
import { deleteUserLesson } from '../../lessons/state/lesson-edits.ts';
import { formatLessonFragment } from '../../lessons/state/lesson-links.ts';
import { parseUserLesson } from '../../lessons/state/parse-user-lesson.ts';
import { restartLesson } from '../../lessons/state/player.ts';
import { findResumeStop, formatLessonProgress, hasStopsLeft } from '../../lessons/state/progress.ts';
import { findMissedReviewQuestions, type ReviewQuestionCard } from '../../lessons/state/recall.ts';
import { useUserLessons, type UserLesson } from '../../../../ui/state/content/user-lessons.ts';
import { BlockMarkdown } from '../../lessons/ui/LessonProse.tsx';
import { ReviewQuestions } from '../../lessons/ui/LessonSummary.tsx';
import { LEVELS } from '../../../build-paxos/model/ladder/levels.ts';
import { countPassedLevels } from '../../../build-paxos/state/level-progress.ts';
import {
  isCourseLecture,
  isCourseMedia,
  kindLabelOf,
  listCourseRows,
  listLectureParts,
  type CourseItem,
  type CourseLecture,
} from '../model/course.ts';
import {
  CORE_ITEMS,
  findUnfinishedItem,
  lessonToPathItem,
  MORE_ITEMS,
  MORE_UNITS,
  type PathItem,
  type PathUnit,
} from '../model/learning-path.ts';
import { announcedCourse } from '../state/announced-course.ts';
import { loadCourse, openCourseLink, useCourse } from '../state/course.ts';
import { openPathItem, showAssignment } from '../state/path-progress.ts';
import { belongsToCourse } from '../state/course-origin.ts';
import { useIsEntryDone } from '../state/entry-done.ts';
import { notateForOtherRun } from '../../../../ui/state/page/other-run-notation.ts';
import { loadBuiltInLessons } from '../../lessons/state/load-built-in-lessons.ts';
import '../../lessons/ui/lesson.css';
import './path.css';

function listUnitsByQuestion(): readonly PathUnit[] {
  const all = listBuiltInLessons();
  return [
    ...COURSE_QUESTIONS.map((question, i) => ({ title: `${i + 1}. ${question.ask}`, lessons: findLessonsForQuestion(question, all) })),
    { title: 'Other topics', lessons: all.filter((lesson) => !COURSE_QUESTIONS.some(({ id }) => lesson.teaches.includes(id))) },
  ].map(({ title, lessons }) => ({ title, items: lessons.map(lessonToPathItem) }));
}

const countDone = (progress: ItemsById<'progress'>, items: readonly PathItem[]): number =>
  items.filter(({ id }) => progress[id]?.done === true).length;

export const loadPathDrawer = (): Promise<typeof PathDrawer> => loadBuiltInLessons().then(() => PathDrawer);

export function PathDrawer() {
  const progress = useItems('progress');
  const next = findUnfinishedItem(progress);
  const done = countDone(progress, CORE_ITEMS);
  return (
    <div className="path">
      <ReopenAssignment />
      <CourseSection />
      <Section title="Start here">
        <label className="kit-row path-progress">
          <progress value={done} max={CORE_ITEMS.length} />
          {`${done} of ${CORE_ITEMS.length} done`}
        </label>
        {next === undefined ? (
          <p>You have finished the learning path. Learn &gt; Practice always has new exam questions and exercises.</p>
        ) : (
          <CommandButton command="continuePath" className="path-next" variant="primary" icon={Play}>
            {`${done === 0 && progress[next.id] === undefined ? 'Start' : 'Continue'}: ${next.title}`}
          </CommandButton>
        )}
        <MissedQuestions />
        <PathCards items={CORE_ITEMS} />
      </Section>
      <MoreItems />
      <UserLessons />
    </div>
  );
}

function PathCards({ items }: Pick<PathUnit, 'items'>) {
  const next = useItemSelector('progress', findUnfinishedItem);
  return (
    <ol>
      {items.map((item) => (
        <PathCard key={item.id} item={item} isNext={item === next} />
      ))}
    </ol>
  );
}

/** Starts collapsed, unless the student has finished the core path or has worked on one of these items. */
function MoreItems() {
  const [order, setOrder] = useState<'path' | 'questions'>('path');
  const progress = useItems('progress');
  const startsOpen = countDone(progress, CORE_ITEMS) === CORE_ITEMS.length || MORE_ITEMS.some(({ id }) => id in progress);
  return (
    <details className="path-more" open={startsOpen}>
      <summary>
        <b>More</b> <span>{`${MORE_ITEMS.length} lessons, exercises and assignments`}</span>
      </summary>
      <div className="path">
        <Segmented label="Order" bare value={order} onChange={setOrder} options={{ path: 'In order', questions: 'By question' }} />
        {(order === 'path' ? MORE_UNITS : listUnitsByQuestion()).map(({ title, items }) => (
          <Section key={title} title={title} note={order === 'path' ? `${countDone(progress, items)} of ${items.length}` : undefined}>
            <PathCards items={items} />
          </Section>
        ))}
      </div>
    </details>
  );
}

/** Offers to reopen the assignment panel if the user closed it for the open run. */
function ReopenAssignment() {
  const bookmark = useAssignmentBookmark();
  if (useIsAssignmentPanelOpen() || bookmark === null) return null;
  return (
    <Button className="path-next" icon={ClipboardList} onClick={showAssignment}>
      {`Show the assignment “${bookmark.title}”`}
    </Button>
  );
}

/** Offers to retry missed review questions. */
function MissedQuestions() {
  const recalled = useItems('recall');
  const [cards, setCards] = useState<readonly ReviewQuestionCard[]>([]);
  const missed = findMissedReviewQuestions(listBuiltInLessons(), recalled);
  if (cards.length > 0) return <ReviewQuestions cards={cards} onDone={() => setCards([])} />;
  if (missed.length === 0) return null;
  return (
    <p className="kit-row-wrap">
      <span>{`You missed ${pluralize(missed.length, 'review question')}.`}</span>
      <Button size="sm" icon={RotateCcw} onClick={() => setCards(missed)}>
        Try again
      </Button>
    </p>
  );
}

interface PathCardProps {
  readonly item: PathItem;
  readonly isNext?: boolean;
  /** Replaces the item's progress. */
  readonly note?: string | undefined;
  readonly children?: ReactNode;
}

function PathCard({ item, isNext = false, note, children }: PathCardProps) {
  const progress = useItem('progress', item.id);
  const position = useItem('position', item.id);
  const isOpen = useUiState((c) => c.lesson === item.id);
  const passedLevels = useItemSelector('progress', (all) => (item.kind === 'Ladder' ? countPassedLevels(all) : 0));
  const isDone = progress?.done === true;
  const isBegun = item.kind === 'Lesson' && progress !== null && !isDone;
  let status: string = item.kind === 'Assignment' && item.assignment.isWarmUp ? 'Warm-up' : item.kind;
  if (item.kind === 'Lesson')
    status = isBegun
      ? formatLessonProgress(item.lesson, { stop: findResumeStop(item.lesson, progress, position) })
      : `Lesson, ${estimateLessonMinutes(withoutOptionalStops(item.lesson))} min`;
  if (item.kind === 'Ladder') status = `${passedLevels === 0 ? 'Code,' : `${passedLevels} of`} ${LEVELS.length} levels`;
  const resumes = item.kind === 'Lesson' ? isBegun || (isDone && hasStopsLeft(item.lesson, progress)) : passedLevels > 0;
  const { title } = item;
  // A lesson keeps its own names in every notation.
  const description = item.kind === 'Lesson' ? item.description : notateForOtherRun(item.description);
  return (
    <ListCard
      title={title}
      label={`${resumes ? 'Continue' : isDone ? 'Open' : 'Start'} ${title}`}
      description={children === undefined ? description : ''}
      status={note ?? (isDone ? <CircleCheck className="kit-icon path-done" role="img" aria-label="Done" /> : status)}
      isCompact={!isNext && !isBegun && children === undefined}
      isCurrent={isNext || isOpen}
      onOpen={() => void openPathItem(item)}
    >
      {children}
      {isBegun && progress.stop > 0 && (
        <p className="path-details">
          <Button size="sm" icon={RotateCcw} aria-label={`Restart: ${item.title}`} onClick={() => void restartLesson(item.lesson)}>
            Restart
          </Button>
        </p>
      )}
    </ListCard>
  );
}

function UserLessons() {
  // A lesson of the course is stored when it is opened, but is listed with the course.
  const { course } = useCourse();
  const lessons = useUserLessons((own) => own.lessons).filter((own) => !belongsToCourse(own, course));
  return (
    <Section title="My lessons">
      {lessons.length === 0 && <p className="kit-sentence">Write a lesson in Markdown, or open a lesson file.</p>}
      <ul className="kit-stack">
        {lessons.map((stored) => (
          <UserLessonCard key={stored.id} stored={stored} />
        ))}
      </ul>
      <div className="kit-actions">
        <Button size="sm" icon={PencilLine} onClick={() => openLessonEditor('')}>
          Write a lesson
        </Button>
        <Button size="sm" icon={FolderOpen} onClick={openFilePicker}>
          Open a file
        </Button>
      </div>
    </Section>
  );
}

const COPY_LABELS = {
  conflict: 'Second version, from editing in two tabs',
  backup: 'Second version, from a backup',
  file: 'Another lesson with this title, from a file or link',
  earlier: 'Your work from before the lesson was updated',
} as const;

function UserLessonCard({ stored }: { readonly stored: UserLesson }) {
  const { id } = stored;
  const copy = useItem('copy', id)?.purpose === 'earlier' ? 'earlier' : stored.copy;
  const lesson = parseUserLesson(id)?.lesson ?? null;
  const title = lesson?.title ?? 'Lesson with errors';
  const progress = useItems('progress');
  const prerequisites = listBuiltInLessons().filter((l) => lesson?.buildsOn?.includes(l.id) === true && progress[l.id]?.done !== true);
  const details = (
    <div className="kit-stack-tight path-details">
      <BlockMarkdown blocks={lesson?.intro ?? []} />
      {copy !== undefined && <p>{COPY_LABELS[copy]}</p>}
      {prerequisites.length > 0 && <p>Builds on {formatWordList(prerequisites.map((l) => `“${l.title}”`))}</p>}
      <p className="kit-row">
        <Button size="sm" icon={PencilLine} aria-label={`Edit: ${title}`} onClick={() => openLessonEditor(id)} />
        <Button size="sm" icon={Trash2} aria-label={`Delete: ${title}`} onClick={() => deleteUserLesson(id, title)} />
      </p>
    </div>
  );
  // A Done mark on an earlier version would look like the mark of the updated lesson.
  const note = copy === 'earlier' ? 'Earlier version' : undefined;
  if (lesson !== null)
    return (
      <PathCard item={lessonToPathItem(lesson)} note={note}>
        {details}
      </PathCard>
    );
  return (
    <ListCard title={title} description="" onOpen={() => openLessonEditor(id)}>
      {details}
    </ListCard>
  );
}

export function CourseSection() {
  const { course, error } = useCourse();
  useEffect(() => void (announcedCourse !== null && loadCourse()), []);
  const title = (course ?? announcedCourse)?.title;
  if (title === undefined) return null;
  const rows = course === null ? [] : listCourseRows(course);
  const placeholder = course === null ? error || 'Loading the course…' : 'No material has been published yet.';
  return (
    <Section title={title}>
      {rows.length === 0 && <p className="kit-sentence">{placeholder}</p>}
      <ol className="kit-stack-tight course-items">
        {rows.map(({ entry, lesson }) =>
          isCourseMedia(entry) ? (
            <ListCard key={entry.id} title={entry.title} description="" status={entry.kind} onOpen={() => void openCourseLink(entry.id)} />
          ) : (
            <CourseCard key={entry.id} item={entry} lesson={lesson} />
          ),
        )}
      </ol>
    </Section>
  );
}

function CourseCard({ item, lesson }: { readonly item: CourseItem | CourseLecture; readonly lesson: CourseItem | undefined }) {
  const { id, title, description } = item;
  const isDone = useIsEntryDone(item);
  return (
    <ListCard
      title={title}
      description={description}
      status={isDone ? <CircleCheck className="kit-icon path-done" role="img" aria-label="Done" /> : kindLabelOf(item)}
      onOpen={() => void openCourseLink(id)}
    >
      <ToolButton icon={Link} label={`Copy a link: ${title}`} tooltip="Copy a link" onClick={() => void copyLink(item)} />
      {lesson !== undefined && <LessonOfLecture lesson={lesson} />}
    </ListCard>
  );
}

function LessonOfLecture({ lesson }: { readonly lesson: CourseItem }) {
  const { title } = lesson;
  const isDone = useIsEntryDone(lesson);
  return (
    <>
      <p className="kit-row path-details">
        <Button size="sm" aria-label={`As a lesson: ${title}`} onClick={() => void openCourseLink(lesson.id)}>
          As a lesson
        </Button>
        {isDone && <CircleCheck className="kit-icon path-done" role="img" aria-label="Done" />}
      </p>
      <ToolButton
        icon={Link}
        label={`Copy a link to the lesson: ${title}`}
        tooltip="Copy a link to the lesson"
        onClick={() => void copyLink(lesson)}
      />
    </>
  );
}

const textOf = (item: CourseItem | CourseLecture): string =>
  isCourseLecture(item)
    ? writeLectureFile({ ...item, parts: listLectureParts(useCourse.getState().course!, item).map(({ text }) => text) })
    : item.text;

const copyLink = (item: CourseItem | CourseLecture): Promise<void> =>
  copyShareLink({
    subject: kindLabelOf(item).toLowerCase(),
    description: 'The link opens the latest published version.',
    build: async () => ({
      title: item.title,
      fragment: formatFragment({ course: item.id }),
      supportsEmbedMode: item.kind === 'Run',
      isAssignment: item.kind === 'Assignment',
      page:
        item.kind === 'Lesson'
          ? { trace: '', event: null, fragment: await formatLessonFragment(item.text) }
          : { trace: textOf(item), event: null, fragment: '' },
    }),
  });
