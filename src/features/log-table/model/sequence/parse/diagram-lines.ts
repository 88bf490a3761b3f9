// Finds the lines of a diagram within a text, and removes the markup of its labels.
import { refuse, TableTextError, type SourceLine } from '../../../../../core/table/table-source.ts';
import type { ReadingLog } from './reading-log.ts';

export const MAX_SEQUENCE_CHARACTERS = 100_000;
export const MAX_SEQUENCE_LINES = 1_000;
const MAX_LINE_CHARACTERS = 500;

const HEADER = /^sequenceDiagram\b/i;
const FENCE = /^(```|~~~|:::|<\/(div|pre)>|\{[%{].*mermaid)/;
/** A semicolon ends a Mermaid statement. One that is followed by prose is taken as part of the label. */
const STATEMENT_END = /(?<![#&]\w{1,8});(?=\s*(?:$|[\p{L}\d_]+ ?--?[>x)]|(?:participant|actor|note) |end\b))/iu;

/** Returns the statements of the Mermaid diagram in the text, or every line if it has none. */
export function findDiagramLines(text: string, log: ReadingLog): SourceLine[] {
  if (text.length > MAX_SEQUENCE_CHARACTERS)
    throw new TableTextError(`The text has ${text.length} characters; expected at most ${MAX_SEQUENCE_CHARACTERS}.`);
  const lines = text
    .split(/\r\n|[\r\n]/)
    .map((line, i) => ({
      line: i + 1,
      text: line
        .replace(/[\u00ad\u200b\u2060\ufeff]/g, '')
        .replace(/^[\s>]+/, '')
        .replace(/\s+/g, ' ')
        .trim(),
    }))
    .filter((line) => line.text !== '');
  const [header, second] = lines.filter((line) => HEADER.test(line.text));
  if (second !== undefined) refuse(second.line, 'a second diagram', 'one diagram at a time');
  const end = header && lines.find(({ line, text }) => line > header.line && FENCE.test(text));
  const isInside = ({ line }: SourceLine): boolean => line >= (header?.line ?? 0) && line < (end?.line ?? Infinity);
  const content = lines.filter((line) => !FENCE.test(line.text));
  for (const line of content) if (!isInside(line)) log.ignore(line);
  const statements = content.filter(isInside).flatMap(({ line, text }) => {
    if (text.length > MAX_LINE_CHARACTERS) refuse(line, `${text.length} characters`, `at most ${MAX_LINE_CHARACTERS}`);
    const parts = isCommentLine(text) ? [text] : text.replace(HEADER, '').split(STATEMENT_END);
    return parts.map((part) => ({ line, text: part.trim() })).filter((part) => part.text !== '');
  });
  const extra = statements[MAX_SEQUENCE_LINES];
  return extra === undefined ? statements : refuse(extra.line, 'more text', `at most ${MAX_SEQUENCE_LINES} lines`);
}

export const isCommentLine = (text: string): boolean => /^(%%|#|\/\/|')/.test(text);

const NAMED_CHARACTERS: ReadonlyMap<string, string> = new Map(Object.entries({ lt: '<', gt: '>', amp: '&', quot: '"', nbsp: ' ' }));

/** Returns a label as it is displayed, with `\n` for a line break, and with ASCII quotes and punctuation. */
export function toPlainLabel(label: string): string {
  // A quoted word is a value, whose characters are not markup.
  const parts = label.split(/((?<!\\|color=|style=)(?<=\S ?)"[^"\s<]+"|^ ?"[^"\s<]+"(?= \w))/);
  return decodeCharacters(parts.map((part, i) => (i % 2 === 0 ? removeMarkup(part) : part)).join(''))
    .trim()
    .replace(/^"([^"]*)"$/, '$1');
}

function removeMarkup(text: string): string {
  return text
    .normalize('NFKC')
    .replace(/<\/?br ?\/?>|\\n| %%/gi, '\n')
    .replace(/<\/?(?:b|i|em|strong|sub|code|small|font|span)(?: [^<>]*)?>|\*\*|`|\$\$|\ufe0f|^ ?(?:no)?wrap:/g, '')
    .replace(/[“”„«»「」]|\\"/g, '"')
    .replace(/[‘’′]/g, "'")
    .replaceAll('、', ',');
}

function decodeCharacters(text: string): string {
  return text.replace(/&?#(\d{1,5});|[#&]([a-z]+);/g, (written, code?: string, name?: string) =>
    code === undefined ? (NAMED_CHARACTERS.get(name!) ?? written) : String.fromCodePoint(Number(code)),
  );
}
