// Tells which version of which document a lesson is. Browsers store the checksum, so it must never change.
import { jsonChecksum } from '../../../../base/index.ts';
import type { DocumentVersion } from '../../../../core/documents/copy.ts';
import { splitLessonLines, type LessonBlock } from './lesson-blocks.ts';
import { splitLessonStamp } from './lesson-stamp.ts';
import { parseLesson } from './parse-lesson.ts';
import { blockKeyOf, readShownBlocks } from './print-lesson.ts';

/** The checksum is that of what a student sees, so a teacher copy and its student copy have the same. A lesson with errors is its text. */
export function identifyLesson(stamped: string): DocumentVersion {
  const { text, stamp } = splitLessonStamp(stamped);
  const { lesson, errors } = parseLesson(text);
  const content = errors.length > 0 ? splitLessonLines(text.trim()) : readShownBlocks(text).flatMap(listContentKeys);
  // The ID is derived from the title, unless the author has written one.
  return {
    kind: 'lesson',
    checksum: jsonChecksum(content.map((key) => key.normalize().trim())),
    ...(stamp && { stamp }),
    title: lesson?.title ?? '',
    subject: lesson?.id ?? '',
  };
}

/** Sharing adds the engine and the notation. Which tags of `Teaches` are known depends on the release. */
function listContentKeys(block: LessonBlock): readonly string[] {
  if (block.kind === 'field' && (block.field === 'engine' || block.field === 'teaches')) return [];
  if (block.kind !== 'scenario') return [blockKeyOf(block)];
  return ['scenario', ...block.text.split('\n').filter((line) => !/^\s*($|notation\b)/.test(line))];
}
