// Asks whether a file or a link should update a stored copy.
import type { ReactNode } from 'react';
import { Button } from '../../../ui/kit/Button.tsx';
import { Dialog } from '../../../ui/kit/Dialog.tsx';
import type { UpdateQuestion } from '../../../ui/state/documents/update-prompt.ts';

export function UpdateDialog({ title, newTitle, noun, isSameDocument, answer }: UpdateQuestion): ReactNode {
  const situation = isSameDocument
    ? `This is another version of a${noun === 'assignment' ? 'n' : ''} ${noun} that you have opened before.${newTitle === title ? '' : ` This version has the title “${newTitle}”.`} Update your copy to it, or keep both.`
    : `This ${noun} differs from the one with the same title that you already have. If it is a new version, update yours. If it is another ${noun}, keep both.`;
  return (
    <Dialog
      onClose={() => answer('cancel')}
      title={`Update “${title}”?`}
      text={`${situation} Your work is kept either way.`}
      actions={
        <>
          <Button onClick={() => answer('keep-both')}>Keep both</Button>
          <Button variant="primary" onClick={() => answer('update')}>
            Update
          </Button>
        </>
      }
    />
  );
}
