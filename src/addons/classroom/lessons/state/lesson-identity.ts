// Relates the text of a file or link to the stored lessons. Only its content identifies a lesson; a title merely suggests a version.
import { notationOf, sameJson, titleToLessonId } from '../../../../base/index.ts';
import { useUserLessons, type UserLesson } from '../../../../ui/state/content/user-lessons.ts';
import { useNotation } from '../../../../ui/state/page/notation.ts';
import { currentSite } from '../../../../ui/state/runs/tab-state.ts';
import { useUiState } from '../../../../ui/state/ui-state.ts';
import { withEngineVersionField } from '../model/engine-field.ts';
import type { Lesson } from '../model/lesson.ts';
import { withNotationLines } from '../model/notation-line.ts';
import { parseLesson } from '../model/parse-lesson.ts';
import { hasHiddenText, parseShownLesson } from '../model/student-lesson.ts';
import { matchStops } from './carry-progress.ts';
import { parseUserLesson } from './parse-user-lesson.ts';

/** Returns the lesson text to save or share, with the engine version and the notation of its preview. */
export function toPortableText(text: string): string {
  // The open run's own notation does not apply to the lesson's other runs.
  const notation = { ...useNotation.getState().course, ...notationOf(useUiState.getState().notation) };
  return withNotationLines(withEngineVersionField(text), notation);
}

const normalize = (text: string): string => toPortableText(text.replace(/\r\n?/g, '\n').trim());

/** What a student sees of a lesson. The text itself stands for a lesson with errors. */
function contentOf(text: string): Lesson | string {
  const { lesson, errors } = parseShownLesson(normalize(text));
  return lesson === null || errors.length > 0 ? normalize(text) : lesson;
}

/**
 * Lists the stored lessons with the same content, the user's own before a course's, and earlier versions last. A caller that has already
 * parsed `text` passes its `title`, which avoids parsing it again.
 */
export function listSameLessons(text: string, title = parseLesson(text).lesson?.title): readonly UserLesson[] {
  const rankOf = ({ copy, origin }: UserLesson): number => (copy === 'correction' ? 2 : origin === undefined ? 0 : 1);
  const namesakes = useUserLessons
    .getState()
    .lessons.filter(({ origin }) => origin === undefined || origin.site === currentSite())
    .filter(({ id }) => title === undefined || parseUserLesson(id)?.lesson?.title === title);
  // Finding the content takes several passes of the parser, and most texts have no stored namesake.
  if (namesakes.length === 0) return [];
  const content = contentOf(text);
  return namesakes.filter((stored) => sameJson(contentOf(stored.text), content)).sort((a, b) => rankOf(a) - rankOf(b));
}

/** Finds the stored lesson of which this may be a version. Of several, it is the one with the most steps in common, and then the newest. */
function findNamesake(lesson: Lesson): UserLesson | undefined {
  const hasExplicitId = lesson.id !== titleToLessonId(lesson.title);
  const candidates = useUserLessons.getState().lessons.flatMap((stored) => {
    const other = parseUserLesson(stored.id)?.lesson ?? null;
    // Only its course updates a published lesson.
    if (other === null || stored.origin !== undefined || stored.copy === 'correction') return [];
    if (other.title !== lesson.title && !(hasExplicitId && stored.name === lesson.id)) return [];
    return [{ stored, sharedStops: matchStops(other, lesson).filter((stop) => stop !== -1).length }];
  });
  return candidates.sort((a, b) => a.sharedStops - b.sharedStops).at(-1)?.stored;
}

/**
 * `add` takes over the work on `sameLesson`, which differs only in hidden text. `add-comments` opens the stored student copy as the teacher
 * copy. `ask` lets the user update the stored lesson, or keep both.
 */
export type LessonImportPlan =
  | { readonly action: 'add'; readonly sameLesson: UserLesson | undefined }
  | { readonly action: 'open' | 'add-comments' | 'ask'; readonly stored: UserLesson };

/** `lesson` is the result of parsing `text`. */
export function planLessonImport(text: string, lesson: Lesson | null): LessonImportPlan {
  const same = listSameLessons(text, lesson?.title);
  // Hidden text is the author's work, so a text that hides something else than the stored one is another version.
  const complete = same.length > 0 && hasHiddenText(text) ? same.find((stored) => normalize(stored.text) === normalize(text)) : same[0];
  if (complete !== undefined) return { action: 'open', stored: complete };
  const studentCopy = same.find((stored) => stored.imported === true && stored.origin === undefined && !hasHiddenText(stored.text));
  if (studentCopy !== undefined) return { action: 'add-comments', stored: studentCopy };
  const namesake = lesson === null ? undefined : findNamesake(lesson);
  return namesake === undefined ? { action: 'add', sameLesson: same[0] } : { action: 'ask', stored: namesake };
}
