// Worksheets, teacher notes and Moodle quizzes generated from lessons.
import { lazyComponent } from '../../ui/kit/lazy-component.ts';
import type { Feature } from '../../ui/state/feature-registry.ts';

export const handoutsManifest: Feature<{ dialogs: 'handouts' }> = {
  dialogs: { handouts: lazyComponent(async () => (await import('./ui/HandoutsDialog.tsx')).HandoutsDialog) },
};
