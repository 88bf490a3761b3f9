// Extracts the example lesson from the text of docs/reference/lessons.md, which has CRLF line endings in a Windows checkout.
import { NON_LF_LINE_ENDINGS } from '../../../../core/scenario/clean-text.ts';
import { notateProse, type Notation } from '../../../../base/index.ts';
import { withNotationLines } from './notation-line.ts';

export const extractExampleLesson = (guide: string): string =>
  /````markdown.*\n([^]*?)````/.exec(guide.replace(NON_LF_LINE_ENDINGS, '\n'))![1]!;

/** Writes the example with a notation's names and values, and declares that notation. */
export function toExampleIn(notation: Notation, example: string): string {
  return withNotationLines(notateProse(notation.values === 'plain' ? example.replaceAll('x=1', 'v=add') : example, notation), notation);
}
