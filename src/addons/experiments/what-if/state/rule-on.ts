// Opens the side-by-side view with the open run and its repetition with every rule on.
import { openComparison } from '../../../../features/side-by-side/state/open-comparison.ts';
import { LatestJobController } from '../../../../runtime/jobs/job-slot.ts';
import { runJob } from '../../../../runtime/jobs/run-job.ts';
import { showNotice } from '../../../../ui/state/page/notices.ts';
import { offerToContinueOldRun } from '../../../../ui/state/runs/old-run.ts';
import { scopeToRun } from '../../../../ui/state/runs/run-scope.ts';
import { saveOpenBranch } from './open-branch.ts';

const slot = new LatestJobController();

scopeToRun(() => slot.cancel());

export async function compareWithRuleOn(): Promise<void> {
  if (offerToContinueOldRun()) return;
  await slot.run(
    async ({ signal }) => openComparison(await runJob('compareWithRuleOn', await saveOpenBranch(), { signal })),
    (text) => showNotice({ id: 'rule-on', tone: 'error', title: 'The runs cannot be compared', text }),
  );
}
