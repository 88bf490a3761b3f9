// Reads and removes the stamp of a shared lesson, which is one line of its front matter. This needs neither YAML nor Markdown parsed.
import * as v from 'valibot';
import { documentStampSchema, type DocumentStamp } from '../../../../core/trace/document-stamp.ts';

export const STAMP_KEY = 'synod-document';

export const printLessonStamp = ({ id, editor, revision }: DocumentStamp): string => `${id}-${editor}-${revision}`;

export const isStampLine = (line: string): boolean => new RegExp(`^["']?${STAMP_KEY}["']?\\s*[:=]`, 'i').test(line);

/** Returns undefined if the stamp is malformed. A formatter may add, change or remove the quotes. */
export function parseStampLine(line: string): DocumentStamp | undefined {
  const [, , id, editor, revision] = /^[^:=]*[:=]\s*(["']?)(\w+)-(\w+)-(\d+)\1\s*$/.exec(line) ?? [];
  const parsed = v.safeParse(documentStampSchema, { id, editor, revision: Number(revision) });
  return parsed.success ? parsed.output : undefined;
}

/** The text before the front matter, its opening line, its content, and its closing line with the blank line that follows. */
const FRONT_MATTER =
  /^(\s*)(---[ \t]*(?:\r\n?|\n)|\+{3}[ \t]*(?:\r\n?|\n))((?:.*(?:\r\n|\r(?!\n)|\n))*?)((?:---|\.{3}|\+{3})[ \t]*(?:$|(?:\r\n?|\n){1,2}))/;

/** More than any lesson has. The pattern would overflow the stack on a huge file. */
const MAX_SEARCHED_CHARACTERS = 500_000;

/** Separates a lesson from its stamp. A malformed or repeated stamp stays in the text, where the parser reports it. */
export function splitLessonStamp(stamped: string): { readonly text: string; readonly stamp: DocumentStamp | undefined } {
  const [whole = '', before = '', opening = '', content = '', closing = ''] =
    FRONT_MATTER.exec(stamped.slice(0, MAX_SEARCHED_CHARACTERS)) ?? [];
  const lines = content.split(/(?<=\n|\r(?!\n))/);
  const [line, repeated] = lines.filter(isStampLine);
  const stamp = line === undefined || repeated !== undefined ? undefined : parseStampLine(line);
  if (stamp === undefined) return { text: stamped, stamp };
  const others = lines.filter((other) => other !== line).join('');
  return { text: before + (others === '' ? '' : opening + others + closing) + stamped.slice(whole.length), stamp };
}
