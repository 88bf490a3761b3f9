// Parses `course.txt`: the ID, title and notation of a course, and the list of its files.
import { parseNotation, printNotation, truncateText } from '../../base/index.ts';

export const SETTINGS_FILE = 'course.txt';

export interface ListEntry {
  /** The path as typed, relative to the course folder. */
  readonly name: string;
  readonly line: number;
  /** True for `publish-solution`, which confirms that students may see the file's answers and notes. */
  readonly allowsSolution: boolean;
}

export interface CourseSettings {
  readonly id: string | null;
  readonly title: string;
  readonly notation: string;
  /** The files to publish, in order. Null if the course has no list. */
  readonly list: readonly ListEntry[] | null;
  readonly errors: readonly { readonly line: number; readonly message: string }[];
}

const KEYWORDS = ['id', 'title', 'notation', 'publish', 'publish-solution'] as const;
/** The ID becomes part of the names of databases and files in the browser. */
const COURSE_ID = /^[\w.-]{1,64}$/;
const EXPECTED_ID_MESSAGE = 'expected an ID such as lovelace-ds-2027: up to 64 letters from a to z, digits, hyphens, dots or underscores.';
const DISABLED_ENTRY = /^#+\s*publish(?:-solution)?[:\s]+(.+)$/i;

const unquote = (name: string): string => name.replace(/^["'“„‘](.+)["'”“’]$/, '$1');

/** `fileExists` tells an entry that is commented out from a comment that only starts with the word “publish”. */
export function parseCourseSettings(text: string, fileExists: (name: string) => boolean): CourseSettings {
  const values = new Map<'id' | 'title' | 'notation', string>();
  const entries: ListEntry[] = [];
  const errors: { line: number; message: string }[] = [];
  const lines = text.split('\n').map((content) => content.trim());
  for (const [index, content] of lines.entries()) {
    if (content === '' || content.startsWith('#')) continue;
    const line = index + 1;
    const [, word = '', value = ''] = /^([^\s:]*):?\s*(.*)$/.exec(content) ?? [];
    const keyword = KEYWORDS.find((each) => each === word.toLowerCase());
    if (keyword === undefined || value === '') {
      errors.push({
        line,
        message: `found “${truncateText(content, 40)}”; expected id, title, notation or publish, followed by its value.`,
      });
    } else if (keyword === 'publish' || keyword === 'publish-solution') {
      entries.push({ name: unquote(value), line, allowsSolution: keyword === 'publish-solution' });
    } else if (values.has(keyword)) {
      errors.push({ line, message: `found a second ${keyword} line; expected only one.` });
    } else if (keyword === 'id') {
      if (COURSE_ID.test(unquote(value))) values.set(keyword, unquote(value).toLowerCase());
      else errors.push({ line, message: `found “${truncateText(value, 40)}”; ${EXPECTED_ID_MESSAGE}` });
    } else if (keyword === 'title') {
      values.set(keyword, value);
    } else {
      const notation = parseNotation(value);
      if (notation.ok) values.set(keyword, printNotation(notation.value));
      else errors.push({ line, message: notation.error });
    }
  }
  // Commenting out the last entry empties the course, which is how a teacher withdraws it.
  const disabledNames = lines.flatMap((content) => DISABLED_ENTRY.exec(content)?.[1] ?? []).map(unquote);
  const hasList = entries.length > 0 || disabledNames.some(fileExists);
  return {
    id: values.get('id') ?? null,
    title: values.get('title') ?? 'Course material',
    notation: values.get('notation') ?? '',
    list: hasList ? entries : null,
    errors,
  };
}
