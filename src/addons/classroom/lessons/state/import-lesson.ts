// Opens a lesson from a file, a link or the clipboard where the student left it. A lesson with errors opens in the editor.
import { flushSync } from 'react-dom';
import { pluralize } from '../../../../base/index.ts';
import { findUserLesson, useUserLessons } from '../../../../ui/state/content/user-lessons.ts';
import { showNotice } from '../../../../ui/state/page/notices.ts';
import { standalonePageData } from '../../../../ui/state/sharing/standalone.ts';
import { closeDrawer, useUiState } from '../../../../ui/state/ui-state.ts';
import { findBuiltInLesson, type Lesson } from '../model/index.ts';
import { MAX_LESSON_LENGTH, parseLesson } from '../model/parse-lesson.ts';
import { lessonNameOf, openLessonEditor } from './authoring.ts';
import { addUserLesson } from './lesson-edits.ts';
import { planLessonImport } from './lesson-identity.ts';
import { parseUserLesson } from './parse-user-lesson.ts';
import type { QueuedLessonImport } from './pending-lesson.ts';
import { findLessonById, openLinkedLessonStop, resumeLesson } from './player.ts';
import { keepProgressInSavedPage } from './saved-page-progress.ts';
import { addWithWorkOf, replaceUserLesson, updateUserLesson } from './update-lesson.ts';

export type ConflictChoice = 'cancel' | 'update' | 'keep-both';

/** Asks what to do with the file or link named `source`, which has the title of the stored lesson `namesake`. */
export type ResolveConflict = (source: string, namesake: Lesson) => Promise<ConflictChoice>;

/** Stores the lesson and returns its ID, or null if the user canceled. */
async function store(source: string, text: string, parsed: Lesson | null, resolveConflict: ResolveConflict): Promise<string | null> {
  const lesson = { name: lessonNameOf(parsed), text, imported: true };
  const plan = planLessonImport(text, parsed);
  if (plan.action === 'add') return addWithWorkOf(plan.sameLesson, lesson);
  const { action, stored } = plan;
  if (action === 'add-comments') await updateUserLesson(stored, { ...lesson, created: stored.created, copy: stored.copy });
  if (action !== 'ask') return stored.id;
  const choice = await resolveConflict(source, findLessonById(stored.id)!);
  if (choice === 'cancel') return null;
  if (choice === 'keep-both') return addUserLesson({ ...lesson, copy: 'file' });
  // Another tab may have changed the lesson while the dialog was open.
  await replaceUserLesson(findUserLesson(stored.id) ?? stored, lesson.name, text, () => reopenIfShown(stored.id));
  return stored.id;
}

function reopenIfShown(id: string): void {
  const lesson = findLessonById(id);
  if (lesson !== null && useUiState.getState().lesson === id) void resumeLesson(lesson);
}

export async function importLesson(pending: QueuedLessonImport, resolveConflict: ResolveConflict): Promise<void> {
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
  const { name, text } = pending;
  const { lesson, errors, sharingErrors, warnings } = parseLesson(text);
  if (text.length > MAX_LESSON_LENGTH) return showImportError(`${name} was not opened`, errors[0]!.message);
  const before = useUserLessons.getState().lessons;
  const id = await store(name, text, lesson, resolveConflict);
  if (id === null) return useUiState.setState({ drawer });
  const isNewText = before.find((own) => own.id === id)?.text !== parseUserLesson(id)?.text;
  if (errors.length > 0) {
    openLessonEditor(id);
    const details = `Line ${errors[0]!.line}: ${errors[0]!.message} The lesson is open in the editor.`;
    return showImportError(`${name} has ${pluralize(errors.length, 'error')}`, details);
  }
  if (standalonePageData !== null && !before.some((own) => own.id === id)) keepProgressInSavedPage(id, text);
  await openLinkedLessonStop(parseUserLesson(id)!.lesson!, pending.stop);
  if (drawer === 'writing' && isNewText && !pending.linked) openLessonEditor(id);
  // Hide warnings for a lesson opened from a link: they are meant for the author, and links are mostly opened by students.
  const problems = pending.linked ? [] : [...sharingErrors, ...warnings];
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
