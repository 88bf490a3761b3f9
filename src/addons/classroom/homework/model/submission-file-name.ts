import { replaceUnsafeFileNameCharacters } from '../../../../base/index.ts';

/** Reduces text to characters that are valid in file names on every system. It removes underscores, which separate a platform's fields. */
const sanitize = (text: string): string =>
  replaceUnsafeFileNameCharacters(text)
    .replace(/\s+/g, ' ')
    .replace(/^[ .-]+|[ .-]+$/g, '')
    .slice(0, 60);

/** The student ID keeps the files of namesakes apart in the teacher's folder. */
export function submissionFileNameOf(author: string, studentId: string | undefined, title: string): string {
  const id = studentId?.split('@').map(sanitize).join('@').slice(0, 60) ?? '';
  return `${sanitize(author) || 'run'}${id === '' ? '' : ` (${id})`} - ${sanitize(title) || 'run'}.synod.json`;
}
