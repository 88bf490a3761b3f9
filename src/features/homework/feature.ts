// Assignments: creating, solving and grading them.
import { lazyComponent } from '../../ui/kit/lazy-component.ts';
import type { Feature } from '../../ui/state/feature-registry.ts';
import { setAssignmentPanelOpen, useIsAssignmentPanelOpen } from './state/active-assignment.ts';

export const homeworkManifest: Feature<{ dialogs: 'assign' | 'grades'; drawers: 'homework' }> = {
  dialogs: {
    assign: lazyComponent(async () => (await import('./ui/CreateAssignmentDialog.tsx')).CreateAssignmentDialog),
    grades: lazyComponent(async () => (await import('./ui/GradesDialog.tsx')).GradesDialog),
  },
  drawers: {
    homework: {
      title: 'Assignments',
      Content: lazyComponent(async () => (await import('./ui/HomeworkDrawer.tsx')).HomeworkDrawer),
      tabOf: 'lessons',
    },
  },
  importDrop: async (dropped) => (await import('./state/import-drop.ts')).importDroppedSubmissions(dropped),
  guide: {
    tabLabel: 'Assignment',
    Panel: lazyComponent(async () => (await import('./ui/AssignmentPanel.tsx')).AssignmentPanel),
    useIsOpen: useIsAssignmentPanelOpen,
    close: () => setAssignmentPanelOpen(false),
    showsBookmarks: true,
  },
};
