// Share links carry a whole run or lesson, deflated, in the URL fragment, so they need no server. A link's payload is untrusted: its size
// is bounded during decompression, and it is validated like any file.
import { errorResult, type Result } from '../../base/result.ts';
import { base64urlLength, deflateText, fromBase64url, inflateText, toBase64url } from '../../core/trace/compression.ts';
import { useUiState, formatWhatIfParam } from './ui-state.ts';
import { engine } from './engine-client.ts';
import { openTraceFile, type OpenRunResult } from './run-files.ts';
import { MAX_LINK_LENGTH } from './link-length.ts';
import { queueLessonImport } from '../../features/lessons/state/user-lessons.ts';
import { runInTimeSlices } from './time-slicing.ts';
import { showNotice } from './run-state.ts';

const LINKED_RUN_NAME = 'The linked run';

/** Builds the URL fragment from the packed trace, the event to show and the active what-if comparison. */
export const buildTraceFragment = (packed: string, event: number): string =>
  `trace=${packed}&event=${event}${formatWhatIfParam(useUiState.getState().whatIf)}`;

export type ShareLinkResult = { readonly ok: true; readonly address: string } | { readonly ok: false; readonly length: number };

/** Builds a link to the open run, or returns the link's length if it is too long. */
export async function makeRunLink(page: string): Promise<ShareLinkResult> {
  const { text, event } = await engine.request('link');
  return makeTraceLink(page, text, event);
}

/** Builds a link that opens the given trace at the given event. */
export const makeTraceLink = (page: string, text: string, event: number): Promise<ShareLinkResult> =>
  makePackedLink(page, text, (packed) => buildTraceFragment(packed, event));

export const makeLessonLink = (page: string, text: string): Promise<ShareLinkResult> =>
  makePackedLink(page, text, (packed) => `${LESSON_TEXT_PARAM}=${packed}`);

export async function makePackedLink(page: string, text: string, fragment: (packed: string) => string): Promise<ShareLinkResult> {
  const bytes = await runInTimeSlices(deflateText(text));
  const length = page.length + 1 + fragment('').length + base64urlLength(bytes.length);
  return length > MAX_LINK_LENGTH ? { ok: false, length } : { ok: true, address: `${page}#${fragment(toBase64url(bytes))}` };
}

const LESSON_TEXT_PARAM = 'lesson-text';

/** A lesson in a URL: `#lesson=leader-dies` names a built-in lesson, and `#lesson-text=…` contains a lesson's text. */
export type LinkedLesson = { readonly id: string } | { readonly packed: string };

export function parseLessonUrl(url: string): LinkedLesson | null {
  const found = /[#&]lesson(-text)?=([^&#\s]*)/.exec(url);
  if (found === null) return null;
  return found[1] === undefined ? { id: found[2]! } : { packed: found[2]! };
}

/** Passes the linked lesson to the page. Returns false if the link cannot be decoded. */
export async function openLessonLink(lesson: LinkedLesson): Promise<boolean> {
  if ('id' in lesson) {
    queueLessonImport({ kind: 'course', id: lesson.id });
    return true;
  }
  const text = await unpackLinkText(lesson.packed);
  if (text.ok) queueLessonImport({ kind: 'text', name: 'The linked lesson', text: text.value, linked: true });
  else reportLinkError(text.error, 'The linked lesson');
  return text.ok;
}

/** Opens the linked run, after the usual confirmation, and seeks to `event`. Errors are shown in a notice. */
export async function openRunLink(packed: string, event: number | null): Promise<OpenRunResult> {
  const text = await unpackLinkText(packed);
  if (!text.ok) return reportLinkError(text.error);
  const opened = await openTraceFile({ name: LINKED_RUN_NAME, text: text.value });
  // An event past the end seeks to the end.
  if (opened.ok && event !== null) await engine.request('seek', { event }).catch(() => undefined);
  return opened;
}

async function unpackLinkText(packed: string): Promise<Result<string>> {
  const bytes = fromBase64url(packed);
  if (bytes === null) return errorResult('The link has characters that no link of Synod has: it has been changed on the way.');
  return runInTimeSlices(inflateText(bytes, 'What the link carries'));
}

function reportLinkError(error: string, subject = LINKED_RUN_NAME): OpenRunResult {
  showNotice({ id: 'open', tone: 'error', title: `${subject} was not opened`, text: error });
  return { ok: false, error };
}
