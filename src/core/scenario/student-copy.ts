// Removes the presenter notes from a trace before it is given to students.
import type { Bookmark } from '../history/run-annotations.ts';
import { parseAssignment } from './assignment.ts';

/** A bookmark's text is the presenter's notes, unless it holds an assignment. Its answer stays hidden until the student has answered. */
const toStudentBookmark = (bookmark: Bookmark): Bookmark =>
  parseAssignment(bookmark.text) === null ? { ...bookmark, text: '' } : bookmark;

/** `trace` must be a valid trace file. Only its bookmark lines change, so it keeps its engine, version and digests. */
export const toStudentTrace = (trace: string): string =>
  trace.replaceAll(/[^\r\n]+/g, (text) => {
    if (!text.includes('"bookmark"')) return text;
    const line = JSON.parse(text) as Bookmark & { readonly type?: string };
    // The reader takes a raw U+FFFD as evidence of a wrong encoding.
    return line.type === 'bookmark' ? JSON.stringify(toStudentBookmark(line)).replaceAll('\ufffd', '\\ufffd') : text;
  });
