// Lesson editor support: the starter example, saving and sharing, and the live preview, which reloads when a stop's scenario changes.
import doc from '../../../../../docs/reference/lessons.md?raw';
import type { PrivateContent } from '../../../../core/documents/student-copy.ts';
import { downloadCopy } from '../../../../ui/state/sharing/shared-copy.ts';
import { downloadText } from '../../../../ui/state/sharing/download.ts';
import { describeVisibleNote, hasHiddenText } from '../model/student-lesson.ts';
import { dismissNotice, showNotice } from '../../../../ui/state/page/notices.ts';
import { withEngineVersionField } from '../model/engine-field.ts';
import { extractExampleLesson, toExampleIn } from '../model/guide.ts';
import { errorToDiagnostic } from '../model/lesson-scenarios.ts';
import { titleToLessonId } from '../../../../base/index.ts';
import { parseLesson } from '../model/parse-lesson.ts';
import { keepDialogDuring } from '../../../../ui/state/runs/run-scope.ts';
import { useUiState } from '../../../../ui/state/ui-state.ts';
import { formatLessonFragment } from './lesson-links.ts';
import { saveSharedFile, type LinkedItem } from '../../../../ui/state/sharing/share.ts';
import { addUserLesson, lessonNameOf } from './lesson-edits.ts';
import { toSharedText } from './portable-text.ts';
import { runJob } from '../../../../runtime/jobs/run-job.ts';
import { parseUserLesson } from './parse-user-lesson.ts';
import { findUserLesson, useUserLessons } from '../../../../ui/state/content/user-lessons.ts';
import { lastLessonStopScenario, tryOpenLessonStop, useLesson } from './player.ts';
import type { LessonDiagnostic } from '../model/diagnostics.ts';
import { hasRuleCode } from '../../../../core/syntax/has-rule-code.ts';
import { inheritedNotation } from '../../../../ui/state/page/other-run-notation.ts';

/** The example lesson from the authoring guide. */
const EXAMPLE_LESSON_TEXT = withEngineVersionField(extractExampleLesson(doc));

export function openLessonEditor(id: string): void {
  useUiState.setState({ writing: id, drawer: 'writing' });
}

/** Creates a lesson from the example under an unused title, opens it in the editor and returns its ID. */
export function createLessonFromExample(): string {
  const names = new Set(useUserLessons.getState().lessons.map((l) => l.name));
  let n = 1;
  while (names.has(titleToLessonId(defaultTitle(n)))) n++;
  const text = toExampleIn(inheritedNotation(), EXAMPLE_LESSON_TEXT).replace(/^# .*/, `# ${defaultTitle(n)}`);
  const id = addUserLesson({ name: lessonNameFromText(text), text });
  openLessonEditor(id);
  return id;
}

const defaultTitle = (n: number): string => (n === 1 ? 'My lesson' : `My lesson ${n}`);

export const lessonNameFromText = (text: string): string => lessonNameOf(parseLesson(text).lesson);

const listPrivateLessonContent = (text: string): readonly PrivateContent[] => (hasHiddenText(text) ? ['comments'] : []);

/** Also runs the scenarios, because the preview finds only the errors up to the step at the cursor. */
async function describeFirstError(text: string): Promise<string | null> {
  const { errors, sharingErrors } = parseLesson(text);
  const error = sharingErrors[0] ?? errors[0] ?? (await runJob('findLessonErrors', text))[0];
  if (error !== undefined) return `The lesson has an error in line ${error.line}: ${error.message}`;
  const note = describeVisibleNote(text);
  return note === null ? null : `In this lesson, ${note}`;
}

/** A lesson with errors has no student copy. It is saved whole, as the author's draft. */
export async function downloadLesson(id: string): Promise<void> {
  const own = findUserLesson(id);
  if (own === undefined) return;
  // A check that fails must not keep the author from saving.
  const error = await describeFirstError(own.text).catch(() => null);
  if (error === null) return saveSharedFile(toSharedLesson(id, own.text));
  downloadText(`${own.name}-draft.md`, toSharedText(id, own.text, 'teacher'), 'text/markdown');
  const title = `Saved as a draft${listPrivateLessonContent(own.text).length > 0 ? ', with your comments' : ''}`;
  showNotice({ id: 'saved', tone: 'warning', title, text: `${error} Correct it before you share the lesson.` });
}

/** `text` may have edits that are not stored yet. No link or web page can be built from a text with errors. */
export const toSharedLesson = (id: string, text: string): LinkedItem => ({
  subject: 'lesson',
  description: 'Recipients get a copy of the whole lesson, with its questions and their solutions.',
  listPrivateContent: () => listPrivateLessonContent(text),
  build: async ({ audience }) => {
    const error = await describeFirstError(text);
    if (error !== null) throw new Error(error);
    return {
      title: parseLesson(text).lesson!.title,
      includesCode: hasRuleCode(text),
      fragment: await formatLessonFragment(toSharedText(id, text, audience)),
    };
  },
  saveFile: async (copy) => {
    if ((await describeFirstError(text).catch(() => null)) !== null) return downloadLesson(id);
    downloadCopy(`${findUserLesson(id)!.name}.md`, toSharedText(id, text, copy.audience), copy, 'text/markdown');
  },
});

/** Whether the preview shows the lesson stop with an up-to-date scenario, or is playing toward the next step. */
export function isLessonStopPreviewed(id: string, stop: number): boolean {
  const { stop: at, phase } = useLesson.getState();
  if (useUiState.getState().lesson !== id) return false;
  return phase === 'leaving' || phase === 'running' || (at === stop && lastLessonStopScenario() === parseUserLesson(id)?.scenarios[stop]);
}

/** Opens the lesson stop in the editor's preview. Returns the error found while running its scenario, or null. */
export async function previewLessonStop(id: string, stop: number): Promise<LessonDiagnostic | null> {
  const lesson = parseUserLesson(id)?.lesson ?? null;
  if (lesson?.stops[stop] === undefined) return null;
  const opened = await keepDialogDuring(() => tryOpenLessonStop(lesson, stop, { isPreview: true }));
  if (opened.ok || opened.error === '') return null;
  // Dismiss the notification, because the editor shows the error at its line.
  dismissNotice('open');
  return errorToDiagnostic(opened.error);
}
