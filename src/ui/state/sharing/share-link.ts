// Share links carry a whole run or lesson, deflated, in the URL fragment, so they need no server. A link's payload is untrusted: its size
// is bounded during decompression, and it is validated like any file.
import { formatFragment, errorResult, type Result } from '../../../base/index.ts';
import { deflateText, fromBase64url, inflateText, toBase64url } from '../../../core/trace/compression.ts';
import { findAssignmentBookmark, type PrivateContent } from '../../../core/scenario/student-copy.ts';
import { showNotice } from '../page/notices.ts';
import { openTraceFile } from '../runs/open-file.ts';
import type { OpenRunResult } from '../runs/open-run.ts';
import { useRunState } from '../engine/run-state.ts';
import type { LinkContent } from './share.ts';
import { describeExtent, describeOtherBranches, requestSharedRun, type SharedRun } from './shared-run.ts';
import { listPrivateTraceContent, omitsWork, traceForAudience, type SharedCopy } from './shared-copy.ts';
import { useUrlParams } from './url-params.ts';
import { findLectureStart, assignedBookmark } from '../lecture/bookmark-queries.ts';
import { revealsCode } from '../../../core/syntax/has-rule-code.ts';
import { findDisplayedPosition } from '../../../core/view/board/sequence.ts';
import { toStepParams } from './step-address.ts';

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

/** A comparison or another dialog that the link opens is about the displayed branch, even if the lecture lies on another. */
const opensDialog = (): boolean => Object.values(useUrlParams.getState()).some((value) => value !== null);

const requestLinkedRun = (): Promise<SharedRun> => requestSharedRun({ isForLink: true, ...(opensDialog() && { scope: 'played' }) });

export async function listPrivateLinkContent(): Promise<readonly PrivateContent[]> {
  return listPrivateTraceContent((await requestLinkedRun()).text, opensDialog() ? 'branch' : 'lecture');
}

export async function buildRunLink(copy: SharedCopy): Promise<LinkContent> {
  const { text, event, extent } = await requestLinkedRun();
  const shared = await traceForAudience(copy, text, opensDialog() ? 'branch' : 'lecture');
  if (omitsWork(copy)) return buildAssignmentLink(shared);
  const { run, frame } = useRunState.getState();
  const lectureStart = opensDialog() ? undefined : findLectureStart(run);
  const position = lectureStart === undefined && frame?.event === event ? findDisplayedPosition(frame) : undefined;
  const fragment = formatFragment({ ...toStepParams(position), ...useUrlParams.getState() });
  const link = await buildTraceLink(run?.title ?? '', shared, lectureStart?.event ?? event ?? 0, fragment);
  if (opensDialog() || assignedBookmark(run) !== undefined) return link;
  return { ...link, supportsEmbedMode: true, summary: `${describeOtherBranches()} ${describeExtent(extent)}`.trim() };
}

/** Links to the start of an unstarted assignment. The run's title, the playhead and any open dialog belong to the work on it. */
export async function buildAssignmentLink(trace: string): Promise<LinkContent> {
  const { title, event } = findAssignmentBookmark(trace)!;
  return { ...(await buildTraceLink(title, trace, event)), description: 'The link opens the assignment at its start.' };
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
