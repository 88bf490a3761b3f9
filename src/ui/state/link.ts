// Share links carry a whole run or lesson, deflated, in the URL fragment, so they need no server. A link's payload is untrusted: its size
// is bounded during decompression, and it is validated like any file.
import { refuse, type Result } from '../../base/result.ts';
import { base64urlLength, deflateText, fromBase64url, inflateText, toBase64url } from '../../core/trace/packed.ts';
import { useChoices, whatIfPart } from './choices.ts';
import { engine } from './engine.ts';
import { openTraceFile, type Opened } from './files.ts';
import { MAX_LINK } from './link-length.ts';
import { bringLesson } from '../../features/lessons/state/own-lessons.ts';
import { inPieces } from './pieces.ts';
import { showNotice } from './run-state.ts';

const WHAT = 'The linked run';

/** Builds the URL fragment from the packed trace, the event to show and the active what-if comparison. */
export const fragmentOf = (packed: string, event: number): string =>
  `trace=${packed}&event=${event}${whatIfPart(useChoices.getState().whatIf)}`;

export type Link = { readonly ok: true; readonly address: string } | { readonly ok: false; readonly length: number };

/** Builds a link to the open run, or returns the link's length if it is too long. */
export async function makeLink(page: string): Promise<Link> {
  const { text, event } = await engine.request('link');
  return linkTo(page, text, event);
}

/** Builds a link that opens the given trace at the given event. */
export const linkTo = (page: string, text: string, event: number): Promise<Link> =>
  linkWith(page, text, (packed) => fragmentOf(packed, event));

export const makeLessonLink = (page: string, text: string): Promise<Link> => linkWith(page, text, (packed) => `${LESSON_TEXT}=${packed}`);

export async function linkWith(page: string, text: string, fragment: (packed: string) => string): Promise<Link> {
  const bytes = await inPieces(deflateText(text));
  const length = page.length + 1 + fragment('').length + base64urlLength(bytes.length);
  return length > MAX_LINK ? { ok: false, length } : { ok: true, address: `${page}#${fragment(toBase64url(bytes))}` };
}

const LESSON_TEXT = 'lesson-text';

/** A lesson in a URL: `#lesson=leader-dies` names a built-in lesson, and `#lesson-text=…` contains a lesson's text. */
export type LessonInLink = { readonly id: string } | { readonly packed: string };

export function lessonInAddress(address: string): LessonInLink | null {
  const found = /[#&]lesson(-text)?=([^&#\s]*)/.exec(address);
  if (found === null) return null;
  return found[1] === undefined ? { id: found[2]! } : { packed: found[2]! };
}

/** Passes the linked lesson to the page. Returns false if the link cannot be decoded. */
export async function openLessonLink(lesson: LessonInLink): Promise<boolean> {
  if ('id' in lesson) {
    bringLesson({ kind: 'course', id: lesson.id });
    return true;
  }
  const text = await unpacked(lesson.packed);
  if (text.ok) bringLesson({ kind: 'text', name: 'The linked lesson', text: text.value, linked: true });
  else refused(text.error, 'The linked lesson');
  return text.ok;
}

/** Opens the linked run, after the usual confirmation, and seeks to `event`. Errors are shown in a notice. */
export async function openLink(packed: string, event: number | null): Promise<Opened> {
  const text = await unpacked(packed);
  if (!text.ok) return refused(text.error);
  const opened = await openTraceFile({ name: WHAT, text: text.value });
  // An event past the end seeks to the end.
  if (opened.ok && event !== null) await engine.request('seek', { event }).catch(() => undefined);
  return opened;
}

async function unpacked(packed: string): Promise<Result<string>> {
  const bytes = fromBase64url(packed);
  if (bytes === null) return refuse('The link has characters that no link of Synod has: it has been changed on the way.');
  return inPieces(inflateText(bytes, 'What the link carries'));
}

function refused(error: string, what = WHAT): Opened {
  showNotice({ id: 'open', tone: 'error', title: `${what} was not opened`, text: error });
  return { ok: false, error };
}
