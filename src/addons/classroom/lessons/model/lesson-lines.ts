// Parsers for the lesson syntax inside a single heading or list item.
import { titleToLessonId } from '../../../../base/index.ts';

export interface SourceLine {
  /** Line number in the lesson's file, counted from 1. */
  readonly line: number;
  readonly text: string;
}

/** Splits a heading such as `Title {#name}` into its text and ID. */
export function splitHeading(heading: string): { readonly text: string; readonly id: string; readonly hasOwnId: boolean } {
  const match = /(?<!\\)\{#([A-Za-z0-9-]{1,50})\}$/.exec(heading);
  return match === null
    ? { text: heading, id: titleToLessonId(heading), hasOwnId: false }
    : { text: heading.slice(0, match.index).trimEnd(), id: match[1]!, hasOwnId: true };
}

export type QuestionKind = 'predict' | 'question' | 'recall';

/** Parses a question heading such as `Predict: Is x chosen?`. The keyword before the colon may be in bold. */
export function parseQuestionHeading(heading: string): { readonly type: QuestionKind; readonly text: string } | null {
  const match = /^([*_]{0,2})(predict|question|recall)(?:\s*:\1|\1\s*:)\s*(.*)$/is.exec(heading);
  return match === null ? null : { type: match[2]!.toLowerCase() as QuestionKind, text: match[3]! };
}

/** Parses the list item `[x] On three nodes`. `mark` is the character between the brackets, or a space. */
export function parseOptionItem(item: string): { readonly text: string; readonly right: boolean; readonly mark: string } | null {
  const match = /^\[\s*(?:([xX✓✔])\s*)?\]\s*(.*)$/s.exec(item);
  return match === null ? null : { text: match[2]!, right: match[1] !== undefined, mark: match[1] ?? ' ' };
}
