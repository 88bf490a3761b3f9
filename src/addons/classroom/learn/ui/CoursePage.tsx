// The front page of a published course. It covers the laboratory, and shows the list of the material or one media file.
import { ArrowLeft, ArrowRight, BookOpen, CircleCheck, ClipboardList, FileText, Film, Globe, Image, Play } from 'lucide-react';
import { Dialog as Radix } from 'radix-ui';
import { useEffect, useRef, useState } from 'react';
import { truncateText } from '../../../../base/index.ts';
import { Button } from '../../../../ui/kit/Button.tsx';
import { formatBytes } from '../../../../ui/kit/format.ts';
import { NoticeList } from '../../../../ui/kit/Notices.tsx';
import { dismissNotice } from '../../../../ui/state/page/notices.ts';
import { useRunState } from '../../../../ui/state/engine/run-state.ts';
import { closeDialog } from '../../../../ui/state/ui-state.ts';
import { findByCourseId, isCourseMedia, kindLabelOf, listCourseRows, type CourseEntry, type CourseMedia } from '../model/course.ts';
import { announcedCourse } from '../state/announced-course.ts';
import { courseFragmentOf, useCoursePage } from '../state/course-page.ts';
import { loadCourse, useCourse } from '../state/course.ts';
import { useIsEntryDone } from '../state/entry-done.ts';
import { COPIED_WORK_NOTICE_ID, EARLIER_WORK_NOTICE_ID } from '../state/earlier-work.ts';
import './course-page.css';

const ICONS = {
  Run: Play,
  Lesson: BookOpen,
  Assignment: ClipboardList,
  PDF: FileText,
  'Web page': Globe,
  Picture: Image,
  Animation: Film,
  Video: Film,
} as const;

/** A thumbnail is the picture itself, so a larger picture gets an icon. */
const MAX_THUMBNAIL_BYTES = 500_000;

/** Other notices are about the run, which this page covers. */
const FRONT_PAGE_NOTICE_IDS = ['course-copy', 'backup', 'backup-busy', EARLIER_WORK_NOTICE_ID, COPIED_WORK_NOTICE_ID];

export function CoursePage() {
  const course = useCourse((state) => state.course);
  const requestedId = useCoursePage((state) => state.requestedId);
  const media = findByCourseId(course?.items.filter(isCourseMedia) ?? [], requestedId);
  const title = (course ?? announcedCourse)?.title ?? '';
  const page = useRef<HTMLDivElement>(null);
  // The router loads the course too, but only after the stored run has opened, which can be slow.
  useEffect(() => void (useCourse.getState().course === null && loadCourse()), []);
  // The link that had the focus is gone after a change between the list and a file.
  useEffect(() => page.current?.focus(), [requestedId]);
  return (
    <Radix.Root open>
      <Radix.Portal>
        <Radix.Content
          ref={page}
          className="course-page"
          data-watchable
          aria-describedby={undefined}
          onOpenAutoFocus={(event) => {
            event.preventDefault();
            page.current?.focus();
          }}
          onCloseAutoFocus={() => document.activeElement === document.body && document.getElementById('main')?.focus()}
          onEscapeKeyDown={() => (media === undefined ? closeDialog() : location.assign(`#${courseFragmentOf('')}`))}
        >
          {media === undefined ? (
            <MaterialList title={title} unknownId={requestedId} />
          ) : (
            <MediaViewer key={media.url} courseTitle={title} media={media} />
          )}
        </Radix.Content>
      </Radix.Portal>
    </Radix.Root>
  );
}

