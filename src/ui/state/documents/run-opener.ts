// Opens a received run or assignment.
import { type Copy } from '../../../core/documents/copy.ts';
import { laterStampOf } from '../../../core/trace/document-stamp.ts';
import type { CopySummary, Received } from '../../../core/documents/plan-opening.ts';
import type { EventNumber } from '../../../base/index.ts';
import type { FileIdentity } from '../../../runtime/host/runs/file-identity.ts';
import { engine } from '../engine/engine-client.ts';
import { frameSource } from '../engine/frame-source.ts';
import { useRunState } from '../engine/run-state.ts';
import { assignedBookmark, currentBranchOf, findLectureStart, startOf } from '../lecture/bookmark-queries.ts';
import { goToLectureStart } from '../playback/play-from-start.ts';
import { goToBookmark } from '../playback/step-playback.ts';
import { rememberRecordedEnd } from '../runs/detour.ts';
import { findLastPosition } from '../runs/last-position.ts';
import { openStoredRun, type OpenRunResult } from '../runs/open-run.ts';
import { selectPhoneLessonTab, useUiState } from '../ui-state.ts';
import { announceUpdate } from './announce-update.ts';
import { editCopy, findCopy, type NewCopy } from './copies.ts';
import { openDocument, type ShownCopy } from './open-document.ts';
import { isOriginalOf, readSharedChecksum } from './originals.ts';
import { summarizeRuns } from './summarize-runs.ts';
import { completeUpdate, recordUpdate, type CompletedUpdate } from './update-run.ts';

export interface ReceivedRun {
  readonly name: string;
  readonly text: string;
  /** A built-in assignment neither updates a stored run nor is updated by a file. */
  readonly route: 'file' | 'link' | 'built-in' | NonNullable<Copy['item']>;
  /** The event that a link names. */
  readonly event?: EventNumber | null | undefined;
  /** Set for a link that opens an analysis of the run, which a changed copy would falsify. */
  readonly isExact?: boolean | undefined;
  /** Opens the text as a new run with this record. Without one, it only reports what is wrong with the text. */
  readonly openNewRun: (copy?: NewCopy) => Promise<OpenRunResult>;
  readonly onUpdated?: (update: CompletedUpdate) => void;
}

export async function openReceivedRun(arrival: ReceivedRun): Promise<OpenRunResult> {
  const { name, text, route } = arrival;
  const file = await engine.request('identify-file', { name, text }).catch(() => null);
  if (file === null) return arrival.openNewRun();
  const [trace, item] = [file.trace ?? text, typeof route === 'string' ? undefined : route];
  const document = route === 'built-in' ? { ...file.document, subject: '' } : file.document;
  const received: Received = { document, item: item?.id, isExact: arrival.isExact === true || document.kind === 'submission' };
  return openDocument({
    received,
    listCopies: async () => [...(route === 'file' ? await findUnchangedOriginal(received) : []), ...(await summarizeRuns(received, trace))],
    create: () => arrival.openNewRun({ purpose: 'received', document, item, start: file.start }),
    adopt(ids) {
      for (const id of ids) adoptVersion(id, { ...file, document }, item);
    },
    show: (id) => showCopy(id, file, arrival),
    async update(ids) {
      await engine.request('verify-trace', { name, text: trace });
      for (const id of ids) recordUpdate(id, document, trace, item);
      const { shown, update } = await frameSource.holdDuring(async () => {
        const update = await completeUpdate(ids[0]!);
        return { update, shown: await showCopy(ids[0]!, file, arrival) };
      });
      if (update !== null) arrival.onUpdated?.(update);
      if (update !== null && shown.ok) announceUpdate(ids[0]!, [update]);
      return shown;
    },
  });
}

/** The file that the user has saved from a run opens that run, as long as both are equal. */
async function findUnchangedOriginal({ document }: Received): Promise<readonly CopySummary[]> {
  const { id } = (await engine.request('runs')).find((run) => isOriginalOf(findCopy(run.id), document)) ?? {};
  const isUnchanged = id !== undefined && (await readSharedChecksum(id)) === document.checksum;
  return isUnchanged ? [{ id, document, replaced: [], hasWork: false }] : [];
}

/** Leaves an original as it is. A copy whose version was unknown also learns its start. */
export function adoptVersion(id: string, { document, start }: Pick<FileIdentity, 'document' | 'start'>, item?: Copy['item']): void {
  editCopy(id, (copy) => {
    if (copy.purpose !== 'received' || isOriginalOf(copy, document)) return;
    const stamp = laterStampOf(copy.document?.stamp, document.stamp);
    if (copy.document?.kind !== document.kind || copy.document.checksum === '') Object.assign(copy, { document, start });
    copy.document = { ...copy.document!, stamp };
    copy.item = item ?? copy.item;
  });
}

async function showCopy(id: string, file: FileIdentity, arrival: ReceivedRun): Promise<ShownCopy> {
  return frameSource.holdDuring(async () => {
    const hasPosition = findLastPosition(id) !== null;
    const opened = await openStoredRun(id, file.document.title);
    if (!opened.ok) return opened;
    await engine.request('pause');
    const isMoved = await goToLinkedEvent(file, arrival);
    if (!isMoved && !hasPosition) await goToLectureStart();
    if (findCopy(id)?.document?.checksum === file.document.checksum) rememberRecordedEnd(file.end);
    if (assignedBookmark(useRunState.getState().run) === undefined) return { ok: true, as: isMoved ? 'moved' : 'resumed' };
    // The assignment's panel says whose work it shows, and offers to start again.
    useUiState.setState({ hiddenSheet: '' });
    selectPhoneLessonTab();
    return { ok: true, as: 'self-evident' };
  });
}

/**
 * Every link has an event, at which a new copy opens. A copy that the user has left elsewhere goes there only if the sender has chosen that
 * event, which is not one at which the run opens anyway. Resolves to whether it does.
 */
async function goToLinkedEvent({ end }: FileIdentity, { event = null, isExact = false, route }: ReceivedRun): Promise<boolean> {
  const run = useRunState.getState().run!;
  const start = assignedBookmark(run) ?? findLectureStart(run);
  const defaults = start === undefined ? [startOf(run).event, end.event] : [start.event];
  if (event === null || (route === 'link' && !isExact && defaults.includes(event))) return false;
  const branch = run.branches.find(({ id }) => id === end.branch) ?? run.branches.find(({ id }) => id === currentBranchOf(run))!;
  await goToBookmark({ branch: branch.id, event: Math.min(event, branch.tipEvent) }, branch.id);
  return true;
}
