// Finds a student's earlier attempt at the open assignment, for a computer on which several students work.
import { areSiblings } from '../../../../core/documents/plan-opening.ts';
import type { StoredRunSummary } from '../../../../runtime/host/protocol.ts';
import { summarize } from '../../../../ui/state/documents/summarize-runs.ts';
import { engine } from '../../../../ui/state/engine/engine-client.ts';
import { useRunState } from '../../../../ui/state/engine/run-state.ts';

/** `student` is the ID as a variant stores it. Previews and graded submissions are no received copies, and never match. */
export async function findAttempt(student: string): Promise<StoredRunSummary | null> {
  const open = summarize(useRunState.getState().run!.id);
  for (const run of open === null ? [] : await engine.request('runs')) {
    const other = summarize(run.id);
    if (other === null || !areSiblings(open!, other)) continue;
    if ((await engine.request('identify-work', { run: run.id }))?.student === student) return run;
  }
  return null;
}
