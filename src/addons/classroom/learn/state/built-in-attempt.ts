// Tells an attempt at a built-in assignment from one at another assignment with the same title.
import { runJob } from '../../../../runtime/jobs/run-job.ts';
import { findCopy } from '../../../../ui/state/documents/copies.ts';
import { engine } from '../../../../ui/state/engine/engine-client.ts';
import { currentSite } from '../../../../ui/state/runs/tab-state.ts';
import type { BuiltInAssignment } from '../../homework/model/assignments.ts';

/** The run's record usually has the assignment's checksum. Otherwise, as for a saved submission, the content decides. */
export async function isAttemptAtBuiltIn(run: string, { title, text }: BuiltInAssignment): Promise<boolean> {
  const { document, trace } = await engine.request('identify-file', { name: title, text });
  if (findCopy(run)?.document?.checksum === document.checksum) return true;
  return (await runJob('matchAttempts', { home: currentSite(), runs: [run], trace: trace ?? text })).includes(run);
}
