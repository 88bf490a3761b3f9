// Extracts a question's right option and its feedback, without the leading "Right.".
import { escapeMarkdownBlockStart } from './escape-markdown.ts';
import type { LessonQuestion } from './lesson.ts';

/** Matches the one-word verdict that starts answer feedback, such as "Right.", optionally in bold or italics. */
const VERDICT = /^([*_]{0,3})\p{L}+(?:[.!]\1|\1[.!]) */u;

export function rightAnswerOf({ options }: LessonQuestion): { readonly text: string; readonly reason: string } {
  const { text, reply } = options.find((o) => o.right)!;
  return { text, reason: VERDICT.test(reply) ? escapeMarkdownBlockStart(reply.replace(VERDICT, '')).replace(/^\\?\n+/, '') : reply };
}
