// Decides which controls and solvers an assignment allows. The use of a solver is recorded in the run, so that the grade can mention it.
import { capitalize } from '../../../base/index.ts';
import { pickBookmarkFields } from '../../../core/history/run-annotations.ts';
import { ALLOW_WORDS, describeAllowWord, listAllowedWords, LIVE_SETTINGS } from '../../../core/scenario/allowed-actions.ts';
import { printAssignment, SOLVER_NAMES, type SolverId, type HomeworkAssignment } from '../../../core/scenario/assignment.ts';
import { requestOrShowError } from './actions.ts';
import { engine } from '../engine/engine-client.ts';
import { showNotice } from '../page/notices.ts';
import { useRunState, type RunState } from '../engine/run-state.ts';
import { currentMode } from '../engine/run-mode.ts';
import { assignedBookmark } from '../lecture/bookmark-queries.ts';

/** `recorded`: the assignment allows the solver, but `requestSolver` has to record its use first. */
type SolverAccess = 'free' | 'recorded' | 'off';

export const useSolverAccess = (solver: SolverId): SolverAccess =>
  useRunState(({ run }) => {
    const assignment = assignedBookmark(run)?.assignment;
    if (assignment?.solversOff === true) return 'off';
    return assignment === undefined || assignment.solversUsed?.includes(solver) === true ? 'free' : 'recorded';
  });

/** Call before a solver starts. Resolves to false, and tells the user why, if the solver must not start. */
export async function requestSolver(solver: SolverId): Promise<boolean> {
  const bookmark = assignedBookmark(useRunState.getState().run);
  if (bookmark?.assignment === undefined) return true;
  const { assignment } = bookmark;
  const name = SOLVER_NAMES[solver];
  if (assignment.solversOff === true) {
    const text = 'Solvers are turned off for this assignment. Open another run to use them.';
    showNotice({ id: 'solver', tone: 'warning', title: `${capitalize(name)} is not available`, text });
    return false;
  }
  const { solversUsed = [] } = assignment;
  if (solversUsed.includes(solver)) return true;
  const recorded = { ...pickBookmarkFields(bookmark), text: printAssignment({ ...assignment, solversUsed: [...solversUsed, solver] }) };
  const stored = await requestOrShowError(`The use of ${name} could not be recorded`, () =>
    engine.request('put-bookmark', { bookmark: recorded }),
  );
  if (stored === null) return false;
  showNotice({ id: 'solver', title: 'Solver use recorded', text: `Your submission will say that you used ${name}.` });
  return true;
}

/** Returns what these assignments do not allow, with the reasons. */
export function listLocks(assignments: readonly HomeworkAssignment[], hasRuleOff: boolean): NonNullable<RunState['locks']> {
  const allowLists = assignments.map(({ allowed }) => listAllowedWords(allowed, hasRuleOff));
  const locked = ALLOW_WORDS.filter((word) => allowLists.some((allowed) => !allowed.includes(word)));
  return Object.fromEntries(
    locked.map((word) => [
      LIVE_SETTINGS.get(word) ?? word,
      `This assignment does not allow you to ${describeAllowWord(word, currentMode())}.`,
    ]),
  );
}
