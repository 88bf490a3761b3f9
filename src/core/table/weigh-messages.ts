// Decides whether the messages in a text are its subject, or only remarks about its table.
import { splitLines } from '../syntax/detect-sequence.ts';
import { isProse } from './prose.ts';

/** The parts of a plain message that would make it look like a sentence: its fields, the words of `P1 sends … to A1 and A2`, and a period. */
const MESSAGE_SYNTAX = /\([^()]*\)|\b(sends|to|and|all|acceptors)\b|\.\s*$/gi;

const isRemark = (words: string): boolean => isProse(words) || /\b(lost|dropped|late|delayed)\b/i.test(words);

/**
 * Counts only messages that have a line to themselves, so no number of sentences, questions or annotated rows outweighs a table. Rows below
 * the messages usually sum them up. Messages below the rows are usually an exercise about the table, so they count half.
 */
export function messagesOutweighRows(text: string, messageLines: readonly number[], rowLines: readonly number[]): boolean {
  const [lines, rows] = [splitLines(text), new Set(rowLines)];
  const plain = [...new Set(messageLines)].filter((line) => !rows.has(line) && !isRemark(lines[line - 1]!.replace(MESSAGE_SYNTAX, ' ')));
  const above = plain.filter((line) => line < (rowLines.at(-1) ?? 0));
  return above.length >= rowLines.length || plain.length > 2 * rowLines.length;
}
