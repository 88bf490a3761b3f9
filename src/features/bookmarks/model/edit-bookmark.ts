// Creates the bookmark of a step, and applies a teacher's edits to it.
import { truncateText } from '../../../base/index.ts';
import {
  ANNOTATION_LIMITS,
  pickBookmarkFields,
  type BoardView,
  type Bookmark,
  type BookmarkQuestion,
} from '../../../core/history/run-annotations.ts';
import { cleanTypedText } from '../../../core/scenario/typed-text.ts';
import type { StepMarker } from '../../../core/view/board/board-frame.ts';
import { toStopPosition } from '../../../core/view/board/sequence.ts';

export const makeStepBookmark = (branch: number, step: StepMarker): Bookmark => ({
  branch,
  ...toStopPosition(step),
  title: suggestBookmarkTitle(step.headline),
  text: '',
  generatedTitle: true,
});

/** Returns as many whole sentences as fit in a title. */
export function suggestBookmarkTitle(description: string): string {
  const text = toSingleLine(description);
  if (text.length <= ANNOTATION_LIMITS.bookmarkTitle) return text;
  const head = text.slice(0, ANNOTATION_LIMITS.bookmarkTitle);
  const end = head.lastIndexOf('. ');
  if (end > 0) return head.slice(0, end + 1);
  return head.includes(' ') ? `${head.slice(0, head.lastIndexOf(' '))}…` : truncateText(text, ANNOTATION_LIMITS.bookmarkTitle);
}

/** Whether removing the bookmark could lose something that the teacher has written or chosen. */
export const hasTeacherContent = ({ generatedTitle, explanation, text, question, view }: Bookmark): boolean =>
  !generatedTitle || text !== '' || (explanation ?? question ?? view) !== undefined;

/** The fields that the teacher has changed, as typed. */
export interface BookmarkEdits {
  readonly title?: string;
  readonly explanation?: string;
  readonly text?: string;
  readonly question?: BookmarkQuestion | null;
  readonly view?: BoardView;
}

/** An empty title restores that of `blank`, the step's unedited bookmark. A question without text is omitted. */
export function applyBookmarkEdits(bookmark: Bookmark, edits: BookmarkEdits, blank: Bookmark): Bookmark {
  const { question, view = 'both', explanation, text } = { ...bookmark, ...edits };
  const { branch, event, step, substep, skipped } = bookmark;
  const { title, generatedTitle } = edits.title === undefined ? bookmark : readTitle(edits.title, blank);
  const normalized = question && normalizeQuestion(question);
  return pickBookmarkFields({
    branch,
    event,
    title,
    // A note with a line that starts with “goal” would be read as an assignment, which is public.
    text:
      edits.text === undefined ? text : truncateText(cleanTypedText(text).replaceAll(/^goal /gm, ' $&'), ANNOTATION_LIMITS.bookmarkText),
    ...(normalized && { question: normalized }),
    ...(view !== 'both' && { view }),
    ...(step !== undefined && { step }),
    ...(substep !== undefined && { substep }),
    ...(generatedTitle && { generatedTitle }),
    ...(explanation !== undefined && { explanation: toSingleLine(explanation.slice(0, ANNOTATION_LIMITS.explanation)) }),
    ...(skipped && { skipped }),
  });
}

function readTitle(typed: string, blank: Bookmark): Pick<Bookmark, 'title' | 'generatedTitle'> {
  const title = suggestBookmarkTitle(typed);
  return title === '' || title === blank.title ? blank : { title };
}

/** Removes empty answers. Returns null if the question text is empty. */
function normalizeQuestion({ ask, answers, why, hide }: BookmarkQuestion): BookmarkQuestion | null {
  if (toSingleLine(ask) === '') return null;
  const filled = answers.map((a) => ({ ...a, text: toSingleLine(a.text) })).filter((a) => a.text !== '');
  return { ask: toSingleLine(ask), answers: filled, why: toSingleLine(why), ...(hide && { hide }) };
}

const toSingleLine = (text: string): string => cleanTypedText(text).replaceAll(/\s+/g, ' ').trim();
