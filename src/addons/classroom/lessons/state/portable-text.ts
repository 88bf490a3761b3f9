// Prepares the text of a stored lesson for a file, a link or a web page.
import { notationOf } from '../../../../base/index.ts';
import { findCopy } from '../../../../ui/state/documents/copies.ts';
import { stampContent } from '../../../../ui/state/documents/stamps.ts';
import { useNotation } from '../../../../ui/state/page/notation.ts';
import { useUiState } from '../../../../ui/state/ui-state.ts';
import { withEngineVersionField } from '../model/engine-field.ts';
import { withNotationLines } from '../model/notation-line.ts';
import { withLessonStamp } from '../model/stamp-lesson.ts';
import { toStudentLesson } from '../model/student-lesson.ts';
import { isEdited } from './lesson-work.ts';
import type { Audience } from '../../../../core/documents/student-copy.ts';

/** Adds the engine version and the notation of the lesson's preview. */
export function toPortableText(text: string): string {
  // The open run's own notation does not apply to the lesson's other runs.
  const notation = { ...useNotation.getState().course, ...notationOf(useUiState.getState().notation) };
  return withNotationLines(withEngineVersionField(text), notation);
}

/** `text` may have edits that are not stored yet. A lesson that is passed on unchanged keeps the stamp that it came with. */
export function toSharedText(id: string, text: string, audience: Audience): string {
  const { document, item, shared } = findCopy(id) ?? {};
  const isPassedOn = !isEdited({ id, text }) && (item !== undefined || (document?.stamp !== undefined && shared === undefined));
  const stamp = isPassedOn ? document?.stamp : stampContent(id, toPortableText(text));
  return withLessonStamp(toPortableText(audience === 'teacher' ? text : toStudentLesson(text)), stamp);
}
