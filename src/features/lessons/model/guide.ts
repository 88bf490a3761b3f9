// Extracts the example lesson from the text of docs/reference/lessons.md, which has CRLF line endings in a Windows checkout.
import { NON_LF_LINE_ENDINGS } from '../../../core/scenario/clean-text.ts';

export const extractExampleLesson = (guide: string): string =>
  /````markdown\n([^]*?)````/.exec(guide.replace(NON_LF_LINE_ENDINGS, '\n'))![1]!;
