// The tree of a run's branches, and the comparison of two branches.
import { GitCompareArrows, GitFork } from 'lucide-react';
import type { Feature } from '../../ui/state/feature-registry.ts';
import { lazyComponent } from '../../ui/state/page/lazy-component.ts';
import { openDialogAfterTransitions } from '../../ui/state/runs/run-scope.ts';

export const branchesManifest: Feature<{ dialogs: 'branches'; commands: 'branches' | 'compareBranches' }> = {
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
    compareBranches: {
      label: 'Compare branches',
      icon: GitCompareArrows,
      tooltip: 'Show this branch and another one side by side.',
      isEnabled: ({ run }) => run !== null && run.branches.length > 1,
      run: async (other?: number) => (await import('./state/compare-branches.ts')).compareWithDisplayedBranch(other),
    },
  },
};
