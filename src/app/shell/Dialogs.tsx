// Shows the open dialog. Each dialog is loaded on first use, and closes if it fails.
import { createElement, type ReactNode } from 'react';
import { NoticeBoundary } from '../../ui/kit/Boundaries.tsx';
import { FeatureSlot } from '../../ui/kit/FeatureSlot.tsx';
import { lazyComponent } from '../../ui/state/page/lazy-component.ts';
import { closeDialog, useUiState } from '../../ui/state/ui-state.ts';
import { featureRegistry } from '../../ui/state/feature-registry.ts';
import { closeShareDialog, useShareDialog } from '../../ui/state/sharing/share.ts';
import { closeRepairPrompt, useRepairPrompt } from '../../ui/state/controls/scripts.ts';
import { useOpeningLink } from '../opening-link.ts';
import { closeNewTabPrompt, useNewTabPrompt } from './new-tab-prompt.ts';

const NewTabDialog = lazyComponent(async () => (await import('./NewTabDialog.tsx')).NewTabDialog);
const RepairDialog = lazyComponent(async () => (await import('./RepairDialog.tsx')).RepairDialog);
const ShareDialog = lazyComponent(async () => (await import('../share/ShareDialog.tsx')).ShareDialog);

export function Dialogs(): ReactNode {
  const shareRequest = useShareDialog((state) => state.request);
  const repairPrompt = useRepairPrompt((state) => state.prompt);
  const name = useUiState((c) => c.dialog);
  const isOpening = useOpeningLink((state) => state.isOpening);
  const offersNewTab = useNewTabPrompt((state) => state.isOpen && !isOpening);
  return (
    <>
      {offersNewTab && (
        <NoticeBoundary onError={closeNewTabPrompt}>
          <NewTabDialog />
        </NoticeBoundary>
      )}
      {/* An exercise or a course's front page that loads later would cover the prompt. */}
      {name !== null && !offersNewTab && (
        <NoticeBoundary key={name} onError={closeDialog}>
          {createElement(featureRegistry.dialogs.get(name)!)}
        </NoticeBoundary>
      )}
      {shareRequest !== null && (
        <NoticeBoundary onError={() => (closeShareDialog(), shareRequest.onError?.())}>
          <ShareDialog request={shareRequest} />
        </NoticeBoundary>
      )}
      {repairPrompt !== null && (
        <NoticeBoundary onError={closeRepairPrompt}>
          <RepairDialog {...repairPrompt} />
        </NoticeBoundary>
      )}
      <FeatureSlot slot="Overlay" />
    </>
  );
}
