// Replays a run with other settings, or with every rule on, and shows both runs side by side.
import { GitCompareArrows } from 'lucide-react';
import { isBrokenOnPurpose } from '../../../core/sim/config/unsafe-config.ts';
import type { Feature } from '../../../ui/state/feature-registry.ts';
import { lazyComponent } from '../../../ui/state/page/lazy-component.ts';
import { openDialogAfterTransitions } from '../../../ui/state/runs/run-scope.ts';
import { isRunReady } from '../../../ui/state/controls/commands.ts';

export const whatIfManifest: Feature<{ dialogs: 'what-if'; commands: 'whatIf' | 'compareWithRuleOn'; routes: 'what-if' }> = {
  dialogs: { 'what-if': lazyComponent(async () => (await import('./ui/WhatIfDialog.tsx')).WhatIfDialog) },
  routes: { 'what-if': async () => (await import('./state/side-by-side.ts')).openWhatIfLink },
  commands: {
    whatIf: {
      label: 'What if…',
      requires: 'hasLog',
      icon: GitCompareArrows,
      tooltip: 'Replay this run with other settings or the other protocol, side by side.',
      menu: { name: 'Compare', order: 10 },
      shortcut: { key: 'Shift+W', group: 'Page', description: 'What if: replay this run with other settings' },
      before: 'drawer',
      isEnabled: isRunReady,
      run: () => openDialogAfterTransitions('what-if'),
    },
    compareWithRuleOn: {
      label: 'Compare with the rule on',
      icon: GitCompareArrows,
      tooltip: 'Repeat the same actions with every rule on, side by side.',
      isEnabled: ({ frame }) => frame !== null && (isBrokenOnPurpose(frame.config) || frame.violation !== null),
      run: async () => (await import('./state/rule-on.ts')).compareWithRuleOn(),
    },
  },
};
