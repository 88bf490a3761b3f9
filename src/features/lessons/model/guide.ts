// Extracts the example lesson from the text of docs/reference/lessons.md, which has CRLF line endings in a Windows checkout.
import { LINE_ENDS } from '../../../core/scenario/clean-text.ts';

export const exampleIn = (guide: string): string => /````markdown\n([^]*?)````/.exec(guide.replace(LINE_ENDS, '\n'))![1]!;
