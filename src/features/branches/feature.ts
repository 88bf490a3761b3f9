// The tree of a run's branches, and the comparison of two branches.
import { GitFork } from 'lucide-react';
import type { Feature } from '../../ui/state/feature-registry.ts';
import { lazyComponent } from '../../ui/state/page/lazy-component.ts';
import { openDialogAfterTransitions } from '../../ui/state/runs/run-scope.ts';
import { compareWithCurrentBranch, setComparisonProgress } from './state/branch-comparison.ts';

export const branchesManifest: Feature<{ dialogs: 'branches'; commands: 'branches' | 'compareWithBranch' }> = {
  dialogs: { branches: lazyComponent(async () => (await import('./ui/BranchesDialog.tsx')).BranchesDialog) },
  commands: {
    branches: {
      label: 'All branches',
      icon: GitFork,
      tooltip: 'See this run’s branches, and compare two of them.',
      keywords: 'restore deleted',
      menu: { name: 'Compare', order: 12 },
      shortcut: { key: 'A', group: 'Time', description: 'Show and compare branches', inAudienceView: false },
      before: 'undo',
      run: () => openDialogAfterTransitions('branches'),
    },
    compareWithBranch: { label: 'Compare with the branch shown', run: compareWithCurrentBranch },
  },
  onEngineMessage: (message) => {
    if (message.type === 'comparing') setComparisonProgress(message.done, message.total);
  },
};
