// Tells what the user has done to a stored lesson since it was received. A lesson that the user has written has no such start.
import { fingerprintOfLesson } from '../../../../core/documents/copy.ts';
import { listWork, type WorkKind } from '../../../../core/documents/work.ts';
import { findItem } from '../../../../ui/state/content/item-access.ts';
import type { UserLesson } from '../../../../ui/state/content/user-lessons.ts';
import { findCopy } from '../../../../ui/state/documents/copies.ts';

type StoredText = Pick<UserLesson, 'id' | 'text'>;

export const listLessonWork = ({ id, text }: StoredText): readonly WorkKind[] =>
  listWork(fingerprintOfLesson(text), findCopy(id)?.start.work, findItem('progress', id)?.answers);

export const isEdited = (lesson: StoredText): boolean => listLessonWork(lesson).includes('steps');
