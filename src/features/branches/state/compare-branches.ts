// Shows two branches of the open run side by side.
import { requestOrShowError, showBranchEvent } from '../../../ui/state/controls/actions.ts';
import { engine } from '../../../ui/state/engine/engine-client.ts';
import { useRunState } from '../../../ui/state/engine/run-state.ts';
import { closeDialog } from '../../../ui/state/ui-state.ts';
import { closeComparison, openComparison, type SideButton } from '../../side-by-side/state/open-comparison.ts';
import { defaultComparisonBranch } from '../ui/tree-layout.ts';

/** The older branch is on the left. */
export async function compareBranches(a: number, b: number): Promise<void> {
  const [left, right] = [Math.min(a, b), Math.max(a, b)];
  const runs = await requestOrShowError('Could not compare the branches', () =>
    engine.request('compared-branches', { branches: [left, right] }),
  );
  if (runs === null) return;
  closeDialog();
  openComparison({ title: 'Two branches', runs, sideButtons: [makeSwitchButton(left), makeSwitchButton(right)] });
}

export async function compareWithDisplayedBranch(other?: number): Promise<void> {
  const branches = useRunState.getState().run?.branches ?? [];
  const displayed = branches.find(({ current }) => current);
  if (displayed === undefined) return;
  const target = other ?? defaultComparisonBranch(branches, displayed.id);
  if (target !== null) await compareBranches(displayed.id, target);
}

/** The displayed branch needs no button, because closing the comparison returns to it. */
function makeSwitchButton(branch: number): SideButton | null {
  const compared = useRunState.getState().run?.branches.find(({ id }) => id === branch);
  if (compared === undefined || compared.current) return null;
  return {
    label: 'Go to branch',
    run: (event) => {
      closeComparison();
      // The comparison continues a branch beyond its end.
      return showBranchEvent(branch, Math.min(event, compared.tipEvent));
    },
  };
}
