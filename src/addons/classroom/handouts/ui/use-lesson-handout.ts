// The state of the form for lesson handouts, and the actions that save and print a handout.
import { downloadFile } from '../../../../ui/state/sharing/download.ts';
import { useUiState } from '../../../../ui/state/ui-state.ts';
import { useEffect, useRef, useState } from 'react';
import { errorMessageOf, titleToFileName } from '../../../../base/index.ts';
import { toLatex } from '../../../../core/print/to-latex.ts';
import { loadAndSetUpScenario } from '../../../../core/scenario/open-scenario.ts';
import { loadCodeForText } from '../../../../runtime/engines/load-old-runs.ts';
import { runJob } from '../../../../runtime/jobs/run-job.ts';
import { standalonePageData } from '../../../../ui/state/sharing/standalone.ts';
import { LESSONS, type Lesson } from '../../lessons/model/index.ts';
import { lastLessonStopPerRun, scenarioUpToLessonStop, lessonRunScenarios } from '../../lessons/model/stop-scenario.ts';
import { describeVisibleNote } from '../../lessons/model/student-lesson.ts';
import { parseUserLesson } from '../../lessons/state/parse-user-lesson.ts';
import { findUserLesson, useUserLessons } from '../../../../ui/state/content/user-lessons.ts';
import { HANDOUT_FORMATS, type HandoutFormat } from '../model/handouts.ts';
import { buildWorksheetDocument } from '../model/worksheet-document.ts';

export const ALL_LESSONS = 'all';

/** A standalone page has no PDF library. */
export const CAN_CREATE_PDF = standalonePageData === null;

interface HandoutSettings {
  readonly handoutId: HandoutFormat['id'];
  /** A lesson's ID, or `ALL_LESSONS`. */
  readonly lessonId: string;
  /** These three options apply only to a worksheet. */
  readonly format: 'pdf' | 'html' | 'latex';
  readonly paper: 'a4' | 'letter';
  readonly onePerPage: boolean;
}

export interface LessonHandoutState {
  readonly settings: HandoutSettings;
  readonly handout: HandoutFormat;
  readonly userLessons: readonly Lesson[];
  readonly selectedLessons: readonly Lesson[];
  /** The number of simulated lesson steps, or null if no handout is being created. */
  readonly completedSteps: number | null;
  readonly error: string;
  readonly update: (change: Partial<HandoutSettings>) => void;
  readonly save: () => void;
  readonly print: () => void;
}

export function useLessonHandout(): LessonHandoutState {
  const openLessonId = useUiState((state) => state.lesson);
  const userLessons = useUserLessons((state) => state.lessons).flatMap(({ id }) => parseUserLesson(id)?.lesson ?? []);
  const findLesson = (id: string): Lesson | undefined => [...userLessons, ...LESSONS].find((lesson) => lesson.id === id);
  const [settings, setSettings] = useState<HandoutSettings>({
    handoutId: 'worksheet',
    lessonId: findLesson(openLessonId)?.id ?? ALL_LESSONS,
    format: CAN_CREATE_PDF ? 'pdf' : 'html',
    paper: 'a4',
    onePerPage: false,
  });
  // The number of simulated lesson steps, or null if no handout is being created.
  const [completedSteps, setCompletedSteps] = useState<number | null>(null);
  const [error, setError] = useState('');
  const pendingRequest = useRef<AbortController | null>(null);
  useEffect(() => () => pendingRequest.current?.abort(), []);

  const handout = HANDOUT_FORMATS.find(({ id }) => id === settings.handoutId)!;
  const lesson = findLesson(settings.lessonId);
  const selectedLessons = lesson === undefined ? LESSONS : [lesson];
  const fileName = lesson !== undefined && userLessons.includes(lesson) ? titleToFileName(lesson.title) : (lesson?.id ?? ALL_LESSONS);

  const create = async (format: HandoutRequest['format'], deliver: (file: HandoutFile) => void | Promise<void>): Promise<void> => {
    pendingRequest.current = new AbortController();
    setError('');
    setCompletedSteps(0);
    try {
      const request = { ...settings, handout, lessons: selectedLessons, format };
      await deliver(await makeHandout(request, setCompletedSteps, pendingRequest.current.signal));
    } catch (failure) {
      setError(`The handout could not be created: ${errorMessageOf(failure)}`);
    }
    setCompletedSteps(null);
  };

  return {
    settings,
    handout,
    userLessons,
    selectedLessons,
    completedSteps,
    error,
    update: (change: Partial<HandoutSettings>) => {
      setError('');
      setSettings({ ...settings, ...change });
    },
    save: () =>
      void create(settings.format, ({ content, extension }) => downloadFile(`synod-${fileName}-${handout.id}.${extension}`, content)),
    print: () => void create('html', async ({ content }) => printPage(await content.text())),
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

type HandoutRequest = HandoutSettings & { readonly handout: HandoutFormat; readonly lessons: readonly Lesson[] };

interface HandoutFile {
  readonly content: Blob;
  readonly extension: string;
}

/** Simulates one lesson step at a time, so that the page stays responsive. `onProgress` receives the number of completed steps. */
async function makeHandout(request: HandoutRequest, onProgress: (steps: number) => void, signal: AbortSignal): Promise<HandoutFile> {
  const { handout, format, paper, onePerPage } = request;
  const lessons = await Promise.all(request.lessons.map((lesson) => prepareLesson(lesson, handout)));
  const runToEnd = async <Chunk, Value>(work: Generator<Chunk, Value>): Promise<{ readonly chunks: Chunk[]; readonly value: Value }> => {
    const chunks: Chunk[] = [];
    for (;;) {
      const next = work.next();
      if (next.done === true) return { chunks, value: next.value };
      onProgress(chunks.push(next.value));
      await new Promise((resolve) => setTimeout(resolve));
      signal.throwIfAborted();
    }
  };
  if (handout.id !== 'worksheet' || format === 'html') {
    const { chunks } = await runToEnd(handout.make(lessons, { onePerPage }));
    return { content: new Blob(chunks, { type: `${handout.mimeType};charset=utf-8` }), extension: handout.extension };
  }
  const { value } = await runToEnd(buildWorksheetDocument(lessons, { onePerPage }));
  const document = { ...value, paper };
  if (format === 'latex') return { content: new Blob([toLatex(document)], { type: 'application/x-tex' }), extension: 'tex' };
  return { content: await runJob('createDocumentPdf', document, { signal }), extension: 'pdf' };
}

/** Checks that a user's lesson reaches all of its steps, and returns it with the ID from its text. */
async function prepareLesson(lesson: Lesson, { isForStudents }: HandoutFormat): Promise<Lesson> {
  if (LESSONS.includes(lesson)) return lesson;
  const [mistake] = parseUserLesson(lesson.id)?.errors ?? [];
  if (mistake !== undefined) throw new Error(`Line ${mistake.line} of the lesson has an error. ${mistake.message}`);
  const note = isForStudents ? describeVisibleNote(findUserLesson(lesson.id)?.text ?? '') : null;
  if (note !== null) throw new Error(note);
  await loadCodeForText(lessonRunScenarios(lesson));
  const prepared = { ...lesson, id: findUserLesson(lesson.id)?.name ?? lesson.id };
  for (const stop of lastLessonStopPerRun(prepared))
    if (!loadAndSetUpScenario(scenarioUpToLessonStop(prepared, stop)).ok)
      throw new Error('The lesson does not reach all of its steps. Open it in the lesson editor to see the error.');
  return prepared;
}
