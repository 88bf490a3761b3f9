// Updates a copy of a run or an assignment in two steps. The first records the new version. The second merges it into the run, and is
// repeated whenever the run opens, until it has succeeded. The run keeps its ID, and is rewritten in one transaction.
import { setVersion, type Copy, type DocumentVersion } from '../../../core/documents/copy.ts';
import { type WorkFingerprint, listWork } from '../../../core/documents/work.ts';
import type { JobResult } from '../../../runtime/jobs/job.ts';
import { runJob } from '../../../runtime/jobs/run-job.ts';
import { contentStore } from '../content/content.ts';
import { engine } from '../engine/engine-client.ts';
import { useRunState } from '../engine/run-state.ts';
import { listLecturesWithRun, storeLecture, type StoredLecture } from '../lecture/stored-lectures.ts';
import { goToLectureStart } from '../playback/play-from-start.ts';
import { findLastPosition, setLastPosition } from '../runs/last-position.ts';
import { editCopy, findCopy, setCopy } from './copies.ts';

type Correction = JobResult<'correctRun'>;

export interface CompletedUpdate extends Pick<Correction, 'outcome' | 'changes' | 'movedBookmarks'> {
  /** The run that has the work which could not carry over, or null. */
  readonly earlierWork: string | null;
}

export function recordUpdate(id: string, document: DocumentVersion, trace: string, item?: Copy['item']): void {
  editCopy(id, (copy) => {
    if (copy.document?.checksum !== document.checksum) copy.update = trace;
    copy.item = item ?? copy.item;
    setVersion(copy, document);
  });
}

/** A lecture that the user has put together keeps presenting the version that they have prepared. */
const listOwnLectures = (run: string): StoredLecture[] =>
  listLecturesWithRun(run).filter(({ id }) => findCopy(id)?.start.parts?.includes(run) !== true);

/** A failed rewrite may have stored its archive already. That one is used again, unless the run or the archive has changed since. */
async function chooseArchive(work: WorkFingerprint, earlier: string | undefined): Promise<string> {
  const stored = earlier === undefined ? null : await engine.request('identify-work', { run: earlier });
  const isOutdated = stored !== null && listWork(work, stored.work).some((kind) => kind !== 'title');
  return earlier === undefined || isOutdated ? engine.request('reserve-run') : earlier;
}

/** Takes the run over from another tab. Resolves to null if there is nothing to do. Rejects with a message for the user. */
export async function completeUpdate(id: string): Promise<CompletedUpdate | null> {
  const copy = findCopy(id);
  if (copy?.update === undefined) return null;
  const isOpen = useRunState.getState().run?.id === id;
  if (isOpen) await engine.request('pause');
  const before = await engine.request('identify-work', { run: id });
  if (before === null) throw new Error('The stored run cannot be read.');
  const { rewrite, update: published } = copy;
  const wasRewritten = rewrite !== undefined && rewrite.session !== before.session;
  const start = wasRewritten ? rewrite.start : copy.start;
  const hasWork = listWork(before.work, start.work).length > 0;
  const { text } = await engine.request('save-run', { run: id });
  const base = start.trace || (hasWork ? '' : text);
  const correction = await runJob('correctRun', { copy: text, base, published, answers: copy.answers });
  const { outcome } = correction;
  const archive = wasRewritten && outcome === 'unchanged' ? rewrite.archive : await chooseArchive(before.work, rewrite?.archive);
  const losesWork = hasWork && outcome === 'restarted';
  if (outcome !== 'unchanged') {
    // Without the received version, a merge cannot be sure which parts of a run are the user's.
    const keepsEarlier = losesWork || (base === '' && copy.document?.kind === 'run') || listOwnLectures(id).length > 0;
    if (keepsEarlier && findCopy(archive) === null) setCopy(archive, { purpose: 'earlier', start, answers: copy.answers });
    editCopy(id, (draft) => {
      draft.start = start;
      draft.firstSession ??= before.session;
      draft.rewrite = { session: before.session, start: correction.start, archive };
      Object.assign(draft.answers, correction.answers);
    });
    if (!(await contentStore.sync())) throw new Error('The browser’s storage for this site is full or blocked.');
    const shown = outcome === 'merged' ? findLastPosition(id) : null;
    const request = { run: id, text: correction.trace, expectedWork: before.work, archive, keepsEarlier, shown };
    const reply = await engine.request('rewrite-run', request);
    // The user, or another tab, has changed the run meanwhile.
    if (!reply.isRewritten) return completeUpdate(id);
    if (!isOpen) setLastPosition(id, reply.position);
    else if (outcome === 'restarted') await goToLectureStart();
  }
  if (findCopy(archive) !== null)
    for (const lecture of listOwnLectures(id))
      storeLecture(lecture.id, { ...lecture, parts: lecture.parts.map((part) => (part === id ? archive : part)) });
  editCopy(id, (draft) => {
    draft.start = correction.start;
    delete draft.rewrite;
    if (draft.update === published) delete draft.update;
  });
  return { ...correction, earlierWork: losesWork ? archive : null };
}
