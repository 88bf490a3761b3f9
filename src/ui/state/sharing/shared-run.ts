// The open run as a shared item: its branch, its starting point, its link and its file. Loaded on demand.
import { formatFragment } from '../../../base/index.ts';
import { findFirstQuestion, findScenarioOpening } from '../../../core/history/lecture.ts';
import { toBranchTrace, findAssignmentBookmark, type CopyExtent } from '../../../core/documents/student-copy.ts';
import { revealsCode } from '../../../core/syntax/has-rule-code.ts';
import { compareToPlayhead, displayedPositionOf, positionOfStop } from '../../../core/view/board/sequence.ts';
import { describeLectureCounts, type SharedExtent } from '../../../core/view/board/shared-steps.ts';
import type { StepPosition } from '../../../core/view/board/step.ts';
import type { EngineReplies, RunViewModel, ShareScope } from '../../../runtime/host/protocol.ts';
import { engine } from '../engine/engine-client.ts';
import { latestSimFrame } from '../engine/frame-source.ts';
import { useRunState } from '../engine/run-state.ts';
import { assignedBookmark, currentBranchOf, lectureOf, listUnreachedSteps, startOf } from '../lecture/bookmark-queries.ts';
import { getOpenPart } from '../lecture/open-lecture.ts';
import { showNotice } from '../page/notices.ts';
import { saveCompleteTrace, SAVED_WORK } from '../runs/save-run.ts';
import { markRunSaved } from '../runs/unsaved-changes.ts';
import { useUiState } from '../ui-state.ts';
import { downloadText } from './download.ts';
import { buildTraceLink, UNSTARTED_ASSIGNMENT } from './share-link.ts';
import {
  buildLink,
  DEFAULT_SHARE_CHOICES,
  findOnlyCopy,
  openShareDialog,
  type BuiltLink,
  type LinkedItem,
  type PageContent,
  type ShareChoices,
} from './share.ts';
import { downloadCopy, listPrivateTraceContent, omitsWork, traceForAudience, type SharedCopy } from './shared-copy.ts';
import { toStepParams } from './step-address.ts';
import { useUrlParams } from './url-params.ts';
import { stampRun } from '../documents/stamps.ts';

export type SharedRun = EngineReplies['shared-trace'];

/** The steps ahead could answer a lesson's question, or solve a part of an assignment. */
export const defaultShareScope = (): ShareScope =>
  useUiState.getState().lesson === '' && assignedBookmark(useRunState.getState().run) === undefined ? 'lecture' : 'played';

/** Whether the run's lecture lies on another branch than the displayed one, so that either could be meant. */
export const hasBranchChoice = (run: RunViewModel | null): boolean =>
  run !== null && defaultShareScope() === 'lecture' && lectureOf(run).branch !== currentBranchOf(run);

/** A comparison or another dialog that the link opens is about the displayed step, even if the lecture lies elsewhere. */
const opensDialog = (): boolean => Object.values(useUrlParams.getState()).some((value) => value !== null);

export const leavesOutLecture = (choices: ShareChoices): boolean =>
  (choices.isDisplayedBranch || opensDialog()) && hasBranchChoice(useRunState.getState().run);

export const shareScopeOf = (choices: ShareChoices): ShareScope =>
  opensDialog() ? 'played' : leavesOutLecture(choices) ? 'branch' : defaultShareScope();

/** The trace has every branch, unless it leaves out the lecture. `traceForAudience` makes the student copy from it. */
export async function requestSharedRun(
  choices = DEFAULT_SHARE_CHOICES,
  { scope = shareScopeOf(choices), isForLink = false } = {},
): Promise<SharedRun> {
  const { id } = useRunState.getState().run!;
  const shared = await engine.request('shared-trace', { scope, isForLink });
  return { ...shared, text: await stampRun(id, leavesOutLecture(choices) ? toBranchTrace(shared.text) : shared.text) };
}

export interface StartingPoint {
  readonly kind: NonNullable<ShareChoices['start']>;
  readonly position: StepPosition;
}

/** Lists where a link or a web page of the open run can start. The first one is the default. */
export function listStartingPoints(choices: ShareChoices, extent: SharedExtent): readonly StartingPoint[] {
  const [run, frame] = [useRunState.getState().run!, latestSimFrame()!];
  const displayed = { kind: 'displayed', position: { ...displayedPositionOf(frame), event: frame.event } } as const;
  if (opensDialog() || assignedBookmark(run) !== undefined) return [displayed];
  const isBranchOnly = leavesOutLecture(choices);
  const isOnSharedBranch = extent.branch === currentBranchOf(run);
  if (!isBranchOnly && (!extent.isPlain || findFirstQuestion(lectureOf(run).stops) !== undefined)) {
    const start = { kind: 'lecture', position: positionOfStop(startOf(run)) } as const;
    const mayStartHere = !extent.isSelection && extent.questionCount === 0 && isOnSharedBranch && frame.event <= extent.endEvent;
    return mayStartHere ? [start, displayed] : [start];
  }
  const first = { kind: 'first', position: { event: 0, index: 0 } } as const;
  const opening = isBranchOnly ? findScenarioOpening(run, extent.branch) : startOf(run);
  const fixed = opening.event === 0 ? [first] : [{ kind: 'opening', position: positionOfStop(opening) } as const, first];
  if (!isOnSharedBranch) return fixed;
  // At the end, a recipient would see the outcome first, and could not press Next.
  return compareToPlayhead(extent.last, frame) <= 0 ? [...fixed, displayed] : [displayed, ...fixed];
}

