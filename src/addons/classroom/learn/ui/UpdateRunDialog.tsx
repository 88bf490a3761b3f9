// Asks whether a file or a link is a new version of a stored run, or another run with the same title.
import { Button } from '../../../../ui/kit/Button.tsx';
import { Dialog } from '../../../../ui/kit/Dialog.tsx';
import type { UpdateQuestion } from '../state/update-prompt.ts';

export function UpdateRunDialog({ title, noun, answer }: UpdateQuestion) {
  return (
    <Dialog
      onClose={() => answer('cancel')}
      title={`Update “${title}”?`}
      text={`This ${noun} differs from the one with the same title that you have worked on. If it is a new version, update yours. If it is another ${noun}, keep both. Your work is kept either way.`}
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
