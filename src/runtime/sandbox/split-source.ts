// Splits rule code into its top-level statements, even if some of them have syntax errors.
import { RULE_FUNCTION_NAMES, RuleCodeError, type RuleFailure } from '../../consensus/rule-code.ts';
import { parseSource } from './parse-source.ts';

/** Offsets in a source with normalized line endings. */
export interface SourceSpan {
  readonly start: number;
  readonly end: number;
}

export interface SourcePart extends SourceSpan {
  /** The name that the part declares, if its first words show one. */
  readonly name: string | null;
  /** Whether the part is a function declaration, which earlier statements can use. */
  readonly isHoisted: boolean;
  readonly failure: RuleFailure | null;
}

/** Each possible start is parsed with several ends, and each part is compiled, so their number is limited. */
const MAX_PARTS = 100;

const COMMENT_OR_STRING = /\/\/.*|\/\*[^]*?\*\/|'(?:\\.|[^'\\\n])*'|"(?:\\.|[^"\\\n])*"/g;
const RULE_HEAD = `[ \\t]*(?:export +)?function +(?:${RULE_FUNCTION_NAMES.join('|')})\\b`;
/** A statement may start at an unindented word. A rule's declaration starts one whatever its indentation. */
const POSSIBLE_START = new RegExp(`^(?:(?<rule>${RULE_HEAD})|[\\w$])`, 'gm');
const DECLARATION_HEAD = /^\s*(?:(?:export|default|async)\s+)*(?<keyword>function|const|let|var|class)[\s*]+(?<name>[\w$]+)/;

const blankOut = (text: string): string => text.replace(/[^\n]/g, ' ');

/** Replaces everything outside the spans with spaces, so that the remaining code keeps its offsets and lines. */
export function keepSpans(text: string, spans: readonly SourceSpan[]): string {
  let kept = '';
  for (const { start, end } of spans.toSorted((a, b) => a.start - b.start))
    kept += blankOut(text.slice(kept.length, start)) + text.slice(start, end);
  return kept;
}

/** Returns null if the source has too many parts. */
export function splitSource(text: string): readonly SourcePart[] | null {
  const code = text.replace(COMMENT_OR_STRING, (match) => (match.startsWith('/') ? blankOut(match) : match));
  const starts = [...code.matchAll(POSSIBLE_START)].map(({ index, groups }) => ({ offset: index, isRule: groups?.rule !== undefined }));
  if (starts.length > MAX_PARTS) return null;
  const boundaries = [...starts, { offset: code.length, isRule: true }];
  const parts: SourcePart[] = [];
  for (let start = 0; start < code.length;) {
    const later = boundaries.filter(({ offset }) => offset > start);
    const ends = later.slice(0, later.findIndex(({ isRule }) => isRule) + 1).map(({ offset }) => offset);
    const next = readStatements(code, start, ends);
    parts.push(...next.parts);
    start = next.end;
  }
  return parts.length > MAX_PARTS ? null : parts;
}

/** Reads up to the first end at which the code parses. If there is none, the code up to the nearest end is one failed part. */
function readStatements(code: string, start: number, ends: readonly number[]): { parts: readonly SourcePart[]; end: number } {
  let failure: RuleFailure | null = null;
  const padded = keepSpans(code, [{ start, end: code.length }]);
  for (const end of ends) {
    try {
      return { parts: parseSource(padded.slice(0, end)).tree.body.map((statement) => toPart(code, statement, null)), end };
    } catch (error) {
      if (!(error instanceof RuleCodeError)) throw error;
      failure = error.failure;
    }
  }
  const end = ends[0]!;
  return { parts: [toPart(code, { start, end }, failure)], end };
}

function toPart(code: string, { start, end }: SourceSpan, failure: RuleFailure | null): SourcePart {
  const head = DECLARATION_HEAD.exec(code.slice(start, end))?.groups;
  return { start, end, name: head?.name ?? null, isHoisted: head?.keyword === 'function', failure };
}
