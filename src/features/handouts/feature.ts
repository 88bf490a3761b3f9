// Worksheets, teacher notes and Moodle quizzes generated from lessons.
import { lazyComponent } from '../../ui/kit/lazy-component.ts';
import type { Feature } from '../../ui/state/feature-registry.ts';
import { openDialog } from '../../ui/state/ui-state.ts';

export const handoutsManifest: Feature<{ dialogs: 'handouts'; commands: 'handouts' }> = {
  dialogs: { handouts: lazyComponent(async () => (await import('./ui/HandoutsDialog.tsx')).HandoutsDialog) },
  commands: {
    handouts: {
      label: 'Handouts…',
      tooltip: 'Worksheets, teacher notes and Moodle quizzes.',
      menu: { name: 'Teach', order: 31 },
      run: () => openDialog('handouts'),
    },
  },
};
