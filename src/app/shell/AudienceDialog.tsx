// Offers the student and the teacher copy before a link is copied or a file is saved. It opens above any other dialog.
import { useState } from 'react';
import { Button } from '../../ui/kit/Button.tsx';
import { Dialog } from '../../ui/kit/Dialog.tsx';
import { AudienceField } from '../../ui/panels/AudienceField.tsx';
import { OpenRunSummary, OtherBranchWarning } from '../../ui/panels/LectureSummary.tsx';
import type { CopyChoice } from '../../ui/state/sharing/shared-copy.ts';
import { closeAudiencePrompt, type AudiencePrompt } from '../../ui/state/sharing/audience-prompt.ts';

export function AudienceDialog({ prompt }: { readonly prompt: AudiencePrompt }) {
  const [choice, setChoice] = useState<CopyChoice>({ audience: 'students' });
  const copy = { ...choice, privateContent: prompt.privateContent };
  const confirm = (): void => {
    closeAudiencePrompt();
    void prompt.share(copy);
  };
  return (
    <Dialog
      title={prompt.title}
      onClose={closeAudiencePrompt}
      actions={
        <Button variant="primary" data-first onClick={confirm}>
          {prompt.confirmLabel}
        </Button>
      }
    >
      {prompt.isOpenRun && !prompt.privateContent.includes('work') && <OpenRunSummary />}
      {prompt.isOpenRun && <OtherBranchWarning />}
      <AudienceField copy={copy} onChange={setChoice} />
    </Dialog>
  );
}
