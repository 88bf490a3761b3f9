// Exercises in which the user makes the decisions of one node.
import { lazyComponent } from '../../ui/kit/lazy-component.ts';
import type { Feature } from '../../ui/state/feature-registry.ts';

export const practiceFeature: Feature<{ dialogs: 'practice'; routes: 'practise' }> = {
  dialogs: { practice: lazyComponent(async () => (await import('./ui/PracticeDialog.tsx')).PracticeDialog) },
  routes: { practise: async () => (await import('./ui/practice-store.ts')).openExerciseLink },
};
