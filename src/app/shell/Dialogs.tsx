// Shows the open dialog. Each dialog is loaded on first use, and closes if it fails.
import type { ReactNode } from 'react';
import { closeDialog, useUiState } from '../../ui/state/ui-state.ts';
import { NoticeBoundary } from '../../ui/kit/Boundaries.tsx';
import { registry, listFeatureHooks } from '../../ui/state/feature-registry.ts';

export function Dialogs(): ReactNode {
  const name = useUiState((c) => c.dialog);
  const Dialog = name === null ? undefined : registry.dialogs.get(name);
  return (
    <>
      {Dialog !== undefined && (
        <NoticeBoundary key={name} onError={closeDialog}>
          <Dialog />
        </NoticeBoundary>
      )}
      {listFeatureHooks('Overlay').map((Overlay, i) => (
        <Overlay key={i} />
      ))}
    </>
  );
}
