// The state of the form for lesson handouts, and the actions that save and print a handout.
import { downloadFile } from '../../../../ui/state/sharing/download.ts';
import { useUiState } from '../../../../ui/state/ui-state.ts';
import { useEffect, useState } from 'react';
import { titleToFileName } from '../../../../base/index.ts';
import { LatestJobController } from '../../../../runtime/jobs/job-slot.ts';
import { runJob } from '../../../../runtime/jobs/run-job.ts';
import { listBuiltInLessons, type Lesson } from '../../lessons/model/index.ts';
import { describeVisibleNote } from '../../lessons/model/student-lesson.ts';
import { parseUserLesson } from '../../lessons/state/parse-user-lesson.ts';
import { findUserLesson, useUserLessons } from '../../../../ui/state/content/user-lessons.ts';
import { HANDOUT_FORMATS, type HandoutFormat } from '../model/handouts.ts';
import type { HandoutFile, HandoutOptions, HandoutProgress } from '../job/create-handout.ts';
import { getPermissions } from '../../../../ui/state/page/permissions.ts';

export const ALL_LESSONS = 'all';

interface HandoutSettings extends HandoutOptions {
  /** A lesson's ID, or `ALL_LESSONS`. */
  readonly lessonId: string;
}

export interface LessonHandoutState {
  readonly settings: HandoutSettings;
  readonly handout: HandoutFormat;
  readonly userLessons: readonly Lesson[];
  readonly selectedLessons: readonly Lesson[];
  /** Null if no handout is being created. */
  readonly progress: HandoutProgress | null;
  readonly error: string;
  readonly update: (change: Partial<HandoutSettings>) => void;
  readonly save: () => void;
  readonly print: () => void;
  readonly cancel: () => void;
}

export function useLessonHandout(): LessonHandoutState {
  const openLessonId = useUiState((state) => state.lesson);
  const userLessons = useUserLessons((state) => state.lessons).flatMap(({ id }) => parseUserLesson(id)?.lesson ?? []);
  const findLesson = (id: string): Lesson | undefined => [...userLessons, ...listBuiltInLessons()].find((lesson) => lesson.id === id);
  const [settings, setSettings] = useState<HandoutSettings>({
    handoutId: 'worksheet',
    lessonId: findLesson(openLessonId)?.id ?? ALL_LESSONS,
    format: getPermissions().exportsDocuments ? 'pdf' : 'html',
    paper: 'a4',
    onePerPage: false,
  });
  const [progress, setProgress] = useState<HandoutProgress | null>(null);
  const [error, setError] = useState('');
  const [job] = useState(() => new LatestJobController());
  useEffect(() => () => job.cancel(), [job]);

  const handout = HANDOUT_FORMATS.find(({ id }) => id === settings.handoutId)!;
  const lesson = findLesson(settings.lessonId);
  const selectedLessons = lesson === undefined ? listBuiltInLessons() : [lesson];
  const isUserLesson = lesson !== undefined && userLessons.includes(lesson);
  const fileName = isUserLesson ? titleToFileName(lesson.title) : (lesson?.id ?? ALL_LESSONS);

  const create = (format: HandoutOptions['format'], deliver: (file: HandoutFile) => void | Promise<void>): Promise<void> =>
    job.run(
      async ({ signal }) => {
        setError('');
        setProgress({ stage: 'lessons', completedSteps: 0 });
        const lessons = isUserLesson ? [prepareUserLesson(lesson, handout)] : selectedLessons;
        await deliver(await runJob('createHandout', { ...settings, format, lessons, isUserLesson }, { signal, onProgress: setProgress }));
        setProgress(null);
      },
      (message) => {
        setProgress(null);
        setError(`The handout could not be created: ${message}`);
      },
    );

  return {
    settings,
    handout,
    userLessons,
    selectedLessons,
    progress,
    error,
    update: (change: Partial<HandoutSettings>) => {
      setError('');
      setSettings({ ...settings, ...change });
    },
    save: () =>
      void create(settings.format, ({ content, extension }) => downloadFile(`synod-${fileName}-${handout.id}.${extension}`, content)),
    print: () => void create('html', async ({ content }) => printPage(await content.text())),
    cancel: () => {
      job.cancel();
      setProgress(null);
    },
  };
}

/** Prints HTML from a hidden iframe. The iframe stays until the next call, because some browsers read it while printing. */
function printPage(html: string): void {
  document.getElementById('printed')?.remove();
  const frame = document.createElement('iframe');
  frame.id = 'printed';
  frame.title = 'Handout to print';
  frame.tabIndex = -1;
  frame.setAttribute('aria-hidden', 'true');
  frame.style.cssText = 'position:fixed;width:0;height:0;border:0';
  frame.onload = () => frame.contentWindow?.print();
  frame.srcdoc = html;
  document.body.append(frame);
}

/** Checks the text of a user's lesson, and returns the lesson with the ID from that text. */
function prepareUserLesson(lesson: Lesson, { isForStudents }: HandoutFormat): Lesson {
  const parsed = parseUserLesson(lesson.id);
  const mistake = parsed?.sharingErrors[0] ?? parsed?.errors[0];
  if (mistake !== undefined) throw new Error(`Line ${mistake.line} of the lesson has an error. ${mistake.message}`);
  const note = isForStudents ? describeVisibleNote(findUserLesson(lesson.id)?.text ?? '') : null;
  if (note !== null) throw new Error(note);
  return { ...lesson, id: findUserLesson(lesson.id)?.name ?? lesson.id };
}
