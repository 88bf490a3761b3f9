// Share links carry a whole run or lesson, deflated, in the URL fragment, so they need no server. A link's payload is untrusted: its size
// is bounded during decompression, and it is validated like any file.
import { formatFragment, errorResult, type Result } from '../../../base/index.ts';
import { deflateText, fromBase64url, inflateText, toBase64url } from '../../../core/trace/compression.ts';
import { findAssignmentBookmark } from '../../../core/documents/student-copy.ts';
import { showNotice } from '../page/notices.ts';
import { openTraceFile } from '../runs/open-file.ts';
import type { OpenRunResult } from '../runs/open-run.ts';
import type { LinkContent } from './share.ts';
import { revealsCode } from '../../../core/syntax/has-rule-code.ts';

/** Maximum time to block the main thread: less than half of an animation frame. */
const TIME_SLICE_MS = 7;

/** Runs a generator to completion on the main thread, yielding between time slices so that the page stays responsive. */
async function runInTimeSlices<T>(work: Generator<unknown, T>): Promise<T> {
  let since = performance.now();
  for (;;) {
    const step = work.next();
    if (step.done === true) return step.value;
    if (performance.now() - since < TIME_SLICE_MS) continue;
    await new Promise((resolve) => setTimeout(resolve));
    since = performance.now();
  }
}

const LINKED_RUN_NAME = 'The linked run';

export const UNSTARTED_ASSIGNMENT = 'It opens the assignment at its start.';

/** Links to the start of an unstarted assignment. The run's title, the playhead and any open dialog belong to the work on it. */
export async function buildAssignmentLink(trace: string): Promise<LinkContent> {
  const { title, event } = findAssignmentBookmark(trace)!;
  return { ...(await buildTraceLink(title, trace, event)), description: UNSTARTED_ASSIGNMENT };
}

/** `fragment` has further parameters for the link. */
export async function buildTraceLink(title: string, trace: string, event: number, fragment = ''): Promise<LinkContent> {
  const position = formatFragment({ trace: await compressLinkPayload(trace), event });
  return {
    title,
    isAssignment: findAssignmentBookmark(trace) !== undefined,
    fragment: fragment === '' ? position : `${position}&${fragment}`,
    page: { trace, event, fragment },
    includesCode: revealsCode(trace),
  };
}

export const compressLinkPayload = async (text: string): Promise<string> => toBase64url(await runInTimeSlices(deflateText(text)));

/** Opens the linked run or its stored copy at `event`. With `isExact`, the copy must be unchanged. Errors are shown in a notice. */
export async function openRunLink(packed: string, event: number | null, isExact = false): Promise<OpenRunResult> {
  const text = await decompressLinkPayload(packed, LINKED_RUN_NAME);
  if (!text.ok) return text;
  return openTraceFile({ name: LINKED_RUN_NAME, text: text.value }, { offersPlayback: true, continues: true, event, isExact });
}

/** Decompresses a link's payload. On failure, also shows a notice that names `subject`. */
export async function decompressLinkPayload(packed: string, subject: string): Promise<Result<string>> {
  const bytes = fromBase64url(packed);
  const text: Result<string> =
    bytes === null
      ? errorResult('The link contains invalid characters. It may have been changed when it was copied or sent.')
      : await runInTimeSlices(inflateText(bytes, 'The link’s data'));
  if (!text.ok) showNotice({ id: 'open', tone: 'error', title: `${subject} was not opened`, text: text.error });
  return text;
}
