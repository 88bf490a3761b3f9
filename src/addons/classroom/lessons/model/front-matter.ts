// Reads the YAML or TOML front matter of a lesson.
import { FAILSAFE_SCHEMA, loadAll, YAMLException } from 'js-yaml';
import { parse as parseToml, TomlError } from 'smol-toml';
import type { DiagnosticCollector } from './diagnostics.ts';
import { LESSON_HEADER_FIELDS } from './lesson-fields.ts';
import type { SourceLine } from './lesson-lines.ts';
import { isStampLine, parseStampLine, STAMP_KEY } from './lesson-stamp.ts';

const LESSON_KEYS = ['title', 'lang', ...LESSON_HEADER_FIELDS];

interface FrontMatter {
  /** Number of front matter lines, including the closing delimiter; 0 if there is no front matter. */
  readonly length: number;
  /** Top-level values as text. Keys are lowercase, with spaces in place of `-` and `_`. */
  readonly values: ReadonlyMap<string, SourceLine>;
}

interface FrontMatterSyntax {
  readonly name: string;
  readonly opening: string;
  readonly closing: RegExp;
  /** Separates a key from its value. */
  readonly separator: string;
  readonly parse: (text: string) => unknown;
}

const SYNTAXES: readonly FrontMatterSyntax[] = [
  {
    name: 'YAML',
    opening: '---',
    closing: /^(---|\.\.\.)\s*$/,
    separator: ':',
    parse: (text) => loadAll(text, { schema: FAILSAFE_SCHEMA })[0],
  },
  { name: 'TOML', opening: '+++', closing: /^\+{3}\s*$/, separator: '=', parse: parseToml },
];

const normalizeKey = (key: string): string => key.toLowerCase().replace(/[-_]/g, ' ').replace(/["']/g, '').trimEnd();

/** Returns only the keys that a lesson uses. Other keys are left to other Markdown tools. */
export function readFrontMatter(lines: readonly string[], diagnostics: DiagnosticCollector): FrontMatter {
  const values = new Map<string, SourceLine>();
  const start = lines.findIndex((line) => line.trim() !== '');
  const syntax = SYNTAXES.find(({ opening }) => opening === lines[start]?.trim());
  if (syntax === undefined) return { length: 0, values };
  const end = lines.findIndex((line, i) => i > start && syntax.closing.test(line));
  if (end < 0) {
    diagnostics.error(start + 1, `The front matter is not closed; expected a line “${syntax.opening}” after it.`);
    return { length: start + 1, values };
  }
  const content = lines.slice(start + 1, end);
  const firstLine = start + 2;
  checkStamp(content, firstLine, diagnostics);
  const data = new Map(parseEntries(content.join('\n'), syntax, firstLine, diagnostics).map(([key, value]) => [normalizeKey(key), value]));
  for (const key of LESSON_KEYS) {
    const value = data.get(key) ?? '';
    if (value === '') continue;
    const index = content.findIndex((text) => normalizeKey(text.split(syntax.separator)[0]!) === key);
    const line = firstLine + Math.max(0, index);
    // YAML aliases can repeat a long value many times, so duplicates are dropped.
    const items = [...new Set<unknown>([value].flat())];
    if (items.some((item) => typeof item === 'object'))
      diagnostics.error(line, `Found nested values under “${key}”; expected text or a list.`);
    else if (items.length > 0) values.set(key, { line, text: items.join(', ').replace(/\s+/g, ' ').trim() });
  }
  return { length: end + 1, values };
}

function checkStamp(content: readonly string[], firstLine: number, diagnostics: DiagnosticCollector): void {
  const first = content.findIndex(isStampLine);
  for (const [index, text] of content.entries()) {
    if (!isStampLine(text)) continue;
    if (index > first) diagnostics.error(firstLine + index, `The key “${STAMP_KEY}” appears twice. Delete one of the lines.`);
    else if (parseStampLine(text) === undefined)
      diagnostics.error(
        firstLine + index,
        `The value of “${STAMP_KEY}” is not the ID that Synod wrote. Restore it from the saved file, or delete the line.`,
      );
  }
}

function parseEntries(text: string, syntax: FrontMatterSyntax, firstLine: number, diagnostics: DiagnosticCollector): [string, unknown][] {
  try {
    const data = syntax.parse(text);
    return typeof data === 'object' && data !== null ? Object.entries(data) : [];
  } catch (error) {
    const { index, reason } = locateError(error);
    diagnostics.warn(firstLine + index, `The front matter is ignored because it is not valid ${syntax.name}: ${reason}.`);
    return [];
  }
}

/** `index` counts lines from 0. */
function locateError(error: unknown): { readonly index: number; readonly reason: string } {
  if (error instanceof YAMLException) return { index: error.mark?.line ?? 0, reason: error.reason };
  // The library's message has a prefix, and quotes the source below its first line.
  if (error instanceof TomlError) return { index: error.line - 1, reason: error.message.replace(/^.*?: |\n[^]*/g, '') };
  return { index: 0, reason: String(error) };
}
