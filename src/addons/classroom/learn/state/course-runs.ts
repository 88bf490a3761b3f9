// Opens and corrects a student's copy of a published run or assignment.
import { errorMessageOf } from '../../../../base/index.ts';
import type { RunViewModel } from '../../../../runtime/host/protocol.ts';
import type { FileIdentity } from '../../../../runtime/host/runs/file-identity.ts';
import { engine } from '../../../../ui/state/engine/engine-client.ts';
import { editItem } from '../../../../ui/state/content/item-access.ts';
import { frameSource } from '../../../../ui/state/engine/frame-source.ts';
import { useRunState } from '../../../../ui/state/engine/run-state.ts';
import { showNotice } from '../../../../ui/state/page/notices.ts';
import { goToLectureStart } from '../../../../ui/state/playback/play-from-start.ts';
import { findLastPosition } from '../../../../ui/state/runs/last-position.ts';
import { openTraceFile } from '../../../../ui/state/runs/open-file.ts';
import { openStoredRun } from '../../../../ui/state/runs/open-run.ts';
import { setRunSource } from '../../../../ui/state/runs/run-sources.ts';
import { useUiState } from '../../../../ui/state/ui-state.ts';
import { findRunOrigin, setRunOrigin } from '../../lessons/state/run-origins.ts';
import type { CourseItem } from '../model/course.ts';
import { correctOpenCopy, earlierWorkAction } from './correct-copy.ts';
import { originOf, progressIdOf, useEmbeddedItems } from './course-origin.ts';
import { findFileCopy, sourceOf, type FileCopy } from './find-file-copy.ts';

const currentRun = (): RunViewModel => useRunState.getState().run!;

const identifyItem = ({ title, text }: CourseItem): Promise<FileIdentity | null> =>
  engine.request('identify-file', { name: title, text }).catch(() => null);

/** The item's file and link then continue the run too, but only the course updates it. */
async function recordOrigin(run: string, item: CourseItem): Promise<void> {
  setRunOrigin(run, { ...originOf(item), trace: item.text });
  const file = await identifyItem(item);
  setRunSource(run, file === null ? {} : sourceOf(file, false));
}

/** Finds a copy that came from a file or a link. A copy of another item does not count, even if it has the same content. */
async function findCopyOfFile(item: CourseItem): Promise<FileCopy | null> {
  const file = await identifyItem(item);
  const copy = file && (await findFileCopy(file, item.text).catch(() => null));
  return copy !== null && findRunOrigin(copy.id) === null ? copy : null;
}

/**
 * Opens the copy that the student used last, in the published version, or else a new copy. With `resumes`, the copy opens where it was
 * left, if that is known.
 */
export async function openCourseRun(item: CourseItem, resumes: boolean): Promise<'resumed' | 'opened' | 'failed'> {
  const isEmbedded = useUiState.getState().embed && item.kind === 'Run';
  const runs = isEmbedded ? [] : await engine.request('runs').catch(() => []);
  const ownCopy = runs.find(({ id }) => findRunOrigin(id)?.item === item.id);
  const fileCopy = isEmbedded || ownCopy !== undefined ? null : await findCopyOfFile(item);
  const copy = ownCopy ?? (fileCopy?.content === 'same' ? fileCopy : undefined);
  if (copy !== undefined) {
    const isResumed = resumes && findLastPosition(copy.id) !== null;
    const isOpen = await frameSource.holdDuring(async () => {
      const { ok } = await openStoredRun(copy.id, copy.title);
      if (ok && !isResumed) await goToLectureStart();
      return ok;
    });
    if (!isOpen) return 'failed';
    await (copy === ownCopy ? correctOpenRun(item) : recordOrigin(copy.id, item));
    return isResumed ? 'resumed' : 'opened';
  }
  if (!(await openTraceFile({ name: item.title, text: item.text }, { startsLecture: item.kind === 'Run' })).ok) return 'failed';
  if (isEmbedded) useEmbeddedItems.setState({ [currentRun().id]: item.id });
  else await recordOrigin(currentRun().id, item);
  // Such a run came from a file, a link or a backup, so it may be another assignment.
  const namesake = fileCopy ?? runs.find(({ id, title }) => title === currentRun().title && findRunOrigin(id) === null);
  if (namesake !== undefined && item.kind === 'Assignment') {
    const text = 'This is a new copy. My runs has another run with the same title.';
    showNotice({ id: 'earlier-work', title: 'You may have worked on this assignment before', text, action: earlierWorkAction(namesake) });
  }
  return 'opened';
}

/** Does nothing if the open run is a copy of the published version. */
export async function correctOpenRun(item: CourseItem): Promise<void> {
  const origin = findRunOrigin(currentRun().id);
  if (origin?.item !== item.id || origin.version === originOf(item).version) return;
  try {
    const outcome = await correctOpenCopy({
      ...item,
      publisher: 'teacher',
      base: origin.trace,
      isBaseKnown: origin.trace !== '',
      record: (run) => recordOrigin(run, item),
      // The assignment's panel marks it as done again if the new goals are reached.
      onGoalsChanged: () => editItem('progress', progressIdOf(item), () => null),
    });
    if (outcome === 'abandoned') await correctOpenRun(item);
    else if (outcome !== 'unchanged') await offerOtherCopy(item);
  } catch (error) {
    const text = `Your teacher’s correction could not be applied. ${errorMessageOf(error)} Reload the page to try again.`;
    showNotice({ id: 'correction', tone: 'error', title: 'This copy is out of date', text });
  }
}

/** Another tab may have corrected the same copy first, and the student may have continued there. */
async function offerOtherCopy(item: CourseItem): Promise<void> {
  const runs = await engine.request('runs').catch(() => []);
  const other = runs.find(({ id }) => id !== currentRun().id && findRunOrigin(id)?.trace === item.text);
  if (other === undefined) return;
  showNotice({
    id: 'earlier-work',
    tone: 'warning',
    title: 'You have another corrected copy',
    text: 'It may have work that this copy lacks. Both are in My runs.',
    action: earlierWorkAction(other),
  });
}
