// Assignments: creating, solving and grading them.
import type { Feature } from '../../../ui/state/feature-registry.ts';
import { lazyComponent } from '../../../ui/state/page/lazy-component.ts';
import { openDialogAfterTransitions } from '../../../ui/state/runs/run-scope.ts';
import { setAssignmentPanelOpen, useIsAssignmentPanelOpen } from './state/active-assignment.ts';

const importPanel = () => import('./ui/AssignmentPanel.tsx');

export const homeworkManifest: Feature<{
  dialogs: 'assign' | 'grades';
  commands: 'makeAssignment' | 'grade';
}> = {
  dialogs: {
    assign: lazyComponent(async () => (await import('./ui/CreateAssignmentDialog.tsx')).CreateAssignmentDialog),
    grades: lazyComponent(async () => (await import('./ui/GradesDialog.tsx')).GradesDialog),
  },
  commands: {
    makeAssignment: {
      label: 'Make an assignment…',
      tooltip: 'Set a question and goals, starting from the current event.',
      menu: { name: 'Homework', order: 10 },
      run: () => openDialogAfterTransitions('assign'),
    },
    grade: {
      label: 'Grade submissions…',
      tooltip: 'Check files, a folder or a ZIP from your students.',
      menu: { name: 'Homework', order: 11 },
      run: () => openDialogAfterTransitions('grades'),
    },
  },
  importDrop: async (dropped) => (await import('./state/import-drop.ts')).importDroppedSubmissions(dropped),
  unstartVariant: async (trace) => (await import('./state/attempts.ts')).unstartVariant(trace),
  guide: {
    tabLabel: 'Assignment',
    Panel: lazyComponent(async () => (await importPanel()).AssignmentPanel),
    Badge: lazyComponent(async () => (await importPanel()).TimeLeft),
    useIsOpen: useIsAssignmentPanelOpen,
    close: () => setAssignmentPanelOpen(false),
    showsBookmarks: true,
  },
};
