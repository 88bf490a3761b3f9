// Opens a lesson from a file, a link or the clipboard where the student left it. A lesson with errors opens in the editor.
import { flushSync } from 'react-dom';
import { pluralize, type FragmentParams } from '../../../../base/index.ts';
import { findUserLesson, useUserLessons } from '../../../../ui/state/content/user-lessons.ts';
import type { ShownCopy } from '../../../../ui/state/documents/open-document.ts';
import { showNotice } from '../../../../ui/state/page/notices.ts';
import type { OpenRunResult } from '../../../../ui/state/runs/open-run.ts';
import { decompressLinkPayload } from '../../../../ui/state/sharing/share-link.ts';
import { standalonePageData } from '../../../../ui/state/sharing/standalone.ts';
import { closeDrawer, useUiState } from '../../../../ui/state/ui-state.ts';
import { findBuiltInLesson } from '../model/index.ts';
import { splitLessonStamp } from '../model/lesson-stamp.ts';
import { MAX_LESSON_LENGTH, parseLesson } from '../model/parse-lesson.ts';
import { openLessonEditor } from './authoring.ts';
import { findLinkedStop } from './lesson-links.ts';
import { openReceivedLesson, playStoredLesson } from './lesson-opener.ts';
import { parseUserLesson } from './parse-user-lesson.ts';
import { openLinkedLessonStop } from './player.ts';
import { keepProgressInSavedPage } from './saved-page-progress.ts';

const LINKED_LESSON_NAME = 'The linked lesson';

/** Closing the editor saves its last keystrokes and stops its preview. */
const closeEditor = (): void => flushSync(closeDrawer);

export async function openBuiltInLessonLink(id: string, params: FragmentParams): Promise<boolean> {
  const lesson = findBuiltInLesson(id);
  closeEditor();
  if (lesson !== undefined) await openLinkedLessonStop(lesson, findLinkedStop(params));
  else showImportError('Lesson not found', `No lesson has the ID “${id.slice(0, 60)}”. Learn > Learning path lists all lessons.`);
  return true;
}

export async function openPackedLessonLink(packed: string, params: FragmentParams): Promise<boolean> {
  const text = await decompressLinkPayload(packed, LINKED_LESSON_NAME);
  if (text.ok) await importLesson({ name: LINKED_LESSON_NAME, text: text.value, route: 'link', stop: findLinkedStop(params) });
  return text.ok;
}

interface ImportedLesson {
  /** Names the file or link in messages. */
  readonly name: string;
  readonly text: string;
  readonly route: 'file' | 'link';
  /** By default, the lesson continues where the student left it. */
  readonly stop?: number | undefined;
}

export async function importLesson({ name, text: stamped, route, stop }: ImportedLesson): Promise<OpenRunResult> {
  const { text } = splitLessonStamp(stamped);
  if (text.length > MAX_LESSON_LENGTH) {
    const error = parseLesson(text).errors[0]!.message;
    showImportError(`${name} was not opened`, error);
    return { ok: false, error };
  }
  const { drawer } = useUiState.getState();
  closeEditor();
  const before = useUserLessons.getState().lessons;
  const show = async (id: string): Promise<ShownCopy> => {
    const [earlier, { errors }] = [before.find((own) => own.id === id), parseUserLesson(id)!];
    if (errors.length > 0) {
      openLessonEditor(id);
      const details = `Line ${errors[0]!.line}: ${errors[0]!.message} The lesson is open in the editor.`;
      showImportError(`${findUserLesson(id)!.text === text ? name : 'Your copy'} has ${pluralize(errors.length, 'error')}`, details);
      return { ok: true, as: 'moved' };
    }
    if (standalonePageData !== null && earlier === undefined) keepProgressInSavedPage(id, text);
    const shown = await playStoredLesson(id, stop);
    // The editor and the warnings are for the author, and links are mostly opened by students.
    if (route === 'link') return shown;
    if (drawer === 'writing' && earlier?.text !== findUserLesson(id)?.text) openLessonEditor(id);
    showWarnings(name, id);
    return shown;
  };
  const opened = await openReceivedLesson({ text: stamped, route, show });
  if (!opened.ok) useUiState.setState({ drawer });
  return opened;
}

function showWarnings(name: string, id: string): void {
  const { sharingErrors = [], warnings = [] } = parseUserLesson(id) ?? {};
  const problems = [...sharingErrors, ...warnings];
  const [warning] = problems;
  if (warning !== undefined)
    showNotice({
      id: 'opened',
      tone: 'warning',
      title: `${name} has ${pluralize(problems.length, 'warning')}`,
      text: `Line ${warning.line}: ${warning.message}`,
      action: { label: 'Edit the lesson', run: () => openLessonEditor(id) },
    });
}

const showImportError = (title: string, text: string): void => showNotice({ id: 'open', tone: 'error', title, text });
