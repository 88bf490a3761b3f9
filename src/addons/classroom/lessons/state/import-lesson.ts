// Opens a lesson from a file, a link or the clipboard where the student left it. A lesson with errors opens in the editor.
import { flushSync } from 'react-dom';
import { pluralize } from '../../../../base/index.ts';
import { findUserLesson, useUserLessons } from '../../../../ui/state/content/user-lessons.ts';
import type { ShownCopy } from '../../../../ui/state/documents/open-document.ts';
import { showNotice } from '../../../../ui/state/page/notices.ts';
import { standalonePageData } from '../../../../ui/state/sharing/standalone.ts';
import { closeDrawer, useUiState } from '../../../../ui/state/ui-state.ts';
import { findBuiltInLesson } from '../model/index.ts';
import { splitLessonStamp } from '../model/lesson-stamp.ts';
import { MAX_LESSON_LENGTH, parseLesson } from '../model/parse-lesson.ts';
import { openLessonEditor } from './authoring.ts';
import { openReceivedLesson, playStoredLesson } from './lesson-opener.ts';
import { parseUserLesson } from './parse-user-lesson.ts';
import type { QueuedLessonImport } from './pending-lesson.ts';
import { openLinkedLessonStop } from './player.ts';
import { keepProgressInSavedPage } from './saved-page-progress.ts';

export async function importLesson(pending: QueuedLessonImport): Promise<void> {
  const { drawer } = useUiState.getState();
  // Closing the editor saves its last keystrokes and stops its preview.
  flushSync(closeDrawer);
  if (pending.kind === 'course') {
    const lesson = findBuiltInLesson(pending.id);
    if (lesson !== undefined) return openLinkedLessonStop(lesson, pending.stop);
    return showImportError(
      'Lesson not found',
      `No lesson has the ID “${pending.id.slice(0, 60)}”. Learn > Learning path lists all lessons.`,
    );
  }
  const { name, linked, stop } = pending;
  const { text } = splitLessonStamp(pending.text);
  if (text.length > MAX_LESSON_LENGTH) return showImportError(`${name} was not opened`, parseLesson(text).errors[0]!.message);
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
    if (linked) return shown;
    if (drawer === 'writing' && earlier?.text !== findUserLesson(id)?.text) openLessonEditor(id);
    showWarnings(name, id);
    return shown;
  };
  const opened = await openReceivedLesson({ text: pending.text, route: linked ? 'link' : 'file', show });
  if (!opened.ok) useUiState.setState({ drawer });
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
