// Applies a new version of a run or an assignment to the user's copy, for courses, files and links. A correction creates a new run, and
// deletes the old one only after the new one is stored with all of its work.
import { formatWordList, pluralize, truncateText } from '../../../../base/index.ts';
import { ANNOTATION_LIMITS } from '../../../../core/history/run-annotations.ts';
import type { Frame } from '../../../../core/view/frame.ts';
import type { RunViewModel } from '../../../../runtime/host/protocol.ts';
import { runJob } from '../../../../runtime/jobs/run-job.ts';
import { seekToEvent } from '../../../../ui/state/controls/actions.ts';
import { engine } from '../../../../ui/state/engine/engine-client.ts';
import { frameSource } from '../../../../ui/state/engine/frame-source.ts';
import { useRunState, type NoticeAction } from '../../../../ui/state/engine/run-state.ts';
import { showNotice } from '../../../../ui/state/page/notices.ts';
import { goToLectureStart } from '../../../../ui/state/playback/play-from-start.ts';
import { openStoredRun, replaceRun } from '../../../../ui/state/runs/open-run.ts';
import { setRunOrigin } from '../../lessons/state/run-origins.ts';
import type { RunChange, RunCorrection } from '../job/correct-run.ts';
import { kindLabelOf, type CourseItem } from '../model/course.ts';
import { positionOf } from '../../../../core/view/board/step.ts';
import { discardRun } from '../../../../ui/state/runs/discard-run.ts';
import { startOf } from '../../../../ui/state/lecture/bookmark-queries.ts';
import { isLecturePart } from '../../../../ui/state/lecture/stored-lectures.ts';

export interface NewVersion extends Pick<CourseItem, 'title' | 'kind' | 'text'> {
  readonly publisher: 'teacher' | 'file';
  /** The version from which the copy was made, or ''. */
  readonly base: string;
  /** If false, the earlier copy stays in My runs even after a complete merge. */
  readonly isBaseKnown: boolean;
  /** Records that a run is a copy of this version. */
  readonly record: (run: string) => void | Promise<void>;
  /** Called if goals that the copy has reached may no longer count. */
  readonly onGoalsChanged?: () => void;
}

const currentRun = (): RunViewModel => useRunState.getState().run!;

export const earlierWorkAction = ({ id, title }: Pick<RunViewModel, 'id' | 'title'>): NoticeAction => ({
  label: 'Open my earlier work',
  run: () => void openStoredRun(id, title),
});

/** Null stands for the start of the lecture or the run. */
export async function showCopyAt(event: number | null): Promise<void> {
  if (!(await goToLectureStart(event))) await seekToEvent(Math.min(event ?? startOf(currentRun()).event, currentRun().tipEvent));
}

/** Resolves to `abandoned` if the user has opened another run meanwhile. Rejects with a message for the user. */
export async function correctOpenCopy(version: NewVersion): Promise<RunCorrection['outcome'] | 'abandoned'> {
  const { id } = currentRun();
  await engine.request('pause');
  const { text: copy } = await engine.request('save');
  const correction = await runJob('correctRun', { copy, base: version.base, published: version.text });
  const hasNewWork = (await engine.request('save')).text !== copy;
  if (currentRun().id !== id) return 'abandoned';
  if (hasNewWork) return correctOpenCopy(version);
  await (correction.outcome === 'unchanged' ? version.record(id) : applyCorrection(version, correction));
  return correction.outcome;
}

async function applyCorrection(version: NewVersion, correction: RunCorrection): Promise<void> {
  const { outcome, trace, changes } = correction;
  const [earlier, { frame, live }] = [currentRun(), useRunState.getState()];
  let isComplete = outcome === 'merged';
  // The end of a lecture can answer its questions, so it must not appear on the way.
  const open = (): Promise<void> =>
    frameSource.holdDuring(async () => {
      const { note } = await engine.request('open-trace', { name: version.title, text: trace });
      isComplete &&= note === null;
      if (isComplete && (version.kind === 'Run' || !live)) await returnToFrame(frame!);
      else if (version.kind === 'Run') await showCopyAt(null);
    });
  const opened = await replaceRun('The corrected version', open, { confirm: !isComplete });
  if (!opened.ok) throw new Error(opened.error);
  if (!isComplete || changes.includes('goals') || changes.includes('deadline')) version.onGoalsChanged?.();
  await version.record(currentRun().id);
  // A copy that another tab has open stays. A course corrects it when that tab reloads.
  if (currentRun().storage.kind === 'indexeddb' && !earlier.readOnly) await retireCopy(earlier.id, isComplete && version.isBaseKnown);
  announceCorrection(version, correction, isComplete ? undefined : earlierWorkAction(earlier));
}

/** The merged run's current branch is the one that the user had open. */
async function returnToFrame({ event, board }: Frame): Promise<void> {
  const step = board?.step;
  if (step?.event === event && event <= currentRun().tipEvent) await engine.request('show-step', { to: positionOf(step) });
  else await seekToEvent(event);
}

const EARLIER_SUFFIX = ' (earlier version)';

async function retireCopy(run: string, isRedundant: boolean): Promise<void> {
  setRunOrigin(run, null);
  const title = truncateText(currentRun().title, ANNOTATION_LIMITS.title - EARLIER_SUFFIX.length) + EARLIER_SUFFIX;
  if (isRedundant) await discardRun(run);
  // A lecture keeps presenting the version that its teacher has prepared.
  if (!isRedundant || isLecturePart(run)) await engine.request('rename-run', { run, title }).catch(() => null);
}

const CHANGE_NAMES: Readonly<Record<RunChange, string>> = {
  question: 'the question',
  questions: 'a question',
  goals: 'the goals',
  deadline: 'the time limit',
  points: 'the points',
  allowed: 'the allowed actions',
};

/** `action` opens the work that did not carry over. */
function announceCorrection(
  { kind, publisher }: NewVersion,
  { changes, movedBookmarks = 0 }: RunCorrection,
  action: NoticeAction | undefined,
): void {
  const names = [...(action === undefined ? [] : ['the starting run']), ...changes.map((change) => CHANGE_NAMES[change])];
  const sentences = [
    action === undefined ? 'Your work is kept.' : 'Your work on the earlier run cannot carry over. It is in My runs.',
    action !== undefined && kind === 'Assignment' && currentRun().notes !== '' && 'Your written answer was copied.',
    movedBookmarks > 0 && `The run’s private notes now have the text of ${pluralize(movedBookmarks, 'replaced lecture step')}.`,
  ];
  const subject = publisher === 'teacher' ? 'Your teacher' : 'The new version';
  showNotice({
    id: 'correction',
    tone: names.length + movedBookmarks > 0 ? 'warning' : 'info',
    title:
      names.length > 0 ? `${subject} changed ${formatWordList(names)}` : `${subject} updated this ${kindLabelOf({ kind }).toLowerCase()}`,
    text: sentences.filter(Boolean).join(' '),
    action,
  });
}
