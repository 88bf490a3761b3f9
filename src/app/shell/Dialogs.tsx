// Shows the open dialog. Each dialog is loaded on first use, and closes if it fails.
import { createElement, type ReactNode } from 'react';
import { NoticeBoundary } from '../../ui/kit/Boundaries.tsx';
import { FeatureSlot } from '../../ui/kit/FeatureSlot.tsx';
import { lazyComponent } from '../../ui/state/page/lazy-component.ts';
import { closeDialog, useUiState } from '../../ui/state/ui-state.ts';
import { featureRegistry } from '../../ui/state/feature-registry.ts';
import { useLinkDialog } from '../../ui/state/sharing/share.ts';
import { closeAudiencePrompt, useAudiencePrompt } from '../../ui/state/sharing/audience-prompt.ts';
import { closeRepairPrompt, useRepairPrompt } from '../../ui/state/controls/scripts.ts';
import { useOpeningLink } from '../opening-link.ts';
import { closeNewTabPrompt, useNewTabPrompt } from './new-tab-prompt.ts';

const NewTabDialog = lazyComponent(async () => (await import('./NewTabDialog.tsx')).NewTabDialog);
const RepairDialog = lazyComponent(async () => (await import('./RepairDialog.tsx')).RepairDialog);
const AudienceDialog = lazyComponent(async () => (await import('./AudienceDialog.tsx')).AudienceDialog);
const LinkDialog = lazyComponent(async () => (await import('./LinkDialog.tsx')).LinkDialog);

export function Dialogs(): ReactNode {
  const link = useLinkDialog((state) => state.link);
  const prompt = useAudiencePrompt((state) => state.prompt);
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
      {link !== null && (
        <NoticeBoundary onError={() => useLinkDialog.setState({ link: null })}>
          <LinkDialog link={link} />
        </NoticeBoundary>
      )}
      {prompt !== null && (
        <NoticeBoundary onError={() => (closeAudiencePrompt(), prompt.onError?.())}>
          <AudienceDialog prompt={prompt} />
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
