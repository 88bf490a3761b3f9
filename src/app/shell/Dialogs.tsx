// Shows the open dialog. Each dialog is loaded on first use, and closes if it fails.
import { lazy, type ComponentType, type ReactNode } from 'react';
import { closeDialog, useUiState, type UiState } from '../../ui/state/ui-state.ts';
import { usePendingLesson } from '../../features/lessons/state/user-lessons.ts';
import { NoticeBoundary } from '../../ui/kit/Boundaries.tsx';

const CompareDialog = lazy(async () => ({ default: (await import('../../features/compare/ui/CompareDialog.tsx')).CompareDialog }));
const LazyLessonImport = lazy(async () => ({ default: (await import('../../features/lessons/ui/LessonImporter.tsx')).LessonImporter }));

const DIALOGS: Readonly<Record<NonNullable<UiState['dialog']>, ComponentType>> = {
  keys: lazy(async () => ({ default: (await import('./KeysDialog.tsx')).KeysDialog })),
  until: lazy(async () => ({ default: (await import('../../ui/panels/transport/RunUntilDialog.tsx')).RunUntilDialog })),
  link: lazy(async () => ({ default: (await import('./LinkDialog.tsx')).LinkDialog })),
  export: lazy(async () => ({ default: (await import('../../features/export/ui/ExportDialog.tsx')).ExportDialog })),
  branches: lazy(async () => ({ default: (await import('../../features/branches/ui/BranchesDialog.tsx')).BranchesDialog })),
  bookmark: lazy(async () => ({ default: (await import('../../features/bookmarks/ui/BookmarkDialog.tsx')).BookmarkDialog })),
  measure: lazy(async () => ({ default: (await import('../../features/sweep/ui/MeasureDialog.tsx')).MeasureDialog })),
  compare: CompareDialog,
  raft: () => <CompareDialog first="costs" />,
  assign: lazy(async () => ({ default: (await import('../../features/homework/ui/CreateAssignmentDialog.tsx')).CreateAssignmentDialog })),
  grades: lazy(async () => ({ default: (await import('../../features/homework/ui/GradesDialog.tsx')).GradesDialog })),
  rules: lazy(async () => ({ default: (await import('../../ui/panels/rules/RulesDialog.tsx')).RulesDialog })),
  'what-if': lazy(async () => ({ default: (await import('../../features/what-if/ui/WhatIfDialog.tsx')).WhatIfDialog })),
  practice: lazy(async () => ({ default: (await import('../../features/practice/ui/PracticeDialog.tsx')).PracticeDialog })),
  handouts: lazy(async () => ({ default: (await import('../../features/handouts/ui/HandoutsDialog.tsx')).HandoutsDialog })),
  'other-log': lazy(async () => ({ default: (await import('../../features/import-log/ui/ExternalLogDialog.tsx')).ExternalLogDialog })),
};

export function Dialogs(): ReactNode {
  const name = useUiState((c) => c.dialog);
  const importsLesson = usePendingLesson((b) => b.lesson !== null);
  const Dialog = name === null ? null : DIALOGS[name];
  return (
    <>
      {Dialog !== null && (
        <NoticeBoundary key={name} onError={closeDialog}>
          <Dialog />
        </NoticeBoundary>
      )}
      {importsLesson && (
        <NoticeBoundary onError={() => usePendingLesson.setState({ lesson: null })}>
          <LazyLessonImport />
        </NoticeBoundary>
      )}
    </>
  );
}
