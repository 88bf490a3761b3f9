// Shows the open dialog. Each dialog is loaded on first use, and closes if it fails.
import { lazy, type ComponentType, type ReactNode } from 'react';
import { closeDialog, useChoices, type Choices } from '../../state/choices.ts';
import { useBrought } from '../../state/own-lessons.ts';
import { NoticeBoundary } from '../kit/Boundaries.tsx';

const CompareDialog = lazy(async () => ({ default: (await import('../compare/CompareDialog.tsx')).CompareDialog }));
const BroughtLesson = lazy(async () => ({ default: (await import('../lesson/BroughtLesson.tsx')).BroughtLesson }));

const DIALOGS: Readonly<Record<NonNullable<Choices['dialog']>, ComponentType>> = {
  keys: lazy(async () => ({ default: (await import('./KeysDialog.tsx')).KeysDialog })),
  until: lazy(async () => ({ default: (await import('../transport/UntilDialog.tsx')).UntilDialog })),
  link: lazy(async () => ({ default: (await import('./LinkDialog.tsx')).LinkDialog })),
  export: lazy(async () => ({ default: (await import('../export/ExportDialog.tsx')).ExportDialog })),
  branches: lazy(async () => ({ default: (await import('../branches/BranchesDialog.tsx')).BranchesDialog })),
  bookmark: lazy(async () => ({ default: (await import('../notes/BookmarkDialog.tsx')).BookmarkDialog })),
  measure: lazy(async () => ({ default: (await import('../measure/MeasureDialog.tsx')).MeasureDialog })),
  compare: CompareDialog,
  raft: () => <CompareDialog first="costs" />,
  assign: lazy(async () => ({ default: (await import('../homework/AssignDialog.tsx')).AssignDialog })),
  grades: lazy(async () => ({ default: (await import('../homework/GradesDialog.tsx')).GradesDialog })),
  rules: lazy(async () => ({ default: (await import('../rules/RulesDialog.tsx')).RulesDialog })),
  'what-if': lazy(async () => ({ default: (await import('../what-if/WhatIfDialog.tsx')).WhatIfDialog })),
  practice: lazy(async () => ({ default: (await import('../practice/PracticeDialog.tsx')).PracticeDialog })),
  handouts: lazy(async () => ({ default: (await import('../handouts/HandoutsDialog.tsx')).HandoutsDialog })),
  'other-log': lazy(async () => ({ default: (await import('../other-log/OtherLogDialog.tsx')).OtherLogDialog })),
};

export function Dialogs(): ReactNode {
  const name = useChoices((c) => c.dialog);
  const importsLesson = useBrought((b) => b.lesson !== null);
  const Dialog = name === null ? null : DIALOGS[name];
  return (
    <>
      {Dialog !== null && (
        <NoticeBoundary key={name} onError={closeDialog}>
          <Dialog />
        </NoticeBoundary>
      )}
      {importsLesson && (
        <NoticeBoundary onError={() => useBrought.setState({ lesson: null })}>
          <BroughtLesson />
        </NoticeBoundary>
      )}
    </>
  );
}
