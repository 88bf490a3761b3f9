// A link that carries a whole run or a whole lesson: its text, deflated, in the fragment of the address; of a run, with the moment shown. A fragment is never
// sent to a server, so that a link needs none; and what comes back from one is a text from outside, bounded while it unpacks and read like any file.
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

/** Where the run’s trace stands in an address, the moment, and the comparison that is looked at. */
export const fragmentOf = (packed: string, event: number): string =>
  `trace=${packed}&event=${event}${whatIfPart(useChoices.getState().whatIf)}`;

export type Link = { readonly ok: true; readonly address: string } | { readonly ok: false; readonly length: number };

/** The run at hand as a link to `page`, or how long it would be. */
export async function makeLink(page: string): Promise<Link> {
  const { text, event } = await engine.request('link');
  return linkTo(page, text, event);
}

/** Any trace, as a link to `page` that shows it at the event. */
export const linkTo = (page: string, text: string, event: number): Promise<Link> =>
  linkWith(page, text, (packed) => fragmentOf(packed, event));

/** A lesson’s text as a link. */
export const makeLessonLink = (page: string, text: string): Promise<Link> => linkWith(page, text, (packed) => `${LESSON_TEXT}=${packed}`);

export async function linkWith(page: string, text: string, fragment: (packed: string) => string): Promise<Link> {
  const bytes = await inPieces(deflateText(text));
  const length = page.length + 1 + fragment('').length + base64urlLength(bytes.length);
  return length > MAX_LINK ? { ok: false, length } : { ok: true, address: `${page}#${fragment(toBase64url(bytes))}` };
}

const LESSON_TEXT = 'lesson-text';

/** What an address says of a lesson: `#lesson=leader-dies` names one of Synod’s own, `#lesson-text=…` carries one. */
export type LessonInLink = { readonly id: string } | { readonly packed: string };

export function lessonInAddress(address: string): LessonInLink | null {
  const found = /[#&]lesson(-text)?=([^&#\s]*)/.exec(address);
  if (found === null) return null;
  return found[1] === undefined ? { id: found[2]! } : { packed: found[2]! };
}

/** Gives the lesson to the page. Whether there is one. */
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

/** Opens what a link carries, after the usual question, and goes to its moment. A refusal is told. */
export async function openLink(packed: string, event: number | null): Promise<Opened> {
  const text = await unpacked(packed);
  if (!text.ok) return refused(text.error);
  const opened = await openTraceFile({ name: WHAT, text: text.value });
  // Beyond the end: the end.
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
