// Opens the editor's runs on the board, and moves through them.
import { withRuleCode } from '../../../core/scenario/rule-code.ts';
import { LAST_STEP_INDEX, type StepPosition } from '../../../core/view/board/step.ts';
import { openDrawerAndFocus } from '../../../ui/kit/focus.ts';
import { engine } from '../../../ui/state/engine/engine-client.ts';
import { frameSource } from '../../../ui/state/engine/frame-source.ts';
import { openScenario } from '../../../ui/state/runs/open-run.ts';
import { playUntil, startPlayback } from '../../../ui/state/playback/playback.ts';
import { useRunState } from '../../../ui/state/engine/run-state.ts';
import { goToBookmark } from '../../../ui/state/playback/step-playback.ts';
import { afterTransitions, runTransition } from '../../../ui/state/playback/transitions.ts';
import { selectPhoneTab } from '../../../ui/state/ui-state.ts';
import { findCopy, listWorkOn } from '../../../ui/state/documents/copies.ts';
import type { CheckedRun } from '../job/check-draft.ts';
import type { RunEvidence } from '../model/run-evidence.ts';
import { useEditorNavigation } from './editor-navigation.ts';
import { currentDocument, editorScope, sourceOf, useEditor, type RunPositions } from './editor-store.ts';
import { modeOf } from '../../../core/sim/protocol/protocol-catalog.ts';
import type { ModeId } from '../../../core/sim/protocol/mode.ts';
import { toStopPosition } from '../../../core/view/board/sequence.ts';
import { discardRun, recordScratchRun } from '../../../ui/state/runs/discard-run.ts';

const CLUSTERS: Readonly<Record<ModeId, string>> = {
  log: 'cluster 3\ntimeout n1',
  'one-value': 'notation names=A1,A2,A3,P1,P2\ncluster 3 exact one-value=yes proposers=2\npropose P1 tea',
};

/** Calls `open`, and then deletes the run that it replaced, if the editor had opened that run and the user has not changed it. */
export async function replaceOwnRun(open: () => Promise<{ readonly ok: boolean }>): Promise<boolean> {
  const { run } = useRunState.getState();
  const isOwn = run?.id === useEditor.getState().ownRun && run.id !== currentDocument().origin?.id;
  if (isOwn && listWorkOn(run).length === 0) useEditorNavigation.setState({ replacedRun: run.id });
  const { ok } = await editorScope.keepDuring(open);
  if (ok && isOwn && findCopy(run.id)?.maker === 'rule-editor') await discardRun(run.id);
  return ok;
}

/** Opens a scenario, paused, as the editor's run. Calls `afterOpening` before any other run can open. */
function openOwnRun(title: string, scenario: string, afterOpening?: () => Promise<void>): Promise<boolean> {
  return replaceOwnRun(() =>
    openScenario(title, scenario, async () => {
      recordScratchRun('rule-editor');
      await engine.request('pause');
      useEditor.setState({ ownRun: useRunState.getState().run!.id, positions: null });
      await afterOpening?.();
    }),
  );
}

/** Opens a check's run, paused at its start. A scenario opens at its end, which must not appear first. */
export async function openCheckedRun(
  title: string,
  { scenario, startEvent, endEvent }: CheckedRun,
  { reported, harm }: RunEvidence,
): Promise<RunPositions | null> {
  let positions: RunPositions | null = null;
  const showStart = async (): Promise<void> => {
    const steps = await engine.request('steps-between', { from: 0, to: endEvent });
    const start = { event: steps.findLast(({ event }) => event <= startEvent)?.event ?? startEvent, index: LAST_STEP_INDEX };
    await engine.request('show-step', { to: start });
    const branch = useRunState.getState().run!.branches.find(({ current }) => current)!.id;
    const last = steps.at(-1) ?? start;
    positions = { branch, start, wrongCall: reported?.inRun?.position, end: harm?.position ?? last };
  };
  await runTransition(() => frameSource.holdDuring(() => openOwnRun(title, scenario, showStart)));
  return positions;
}

/** The user's own actions may have started another branch. */
export const goToPosition = ({ branch }: RunPositions, position: StepPosition): Promise<void> =>
  goToBookmark({ branch, ...toStopPosition(position) });

/** On a phone, the board takes the editor's place. */
export function showOnBoard(positions: RunPositions, position: StepPosition): Promise<void> {
  selectPhoneTab('log');
  if (position === positions.wrongCall) useEditor.setState({ isIntroducing: false });
  return goToPosition(positions, position);
}

export async function watchRun(positions: RunPositions): Promise<void> {
  await showOnBoard(positions, positions.start);
  await playUntil(positions.end);
}

/** Opens a cluster with the draft, and then calls `next`. */
function openCluster(next: () => Promise<void> | void): Promise<void> {
  const document = currentDocument();
  const scenario = withRuleCode(CLUSTERS[modeOf(document).id], sourceOf(document));
  return afterTransitions(async () => {
    if (!(await runTransition(() => openOwnRun('A cluster with your code', scenario)))) return;
    selectPhoneTab('log');
    await next();
  });
}

export const runInCluster = (): Promise<void> => openCluster(startPlayback);

/** Random testing uses the code of the open run. */
export const openRandomTesting = (): Promise<void> => openCluster(() => openDrawerAndFocus('search'));
