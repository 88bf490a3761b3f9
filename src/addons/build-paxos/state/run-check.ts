// Checks the draft in a job, and shows the result's run on the board.
import { runJob } from '../../../runtime/jobs/run-job.ts';
import { isPhoneLayout } from '../../../ui/kit/layout-mode.ts';
import { isMotionReduced } from '../../../ui/kit/reduced-motion.ts';
import { playUntil } from '../../../ui/state/playback/playback.ts';
import { waitForPendingOpens } from '../../../ui/state/runs/open-run.ts';
import { findLevel } from '../model/ladder/levels.ts';
import { saveDraftNow } from './drafts.ts';
import { goToPosition, openCheckedRun } from './editor-runs.ts';
import { checkJob, currentDocument, revealRule, sourceOf, useEditor } from './editor-store.ts';
import { markLevelPassed } from './level-progress.ts';
import { notationOfRun } from '../../../ui/state/page/notation.ts';

const withoutSpaces = (source: string): string => source.replace(/\s/g, '');

const isAttempt = (source: string): boolean => withoutSpaces(source) !== withoutSpaces(useEditor.getState().openedSource);

/** With `opensLevel`, the run waits at its start. */
export function runCheck({ opensLevel = false } = {}): Promise<void> {
  const document = currentDocument();
  const { draftKey, levelId, oneValue } = document;
  saveDraftNow();
  useEditor.setState({ isChecking: true, jobError: null, isIntroducing: opensLevel });
  return checkJob.run(
    async ({ signal }) => {
      const check = await runJob('checkDraft', { source: sourceOf(document), levelId, oneValue }, { signal, notation: notationOfRun() });
      // If the user is opening another run, that run will close the editor and abort `signal`.
      await waitForPendingOpens();
      signal.throwIfAborted();
      const title = levelId === null ? 'A run with your code' : `Build Paxos: ${findLevel(levelId)!.title}`;
      const positions = check.run && (await openCheckedRun(title, check.run, check));
      await waitForPendingOpens();
      signal.throwIfAborted();
      const [problem] = check.problems;
      if (levelId !== null && problem === undefined) markLevelPassed(draftKey, levelId);
      const isIntroducing = opensLevel && problem?.kind === 'finding' && check.levelOutcome?.kind !== 'success' && positions !== null;
      const isEndingShown = opensLevel && document.kind === 'ladder' && levelId === null && problem === undefined;
      useEditor.setState({ check, positions, isChecking: false, isIntroducing, isEndingShown });
      if (problem !== undefined && isAttempt(check.source)) revealRule();
      const faultyLine = check.inspection?.slips[0]?.line ?? (problem?.kind === 'failure' ? problem.failure.line : null);
      if (faultyLine !== null && check.source === sourceOf(document))
        useEditor.setState({ cursorRequest: { target: faultyLine, takesFocus: false } });
      if (opensLevel || positions === null) return;
      if (problem === undefined && !isMotionReduced() && !isPhoneLayout()) await playUntil(positions.end);
      else if (problem === undefined) await goToPosition(positions, positions.end);
      else if (levelId !== null && positions.wrongCall !== undefined) await goToPosition(positions, positions.wrongCall);
    },
    (jobError) => useEditor.setState({ jobError, isChecking: false }),
  );
}
