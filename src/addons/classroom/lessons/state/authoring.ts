// Lesson editor support: the starter example, saving and sharing, and the live preview, which reloads when a stop's scenario changes.
import doc from '../../../../../docs/reference/lessons.md?raw';
import type { Audience, PrivateContent } from '../../../../core/scenario/student-copy.ts';
import { chooseCopy } from '../../../../ui/state/sharing/audience-prompt.ts';
import { downloadCopy } from '../../../../ui/state/sharing/shared-copy.ts';
import { toStudentLesson } from '../model/student-lesson.ts';
import { dismissNotice } from '../../../../ui/state/page/notices.ts';
import { withEngineVersionField } from '../model/engine-field.ts';
import { extractExampleLesson, toExampleIn } from '../model/guide.ts';
import { errorToDiagnostic } from '../model/lesson-scenarios.ts';
import { notationOf, titleToLessonId } from '../../../../base/index.ts';
import { withNotationLines } from '../model/notation-line.ts';
import { useNotation } from '../../../../ui/state/page/notation.ts';
import { parseLesson } from '../model/parse-lesson.ts';
import { useUiState } from '../../../../ui/state/ui-state.ts';
import { formatLessonFragment } from './lesson-links.ts';
import type { SharedItem } from '../../../../ui/state/sharing/share.ts';
import { addUserLesson, UNTITLED_LESSON_NAME } from './lesson-edits.ts';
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

export const lessonNameFromText = (text: string): string => parseLesson(text).lesson?.id ?? UNTITLED_LESSON_NAME;

const listPrivateLessonContent = (text: string): readonly PrivateContent[] => (toStudentLesson(text) === text ? [] : ['comments']);

const lessonFor = (audience: Audience, text: string): string => (audience === 'teacher' ? text : toStudentLesson(text));

export function downloadLesson(id: string): void {
  const own = findUserLesson(id);
  if (own === undefined) return;
  void chooseCopy({
    title: 'Save the lesson as a file',
    confirmLabel: 'Save',
    privateContent: listPrivateLessonContent(own.text),
    share: async (copy) => downloadCopy(`${own.name}.md`, toPortableText(lessonFor(copy.audience, own.text)), copy, 'text/markdown'),
  });
}

/** `text` may have edits that are not stored yet. */
export const toSharedLesson = (id: string, text: string): SharedItem => ({
  subject: 'lesson',
  description: 'The link contains the whole lesson with its answers, and opens a copy of it.',
  listPrivateContent: () => listPrivateLessonContent(text),
  build: async ({ audience }) => ({
    title: parseLesson(text).lesson?.title ?? 'Lesson',
    includesCode: hasRuleCode(text),
    fragment: await formatLessonFragment(toPortableText(lessonFor(audience, text))),
  }),
  saveFile: { label: 'Save the lesson as a file', run: () => downloadLesson(id) },
});

/** Returns the lesson text to save or share, with the engine version and the notation of its preview. */
function toPortableText(text: string): string {
  // The open run's own notation does not apply to the lesson's other runs.
  const notation = { ...useNotation.getState().course, ...notationOf(useUiState.getState().notation) };
  return withNotationLines(withEngineVersionField(text), notation);
}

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
  const opened = await tryOpenLessonStop(lesson, stop);
  if (opened.ok || opened.error === '') return null;
  // Dismiss the notification, because the editor shows the error at its line.
  dismissNotice('open');
  return errorToDiagnostic(opened.error);
}
