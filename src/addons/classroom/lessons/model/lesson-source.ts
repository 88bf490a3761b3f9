// Prepares a lesson's lines for the Markdown parser: removes comments, so that no output can contain them, and rewrites the
// lenient forms that lessons allow (docs/reference/lessons.md, "Differences from CommonMark") as CommonMark. Every line keeps its number.
import type { DiagnosticCollector } from './diagnostics.ts';
import { parseLessonField } from './lesson-fields.ts';
import { isScenarioCode } from './lesson-scenarios.ts';
import { parseOptionItem, parseQuestionHeading, type SourceLine } from './lesson-lines.ts';

interface ScannedLine extends SourceLine {
  /** Set inside a fenced code block. */
  readonly code?: 'plain' | 'quoted';
}

/** `start` is the index of the first line after the front matter. */
export const prepareLessonSource = (lines: readonly string[], start: number, diagnostics: DiagnosticCollector): readonly SourceLine[] =>
  normalize(new Scanner(lines, diagnostics).scan(start));

const FENCE = /^([\s>]*(?:(?:[-*+]|\d+[.)])\s+)?)(`{3,}(?=[^`]*$)|~{3,})(.*)$/;
/** Matches a heading, code fence or answer option. A comment that starts mid-line cannot extend past such a line. */
const STRUCTURE = /^\s*(#{1,6}\s|```|~~~|[-*+•–—]\s+\[)/;
/** Matches a line that ends a Markdown paragraph. An inline code span cannot extend past such a line. */
const PARAGRAPH_BREAK = /^[\s>]*($|#{1,6}\s|```|~~~|[-*+•–—]\s|\d+[.)]\s|\||<!--)/;

interface Position {
  readonly index: number;
  readonly column: number;
}

/** Finds comments outside code. The Markdown parser cannot do this, because it gives no source positions for inline tokens. */
class Scanner {
  private readonly lines: readonly string[];
  private readonly diagnostics: DiagnosticCollector;
  private readonly output: ScannedLine[] = [];
  /** End position of the most recently scanned inline code span. */
  private codeEnd: Position = { index: -1, column: 0 };
  /** The index at which the latest search for `-->` gave up. Remembering it keeps the scan linear. */
  private unclosedUntil = -1;

  constructor(lines: readonly string[], diagnostics: DiagnosticCollector) {
    this.lines = lines;
    this.diagnostics = diagnostics;
  }

  scan(start: number): readonly ScannedLine[] {
    for (let index = start; index < this.lines.length; index++) {
      const fence = FENCE.exec(this.lines[index]!);
      index = fence === null ? this.scanText(index) : this.scanFence(index, fence);
    }
    return this.output;
  }

  /** Returns the index of the first matching line at or after `start`, or the line count if no line matches. */
  private findLine(start: number, matches: (text: string) => boolean): number {
    let index = start;
    while (index < this.lines.length && !matches(this.lines[index]!)) index++;
    return index;
  }

  /** Returns the index of the closing fence. */
  private scanFence(start: number, [, prefix = '', marks = '', info = '']: RegExpExecArray): number {
    const standalone = prefix.trim() === '';
    const quoted = prefix.includes('>');
    const labelled = standalone && /^\s*scenario(?![\w-])/i.test(info);
    const end = this.findLine(start + 1, (text) => {
      if (labelled) return text.trimStart().startsWith(marks.slice(0, 3));
      const [, indent = '', closing = ''] = /^([\s>]*)(`+|~+)\s*$/.exec(text) ?? [];
      return closing.startsWith(marks) && indent.includes('>') === quoted && indent.length < prefix.length + 4;
    });
    const block = this.lines.slice(start, end + 1);
    if (end === this.lines.length || (labelled && /^\s*(`+|~+)scenario/.test(block.at(-1)!))) {
      this.diagnostics.error(start + 1, `This block is not closed; expected a line ${marks.slice(0, 10)} after it.`);
      return end - 1;
    }
    const unlabelled = standalone && info.trim() === '';
    const runs = labelled || (unlabelled && isScenarioCode(block.slice(1, -1)));
    if (unlabelled && block.length > 2)
      this.diagnostics.warn(
        start + 1,
        `This code block has no language and ${runs ? 'runs as a scenario' : 'is shown as text'}. Start it with \`\`\`scenario to run it, or \`\`\`text to show it.`,
      );
    if (runs) [block[0], block[block.length - 1]] = [`${marks}scenario`, marks];
    block.forEach((text, i) => this.output.push({ line: start + i + 1, text, code: quoted ? 'quoted' : 'plain' }));
    return end;
  }

  /** Outputs one line without its comments. Returns the index of the last line consumed. */
  private scanText(start: number): number {
    const marks = /\\.|`+|<!--/g;
    const pieces: string[] = [];
    let from: Position = { index: start, column: 0 };
    let hasText = false;
    for (let match; (match = marks.exec(this.lines[from.index]!)) !== null;) {
      const { index } = from;
      if (index < this.codeEnd.index) break;
      const after = { index, column: marks.lastIndex };
      if (index === this.codeEnd.index && match.index < this.codeEnd.column) marks.lastIndex = this.codeEnd.column;
      else if (match[0].startsWith('`')) this.codeEnd = this.endOfCodeSpan(after, match[0]);
      else if (match[0] === '<!--') {
        pieces.push(this.lines[index]!.slice(from.column, match.index));
        hasText ||= pieces.at(-1)!.trim() !== '';
        from = this.endOfComment(after, hasText);
        marks.lastIndex = from.column;
      }
    }
    pieces.push(this.lines[from.index]!.slice(from.column));
    const text = pieces.map((piece, i) => (i > 0 && !/\S/.test(pieces[i - 1]!.slice(-1)) ? piece.trimStart() : piece)).join('');
    this.output.push({ line: (hasText ? start : from.index) + 1, text: pieces.at(-1) === '' ? text.trimEnd() : text });
    return from.index;
  }

  /** Returns `start` if there are no closing backticks. */
  private endOfCodeSpan(start: Position, ticks: string): Position {
    const runs = /`+/g;
    runs.lastIndex = start.column;
    for (let { index } = start; ; index++) {
      const [text, next = ''] = [this.lines[index]!, this.lines[index + 1]];
      for (let run; (run = runs.exec(text)) !== null;) if (run[0] === ticks) return { index, column: runs.lastIndex };
      if (PARAGRAPH_BREAK.test(next) || /^\s*#+\s/.test(text) || (isQuote(next) && !isQuote(text))) return start;
    }
  }

  private endOfComment(start: Position, inline: boolean): Position {
    // The opening and closing delimiters may share their dashes, so `<!-->` is a complete comment.
    const textAt = (index: number): string => this.lines[index]!.slice(index === start.index ? start.column - 2 : 0);
    let nested = false;
    let index = inline ? Math.max(start.index, this.unclosedUntil) : start.index;
    for (; index < this.lines.length && !(inline && index > start.index && STRUCTURE.test(this.lines[index]!)); index++) {
      const text = textAt(index);
      let close = text.indexOf('-->');
      nested ||= (close < 0 ? text : text.slice(0, close)).includes('<!--');
      if (close < 0) continue;
      if (nested)
        this.diagnostics.preventSharing(
          start.index + 1,
          `This comment is not closed before the next comment starts, so everything up to line ${index + 1} is hidden. Close it with “-->”.`,
        );
      // If the line ends with `-->`, close the HTML comment there, so that its text may contain arrows such as `n1 --> n2`.
      if (!text.includes('<!--', close) && text.trimEnd().endsWith('-->')) close = text.lastIndexOf('-->');
      return { index, column: this.lines[index]!.length - text.length + close + 3 };
    }
    this.unclosedUntil = index;
    const last = inline ? this.findLine(start.index + 1, (text) => PARAGRAPH_BREAK.test(text) || isQuote(text)) - 1 : this.lines.length - 1;
    this.diagnostics.preventSharing(
      start.index + 1,
      `This comment is not closed, so the rest of the ${inline ? 'paragraph' : 'lesson'} is hidden. Close it with “-->”.`,
    );
    return { index: last, column: this.lines[last]!.length };
  }
}

const isQuote = (text: string): boolean => /^\s*>/.test(text);

export const indentOf = (text: string): number => text.length - text.trimStart().length;
export const outdent = (text: string, width: number): string => text.slice(Math.min(width, indentOf(text)));

/** Removes the indentation of headings, lesson fields, answer options and feedback, and standardizes their bullets. */
function normalize(lines: readonly ScannedLine[]): readonly SourceLine[] {
  const margin = indentOf(lines.find(({ text }) => text.trim() !== '')?.text ?? '');
  let inQuestion = false;
  let inProseList = false;

  function rewrite({ text, code }: ScannedLine, index: number): string {
    const trimmed = text.trimStart();
    if (code !== undefined) return code === 'quoted' && inQuestion ? trimmed : text;
    if (/^\S/.test(text)) inProseList = false;
    const [, hashes, heading = ''] = /^(#{2,6})\s+(.*)$/.exec(trimmed) ?? [];
    if (hashes !== undefined) {
      inQuestion = hashes.length > 2 && parseQuestionHeading(heading) !== null;
      return `${hashes} ${heading}`;
    }
    const item = /^[-*+•–—]\s+(.*)$/.exec(trimmed)?.[1];
    if (item !== undefined) {
      if ((inQuestion && parseOptionItem(item) !== null) || (!inProseList && parseLessonField(item) !== null)) return `- ${item}`;
      inProseList = true;
      return text.replace(/^(\s*)•/, '$1-');
    }
    // Escape a footnote or a line such as `[n1]: crashed`, which Markdown would hide as a link definition.
    if (/^\[(\^[^\]]+\]:|[^\]]+\]:\s*[\p{L}\p{N}=-]+[.!?]?\s*$)/u.test(text)) return `\\${text}`;
    const aligned = inQuestion && isQuote(text) ? trimmed : text;
    return isWrappedNumber(lines, index) ? aligned.replace('1', '1\\') : aligned;
  }

  return lines.map((line, index) => ({ line: line.line, text: rewrite({ ...line, text: outdent(line.text, margin) }, index) }));
}

const MIN_WRAPPED_LINE = 60;
const LIST_LOOKAROUND = 6;

/** Detects a wrapped sentence whose next line starts with “1.”, which CommonMark would read as a numbered list. */
function isWrappedNumber(lines: readonly SourceLine[], index: number): boolean {
  if (!/^[\s>]*1[.)]\s/.test(lines[index]!.text)) return false;
  const previous = lines[index - 1]?.text.trimEnd() ?? '';
  if (previous.length < MIN_WRAPPED_LINE || previous.endsWith(':') || previous.startsWith('#')) return false;
  const nearby = lines.slice(Math.max(0, index - LIST_LOOKAROUND), index + LIST_LOOKAROUND);
  return nearby.filter(({ text }) => /^[\s>]*[12][.)]\s/.test(text)).length === 1;
}
