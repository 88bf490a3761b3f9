// Shows the open dialog. Each dialog is loaded on first use, and closes if it fails.
import { createElement, type ReactNode } from 'react';
import { closeDialog, useUiState } from '../../ui/state/ui-state.ts';
import { NoticeBoundary } from '../../ui/kit/Boundaries.tsx';
import { featureRegistry, listFeatureHooks } from '../../ui/state/feature-registry.ts';

export function Dialogs(): ReactNode {
  const name = useUiState((c) => c.dialog);
  return (
    <>
      {name !== null && (
        <NoticeBoundary key={name} onError={closeDialog}>
          {createElement(featureRegistry.dialogs.get(name)!)}
        </NoticeBoundary>
      )}
      {listFeatureHooks('Overlay').map((Overlay, i) => (
        <Overlay key={i} />
      ))}
    </>
  );
}