function MaterialList({ title, unknownId }: { readonly title: string; readonly unknownId: string }) {
  const { course, error } = useCourse();
  const rows = course === null ? [] : listCourseRows(course);
  const notices = useRunState((s) => s.notices).filter(({ id, tone }) => FRONT_PAGE_NOTICE_IDS.includes(id) || tone === 'error');
  return (
    <div className="course-front">
      <header>
        <p className="course-product">
          <img src="icon.svg" alt="" />
          <span translate="no">Synod</span>
        </p>
        <Button variant="quiet" onClick={closeDialog}>
          Open the laboratory
          <ArrowRight className="kit-icon" aria-hidden />
        </Button>
        <Radix.Title asChild>
          <h1>{title}</h1>
        </Radix.Title>
      </header>
      {course !== null && notices.length > 0 && <NoticeList notices={notices} onDismiss={dismissNotice} />}
      {(error !== '' || unknownId !== '') && (
        <p className="course-problem" role="alert">
          {error || `This course has no “${truncateText(unknownId, 60)}”. It may have been renamed or removed.`}
        </p>
      )}
      {rows.length === 0 && error === '' && <p>{course === null ? 'Loading the course…' : 'No material has been published yet.'}</p>}
      <ol aria-label="Material">
        {rows.map(({ entry, lesson }) => (
          <li key={entry.id}>
            <MaterialLink entry={entry} />
            {lesson !== undefined && <LessonLink lesson={lesson} />}
          </li>
        ))}
      </ol>
    </div>
  );
}

function MaterialLink({ entry }: { readonly entry: CourseEntry }) {
  const isDone = useIsEntryDone(entry);
  const [hasThumbnailFailed, setThumbnailFailed] = useState(false);
  const Icon = ICONS[entry.kind];
  const detail = isCourseMedia(entry) ? formatBytes(entry.bytes) : entry.description;
  return (
    <a className="course-link" href={`#${courseFragmentOf(entry.id)}`} data-kind={entry.kind}>
      <span className="course-link-icon">
        {entry.kind === 'Picture' && entry.bytes <= MAX_THUMBNAIL_BYTES && !hasThumbnailFailed ? (
          <img src={entry.url} alt="" loading="lazy" onError={() => setThumbnailFailed(true)} />
        ) : (
          <Icon aria-hidden />
        )}
      </span>
      <span className="course-link-text">
        <strong>{entry.title}</strong>
        <span>{detail === '' ? kindLabelOf(entry) : `${kindLabelOf(entry)} · ${detail}`}</span>
      </span>
      {isDone && <CircleCheck className="course-link-done" role="img" aria-label="Done" />}
    </a>
  );
}

function LessonLink({ lesson }: { readonly lesson: CourseEntry }) {
  const isDone = useIsEntryDone(lesson);
  return (
    <a className="course-link course-link-lesson" href={`#${courseFragmentOf(lesson.id)}`} data-kind={lesson.kind}>
      As a lesson<span className="unseen">: {lesson.title}</span>
      {isDone && <CircleCheck className="course-link-done" role="img" aria-label="Done" />}
    </a>
  );
}

function MediaViewer({ courseTitle, media }: { readonly courseTitle: string; readonly media: CourseMedia }) {
  return (
    <div className="course-viewer">
      <header>
        <a href={`#${courseFragmentOf('')}`}>
          <ArrowLeft className="kit-icon" aria-hidden />
          <span>{courseTitle}</span>
        </a>
        <Radix.Title asChild>
          <h1>{media.title}</h1>
        </Radix.Title>
        <a href={media.url} download>
          Download
        </a>
      </header>
      <MediaContent media={media} />
    </div>
  );
}

function MediaContent({ media: { kind, url, title, bytes } }: { readonly media: CourseMedia }) {
  const [hasFailed, setFailed] = useState(false);
  const onError = (): void => setFailed(true);
  if (hasFailed)
    return (
      <p className="course-problem" role="alert">
        The file could not be shown. Check the network connection, or download the file.
      </p>
    );
  if (kind === 'Picture' || kind === 'Animation') return <img src={url} alt={title} onError={onError} />;
  if (kind === 'Video') return <video src={url} aria-label={title} controls playsInline onError={onError} />;
  // Touch devices do not show a PDF in a frame reliably.
  if (kind === 'Web page' || (navigator.pdfViewerEnabled && !matchMedia('(pointer: coarse)').matches))
    return <iframe src={url} title={title} allowFullScreen />;
  return (
    <a className="kit-button" data-look="primary" data-size="lg" href={url}>
      <FileText className="kit-icon" aria-hidden />
      {`Open the PDF (${formatBytes(bytes)})`}
    </a>
  );
}
