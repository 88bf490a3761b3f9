// Converts typed or pasted text to the characters that the annotations of a run can have.
import { NON_LF_LINE_ENDINGS } from './clean-text.ts';

/** Makes every kind of line break a line feed, and removes lone surrogates and the control characters other than a tab. */
export const cleanTypedText = (text: string): string =>
  text.replace(NON_LF_LINE_ENDINGS, '\n').replace(/[^\P{Cc}\n\t]|\p{Surrogate}/gu, '');

/** For a field of one line, in which a line break or a tab becomes a space. */
export const cleanTypedLine = (text: string): string => cleanTypedText(text).replace(/[\n\t]/g, ' ');
