import { engine } from '../../../../ui/state/engine/engine-client.ts';
import { useRunState } from '../../../../ui/state/engine/run-state.ts';
import type { BranchOfTrace } from '../job/read-branch.ts';

/** Pauses the open run, and returns its current branch as the input of a job. */
export async function saveOpenBranch(): Promise<BranchOfTrace> {
  await engine.request('pause');
  const { text: trace } = await engine.request('save');
  const branch = useRunState.getState().run?.branches.find((b) => b.current)?.id;
  if (branch === undefined) throw new Error('No run is open yet.');
  return { trace, branch };
}
