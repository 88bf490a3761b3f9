// Worksheets, teacher notes and Moodle quizzes generated from lessons. The dialog also hosts the form for generated exams.
import type { Feature } from '../../../ui/state/feature-registry.ts';
import { lazyComponent } from '../../../ui/state/page/lazy-component.ts';
import { openDialogAfterTransitions } from '../../../ui/state/runs/run-scope.ts';

export const handoutsManifest: Feature<{ dialogs: 'handouts'; commands: 'handouts' }> = {
  dialogs: { handouts: lazyComponent(async () => (await import('./ui/HandoutsDialog.tsx')).loadHandoutsDialog()) },
  commands: {
    handouts: {
      label: 'Exams and handouts…',
      tooltip: 'Exam variants with an answer key, handouts, teacher notes and Moodle quizzes.',
      menu: { name: 'Homework', order: 12 },
      run: () => openDialogAfterTransitions('handouts'),
    },
  },
};
