// Shows the open dialog. Each dialog is loaded on first use, and closes if it fails.
import type { ReactNode } from 'react';
import { closeDialog, useUiState } from '../../ui/state/ui-state.ts';
import { usePendingLesson } from '../../features/lessons/state/user-lessons.ts';
import { NoticeBoundary } from '../../ui/kit/Boundaries.tsx';
import { lazyComponent } from '../../ui/kit/lazy-component.ts';
import { registry } from '../../ui/state/feature-registry.ts';

const LazyLessonImport = lazyComponent(async () => (await import('../../features/lessons/ui/LessonImporter.tsx')).LessonImporter);

export function Dialogs(): ReactNode {
  const name = useUiState((c) => c.dialog);
  const importsLesson = usePendingLesson((b) => b.lesson !== null);
  const Dialog = name === null ? undefined : registry.dialogs.get(name);
  return (
    <>
      {Dialog !== undefined && (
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
