// A lecture opens at its start. Any other file opens at its end and any other link at its event, with an offer to play from the start.
import type { EventNumber } from '../../../base/index.ts';
import type { EngineRequest, EngineReplies } from '../../../runtime/host/protocol.ts';
import { seekToEvent } from '../controls/actions.ts';
import { runCommand } from '../controls/commands.ts';
import { rememberRecordedEnd } from '../runs/detour.ts';
import { dismissNotice, showNotice } from '../page/notices.ts';
import { useRunState, isOldRun, type PageNotice } from '../engine/run-state.ts';
import { startOf, findLectureStart, assignedBookmark, lectureOf } from '../lecture/bookmark-queries.ts';
import { goToBookmark } from './step-playback.ts';
import { engine } from '../engine/engine-client.ts';
import { frameSource } from '../engine/frame-source.ts';
import { getPermissions } from '../page/permissions.ts';

/** Opens a trace. A lecture's last step, which can answer its questions, never appears. Resolves to the reason for a partial replay. */
export const openTraceAtLectureStart = (
  file: Omit<Extract<EngineRequest, { type: 'open-trace' }>, 'type'>,
): Promise<EngineReplies['open-trace']> =>
  frameSource.holdDuring(async () => {
    const reply = await engine.request('open-trace', file);
    await goToLectureStart();
    return reply;
  });

/** Shows a run that has just been opened. `event` is the position that its link names. */
export async function showOpenedRun(event: EventNumber | null = null): Promise<void> {
  rememberRecordedEnd();
  if (await goToLectureStart(event)) return;
  // An event past the end seeks to the end.
  if (event !== null) await engine.request('seek', { event }).catch(() => undefined);
  offerPlayFromStart();
}

/** Null stands for the start of the lecture or the run. */
export async function showOpenedEvent(event: EventNumber | null): Promise<void> {
  const run = useRunState.getState().run!;
  if (!(await goToLectureStart(event))) await seekToEvent(Math.min(event ?? startOf(run).event, run.tipEvent));
}

/** Resolves to false if the run is no lecture, or if a link names another `event`. */
export async function goToLectureStart(event: EventNumber | null = null): Promise<boolean> {
  const { run } = useRunState.getState();
  const start = findLectureStart(run);
  if (start === undefined || (event ?? start.event) !== start.event) return false;
  await goToBookmark(start, lectureOf(run!).branch);
  return true;
}

function offerPlayFromStart(): void {
  const { run, frame } = useRunState.getState();
  const { showsAdvice, mayAsk } = getPermissions();
  if (run === null || frame === null || frame.event === 0 || !showsAdvice || !mayAsk) return;
  // An assignment opens where the student's task begins, and a scenario where its subject begins.
  if (assignedBookmark(run) !== undefined || frame.event === run.introduction?.event) return;
  showNoticeUntilMove({
    id: 'play-from-start',
    title: 'This run is already under way',
    text: `${isOldRun({ run }) ? 'Watch' : 'Continue from here, or watch'} how the run got to this point.`,
    action: { label: 'Play from the start', run: () => void playFromStart() },
  });
}

/** Shows a notice about the position at which a run has opened. It ends when the user moves on. */
export function showNoticeUntilMove(notice: PageNotice): void {
  const { run, frame } = useRunState.getState();
  showNotice(notice);
  const unsubscribe = useRunState.subscribe((now) => {
    if (now.frame?.event === frame?.event && now.run?.session === run?.session) return;
    unsubscribe();
    dismissNotice(notice.id);
  });
}

async function playFromStart(): Promise<void> {
  await seekToEvent(0);
  if (!useRunState.getState().playing) runCommand('play');
}