export function findStartingPoint(choices: ShareChoices, extent: SharedExtent): StartingPoint {
  const points = listStartingPoints(choices, extent);
  return points.find(({ kind }) => kind === choices.start) ?? points[0]!;
}

const START_SENTENCES: Readonly<Record<StartingPoint['kind'], string>> = {
  lecture: 'It starts at the lecture’s first step.',
  displayed: 'It starts at the displayed step.',
  opening: 'It starts where the run first opened.',
  first: 'It starts at the first step.',
};

const copyExtentOf = (choices: ShareChoices): CopyExtent => (opensDialog() || leavesOutLecture(choices) ? 'branch' : 'lecture');

async function buildRunPage(choices: ShareChoices, copy: SharedCopy, isForLink: boolean): Promise<PageContent> {
  const { title, text, extent } = await requestSharedRun(choices, { isForLink });
  const trace = await traceForAudience(copy, text, copyExtentOf(choices));
  const includesCode = revealsCode(trace);
  if (omitsWork(copy)) {
    // The run's title, the playhead and any open dialog belong to the work on the assignment.
    const start = findAssignmentBookmark(trace)!;
    return { title: start.title, includesCode, description: UNSTARTED_ASSIGNMENT, page: { trace, event: start.event, fragment: '' } };
  }
  const { kind, position } = findStartingPoint(choices, extent);
  const fragment = formatFragment({ ...toStepParams(kind === 'lecture' ? undefined : position), ...useUrlParams.getState() });
  const description = isPlainRun() ? `${START_SENTENCES[kind]} ${describeLectureCounts(extent)}`.trim() : '';
  return { title, includesCode, description, page: { trace, event: position.event, fragment } };
}

const isPlainRun = (): boolean => !opensDialog() && assignedBookmark(useRunState.getState().run) === undefined;

async function saveRunFile(choices: ShareChoices, copy: SharedCopy): Promise<void> {
  const { name, text, extent } = await requestSharedRun(choices);
  const isWhole = !leavesOutLecture(choices);
  if (copy.privateContent.length > 0) {
    downloadCopy(name, await traceForAudience(copy, text, copyExtentOf(choices)), copy);
    if (isWhole && copy.audience === 'teacher') markRunSaved();
  } else if (isWhole) saveCompleteTrace({ name, text, summary: describeLectureCounts(extent) }, markRunSaved);
  else {
    downloadText(name, text);
    showNotice({ id: 'saved', title: `Saved as ${name}`, text: 'The file contains only the displayed branch.' });
  }
}

export const toSharedRun = (choices: ShareChoices): LinkedItem => ({
  subject: assignedBookmark(useRunState.getState().run) === undefined ? 'run' : 'assignment',
  description: '',
  listPrivateContent: async () =>
    listPrivateTraceContent((await requestSharedRun(choices, { isForLink: true })).text, copyExtentOf(choices)),
  async build(copy) {
    const { title, description = '', page } = await buildRunPage(choices, copy, true);
    return { ...(await buildTraceLink(title, page.trace, page.event!, page.fragment)), description, supportsEmbedMode: isPlainRun() };
  },
  buildPage: (copy) => buildRunPage(choices, copy, false),
  saveFile: (copy) => saveRunFile(choices, copy),
});

/** Whether the dialog has a choice of branch or a warning for the open run. */
function needsDialog(): boolean {
  const { run } = useRunState.getState();
  return hasBranchChoice(run) || listUnreachedSteps(run).length > 0;
}

/** Resolves to null after opening the dialog. */
export async function buildRunLinkOrAsk(): Promise<BuiltLink | null> {
  const item = toSharedRun(DEFAULT_SHARE_CHOICES);
  const request = { action: 'link', ...(opensDialog() && { item: { ...item, subject: 'comparison' } }) } as const;
  if (!opensDialog() && (needsDialog() || useUiState.getState().lesson !== '' || getOpenPart() !== null)) {
    openShareDialog(request);
    return null;
  }
  const copy = await findOnlyCopy(item, request);
  return copy && buildLink(item, copy);
}

/** A file with work on an assignment is the user's own, so it keeps everything without a question. */
export async function saveRunOrAsk(onError: () => void): Promise<void> {
  const { name, text, extent } = await requestSharedRun();
  const privateContent = listPrivateTraceContent(text);
  if (privateContent.includes('work')) return saveCompleteTrace({ name, text, summary: SAVED_WORK }, markRunSaved);
  if (privateContent.length > 0 || needsDialog()) return openShareDialog({ action: 'file', onError }, { isRunAlone: true });
  saveCompleteTrace({ name, text, summary: describeLectureCounts(extent) }, markRunSaved);
}
